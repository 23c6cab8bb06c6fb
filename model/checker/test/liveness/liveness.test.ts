/**
 * Compares the verdicts on claims about infinite runs with the naive implementation, on random protocols in
 * random scenarios under random fairness.
 */

import fc from "fast-check";
import { beforeAll, describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import {
  eventually,
  eventuallyAlways,
  isLiveness,
  leadsTo,
  livenessKinds,
  recoverable,
} from "../../../../spec/claim.ts";
import type { World } from "../../../../spec/world.ts";
import { anyModel } from "../../../catalogue/registry.ts";
import { calmScenario, explore, type Verdict } from "../../index.ts";
import { arbitraryGame } from "../generators/dice.ts";
import { arbitraryFairness, arbitraryLivenessClaims } from "../generators/random-liveness.ts";
import { arbitraryModel, arbitrarySensibleScenario, arbitrarySlowScenario } from "../generators/random-protocol.ts";
import { isTimedOut, type Waiting, waitingModel } from "../generators/waiting-protocol.ts";
import { judgeNaively, type NaiveJudgement } from "../naive/liveness.ts";
import { expectFair } from "../support/expect-fair.ts";
import { expectWalk } from "../support/expect-walk.ts";
import { judgedBeside } from "../support/judged-beside.ts";

const runs = countRuns(500);

test("the explorer and the naive implementation agree on every verdict and on the shortest way to a counterexample", {
  tags: "random",
}, () => {
  let past = 0;
  fc.assert(
    fc.property(arbitraryModel, arbitraryLivenessClaims, arbitrarySensibleScenario, (random, claims, scenario) => {
      const model = { ...random, claims };
      const within = judgeNaively(model, scenario, { limit: 100 });
      fc.pre(within !== null);
      const { verdicts } = explore(model, scenario);
      const judged = judgedBeside(model, scenario, { within, verdicts });
      past += judged === within ? 0 : 1;
      expect(verdicts.map(comparable)).toEqual(judged.map(comparableTwin));
    }),
    { numRuns: runs },
  );
  expect(past, tooFew()).toBeGreaterThan(runs / 250);
});

/** Whether process 1 no longer waits, or no partition is in force. */
const isOver = (world: World<Waiting>): boolean => isTimedOut(world) || !world.partitioned;

test("they agree if messages are late or wait out a partition, which is rare in random scenarios", {
  tags: ["random", "long"],
}, () => {
  fc.assert(
    fc.property(arbitraryFairness, arbitrarySlowScenario, (fairness, scenario) => {
      const claims = [isTimedOut, isOver].flatMap((good, index) => [
        eventually<Waiting>(`eventually ${index}`, good, { fairness }),
        eventuallyAlways<Waiting>(`eventually always ${index}`, good, { fairness }),
        leadsTo<Waiting>(`leads to ${index}`, ({ partitioned }) => partitioned, good, { fairness }),
      ]);
      const model = { ...waitingModel, claims };
      const judged = judgeNaively(model, scenario, { limit: 300 });
      fc.pre(judged !== null);
      expect(explore(model, scenario).verdicts.map(comparable)).toEqual(judged.map(comparableTwin));
    }),
    { numRuns: Math.ceil(runs / 2) },
  );
});

test("every counterexample is a run of the naive explorer, and fair by the naive rules", {
  tags: "random",
}, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitraryLivenessClaims, arbitrarySensibleScenario, (random, claims, scenario) => {
      const model = { ...random, claims };
      const { verdicts } = explore(model, scenario, { maxStates: 2000 });
      for (const { claim, trace, steps, liveness } of verdicts) {
        if (trace === undefined) continue;
        expect(trace.steps).toHaveLength(steps!);
        expectWalk(model, scenario, trace);
        const broken = claims.find(({ name }) => name === claim);
        if (trace.repeatsFrom !== undefined) expectFair(model, scenario, trace, liveness!.fairness!, broken);
      }
    }),
    { numRuns: Math.ceil(runs / 4) },
  );
});

