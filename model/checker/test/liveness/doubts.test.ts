/** Infinite runs that are replayed: whether they are fair, and whether they violate their claim. */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { alwaysEventually, eventually, eventuallyAlways, leadsTo, recoverable } from "../../../../spec/claim.ts";
import { type Fairness, fair, unfair } from "../../../../spec/fairness.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads, type World } from "../../../../spec/world.ts";
import { registry } from "../../../catalogue/registry.ts";
import { calmScenario, explore, type Retaken, retake, type Scenario, scheduleOf, type Trace } from "../../index.ts";
import { arbitraryFairness, arbitraryLivenessClaims } from "../generators/random-liveness.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { expectFair } from "../support/expect-fair.ts";

const runs = countRuns(300);

function doubtOf<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  claim: string,
  trace: Trace,
  fairness?: Fairness,
): Retaken["doubt"] {
  const { repeatsFrom } = trace;
  const endless = {
    claim,
    ...(repeatsFrom === undefined ? {} : { repeatsFrom }),
    ...(fairness === undefined ? {} : { fairness }),
    epochsRise: trace.epochsRise !== undefined,
  };
  return retake(model, scenario, scheduleOf(trace), { endless }).doubt;
}

test("every counterexample still violates its claim when it is replayed, and is fair", {
  tags: ["random", "long"],
}, () => {
  let doubted = 0;
  fc.assert(
    fc.property(arbitraryModel, arbitraryLivenessClaims, arbitrarySensibleScenario, (random, claims, scenario) => {
      const model = { ...random, claims };
      for (const { claim, trace } of explore(model, scenario, { maxStates: 1000 }).verdicts) {
        if (trace === undefined) continue;
        expect(doubtOf(model, scenario, claim, trace)).toBe(null);
        doubted++;
      }
    }),
    { numRuns: runs },
  );
  expect(doubted, tooFew()).toBeGreaterThan(runs / 4);
});

test("a run that was found without fairness is doubted under a fairness exactly if the naive rules call it unfair", {
  tags: ["random", "long"],
}, () => {
  const came = { paid: 0, owed: 0 };
  fc.assert(
    fc.property(
      ...[arbitraryModel, arbitraryLivenessClaims, arbitrarySensibleScenario, arbitraryFairness],
      (random, claims, scenario, fairness) => {
        const model = { ...random, claims };
        for (const { claim, trace } of explore(model, scenario, { maxStates: 500, fairness: unfair }).verdicts) {
          const broken = claims.find(({ name }) => name === claim);
          if (trace?.repeatsFrom === undefined) continue;
          const doubt = doubtOf(model, scenario, claim, trace, fairness);
          if (isFair(() => expectFair(model, scenario, trace, fairness, broken))) {
            came.paid++;
            expect(doubt).toBe(null);
          } else {
            came.owed++;
            // With a history variable the naive rules cannot tell whether the claim can still become true.
            // Then durations do not matter.
            if (doubt !== null || broken?.history === undefined)
              expect(doubt).toMatch(/it never takes|it omits a duration/);
          }
        }
      },
    ),
    { numRuns: runs },
  );
  expect(Math.min(came.paid, came.owed), tooFew()).toBeGreaterThan(runs / 20);
});

function isFair(look: () => void): boolean {
  try {
    look();
    return true;
  } catch {
    return false;
  }
}

test("a run in which epochs rise forever still violates its claim when it is replayed", () => {
  const claims = [eventually("somebody leads", ({ processes }) => processes.some(leads))];
  const model = { ...registry["raft"]!.model, claims };
  const fairness = { ...fair, durations: "none" } as const;
  const [{ claim, trace } = { claim: "", trace: undefined }] = explore(model, calmScenario, {
    relativeEpochs: true,
    fairness,
  }).verdicts;
  expect(trace?.epochsRise).toBeGreaterThan(0);
  expect(doubtOf(model, calmScenario, claim, trace!, fairness)).toBe(null);
  const still: Trace = { ...trace!, steps: trace!.steps.slice(0, trace!.repeatsFrom) };
  expect(doubtOf(model, calmScenario, claim, still, fairness)).toMatch(/it never takes/);
});

describe("a run that does not violate a claim is reported with the reason", () => {
  const somebody = ({ processes }: World): boolean => processes.some(leads);
  const nobody = (world: World): boolean => !somebody(world);
  const always = (): boolean => true;
  const never = (): boolean => false;
  const bully = registry["bully"]!.model;
  /** In this run somebody leads from some moment on, and heartbeats are sent forever. */
  const claims = [
    alwaysEventually("never", never),
    eventually("somebody leads", somebody),
    alwaysEventually("somebody leads again", somebody),
    eventuallyAlways("somebody leads at last", somebody),
    eventuallyAlways("all follow at last", ({ processes }) =>
      processes.every(({ leadership }) => leadership.leader === 3),
    ),
    leadsTo("whoever leads stops", nobody, somebody),
    leadsTo("nobody calls", never, never),
    leadsTo("everything calls", always, never),
    recoverable("can lead", somebody),
  ];
  const model = { ...bully, claims };
  const [broken] = explore(model, calmScenario, { claims: ["never"] }).verdicts;
  const { trace } = broken!;

  test.each([
    ["never", null],
    ["somebody leads", /^the predicate is true after step \d+$/],
    ["somebody leads again", /^the predicate is true after step \d+$/],
    ["somebody leads at last", "the predicate is always true in the repeated part"],
    ["all follow at last", "the predicate is always true in the repeated part"],
    ["whoever leads stops", /^the predicate is true after step \d+$/],
    ["nobody calls", "the condition is not true after the predicate was last true"],
    ["everything calls", null],
    ["can lead", "the predicate can still become true after its end"],
  ])("of “%s”", (claim, doubt) => {
    const { repeatsFrom: _, ...way } = trace!;
    const found = doubtOf(model, calmScenario, claim, claim === "can lead" ? way : trace!);
    if (doubt === null) expect(found).toBe(null);
    else expect(found).toMatch(doubt);
  });

  test("a run that stops although messages are in flight is unfair", () => {
    const initial: Trace = { ...trace!, steps: [], repeatsFrom: 0 };
    expect(doubtOf(model, calmScenario, "never", initial, fair)).toMatch(/it never takes .*deliver/);
    expect(doubtOf(model, calmScenario, "never", initial, unfair)).toBe(null);
  });

  test("a run without a repeated part, and one whose future is beyond a bound", () => {
    const { repeatsFrom: _, ...way } = trace!;
    expect(doubtOf(model, calmScenario, "never", way)).toBe("it has no repeated part");
    const bounded = { ...calmScenario, bounds: { inflight: 3 } };
    const none = { ...model, claims: [recoverable("none", never)] };
    expect(doubtOf(none, bounded, "none", { ...way, steps: [] })).toBe(
      "some states that can be reached from its end are beyond a bound",
    );
  });

  test("a claim that is not about infinite runs is refused", () => {
    expect(() => doubtOf(bully, calmScenario, "at most one leads", trace!)).toThrow("there is no liveness claim");
  });
});
