import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../../../.config/runs.ts";
import { balance, listTakers } from "./balance.ts";
import type { Entry } from "./vocabulary.ts";

const seats = [0, 1, 2, 3];
const place = (key: string, home: number | null): Entry => ({ key, home, owner: home, epoch: 1, isRevoked: false });
const count = (homes: readonly (number | null)[]): number[] =>
  seats.map((seat) => homes.filter((home) => home === seat).length);
const sumSquares = (homes: readonly number[]): number => count(homes).reduce((sum, size) => sum + size * size, 0);
const anyHome = fc.option(fc.nat(4));

/** Every way to give each key to one of its takers. */
function listAllHomes(takers: readonly (readonly number[])[]): readonly (readonly number[])[] {
  return takers.reduce<number[][]>((ways, each) => ways.flatMap((way) => each.map((seat) => [...way, seat])), [[]]);
}

test("No choice of homes is more even, and balancing again changes nothing", { tags: "random" }, () => {
  const anyKey = fc.record({ home: anyHome, takers: fc.subarray(seats, { minLength: 1, maxLength: 3 }) });
  const property = fc.property(fc.array(anyKey, { maxLength: 8 }), fc.string(), (keys, name) => {
    const takers = listTakers(
      seats.map((seat) => [seat, keys.flatMap((key, at) => (key.takers.includes(seat) ? `${at}` : []))]),
    );
    const homes = balance(
      keys.map(({ home }, at) => place(`${at}`, home)),
      takers,
      name,
    );
    for (const [at, key] of keys.entries()) expect(key.takers).toContain(homes.get(`${at}`));
    expect(sumSquares([...homes.values()])).toBe(
      Math.min(...listAllHomes(keys.map((key) => key.takers)).map(sumSquares)),
    );
    expect(
      balance(
        [...homes].map(([key, home]) => place(key, home)),
        takers,
        name,
      ),
    ).toEqual(homes);
  });
  fc.assert(property, { numRuns: countRuns(300) });
});

test("If all processes have the same keys, no choice with these shares moves fewer", { tags: "random" }, () => {
  const property = fc.property(fc.array(anyHome, { maxLength: 6 }), fc.string(), (before, name) => {
    const keys = before.map((_, at) => `${at}`);
    const homes = balance(
      keys.map((key, at) => place(key, before[at]!)),
      listTakers(seats.map((seat) => [seat, keys])),
      name,
    );
    const countMoves = (way: readonly number[]): number => way.filter((home, at) => home !== before[at]).length;
    const even = listAllHomes(keys.map(() => seats)).filter(
      (way) => count(way).join() === count([...homes.values()]).join(),
    );
    expect(countMoves(keys.map((key) => homes.get(key)!))).toBe(Math.min(...even.map(countMoves)));
  });
  fc.assert(property, { numRuns: countRuns(60) });
});

/** The homes after these seats have shared the keys. */
function share(before: readonly (number | null)[], among: readonly number[], name: string): readonly number[] {
  const keys = before.map((_, at) => `${at}`);
  const entries = keys.map((key, at) => place(key, before[at]!));
  const homes = balance(entries, listTakers(among.map((seat) => [seat, keys])), name);
  return keys.map((key) => homes.get(key)!);
}

test("A process that joins or leaves moves only its own keys", { tags: "random" }, () => {
  const property = fc.property(fc.nat(20), fc.nat(3), fc.string(), (size, seat, name) => {
    const others = seats.filter((other) => other !== seat);
    const before = share(Array(size).fill(null), others, name);
    const joined = share(before, seats, name);
    const left = share(joined, others, name);
    for (const [at, home] of joined.entries()) if (home !== seat) expect([before[at], left[at]]).toEqual([home, home]);
  });
  fc.assert(property, { numRuns: countRuns(200) });
});

test.each([1, 2, 5])("Many spreads of %d keys give each process about the same, although one had them all", (size) => {
  const homes = Array.from({ length: 400 }, (_, topic) => share(Array(size).fill(0), seats, `topic-${topic}`));
  for (const keys of count(homes.flat())) expect(Math.abs(keys - 100 * size)).toBeLessThan(30);
});
