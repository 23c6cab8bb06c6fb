/**
 * Compares symmetry and relative epochs together with the naive explorer, which subtracts the lowest epoch,
 * renames processes in all ways, and counts the least texts.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { leadersAreUpToDate } from "../../../../spec/algorithms/raft/claims.ts";
import type { Raft } from "../../../../spec/algorithms/raft/vocabulary.ts";
import { type Claim, everyStep, never, type StepClaim } from "../../../../spec/claim.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain } from "../../../../spec/claims/recovery.ts";
import { leads, type View } from "../../../../spec/world.ts";
import {
  calmScenario,
  type Exploration,
  type ExploreOptions,
  explore,
  InputError,
  type Scenario,
  type Verdict,
} from "../../index.ts";
import { arbitrarySymmetricScenario } from "../generators/random-protocol.ts";
import {
  arbitraryReignTable,
  type ReignTable,
  type ReignVocabulary,
  reignModelOf,
} from "../generators/reign-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { judgeNaively } from "../naive/liveness.ts";
import { orbitsNaively } from "../naive/orbits.ts";
import { judgedBeside } from "../support/judged-beside.ts";

const runs = countRuns(500);

/** No process forgets its epoch, and no bound reads a local state. */
const arbitraryReignScenario: fc.Arbitrary<Scenario> = arbitrarySymmetricScenario.map(({ bounds, ...scenario }) => {
  const { inflight, depth } = bounds;
  return {
    ...scenario,
    amnesia: 0,
    crashes: Math.min(scenario.crashes, scenario.nodes + scenario.restarts),
    bounds: {
      ...(inflight === undefined ? {} : { inflight }),
      ...(depth === undefined ? {} : { depth }),
    },
  };
});

/** In this protocol, the epochs rise forever. */
const restless: ReignTable = {
  answers: [null],
  start: { mode: "same", epoch: "same", chosen: "same", effects: [{ set: "first" }] },
  isRestless: true,
  salt: 0,
  timers: [1, 1],
  leaders: ["nobody", "self", "nobody"],
};

const both: ExploreOptions = { symmetry: true, relativeEpochs: true, toTheEnd: true, examples: true };

const verdictsOf = ({ verdicts }: Pick<Exploration, "verdicts">): unknown =>
  verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort();

const twinVerdictsOf = ({ verdicts }: NonNullable<ReturnType<typeof exploreNaively>>): unknown =>
  verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort();

