import { expect, test } from "vitest";
import { NumberedStates } from "./numbered-states.ts";

test("Each state keeps the number that it got first, however many there are", () => {
  const states = new NumberedStates(3);
  const stateOf = (number: number): Int32Array => Int32Array.of(number % 7, Math.floor(number / 7), number % 2);
  for (let round = 0; round < 2; round++) {
    for (let number = 0; number < 5_000; number++) expect(states.numberOf(stateOf(number))).toBe(number);
  }
  expect(states.size).toBe(5_000);
  const read = new Int32Array(3);
  states.read(4_321, read);
  expect(read).toEqual(stateOf(4_321));
  expect(states.at(4_321)).toEqual(stateOf(4_321));
});
