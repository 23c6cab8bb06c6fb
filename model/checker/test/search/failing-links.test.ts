/** Compares every search with the naive explorer under failing links, whose cuts are not symmetric and need not heal. */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import {
  alwaysEventually,
  type Claim,
  eventually,
  eventuallyAlways,
  everyStep,
  isLiveness,
  leadsTo,
  never,
  recoverable,
} from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { View, World } from "../../../../spec/world.ts";
import { leads } from "../../../../spec/world.ts";
import { anyModel } from "../../../catalogue/registry.ts";
import { isForSets } from "../../decide/steps/diagrams.ts";
import {
  calmScenario,
  type ExploreOptions,
  explore,
  retake,
  type Scenario,
  scheduleOf,
  type Verdict,
} from "../../index.ts";
import { arbitraryEpochTable, clockOf, epochModelOf } from "../generators/epoch-protocol.ts";
import { arbitraryRace } from "../generators/racing-protocol.ts";
import { arbitraryFairness } from "../generators/random-liveness.ts";
import { arbitrarySymmetricModel } from "../generators/symmetric-protocol.ts";
import { exploreNaively, type NaiveResult, type NaiveVerdict } from "../naive/explore.ts";
import { judgeNaively } from "../naive/liveness.ts";
import { orbitsNaively } from "../naive/orbits.ts";
import { inPieces } from "../support/broken-off.ts";
import { expectFair } from "../support/expect-fair.ts";
import { expectWalk } from "../support/expect-walk.ts";
import { judgedBeside } from "../support/judged-beside.ts";

const runs = countRuns(500);

const isDeaf = ({ process }: View, { processes, failedLinks = [] }: World): boolean =>
  failedLinks.filter(([, to]) => to === process).length === processes.length - 1;
const oneLeads = (world: World): boolean =>
  world.processes.some((view) => leads(view) && !world.isolated?.includes(view.process));
const noDeafFollows = (world: World): boolean =>
  world.processes.every((view) => view.leadership.leader === null || !isDeaf(view, world));

/** Claims that read the failed links and name no process. */
const onLinks: readonly Claim[] = [
  never("a deaf process knows a leader", (world) => !noDeafFollows(world)),
  never("a leader outlasts two failed links", (world) => world.failedLinks?.length === 2 && oneLeads(world)),
  everyStep("a deaf process keeps its leader", (before, after, world) => {
    return before.leadership.leader === after.leadership.leader || !isDeaf(after, world);
  }),
];

const addClaims = (model: Model): Model => Object.assign(model, { claims: [...model.claims, ...onLinks] });

/** Protocols without claims whose epochs count modulo 3, so that they have finitely many states. */
const arbitraryFinite: fc.Arbitrary<Model> = arbitraryEpochTable.map((table) => {
  const { epochs: _, ...plain } = epochModelOf(table, clockOf(3));
  const model: typeof plain = { ...plain, claims: [], bounds: { epoch: ({ epoch }) => epoch } };
  return Object.assign(anyModel(model), { [fc.toStringMethod]: () => fc.stringify(table) });
});

function arbitraryFailing(nodes: number): fc.Arbitrary<Scenario> {
  const others = fc.constantFrom<Partial<Scenario>>(
    {},
    { cutMessages: "wait" },
    { cutMessages: "wait", network: "set", lateTicks: 1 },
    { partitions: 2 },
    { crashes: 1 },
    { start: "staggered" },
    { timing: "asynchronous", network: "duplicating" },
  );
  return others.map((other) => ({ ...calmScenario, nodes, partitions: 1, failingLinks: true, ...other }));
}

function byClaim(verdicts: readonly NaiveVerdict[]): Readonly<Record<string, string>> {
  return Object.fromEntries(verdicts.map(({ claim, verdict }) => [claim, verdict]));
}

function countsOf({ states, transitions, depth, terminal }: NaiveResult): object {
  return { states, transitions, depth, terminal };
}

/** Expects that each trace is a run of the naive explorer and can be replayed, and that each loop is fair. */
function expectTraces(model: Model, scenario: Scenario, verdicts: readonly Verdict[]): void {
  for (const { claim, trace, liveness } of verdicts) {
    if (trace === undefined) continue;
    expectWalk(model, scenario, trace);
    const { repeatsFrom } = trace;
    const endless = { claim, ...(repeatsFrom !== undefined && { repeatsFrom }) };
    const again = retake(model, scenario, scheduleOf(trace), liveness === undefined ? {} : { endless });
    expect([again.refused, again.doubt ?? null]).toEqual([null, null]);
    if (repeatsFrom === undefined) continue;
    const broken = model.claims.filter(isLiveness).find(({ name }) => name === claim);
    expectFair(model, scenario, trace, liveness!.fairness!, broken);
  }
}

