/** Both ways to merge states into a partition, compared with a map. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { Partition } from "./partition.ts";

const level = fc.array(fc.constantFrom(1, 20, 300, 3_000, 20_000), { minLength: 1, maxLength: 3 });

test.each([
  [1, true],
  [2, true],
  [7, true],
  [2, false],
])(
  "states of %i words keep their order and their sleep sets, however many come at once (compiled: %s)",
  { tags: "long" },
  (stride, mayCompile) => {
    const property = fc.property(fc.array(level, { minLength: 3, maxLength: 4 }), fc.integer(), (levels, seed) => {
      let random = seed;
      const next = (): number => (random = (Math.imul(random, 1664525) + 1013904223) | 0) >>> 8;
      // States differ in their first or their last word, and one of them has only zeros.
      const wordsOf = (id: number): number[] =>
        Array.from({ length: stride }, (_, w) => (w === (id % 2) * (stride - 1) ? Math.imul(id, 0x01000193) : 0));
      const partition = new Partition(stride, 0, mayCompile);
      const twin = new Map<number, number>();
      for (const counts of levels) {
        const known = twin.size;
        for (const count of counts) {
          const states = Array.from({ length: count }, () => [next() % (twin.size + count), next() | next()] as const);
          for (const [id, sleepSet] of states) twin.set(id, (twin.get(id) ?? -1) & sleepSet);
          const waiting = Int32Array.from(states.flatMap(([id, sleepSet]) => [...wordsOf(id), sleepSet]));
          const middle = Math.floor(count / 3) * (stride + 1);
          partition.merge([waiting.subarray(0, middle), waiting.subarray(middle)], stride);
        }
        expect(partition.count).toBe(twin.size);
        expect([...twin.values()].slice(known).findIndex((sleepSet, i) => partition.sleepSets[i] !== sleepSet)).toBe(
          -1,
        );
        partition.endLevel();
      }
      expect([...twin.keys()].flatMap(wordsOf).findIndex((word, i) => partition.words[i] !== word)).toBe(-1);
    });
    fc.assert(property, { seed: stride, numRuns: 5, endOnFailure: true });
  },
);

test("a partition builds a hash table only if few states come again and again", () => {
  const partition = new Partition(1, 0, true);
  const add = (from: number, count: number): void =>
    partition.merge([Int32Array.from({ length: 2 * count }, (_, i) => from + (i >> 1))], 1);
  add(0, 30_000);
  add(29_999, 2);
  expect(partition.bytes(1)).toBe(4 * 30_001);
  for (let i = 0; i < 100; i++) add(300 * i, 1);
  expect(partition.count).toBe(30_001);
  expect(partition.bytes(1)).toBeGreaterThan(6 * 30_001);
});
