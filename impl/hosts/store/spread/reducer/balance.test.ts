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
  const property = fc.property(fc.array(anyKey, { maxLength: 8 }), (keys) => {
    const takers = listTakers(
      seats.map((seat) => [seat, keys.flatMap((key, at) => (key.takers.includes(seat) ? `${at}` : []))]),
    );
    const homes = balance(
      keys.map(({ home }, at) => place(`${at}`, home)),
      takers,
    );
    for (const [at, key] of keys.entries()) expect(key.takers).toContain(homes.get(`${at}`));
    expect(sumSquares([...homes.values()])).toBe(
      Math.min(...listAllHomes(keys.map((key) => key.takers)).map(sumSquares)),
    );
    expect(
      balance(
        [...homes].map(([key, home]) => place(key, home)),
        takers,
      ),
    ).toEqual(homes);
  });
  fc.assert(property, { numRuns: countRuns(300) });
});

test("If all processes have the same keys, no even choice moves fewer", { tags: "random" }, () => {
  const property = fc.property(fc.array(anyHome, { maxLength: 6 }), (before) => {
    const keys = before.map((_, at) => `${at}`);
    const homes = balance(
      keys.map((key, at) => place(key, before[at]!)),
      listTakers(seats.map((seat) => [seat, keys])),
    );
    const countMoves = (way: readonly number[]): number => way.filter((home, at) => home !== before[at]).length;
    const even = listAllHomes(keys.map(() => seats)).filter(
      (way) => Math.max(...count(way)) - Math.min(...count(way)) < 2,
    );
    expect(countMoves(keys.map((key) => homes.get(key)!))).toBe(Math.min(...even.map(countMoves)));
  });
  fc.assert(property, { numRuns: countRuns(60) });
});