describe.each([
  { nodes: 2, maxStates: 200, numRuns: Math.ceil(runs / 200) },
  { nodes: 3, maxStates: 400, numRuns: Math.ceil(runs / 250) },
  { nodes: 4, maxStates: 600, numRuns: Math.ceil(runs / 500) },
])("with $nodes processes, the naive explorer agrees", ({ nodes, maxStates, numRuns }) => {
  // Shrinking a case takes minutes.
  const settings = { numRuns, endOnFailure: true };
  const scenarios = arbitraryFailing(nodes);

  /** Skips a case if it is too large for the naive explorer, or if little happens besides the failures. */
  function requireFit(model: Model, scenario: Scenario, options: ExploreOptions = {}): void {
    const { states } = explore({ ...model, claims: [] }, scenario, { ...options, toTheEnd: true, maxStates });
    fc.pre(states < maxStates && states > maxStates / 5);
  }

  test("with every strategy, with partial-order reduction, and after checkpoints", () => {
    const races = arbitraryRace.filter(({ epochs }) => epochs === undefined).map(anyModel);
    const models = fc.oneof(races, arbitraryFinite).map(addClaims);
    const property = fc.property(models, scenarios, (model, scenario) => {
      requireFit(model, scenario);
      const naive = exploreNaively(model, scenario);
      const { states, terminal } = naive;
      const ways: readonly (readonly [ExploreOptions, object])[] = [
        [{ generate: false }, countsOf(naive)],
        [{ generate: true }, countsOf(naive)],
        [{ strategy: "depth" }, { states, terminal }],
        [{ strategy: "diagrams", rounds: false }, { states }],
        [{ strategy: "diagrams", rounds: true }, { states }],
        [{ reduction: true }, { terminal }],
      ];
      for (const [options, counts] of ways) {
        const found = explore(model, scenario, { ...options, toTheEnd: true });
        expect(found, JSON.stringify(options)).toMatchObject(counts);
        expect(byClaim(found.verdicts), JSON.stringify(options)).toEqual(byClaim(naive.verdicts));
        expectTraces(model, scenario, found.verdicts);
      }
      const resumed = inPieces(model, scenario, { toTheEnd: true }, [2, 2]);
      expect(resumed).toMatchObject(countsOf(naive));
      expect(byClaim(resumed.verdicts)).toEqual(byClaim(naive.verdicts));
    });
    fc.assert(property, settings);
  });

  test("with symmetry", () => {
    const models = arbitrarySymmetricModel.map(anyModel).map(addClaims);
    const property = fc.property(models, scenarios, (model, scenario) => {
      requireFit(model, scenario);
      const { orbits, transitions, all } = orbitsNaively(model, scenario)!;
      const found = explore(model, scenario, { symmetry: true, generate: true, toTheEnd: true });
      expect(found).toMatchObject({ states: orbits, transitions });
      expect(byClaim(found.verdicts)).toEqual(byClaim(all.verdicts));
      expectTraces(model, scenario, found.verdicts);
    });
    fc.assert(property, settings);
  });

  test("with relative epochs", () => {
    const property = fc.property(arbitraryEpochTable, scenarios, (table, scenario) => {
      const model = addClaims(anyModel(epochModelOf(table)));
      requireFit(model, scenario, { relativeEpochs: true });
      const naive = exploreNaively(model, scenario, { relativeEpochs: true, limit: 2 * maxStates });
      fc.pre(naive !== null);
      const found = explore(model, scenario, { relativeEpochs: true, toTheEnd: true });
      expect(found).toMatchObject(countsOf(naive));
      expect(byClaim(found.verdicts)).toEqual(byClaim(naive.verdicts));
      expectTraces(model, scenario, found.verdicts);
    });
    fc.assert(property, settings);
  });

  test.each([{}, { epoch: 1 }])("on liveness, in the graph and in diagrams, with the bounds %j", (bounds) => {
    const predicates = fc.constantFrom(oneLeads, noDeafFollows);
    const property = fc.property(
      arbitraryFinite,
      scenarios,
      arbitraryFairness,
      predicates,
      (plain, faults, fairness, isGood) => {
        const claims = [
          eventually("eventually", isGood, { fairness }),
          alwaysEventually("again and again", isGood, { fairness }),
          eventuallyAlways("for good", isGood, { fairness }),
          leadsTo("after a failure", ({ partitioned }) => partitioned, isGood, { fairness }),
          recoverable("recoverable", isGood),
        ];
        const model = { ...plain, claims };
        const scenario = { ...faults, bounds } as Scenario;
        requireFit(model, scenario);
        expectLiveness(model, scenario);
      },
    );
    fc.assert(property, settings);
  });
});

function expectLiveness(model: Model, scenario: Scenario): void {
  const within = judgeNaively(model, scenario, { limit: Number.POSITIVE_INFINITY })!;
  const { verdicts } = explore(model, scenario);
  expect(byClaim(verdicts)).toEqual(byClaim(judgedBeside(model, scenario, { within, verdicts })));
  expectTraces(model, scenario, verdicts);

  // Diagrams may miss a way back beyond the bounds that the graph finds.
  const blur = (all: readonly Verdict[]): readonly string[] =>
    all.map(({ verdict }) => verdict.replace("holds within bounds", "undecided"));
  const claims = model.claims.filter(isForSets).map(({ name }) => name);
  for (const rounds of [false, true]) {
    const found = explore(model, scenario, { strategy: "diagrams", rounds, claims });
    expect(blur(found.verdicts)).toEqual(blur(verdicts.filter(({ claim }) => claims.includes(claim))));
    expectTraces(model, scenario, found.verdicts);
  }
}
