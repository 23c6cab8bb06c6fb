/** Compares the verdicts of decision diagrams on claims about infinite runs with those of the graph of all states. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { alwaysEventually, type Claim, eventuallyAlways, isLiveness, recoverable } from "../../../../spec/claim.ts";
import { noRefusedLeaderStays } from "../../../../spec/claims/fencing.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";
import { isForSets } from "../../decide/steps/diagrams.ts";
import {
  calmScenario,
  type Exploration,
  type ExploreOptions,
  explore,
  InputError,
  type Scenario,
} from "../../index.ts";
import { openStateSpace } from "../../state-space/open.ts";
import { RoundSearch } from "../../symbolic/rounds.ts";
import { SetTruth } from "../../symbolic/truth.ts";
import { WayBack } from "../../symbolic/way-back.ts";
import { arbitraryGame } from "../generators/dice.ts";
import { arbitraryEpochTable, clockOf, type EpochVocabulary, epochModelOf } from "../generators/epoch-protocol.ts";
import { arbitraryLivenessClaims } from "../generators/random-liveness.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { expectFair } from "../support/expect-fair.ts";
import { expectWalk } from "../support/expect-walk.ts";

const runs = countRuns(500);

/** Expects the same verdicts, but either search for a way beyond the bounds may fail. Each trace must be a fair run. */
function expectSame<V extends Vocabulary>(given: Model<V>, scenario: Scenario, options: ExploreOptions = {}): void {
  const claims = given.claims.filter((claim) => isForSets(claim as Claim) && !claim.name.includes("inbox"));
  const model = { ...given, claims };
  fc.pre(claims.length > 0);
  const { rounds: _, ...common } = options;
  const wanted = explore(model, scenario, { ...common, maxStates: 1_500, traces: false });
  fc.pre(wanted.stopped === null);
  let found: Exploration;
  try {
    found = explore(model, scenario, { ...options, strategy: "diagrams", maxStates: 100_000, maxCells: 5_000 });
  } catch (error) {
    fc.pre(!(error instanceof InputError && error.code === "diagrams-initial-bound"));
    throw error;
  }
  // With relative epochs a round has no end if epochs rise while no time passes.
  fc.pre(found.stopped === null || options.relativeEpochs !== true);
  const tell = ({ verdicts }: Exploration): unknown =>
    verdicts.map(({ verdict, liveness }) => [
      verdict.replace("holds within bounds", "undecided"),
      liveness!.almostSurely,
      liveness!.vacuous,
    ]);
  expect(tell(found)).toEqual(tell(wanted));
  for (const [i, { trace, liveness }] of found.verdicts.entries()) {
    if (trace === undefined) continue;
    expectWalk(model, scenario, trace);
    if (trace.repeatsFrom === undefined || trace.epochsRise !== undefined) continue;
    expectFair(model, scenario, trace, liveness!.fairness!, claims.filter(isLiveness)[i]);
  }
}

type W = World<EpochVocabulary>;
const hasMode = (mode: number) => (world: W) => world.processes.some(({ state }) => state?.mode === mode);
const areTogether = ({ processes }: W): boolean =>
  new Set(processes.flatMap(({ state }) => state?.epoch ?? [])).size < 2;
const aboutModes = [hasMode(0), hasMode(1), (world: W) => !hasMode(2)(world), areTogether].flatMap((holds, i) =>
  [eventuallyAlways, alwaysEventually, recoverable].map((make, j) => make<EpochVocabulary>(`${i} ${j}`, holds)),
);

/** Protocols that never stop, with random durations. */
const arbitraryRestless = arbitraryEpochTable.map((table) => ({
  ...table,
  timers: [[1, 2] as const, table.timers[1]!],
  answers: table.answers.map((one) => one && { ...one, effects: [...one.effects, { set: "first" } as const] }),
}));

const arbitraryTimely: fc.Arbitrary<Scenario> = fc
  .constantFrom<Partial<Scenario>>(
    {},
    { losses: 1 },
    { partitions: 1 },
    { partitions: 1, cutMessages: "wait" },
    { crashes: 1 },
    { crashes: 1, restarts: 1 },
    { missedTicks: 2 },
    { start: "staggered" },
  )
  .map((faults) => ({ ...calmScenario, nodes: 2, ...faults }));

const arbitrarySome = fc.shuffledSubarray(aboutModes, { minLength: 1, maxLength: 3 });

