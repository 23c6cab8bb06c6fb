import { expect, test } from "vitest";
import type { Run } from "../../model/matrix/breaking/probe.ts";
import type { FaultPoints } from "../../model/matrix/breaking/search.ts";
import type { Threshold } from "../../model/matrix/breaking/threshold.ts";
import { summarizeFaults } from "../generator/breaking-points.ts";

const kept: Threshold = { holdsUpTo: 4, searchedUpTo: 4, isVacuous: false, broken: null };
const brokenBy = (amount: number): Threshold => ({ ...kept, broken: { amount, run: {} as Run } });
const losses = (...thresholds: Threshold[]): FaultPoints => ({
  fault: "lost message",
  budgets: ["losses"],
  thresholds,
});

test.each([
  [
    losses(brokenBy(1), brokenBy(3)),
    "at once with 1 lost message. With 3 lost messages, epochs do not protect your data.",
  ],
  [losses(brokenBy(2), brokenBy(2)), "two leaders with 2 lost messages. No epoch tells them apart."],
  // A leader that your data refuses does not make writes unsafe.
  [{ ...losses(brokenBy(1), brokenBy(2)), safeWrites: kept }, "at once with 1 lost message."],
  [losses(kept), "no single fault that gives two leaders."],
  [losses({ ...kept, holdsUpTo: 1 }), "Some of its searches are unfinished."],
])("A summary of breaking points says what was found (%#)", (points, end) => {
  expect(summarizeFaults([points]).slice(-end.length)).toBe(end);
});
