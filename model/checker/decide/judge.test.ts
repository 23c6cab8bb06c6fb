import { expect, test } from "vitest";
import { calmScenario } from "../semantics/scenario.ts";
import type { Decision } from "./decision.ts";
import type { Evidence } from "./evidence.ts";
import { type Judged, judge, listReasonsOfRow, type Reason } from "./judge.ts";

const holding: Judged = { claim: "safe", kind: "always", verdict: "holds", claimed: true };
const bounded: Judged = { ...holding, verdict: "holds within bounds" };
const undecided: Judged = { ...holding, verdict: "undecided" };
const untested: Judged = { ...holding, notTested: { needs: "a crash" } };
const longWalk = {} as NonNullable<Judged["longWalk"]>;
const withBounds = { scenario: { ...calmScenario, bounds: { term: 2 } } };
const withoutRoom = { boundWithoutRoom: { inflight: 4, needed: 13 } };
const withoutFailover = { boundsWithoutFailover: { term: 1 } };

function createResult(verdicts: readonly Judged[], rest: Partial<Decision> = {}): Decision {
  return { stopped: null, scenario: calmScenario, ...rest, verdicts } as Decision;
}

/** Each reason, a result that has only that one, and whether a smoke test accepts it. */
const cases: readonly (readonly [Reason, Decision, boolean])[] = [
  ["interrupted", createResult([holding], { stopped: "interrupted" }), false],
  ["may loop", createResult([{ ...holding, longWalk }]), false],
  ["undecided", createResult([undecided]), true],
  ["chosen bounds", createResult([{ ...bounded, bounds: { term: 2 } }]), true],
  ["no room", createResult([bounded], withoutRoom), false],
  ["no failover", createResult([bounded], withoutFailover), false],
  ["requests", createResult([{ ...bounded, withRequests: { same: 0, withinBounds: 0 } }], withBounds), false],
  ["requests", createResult([{ ...holding, withRequests: { same: 0, withinBounds: 1 } }]), false],
  ["nothing tested", createResult([]), false],
  ["nothing tested", createResult([untested, { ...holding, kind: "sometimes", witnessOf: ["safe"] }]), false],
  ["nothing tested", createResult([{ ...holding, claimed: false }]), false],
  ["unfinished", createResult([holding], { stopped: "states" }), true],
];

test.each(cases)("A result is no pass for the reason “%s” (%#)", (reason, result, isEnoughForSmoke) => {
  expect(judge(result)).toMatchObject({ outcome: "open", reasons: [reason] });
  expect(judge(result, { isSmoke: true }).outcome).toBe(isEnoughForSmoke ? "passed" : "open");
});

test.each(cases)("A violation fails beside the reason “%s” (%#)", (_, result) => {
  const verdicts = [...result.verdicts, { ...holding, claim: "other", verdict: "violated" } as const];
  expect(judge({ ...result, verdicts }, { isSmoke: true }).outcome).toBe("failed");
});

test.each<[string, Decision]>([
  ["given bounds", createResult([bounded], withBounds)],
  [
    "requests within given bounds",
    createResult([{ ...holding, withRequests: { same: 0, withinBounds: 1 } }], withBounds),
  ],
  ["an untested claim beside a tested one", createResult([holding, { ...untested, claim: "idle" }])],
  ["an open claim that is not promised", createResult([holding, { ...undecided, claimed: false, longWalk }])],
  ["narrow bounds on which no verdict rests", createResult([holding], { ...withoutRoom, ...withoutFailover })],
  [
    "narrow default bounds that were raised",
    createResult([{ ...bounded, evidence: withBounds as unknown as Evidence }], withoutFailover),
  ],
])("A result passes with %s", (_, result) => {
  expect(judge(result)).not.toHaveProperty("reasons");
  expect(judge(result).outcome).toBe("passed");
});

test("Only the promises keep a row of a matrix from a pass", () => {
  const aside = { ...undecided, claim: "aside", claimed: false };
  expect(listReasonsOfRow(createResult([holding, aside], { stopped: "states" }))).toEqual([]);
  expect(listReasonsOfRow(createResult([aside], { stopped: "interrupted" }))).toEqual([]);
  expect(listReasonsOfRow(createResult([untested]))).toEqual([]);
  expect(listReasonsOfRow(createResult([undecided], { stopped: "states" }))).toEqual(["undecided"]);
  expect(listReasonsOfRow(createResult([holding], { stopped: "memory" }))).toEqual(["unfinished"]);
});