describe("diagrams and the graph agree", { tags: "random" }, () => {
  test("on random protocols, scenarios and fairness, in rounds and by levels", { tags: "long" }, () => {
    const inputs = [arbitraryModel, arbitraryLivenessClaims, arbitrarySensibleScenario, fc.boolean()] as const;
    fc.assert(
      fc.property(...inputs, (model, claims, { bounds: { depth: _, ...bounds }, ...scenario }, rounds) => {
        const { inflight: __, ...local } = bounds;
        expectSame({ ...model, claims }, { ...scenario, bounds: rounds ? local : bounds }, { rounds });
      }),
      { numRuns: Math.ceil(runs / 2) },
    );
  });

  test("on games of chance", { tags: "long" }, () => {
    fc.assert(
      fc.property(arbitraryGame, fc.boolean(), (game, rounds) =>
        expectSame(game, { ...calmScenario, nodes: 1 }, { rounds }),
      ),
      { numRuns: Math.ceil(runs / 4) },
    );
  });

  test("on protocols that never stop", { tags: "long" }, () => {
    fc.assert(
      fc.property(arbitraryRestless, arbitrarySome, arbitraryTimely, (table, claims, scenario) => {
        const { epochs: _, ...model } = epochModelOf(table, clockOf(3));
        expectSame({ ...model, claims }, scenario);
      }),
      { numRuns: Math.ceil(runs / 6) },
    );
  });

  test("on the way back from every state within a bound, even if diagrams leave no state to a graph", {
    tags: "long",
  }, () => {
    const seen = { withWay: 0, without: 0 };
    const arbitraryClaim = fc.constantFrom(...aboutModes.filter(({ kind }) => kind === "recoverable"));
    fc.assert(
      fc.property(arbitraryRestless, arbitraryClaim, arbitraryTimely, (table, claim, faults) => {
        const { epochs: _, ...plain } = epochModelOf(table, clockOf(3));
        const model = { ...plain, claims: [claim] };
        const scenario = { ...faults, bounds: { "state.epoch": 1 } };
        // With so few states in all, the graph misses no way beyond the bound.
        fc.pre(explore(model, faults, { maxStates: 1_500, traces: false }).states < 1_500);
        const wanted = explore(model, scenario, { traces: false });
        const { space } = openStateSpace("test", model, scenario, () => [claim]);
        fc.pre(wanted.cut > 0 && wanted.states > wanted.initial);
        const search = new RoundSearch(space, [claim]);
        try {
          Array.from(search.run());
        } catch (error) {
          fc.pre(!(error instanceof InputError && error.code === "diagrams-initial-bound"));
          throw error;
        }
        const truth = new SetTruth(search.sets, 1);
        const leading = new WayBack(search.sets).leading(search.all, (states) => truth.failing(states, 1), 0);
        let next = leading.next();
        while (next.done !== true) next = leading.next();
        const { verdict } = wanted.verdicts[0]!;
        if (next.value.size === 0) expect(verdict).toBe("holds within bounds");
        if (next.value.size === 0) seen.withWay++;
        if (verdict === "undecided") seen.without++;
      }),
      { numRuns: Math.max(100, Math.ceil(runs / 5)) },
    );
    expect(Math.min(seen.withWay, seen.without), tooFew()).toBeGreaterThan(0);
  });

  test("with relative epochs, also in a history variable", { tags: "long" }, () => {
    fc.assert(
      fc.property(arbitraryRestless, arbitrarySome, arbitraryTimely, (table, some, scenario) => {
        const claims = [...some, noRefusedLeaderStays(0) as Claim<EpochVocabulary>];
        expectSame({ ...epochModelOf(table), claims }, scenario, { relativeEpochs: true });
      }),
      { numRuns: Math.ceil(runs / 10) },
    );
  });
});

describe("with merged gaps between epochs", () => {
  const merged = { strategy: "diagrams", relativeEpochs: true, saturation: 2 } as const;

  test("no claim holds that is violated with narrow gaps", { tags: "random" }, () => {
    fc.assert(
      fc.property(arbitraryRestless, arbitrarySome, arbitraryTimely, (table, claims, scenario) => {
        const model = { ...epochModelOf(table), claims };
        const found = explore(model, scenario, { ...merged, maxStates: 20_000, maxCells: 1_500, findsGrowth: false });
        fc.pre(found.verdicts.some(({ verdict }) => verdict === "holds"));
        const near = { relativeEpochs: true, maxStates: 3_000, traces: false };
        const { verdicts } = explore(model, { ...scenario, bounds: { spread: 5 } }, near);
        const pairs = verdicts.map(({ verdict }, i) => `${verdict}, and ${found.verdicts[i]!.verdict}`);
        expect(pairs).not.toContain("violated, and holds");
      }),
      { numRuns: Math.ceil(runs / 15) },
    );
  });

  interface Chase extends Vocabulary {
    readonly State: { readonly epoch: number; readonly steps: number };
    readonly Message: { readonly epoch: number };
    readonly Timer: "beat";
  }

  const withEpoch = <T extends { epoch: number }>(one: T, shift: (epoch: number) => number): T => ({
    ...one,
    epoch: shift(one.epoch),
  });

  /**
   * Process 1 runs ahead while it is cut off. Then process 2 catches up without a tick, one epoch for each message.
   * After six it gives up for good.
   */
  const chase: Model<Chase> = {
    protocol: {
      name: "chase",
      init: () => ({ epoch: 0, steps: 0 }),
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ beat: 1 }),
      step({ self }, { epoch, steps }, event) {
        if (self === 1) {
          if (event.type === "receive") return [{ epoch, steps }, send(2, { epoch })];
          return [{ epoch: epoch + 1, steps }, send(2, { epoch: epoch + 1 }), setTimer("beat")];
        }
        if (event.type !== "receive") return [{ epoch, steps }];
        if (steps === 6) return [{ epoch: event.message.epoch, steps }];
        if (event.message.epoch <= epoch) return [{ epoch, steps: 0 }];
        return [{ epoch: epoch + 1, steps: steps + 1 }, send(1, { epoch: epoch + 1 })];
      },
    },
    claims: [eventuallyAlways<Chase>("nobody gives up", ({ processes }) => processes[1]!.state!.steps < 6)],
    epochs: { state: withEpoch, message: withEpoch },
  };

  test("a claim does not hold if it fails only after a wide gap", { tags: ["long", "gate"] }, () => {
    const scenario = { ...calmScenario, nodes: 2, partitions: 1 };
    const verdictOf = (found: Exploration): string => found.verdicts[0]!.verdict;
    expect(verdictOf(explore(chase, { ...scenario, bounds: { spread: 4 } }, { relativeEpochs: true }))).toBe(
      "undecided",
    );
    expect(verdictOf(explore(chase, { ...scenario, bounds: { spread: 7 } }, { relativeEpochs: true }))).toBe(
      "violated",
    );
    expect(explore(chase, scenario, merged)).toMatchObject({ stopped: null, verdicts: [{ verdict: "undecided" }] });
    expect(verdictOf(explore(chase, { ...scenario, partitions: 0 }, merged))).toBe("holds");
  });
});
