import { expect, test } from "vitest";
import { listRanges, type Range } from "./ranks.ts";

const endless = Number.POSITIVE_INFINITY;

test.for<readonly [fixed: readonly number[], ranges: readonly Range[]]>([
  [[], [[0, endless]]],
  [
    [0, 0],
    [
      [1, endless],
      [0, 0],
    ],
  ],
  [
    [1, 0],
    [
      [2, endless],
      [1, 1],
      [0, 0],
    ],
  ],
  [
    [10, 2],
    [
      [11, endless],
      [10, 10],
      [3, 9],
      [2, 2],
      [0, 1],
    ],
  ],
])("the cases for the fixed terms %j have each term once", ([fixed, ranges]) => {
  expect(listRanges(fixed)).toEqual(ranges);
});
