/** While epochs drift apart, a claim about infinite runs holds only with the declarations that the shortcuts need. */
import { describe, expect, test } from "vitest";
import type { Model } from "../../../../spec/model.ts";
import { type Decision, decide, explore, type Scenario } from "../../index.ts";
import { judgeNaively } from "../naive/liveness.ts";
import { checkAsFile } from "./command-line.ts";
import {
  absences,
  avoidGaps,
  beginAtGap,
  claimInEveryKind,
  declareSaturation,
  drifting,
  forgetful,
  type Gaps,
  keepHistoryShorterThan,
  lastLeader,
  latestLeads,
  noEpochHasTwoLeaders,
  oneLeads,
} from "./drift.ts";
import { createClock, decideBeyondBounds, decideQuickly } from "./quick.ts";

const long = { tags: "long" };
const { cutOff, down } = absences;

interface Hiding {
  readonly name: string;
  readonly gaps: Gaps;
  readonly scenario: Scenario;
}

/** The test of a declaration tries only a few widths, and misses 7 and 50 to 60. So it cannot replace the declaration. */
const windows: readonly Hiding[] = [
  { name: "3", gaps: [3, 3], scenario: down },
  { name: "7", gaps: [7, 7], scenario: cutOff },
  { name: "50 to 60", gaps: [50, 60], scenario: down },
];
const thresholds: readonly Hiding[] = [
  { name: "5,000 or more", gaps: [5_000, Number.POSITIVE_INFINITY], scenario: cutOff },
  { name: "2^32 or more", gaps: [2 ** 32, Number.POSITIVE_INFINITY], scenario: down },
];
const hidings = [...windows, ...thresholds];

const relative = { relativeEpochs: true };
const merged = { ...relative, saturation: 2 };

const inProtocol = (gaps: Gaps): Model => drifting({ ignores: gaps }, claimInEveryKind(oneLeads));

/** The declaration of the protocol is true. */
const inClaim = (gaps: Gaps, marks: object): Model =>
  declareSaturation(drifting({ keepsEpoch: true }, claimInEveryKind(avoidGaps(gaps), marks)));

/** The default bound is below every needle. */
function decideWithDefaultBounds(model: Model, scenario: Scenario): Decision {
  return decideBeyondBounds(model, { ...scenario, bounds: { epoch: 2 } });
}

/** The checker sees early that the gap grows in a partition, so it tries its shortcuts before it ends at the limit. */
function checkRecovers(model: Model): ReturnType<typeof checkAsFile> {
  return checkAsFile({ ...model, claims: [] }, cutOff, ["--recovers", "--max-states", "1000"], createClock(100));
}

/** For each claim: `holds`, `violated`, `open`, or the declaration without which it is open. */
function summarize({ verdicts }: Decision): readonly string[] {
  return verdicts.map(({ verdict, undeclared = "open" }) =>
    verdict === "holds" || verdict === "violated" ? verdict : undeclared,
  );
}

const forAll = (answer: string): readonly string[] => [answer, answer, answer, answer];

/** Diagrams cannot merge gaps for the last claim: a `leadsTo`, or in `--recovers` one with a history variable. */
const butLast = (answer: string): readonly string[] => [answer, answer, answer, "open"];

/** Whether a search without bounds gets to these gaps before its limit. */
const isNarrow = ([least]: Gaps): boolean => least < 100;

function expectFoundOrOpen(decision: Decision, gaps: Gaps, open: readonly string[]): void {
  expect(summarize(decision)).toEqual(isNarrow(gaps) ? forAll("violated") : open);
}

test.for(hidings)("a needle at a gap of $name is there: the simple checker finds it from that gap", ({ gaps }) => {
  const calm = { ...cutOff, partitions: 0 };
  for (const model of [inProtocol(gaps), inClaim(gaps, relative)]) {
    const judgeFrom = (gap: number): readonly string[] =>
      judgeNaively(beginAtGap(model, gap), calm, { limit: 100 })!.map(({ verdict }) => verdict);
    expect(judgeFrom(gaps[0])).toEqual(forAll("violated"));
    expect(judgeFrom(gaps[0] - 1)).toEqual(forAll("holds"));
  }
});

