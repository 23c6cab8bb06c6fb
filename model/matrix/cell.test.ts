import { describe, expect, test } from "vitest";
import type { VerdictName } from "../checker/index.ts";
import { decideRecovery, decideSafety, type SafetyVerdicts } from "./cell.ts";
import { formatWithProof, markRecovery, markSafety } from "./marks.ts";

const list = (verdicts: Readonly<Record<string, VerdictName>>): SafetyVerdicts["safety"] =>
  Object.entries(verdicts).map(([claim, verdict]) => ({ claim, verdict }));

function makeCell(alone: VerdictName, apart: VerdictName, rest: Partial<SafetyVerdicts> = {}): SafetyVerdicts {
  const safety = list({ "at most one leads": alone, "epochs tell leaders apart": apart });
  return { crisis: "slow network", safety, isUnearned: false, isPromised: true, ...rest };
}

describe("how many can lead", () => {
  const proved = "one leader per epoch";
  test.each([
    ["one", makeCell("holds", "holds", { proved })],
    ["(one ≤)", makeCell("holds within bounds", "holds within bounds", { isPromised: false })],
    ["undecided", makeCell("holds within bounds", "holds within bounds", { isUnearned: true })],
    ["one or fenced", makeCell("undecided", "undecided", { proved })],
    ["fenced or two", makeCell("violated", "undecided")],
    ["fenced proved", makeCell("violated", "undecided", { proved })],
    // A counterexample outweighs a proof.
    ["two", makeCell("violated", "violated", { proved })],
    ["fenced", makeCell("violated", "holds", { proved: "at most one leads" })],
  ])("is %s", (mark, cell) => {
    expect(formatWithProof(markSafety(decideSafety(cell)))).toBe(mark);
  });

  test("has brackets by the premises of its own word", () => {
    const decide = (alone: VerdictName) => decideSafety(makeCell(alone, "holds", { isOnePromised: false }));
    expect(decide("holds")).toMatchObject({ word: "one", isInBrackets: true });
    expect(decide("violated")).toMatchObject({ word: "fenced", isInBrackets: false });
  });

  test("counts the counterexample of a milder crisis, and of no other", () => {
    const besides = (crisis: string): string =>
      decideSafety(makeCell("holds within bounds", "undecided"), [makeCell("violated", "violated", { crisis })]).word;
    expect(["late messages", "amnesia"].map(besides)).toEqual(["two", "one"]);
  });
});

describe("recovery", () => {
  const [good, refused] = ["one leads for good", "process 1 does not stay a refused leader"] as const;
  test.each<[string, Record<string, VerdictName>, Record<string, VerdictName>]>([
    ["recovers", { [good]: "holds", [refused]: "holds" }, {}],
    ["refused", { [good]: "holds", [refused]: "violated" }, {}],
    ["refused", { [good]: "holds", [refused]: "holds" }, { [refused]: "violated" }],
    ["undecided", { [good]: "holds", [refused]: "undecided" }, {}],
    ["undecided", { [good]: "holds" }, {}],
    ["recovers ≤", { [good]: "holds", [refused]: "holds within bounds" }, {}],
    ["undecided", { [good]: "undecided", "one leads again and again": "holds", [refused]: "holds" }, {}],
    ["loops", { [good]: "violated", [refused]: "holds" }, {}],
    ["stuck", { [good]: "violated", "one can lead again": "violated", [refused]: "violated" }, {}],
  ])("is %s with %j and %j", (mark, recovery, others) => {
    const cell = { recovery: list(recovery), others: list(others), isUnearned: false, hasEpochs: true };
    expect(formatWithProof(markRecovery(decideRecovery(cell)))).toBe(mark);
  });
});