test("they agree on games of chance, some of which end well almost surely but not surely", {
  tags: ["random", "long"],
}, () => {
  const scenario = { ...calmScenario, nodes: 1 };
  let lucky = 0;
  fc.assert(
    fc.property(arbitraryGame, (game) => {
      const { verdicts } = explore(game, scenario);
      expect(verdicts.map(comparable)).toEqual(judgeNaively(game, scenario, { limit: 300 })!.map(comparableTwin));
      lucky += verdicts.filter(({ liveness }) => liveness?.almostSurely === true).length;
      for (const { claim, trace, liveness } of verdicts) {
        const broken = game.claims.filter(isLiveness).find(({ name }) => name === claim);
        if (trace !== undefined) expectFair(game, scenario, trace, liveness!.fairness!, broken);
      }
    }),
    { numRuns: Math.ceil(runs / 4) },
  );
  expect(lucky, tooFew()).toBeGreaterThan(runs / 200);
});

describe("random claims over endless runs", { tags: "long" }, () => {
  let samples: readonly Verdict[] = [];
  beforeAll(() => {
    samples = fc
      .sample(fc.tuple(arbitraryModel, arbitraryLivenessClaims, arbitrarySensibleScenario), { numRuns: 400, seed: 3 })
      .flatMap(([random, claims, scenario]) => explore({ ...random, claims }, scenario, { maxStates: 1000 }).verdicts);
  });
  const many = (is: (verdict: Verdict) => boolean): number => samples.filter(is).length;
  const repeating = ({ trace }: Verdict): number => (trace?.steps.length ?? 0) - (trace?.repeatsFrom ?? Number.NaN);

  test.each(livenessKinds)("of the kind %s have every possible verdict", (kind) => {
    // Only `recoverable` can hold within bounds: it needs finite runs, and bounds cut infinite ones.
    const within = kind === "recoverable" ? ["holds within bounds"] : [];
    for (const name of ["holds", "violated", "undecided", ...within]) {
      expect(
        many((verdict) => verdict.kind === kind && verdict.verdict === name),
        name,
      ).toBeGreaterThan(4);
    }
  });

  test("are violated by runs that stop and by runs that repeat, after short and long ways", () => {
    expect(many((verdict) => repeating(verdict) === 0)).toBeGreaterThan(20);
    expect(many((verdict) => repeating(verdict) > 0)).toBeGreaterThan(20);
    expect(many((verdict) => repeating(verdict) > 5)).toBeGreaterThan(5);
    expect(many(({ trace }) => (trace?.repeatsFrom ?? 0) > 2)).toBeGreaterThan(5);
  });

  test("are sometimes vacuous", () => {
    for (const why of ["always good", "never good", "never called for"]) {
      expect(
        many(({ liveness }) => liveness?.vacuous === why),
        why,
      ).toBeGreaterThan(2);
    }
  });
});

function comparable({ claim, kind, verdict, steps, trace, liveness }: Verdict): unknown {
  const stem = kind === "recoverable" ? steps : trace?.repeatsFrom;
  return { claim, verdict, almostSurely: liveness?.almostSurely, stem: stem ?? null };
}

function comparableTwin({ claim, verdict, almostSurely, stem }: NaiveJudgement): unknown {
  return { claim, verdict, almostSurely, stem: stem ?? null };
}

test("an unfinished exploration is undecided, although all states found so far can recover", () => {
  const model = { ...anyModel(raftModel), claims: [recoverable("something is so", () => true)] };
  const scenario = { ...calmScenario, network: "set", timing: "asynchronous", bounds: { term: 2 } } as const;
  const { verdicts, stopped } = explore(model, scenario, { maxStates: 100 });
  expect([stopped, verdicts[0]?.verdict]).toEqual(["states", "undecided"]);
});