describe("random protocols of names and epochs", () => {
  test("have the same classes, transitions and verdicts as in the naive explorer", { tags: "long" }, () => {
    const seen = { fewer: 0, fewerStill: 0, violated: 0, cut: 0 };
    fc.assert(
      fc.property(arbitraryReignTable, arbitraryReignScenario, (table, wish) => {
        const model = reignModelOf(table);
        const scenario = { ...wish, bounds: { spread: 1, inflight: 3, ...wish.bounds } };
        const naive = orbitsNaively(model, scenario, { limit: 300, relativeEpochs: true });
        fc.pre(naive !== null);
        const { all, orbits, initial, transitions, cut } = naive;
        const found = explore(model, scenario, both);
        expect(found).toMatchObject({
          symmetry: true,
          relativeEpochs: true,
          states: orbits,
          initial,
          transitions,
          cut,
          depth: all.depth,
        });
        expect(verdictsOf(found)).toEqual(twinVerdictsOf(all));
        for (const { trace, steps } of found.verdicts)
          if (trace !== undefined) expect(trace.steps).toHaveLength(steps!);
        if (orbits < all.states) seen.fewer++;
        const absolute = orbitsNaively(model, scenario, { limit: 300 });
        if (absolute === null || orbits < absolute.orbits) seen.fewerStill++;
        if (found.verdicts.some(({ verdict }) => verdict === "violated")) seen.violated++;
        if (cut > 0) seen.cut++;
      }),
      // Some seeds draw no protocol whose epochs make a difference, so one is given.
      { numRuns: Math.ceil(runs / 6) + 1, examples: [[restless, { ...calmScenario, nodes: 2 }]] },
    );
    const { fewerStill, ...often } = seen;
    expect(Math.min(...Object.values(often)), tooFew(JSON.stringify(seen))).toBeGreaterThan(Math.floor(runs / 100));
    expect(fewerStill, tooFew()).toBeGreaterThan(0);
  });

  test.each([
    ["a step ranks names", "symmetry-protocol"],
    ["an epoch is special", "epochs-protocol"],
    ["the second epoch of process 2 is special", "epochs-protocol"],
    ["a claim names a process in a later epoch", "epochs-claim"],
    ["a name in a state is not renamed", "symmetry-protocol"],
    ["an epoch in a message is not shifted", "epochs-protocol"],
    ["a message is shifted for one name only", "symmetry-epochs"],
    ["a state is renamed in one epoch only", "symmetry-epochs"],
  ] as const)("are refused or get the right verdicts if %s", { tags: ["random", "long"] }, (flaw, usual) => {
    const refused = new Set<string>();
    fc.assert(
      fc.property(arbitraryReignTable, arbitraryReignScenario, (table, scenario) => {
        const model = reignModelOf(table, flaw);
        const naive = exploreNaively(model, scenario, { limit: 600 });
        fc.pre(naive !== null);
        let found: Exploration;
        try {
          found = explore(model, scenario, both);
        } catch (error) {
          if (!(error instanceof InputError) || !/^(symmetry|epochs)-/.test(error.code)) throw error;
          refused.add(error.code);
          return;
        }
        expect(verdictsOf(found)).toEqual(twinVerdictsOf(naive));
      }),
      // Among fewer protocols, some seeds draw none that reaches its flaw.
      { numRuns: Math.max(48, Math.ceil(runs / 16)) },
    );
    expect(refused).toContain(usual);
  });
});

const rulesLater = (named: number) => (view: View<ReignVocabulary>) =>
  view.process === named && leads(view) && (view.leadership.epoch ?? 0) > 0;

test.each<[string, (named: number) => Claim<ReignVocabulary>]>([
  ["of states", (named) => never("it rules later", ({ processes }) => processes.some(rulesLater(named)))],
  ["of steps", (named) => everyStep("it comes to rule first", (_, view) => !rulesLater(named)(view))],
])("a claim %s about one process in a later epoch is refused, whichever process it is", (_, claimOf) => {
  const still = { mode: "same", epoch: "same", chosen: "same", effects: [] } as const;
  // A process that gets the request leads, and there is one request. So one state stands for both states with
  // a leader. The claims are also tried on renamed states with higher epochs.
  const model = reignModelOf({
    answers: [{ ...still, mode: 1 }],
    start: still,
    isRestless: false,
    salt: 0,
    timers: [1, 1],
    leaders: ["nobody", "self", "nobody"],
  });
  const scenario: Scenario = { ...calmScenario, nodes: 2, timing: "asynchronous", requests: 1 };
  const codes = [1, 2].map((named) => {
    try {
      explore({ ...model, claims: [claimOf(named)] }, scenario, both);
    } catch (error) {
      return (error as InputError).code;
    }
    return "explored";
  });
  expect(codes.sort()).toEqual(["epochs-claim", "epochs-claim"]);
});

