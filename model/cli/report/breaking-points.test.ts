import { expect, test } from "vitest";
import type { Run } from "../../matrix/breaking/probe.ts";
import type { FaultPoints } from "../../matrix/breaking/search.ts";
import { describePoints, leadersAnswers } from "./breaking-points.ts";

const run: Run = { claim: "c", scenario: {}, relativeEpochs: false, symmetry: false, states: 1 };

type Amounts = readonly [holdsUpTo: number | null, searchedUpTo: number | null, brokenAt?: number];

function makePause(...all: readonly Amounts[]): FaultPoints {
  const thresholds = all.map(([holdsUpTo, searchedUpTo, amount]) => {
    return { holdsUpTo, searchedUpTo, isVacuous: false, broken: amount === undefined ? null : { amount, run } };
  });
  return { fault: "paused process", budgets: ["missedTicks"], thresholds };
}

test.each([
  ["one up to 12 missed ticks", makePause([12, 12])],
  ["nothing found up to 12 missed ticks", makePause([0, 12])],
  ["nothing found up to 12 missed ticks", makePause([null, 12])],
  ["one up to 4 missed ticks, fenced from 5 to 12", makePause([4, 4, 5], [12, 12])],
  ["one with 1 missed tick, fenced with 2, two from 3", makePause([1, 1, 2], [2, 2, 3])],
  ["two from 1 missed tick", makePause([0, 0, 1], [null, null, 1])],
  ["two at once from 1 missed tick, nothing worse found up to 12", makePause([0, 0, 1], [null, 12])],
  ["two even without the fault", makePause([null, null, 0], [null, null, 0])],
  ["fenced even without the fault, two from 1 missed tick", makePause([null, null, 0], [0, 0, 1])],
  ["fenced up to 2 missed ticks, nothing worse found up to 12", makePause([null, null, 0], [2, 12])],
  // Only an amount above decided ones is called the smallest.
  ["one up to 2 missed ticks, nothing found up to 4, two with 5", makePause([2, 4, 5], [null, null, 5])],
  ["nothing found up to 4 missed ticks, fenced with 5 to 6, two from 7", makePause([0, 4, 5], [6, 6, 7])],
  ["two at once from 1 missed tick, two with 2", makePause([0, 0, 1], [null, 1, 2])],
])("%s", (words, points) => {
  expect(describePoints(points, leadersAnswers)).toBe(words);
});

test("ticks can be given in milliseconds", () => {
  expect(describePoints(makePause([4, 4, 5], [12, 12]), leadersAnswers, 350)).toBe(
    "one up to 1,400 ms, fenced from 1,750 to 4,200 ms",
  );
});
