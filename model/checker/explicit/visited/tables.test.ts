/** Exact integer maps, packed layouts and the visited set, each compared with a simple twin. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { PairMap, VectorMap } from "../../util/int-maps.ts";
import type { Disk } from "./disk.ts";
import type { VisitedSizes } from "./insert-buffers.ts";
import { Layout } from "./packing.ts";
import { type OnNew, VisitedSet } from "./visited-set.ts";
import { hashesOf } from "./workplace.ts";

/** Mostly small numbers, so that equal vectors occur, and a few large ones, so that fields grow. */
const field = fc.oneof({ weight: 8, arbitrary: fc.nat(5) }, { weight: 1, arbitrary: fc.nat(2 ** 30) });

describe("the map from vectors", () => {
  test("has the same entries as a Map with text keys", () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.array(field, { minLength: 3, maxLength: 3 }), fc.nat(9)), { maxLength: 300 }),
        (entries) => {
          const map = new VectorMap(3, 2);
          const twin = new Map<string, number>();
          for (const [vector, value] of entries) {
            expect(map.get(vector)).toBe(twin.get(vector.join()) ?? -1);
            map.set(vector, value);
            twin.set(vector.join(), value);
          }
          for (const [vector] of entries) expect(map.get(vector)).toBe(twin.get(vector.join()));
          expect(map.size).toBe(twin.size);
        },
      ),
    );
  });
});

test("the map from pairs keeps every pair when it grows", () => {
  const map = new PairMap();
  for (let a = 0; a < 90; a++) for (let b = 0; b < 90; b++) map.add(a, b, a * 1000 + b);
  for (let a = 0; a < 90; a++) for (let b = 0; b < 90; b++) expect(map.get(a, b)).toBe(a * 1000 + b);
  expect(map.get(90, 0)).toBe(-1);
});

describe("the layout", () => {
  test("packs, reads and hashes the same by compiled code as by its methods, in the least number of words", () => {
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 31 }), { minLength: 1, maxLength: 7 }),
        fc.nat(8),
        fc.infiniteStream(fc.nat()),
        (atLeast, prefixBits, numbers) => {
          const layout = new Layout(atLeast, prefixBits);
          const { widths } = layout;
          expect(layout.words).toBe(Math.ceil((widths.reduce((a, b) => a + b) - prefixBits) / 32));
          const fields = Int32Array.from(widths, (width) => numbers.next().value! & (2 ** width - 1));
          const words = new Int32Array(layout.words + 1);
          expect(layout.pack(fields, words, 1)).toBe(true);
          const names = widths.map((_, i) => `f${i}`);
          const all = Array.from({ length: layout.words }, (_, w) => w);
          const packing = new Function(...names, `return [${all.map((w) => layout.packingOf(w, names))}];`);
          expect(Int32Array.from(packing(...fields))).toEqual(words.slice(1));
          const hash = layout.hashOf(fields);
          const prefix = prefixBits === 0 ? 0 : hash >>> (32 - prefixBits);
          const reading = new Function("words", "prefix", `${layout.readingOf(names, "1")} return [${names}];`);
          expect(reading(words, prefix)).toEqual([...fields]);
          const hashing = new Function(...names, `${layout.hashingOf(names)} return hash;`);
          expect(hashing(...fields)).toBe(hash);
          for (const mayCompile of [false, true]) {
            // Without the prefix.
            expect((hashesOf(words.subarray(1), layout, mayCompile)[0]! ^ hash) << prefixBits).toBe(0);
          }
          const back = new Int32Array(fields.length);
          layout.unpack(words, 1, prefix, back);
          expect(back).toEqual(fields);
        },
      ),
    );
  });

  test("has room for the fields that it was made for, in the least number of words, and reports others", () => {
    fc.assert(
      fc.property(fc.array(field, { minLength: 1, maxLength: 7 }), fc.nat(8), (values, prefixBits) => {
        const fields = Int32Array.from(values);
        const narrow = new Layout(values.map(() => 3));
        expect(narrow.pack(fields, new Int32Array(narrow.words), 0)).toBe(values.every((value) => value < 8));
        const layout = Layout.for(fields, prefixBits);
        expect(layout.pack(fields, new Int32Array(layout.words), 0)).toBe(true);
        const widths = values.map((value) => Math.max(1, 32 - Math.clz32(value)));
        expect(layout.words).toBe(new Layout(widths, prefixBits).words);
      }),
    );
  });
});

