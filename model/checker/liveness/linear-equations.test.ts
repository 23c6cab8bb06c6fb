import { expect, test } from "vitest";
import { LinearEquations } from "./linear-equations.ts";

/** Tosses a coin until it shows heads `length` times in a row; x[i] is the expected number of tosses after i heads. */
function coin(length: number, equations: LinearEquations): number | null {
  equations.begin();
  for (let heads = 0; heads < length; heads++) {
    equations.add(0, 1 / 2);
    if (heads + 1 < length) equations.add(heads + 1, 1 / 2);
    equations.end(1);
  }
  return equations.solution()?.[0] ?? null;
}

test("ten heads in a row take 2^11 - 2 tosses on average", () => {
  const equations = new LinearEquations();
  expect(coin(10, equations)).toBeCloseTo(2046, 3);
  expect(coin(1, equations)).toBe(2);
  // More than there was space for at first.
  expect(coin(14, equations)! / (2 ** 15 - 2)).toBeCloseTo(1, 7);
});

test("there is no solution if it takes too long", () => {
  expect(coin(60, new LinearEquations(1_000))).toBeNull();
});
