import { expect, test } from "vitest";
import { dropUndefined, isEqual, writeSorted } from "./values.ts";

test.each([
  [{ a: 1, b: [2] }, { b: [2], a: 1 }, true],
  [{ a: 1, b: undefined }, { a: 1 }, true],
  [new Set([1, 2]), new Set([1, 2]), true],
  [{ a: 1, b: null }, { a: 1 }, false],
  [[1], [1, 2], false],
  [[], {}, false],
  [new Set([1]), new Set([2]), false],
  [new Map([[1, 2]]), {}, false],
])("whether %o equals %o is %s, in both directions", (one, other, expected) => {
  expect([isEqual(one, other), isEqual(other, one)]).toEqual([expected, expected]);
});

test("sorted JSON has the bytes on which stored checksums depend", () => {
  const data = { b: [{ z: 1, y: undefined }, null], a: "é", 10: 1, 9: 2 };
  expect(writeSorted(data)).toBe('{"9":2,"10":1,"a":"é","b":[{"z":1},null]}');
});

test("a host keeps -0 as 0, as the checker does", () => {
  const value = { count: -0, list: [-0], map: new Map([["a", -0]]) };
  expect(dropUndefined(value)).toStrictEqual({ count: 0, list: [0], map: new Map([["a", 0]]) });
});