describe("a protocol that ignores an epoch at some gaps", () => {
  test("lacks epochs.saturation, also where no walk sees that the gap grows", long, () => {
    expect(summarize(decideWithDefaultBounds(inProtocol([7, 7]), down))).toEqual(forAll("epochs.saturation"));
  });

  test.for(hidings)("does not hold for gaps of $name", long, ({ gaps, scenario }) => {
    const model = inProtocol(gaps);
    expectFoundOrOpen(decideQuickly(model, scenario), gaps, butLast("epochs.saturation"));
    // A graph merges gaps for the last claim, too. It is given up where the test of a declaration finds the needle.
    const lacking = gaps[0] === 7 || gaps[0] === 50 ? forAll : butLast;
    expect(summarize(decideWithDefaultBounds(model, scenario))).toEqual(lacking("epochs.saturation"));
  });

  test.for([windows[2]!, thresholds[1]!])(
    "does not pass check --recovers for gaps of $name",
    long,
    async ({ gaps }) => {
      const checked = await checkRecovers(inProtocol(gaps));
      const isFound = isNarrow(gaps);
      // The fifth claim is true: process 2 is never a refused leader.
      expect(summarize(checked).slice(0, -1)).toEqual(isFound ? forAll("violated") : butLast("epochs.saturation"));
      expect(checked.status).toBe(isFound ? 1 : 3);
    },
  );

  test.for(thresholds)("fails the test of a false epochs.saturation for gaps of $name", long, ({ gaps, scenario }) => {
    const model = declareSaturation(inProtocol(gaps));
    const decision = decideWithDefaultBounds(model, scenario);
    expect(summarize(decision)).toEqual(forAll("open"));
    expect(decision.unused).toEqual([expect.stringMatching(/failed its test: drift: step distinguishes gaps/)]);
    expect(() => explore(model, scenario, merged)).toThrow(expect.objectContaining({ code: "saturation-protocol" }));
  });

  test("does not hold with a history variable, whatever is declared", long, () => {
    const claims = claimInEveryKind(oneLeads, { ...lastLeader, ...merged, mayForget: true });
    const model = declareSaturation(drifting({ ignores: [50, 60] }, claims));
    expect(summarize(decideWithDefaultBounds(model, down))).not.toContain("holds");
  });
});

describe("a claim that reads the gap", () => {
  test("lacks saturation, although the mark would pass its test", long, () => {
    expect(summarize(decideWithDefaultBounds(inClaim([7, 7], relative), cutOff))).toEqual(forAll("saturation"));
  });

  test.for([windows[2]!, ...thresholds])("does not hold for gaps of $name", long, ({ gaps, scenario }) => {
    const model = inClaim(gaps, relative);
    expectFoundOrOpen(decideQuickly(model, scenario), gaps, forAll("saturation"));
    expect(summarize(decideWithDefaultBounds(model, scenario))).toEqual(forAll("saturation"));
  });

  test("lacks relativeEpochs first, if it has no mark", long, () => {
    expect(summarize(decideWithDefaultBounds(inClaim([7, 7], {}), cutOff))).toEqual(forAll("relativeEpochs"));
  });

  test.for(thresholds)("fails the test of a false saturation for gaps of $name", long, ({ gaps, scenario }) => {
    const model = inClaim(gaps, merged);
    const decision = decideWithDefaultBounds(model, scenario);
    expect(summarize(decision)).toEqual(forAll("open"));
    expect(decision.unused).toContainEqual(expect.stringMatching(/failed its test: the claim/));
    expect(() => explore(model, scenario, merged)).toThrow(expect.objectContaining({ code: "saturation-claim" }));
  });
});

describe("a claim that needs what its history variable forgets", () => {
  const inHistory = ([least]: Gaps): Model =>
    drifting({ mostTries: 2 }, claimInEveryKind(keepHistoryShorterThan(least), { ...forgetful, ...relative }));

  test.for([windows[2]!, ...thresholds])("lacks mayForget for gaps of $name", ({ gaps, scenario }) => {
    expect(summarize(decideWithDefaultBounds(inHistory(gaps), scenario))).toEqual(forAll("mayForget"));
  });

  test("lacks mayForget without bounds", long, () => {
    const { gaps, scenario } = thresholds[0]!;
    expect(summarize(decideQuickly(inHistory(gaps), scenario))).toEqual(forAll("mayForget"));
  });
});

describe("a correct twin with true declarations holds", () => {
  const plain = declareSaturation(drifting({}, claimInEveryKind(oneLeads)));
  const ordered = declareSaturation(drifting({ keepsEpoch: true }, claimInEveryKind(latestLeads, merged)));
  const mayForget = { ...forgetful, ...relative, mayForget: true };
  const forgetting = drifting({ mostTries: 2 }, claimInEveryKind(noEpochHasTwoLeaders, mayForget));

  test("if the protocol compares epochs by their order", { tags: ["long", "gate"] }, () => {
    expect(summarize(decideWithDefaultBounds(plain, down))).toEqual(forAll("holds"));
  });

  test("if the claim does so, too", long, () => {
    expect(summarize(decideWithDefaultBounds(ordered, cutOff))).toEqual(forAll("holds"));
  });

  test("if the claim is about one epoch at a time", { tags: ["long", "gate"] }, () => {
    expect(summarize(decideWithDefaultBounds(forgetting, cutOff))).toEqual(forAll("holds"));
  });

  test("also for a leadsTo, if merged gaps are asked for", { tags: ["long", "gate"] }, () => {
    for (const model of [plain, ordered]) {
      expect(summarize(decide(model, cutOff, merged))).toEqual(forAll("holds"));
      expect(summarize(decide(model, down, merged))).toEqual(forAll("holds"));
    }
  });

  test("without bounds", long, () => {
    expect(summarize(decideQuickly(plain, cutOff))).toEqual(forAll("holds"));
    expect(summarize(decideQuickly(ordered, down))).toEqual(forAll("holds"));
  });

  test("in check --recovers", long, async () => {
    const checked = await checkRecovers(plain);
    expect(summarize(checked).slice(0, 3)).toEqual(["holds", "holds", "holds"]);
    expect(checked.status).toBe(0);
  });
});
