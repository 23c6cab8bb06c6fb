import fc from "fast-check";
import { expect, test } from "vitest";
import { NumberedLists } from "./numbered-lists.ts";

test("equal lists get the same number, and new ones the next", () => {
  const list = fc.array(fc.oneof(fc.integer({ min: -1, max: 2 }), fc.integer()), { maxLength: 4 });
  const property = fc.property(fc.array(list, { minLength: 600, maxLength: 1_000 }), (all) => {
    const lists = new NumberedLists();
    const keys = [...new Set(all.map(String))];
    const numbers = all.map((one) => lists.numberOf(one));
    expect(numbers).toEqual(all.map((one) => keys.indexOf(String(one))));
    expect(numbers.map((number) => lists.at(number))).toEqual(all);
    expect(lists.size).toBe(keys.length);
  });
  fc.assert(property, { seed: 1, numRuns: 5 });
});

test("lists with the same hash get different numbers", () => {
  const lists = new NumberedLists();
  // The hash of each is 0.
  expect([[], [1], [2, 0], [3, 0, 0], [1]].map((list) => lists.numberOf(list))).toEqual([0, 1, 2, 3, 1]);
});