describe("whether something can be reached from every state", () => {
  const claims = [oneCanLeadAgain() as Claim<ReignVocabulary>];
  const comparable = ({ claim, verdict, steps }: Verdict): unknown => ({ claim, verdict, stem: steps ?? null });

  const decided = (found: Verdict): unknown =>
    found.verdict === "holds within bounds" ? comparable({ ...found, verdict: "undecided" }) : comparable(found);

  test("has the same verdict with symmetry and naively, and with relative epochs with and without symmetry", {
    tags: ["random", "long"],
  }, () => {
    const seen = { violated: 0, holds: 0 };
    fc.assert(
      fc.property(arbitraryReignTable, arbitraryReignScenario, fc.boolean(), (table, wish, isEndless) => {
        const scenario = { ...wish, bounds: { ...wish.bounds, ...(isEndless ? { spread: 2 } : {}) } };
        // A model that is finite with this flaw is also finite without relative epochs.
        const model = {
          ...reignModelOf(table, isEndless ? null : "nothing, but epochs rise at requests only"),
          claims,
        };
        const apart = isEndless ? explore(model, scenario, { relativeEpochs: true, maxStates: 300 }) : null;
        const within = isEndless ? null : judgeNaively(model, scenario, { limit: 300 });
        fc.pre(apart?.stopped === null || within !== null);
        const { verdicts } = explore(model, scenario, { symmetry: true, relativeEpochs: isEndless });
        if (within !== null)
          expect(verdicts.map(comparable)).toEqual(
            judgedBeside(model, scenario, { within, verdicts }).map(({ claim, verdict, stem = null }) => ({
              claim,
              verdict,
              stem,
            })),
          );
        // With symmetry there are fewer states, so the same limit reaches further beyond the bounds.
        else expect(verdicts.map(decided)).toEqual(apart!.verdicts.map(decided));
        for (const { verdict, trace, steps } of verdicts) {
          if (verdict === "violated") seen.violated++;
          if (verdict === "holds") seen.holds++;
          if (trace !== undefined) expect(trace.steps).toHaveLength(steps!);
        }
      }),
      { numRuns: Math.ceil(runs / 6) },
    );
    expect(Math.min(...Object.values(seen)), tooFew(JSON.stringify(seen))).toBeGreaterThan(0);
  });

  test("is refused with symmetry if there are also claims about fair runs", () => {
    const owing = { ...raftModel, claims: [...raftModel.claims, oneLeadsAgainAndAgain() as Claim<Raft>] };
    expect(() => explore(owing, calmScenario, both)).toThrow(expect.objectContaining({ code: "liveness-symmetry" }));
  });
});

describe("Raft in all terms, with symmetry", () => {
  test("has as many states without faults as the naive explorer counts, for 3 processes", { tags: "long" }, () => {
    const { all, orbits, transitions } = orbitsNaively(raftModel, calmScenario, { relativeEpochs: true })!;
    const found = explore(raftModel, calmScenario, both);
    expect(found).toMatchObject({ states: orbits, transitions, depth: all.depth, cut: 0, exhaustive: true });
    expect(orbits).toBe(1_515);
    expect(new Set(found.verdicts.map(({ verdict }) => verdict))).toEqual(new Set(["holds"]));
  });

  // Almost six times fewer than with relative epochs alone, whose numbers are pinned in epochs.test.ts.
  test("is small enough to explore for 3 processes with a crash, and for 4 without faults", { tags: "long" }, () => {
    expect(explore(raftModel, { ...calmScenario, crashes: 1 }, both)).toMatchObject({ states: 4_666, cut: 0 });
    const four = explore(raftModel, { ...calmScenario, nodes: 4 }, both);
    expect(four).toMatchObject({ states: 185_096, transitions: 1_260_548, depth: 49, cut: 0, exhaustive: true });
    expect(new Set(four.verdicts.map(({ verdict }) => verdict))).toEqual(new Set(["holds"]));
  });

  // This claim reads the votes only if a process begins to lead, so other steps are tested with one history alone.
  test.each<[string, ExploreOptions]>([
    ["relative epochs", { relativeEpochs: true }],
    ["symmetry as well", both],
  ])('has declarations that fit "leaders are up to date" with every history: %s', { tags: "long" }, (_, options) => {
    const callsOf = (alwaysReadsHistory: boolean): number => {
      let calls = 0;
      const claim: StepClaim<Raft> = {
        ...leadersAreUpToDate,
        holds(before, after, world) {
          calls++;
          if (alwaysReadsHistory && world.history === undefined) return false;
          return leadersAreUpToDate.holds(before, after, world);
        },
      };
      const { verdicts } = explore({ ...raftModel, claims: [claim] }, { ...calmScenario, crashes: 1 }, options);
      expect(new Set(verdicts.map(({ verdict }) => verdict))).toEqual(new Set(["holds"]));
      return calls;
    };
    expect(callsOf(true)).toBeGreaterThan(callsOf(false));
  });
});
