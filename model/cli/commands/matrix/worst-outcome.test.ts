import { expect, test, vi } from "vitest";
import type { MinorityAnswer } from "../../../matrix/minority.ts";
import { type Answers, findWorstOutcome } from "./worst-outcome.ts";

/** Reads an answer such as `fenced ≤`. */
function read<Word>(text: string): { readonly word: Word; readonly isWithinBounds: boolean } {
  return { word: text.replace(" ≤", "") as Word, isWithinBounds: text.endsWith(" ≤") };
}

function writeOutcome(safety: string, recovery: string, askMinority?: Answers["askMinority"]): string {
  const { outcome, isWithinBounds } = findWorstOutcome({ safety: read(safety), recovery: read(recovery), askMinority });
  return isWithinBounds ? `${outcome}*` : outcome;
}

test.each([
  ["one", "recovers", "ok"],
  ["one ≤", "recovers", "ok*"],
  ["one", "recovers ≤", "ok*"],
  ["one", "undecided", "undecided"],
  ["one", "loops", "livelock"],
  ["one", "stuck", "stuck"],
  ["one", "refused", "stale"],
  ["fenced", "recovers", "overlap"],
  ["fenced ≤", "recovers", "overlap*"],
  ["fenced ≤", "loops", "livelock*"],
  ["fenced", "undecided", "undecided"],
  ["fenced or two", "loops", "undecided"],
  ["not tested", "recovers", "undecided"],
  ["two", "undecided", "SPLIT BRAIN"],
  ["two", "recovers ≤", "SPLIT BRAIN"],
])("The worst of %s and %s is %s", (safety, recovery, outcome) => {
  expect(writeOutcome(safety, recovery)).toBe(outcome);
});

test.each<[MinorityAnswer, string]>([
  ["yes", "BOTH SIDES"],
  ["no", "overlap"],
  ["no ≤", "overlap*"],
  ["undecided", "undecided"],
])("If the answer for a minority is %s, an overlap in a partition is %s", (minority, outcome) => {
  expect(writeOutcome("fenced", "recovers", () => minority)).toBe(outcome);
});

test("The minority is not searched if the word does not depend on it", () => {
  const askMinority = vi.fn<() => MinorityAnswer>(() => "yes");
  const outcomes = ["one", "two"].map((safety) => writeOutcome(safety, "recovers", askMinority));
  expect([outcomes, askMinority.mock.calls]).toEqual([["ok", "SPLIT BRAIN"], []]);
});