describe("the visited set", () => {
  const tiny: VisitedSizes = { divided: 5, buffered: 3, waiting: 12 };
  const usual: VisitedSizes = { divided: 40_000, buffered: 1 << 13, waiting: 1 << 20 };
  test.each<[string, VisitedSizes, () => Disk | undefined]>([
    ["usual sizes", usual, () => undefined],
    ["tiny sizes, so that partitions are divided as in large sets", tiny, () => undefined],
    ["tiny sizes, and nothing stays in memory", tiny, () => diskInMemory(0)],
    ["tiny sizes, and some stay in memory", tiny, () => diskInMemory(4000)],
    ["tiny sizes, and a disk that is full now and then", tiny, () => diskInMemory(1000, (at) => at % 3 === 0)],
    ["usual sizes, and nothing stays in memory", usual, () => diskInMemory(0)],
  ])(
    "finds the same new states as a Set of texts, level by level, through every change of its layout: %s",
    { tags: "long" },
    (_, sizes, disk) => {
      fc.assert(
        fc.property(
          fc.array(fc.array(fc.array(field, { minLength: 3, maxLength: 3 }), { maxLength: 60 }), { maxLength: 6 }),
          (levels) => {
            const found: string[] = [];
            const visited = new VisitedSet(
              3,
              noting((text) => found.push(text)),
              sizes,
              true,
              disk(),
            );
            const twin = new Set<string>();
            for (const [depth, level] of levels.entries()) {
              const expected = new Set(level.map((fields) => fields.join()).filter((text) => !twin.has(text)));
              for (const fields of level) visited.add(Int32Array.from(fields));
              visited.endLevel();
              visited.prepare();
              for (const text of expected) twin.add(text);
              expect(visited.size).toBe(twin.size);
              expect(new Set(readLevel(visited, depth))).toEqual(expected);
            }
            expect(found.length).toBe(twin.size);
            expect(new Set(found)).toEqual(twin);
          },
        ),
      );
    },
  );

  test("keeps a field of 31 bits, which leaves no spare bit", () => {
    const news: string[] = [];
    const note = noting((text) => news.push(text));
    const visited = new VisitedSet(3, note, usual, true, undefined);
    visited.add(Int32Array.of(2 ** 30, 0, 0));
    visited.endLevel();
    expect(news).toEqual([`${2 ** 30},0,0`]);
  });

  test("reads repacked states from its disk if a wider layout takes as many words", () => {
    const news: string[] = [];
    const note = noting((text) => news.push(text));
    const visited = new VisitedSet(3, note, usual, true, diskInMemory(0));
    const add = (...fields: number[]): void => visited.add(Int32Array.from(fields));
    add(1, 2, 3);
    visited.endLevel();
    const { words } = visited.buffers.layout;
    // 1024 takes one bit more than a field has in the beginning.
    add(1024, 0, 0);
    add(1, 2, 3);
    visited.endLevel();
    expect(visited.buffers.layout.words).toBe(words);
    expect(visited.buffers.layout.widthOf(0)).toBeGreaterThan(10);
    expect(news).toEqual(["1,2,3", "1024,0,0"]);
  });

  test.each<[string, Disk | undefined]>([
    ["in memory", undefined],
    ["on a disk", diskInMemory(0)],
    ["partly on a disk", diskInMemory(1_000_000)],
  ])("is the same set after its partitions were divided: %s", { tags: ["long", "gate"] }, (_, disk) => {
    let news = 0;
    const visited = new VisitedSet(
      2,
      noting(() => news++),
      usual,
      true,
      disk,
    );
    const state = new Int32Array(2);
    const add = (from: number, to: number): void => {
      for (let i = from; i < to; i++) {
        state[0] = i % 977;
        state[1] = Math.floor(i / 977);
        visited.add(state);
      }
    };
    for (const [from, to] of [
      [0, 90_000],
      [50_000, 200_000],
      [0, 200_001],
    ] as const) {
      add(from, to);
      visited.endLevel();
      visited.prepare();
    }
    expect(visited.partitions.length).toBeGreaterThan(1);
    expect([visited.size, news]).toEqual([200_001, 200_001]);
    expect([0, 1, 2].map((level) => readLevel(visited, level).length)).toEqual([90_000, 110_000, 1]);
    expect(readLevel(visited, 2)).toEqual([`${200_000 % 977},${Math.floor(200_000 / 977)}`]);
  });
});

// In one level, the first partition outgrows the place at which partitions are merged.
test.each<[string, Disk | undefined]>([
  ["in memory", undefined],
  ["on a disk", diskInMemory(0)],
])("the visited set keeps the intersection of the sleep sets of 150,000 states: %s", (_, disk) => {
  const visited = new VisitedSet(2, () => {}, undefined, true, disk);
  const sleepSetOf = ([a, b]: Int32Array): number => Math.imul(a! * 977 + b! + 1, 0x9e3779b1);
  for (const mask of [0x0fffffff, 0x7ffffff0]) {
    for (let i = 0; i < 150_000; i++) {
      const state = Int32Array.of(i % 977, Math.floor(i / 977));
      visited.add(state, sleepSetOf(state) & mask);
    }
  }
  visited.endLevel();
  const { sleepSetsBefore } = visited.partitions[0]!;
  const wrong = Array.from(visited.ofLevel(0), sleepSetOf).filter(
    (sleepSet, i) => sleepSetsBefore[i] !== (sleepSet & 0x0ffffff0),
  );
  expect([visited.size, visited.partitions.length, wrong.length]).toEqual([150_000, 1, 0]);
});

function readLevel(visited: VisitedSet, level: number): string[] {
  return Array.from(visited.ofLevel(level), (state) => state.join());
}

/** Calls `note` with each new state as text. */
function noting(note: (text: string) => void): OnNew {
  return ({ words, prefix }, layout, from, to) => {
    const fields = new Int32Array(layout.fields);
    for (let i = from; i < to; i++) {
      layout.unpack(words, i * layout.words, prefix, fields);
      note(fields.join());
    }
  };
}

/** A disk in memory. `isFull` says at which writes, counted from 0, there is no room. */
function diskInMemory(room: number, isFull: (write: number) => boolean = () => false): Disk {
  let bytes = new Uint8Array(0);
  let writes = 0;
  return {
    room,
    write: (at, written) => {
      if (isFull(writes++)) return false;
      const longer = new Uint8Array(Math.max(bytes.length, at + written.length));
      longer.set(bytes);
      longer.set(written, at);
      bytes = longer;
      return true;
    },
    read: (at, read) => {
      if (at + read.length > bytes.length) throw new Error("what was never written is read");
      read.set(bytes.subarray(at, at + read.length));
    },
  };
}
