/** Each reduction must show claims the values of the naive explorer, as far as it promises. See `probes.ts`. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { livenessKinds } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads } from "../../../../spec/world.ts";
import { catalogue } from "../../../catalogue/index.ts";
import { calmScenario, canonical, type ExploreOptions, explore, type Scenario } from "../../index.ts";
import { arbitraryRumourTable, arbitraryWideScenario, buildRumourModel } from "../generators/commuting-protocol.ts";
import { arbitraryEpochTable, type EpochVocabulary, epochModelOf } from "../generators/epoch-protocol.ts";
import { arbitrarySymmetricScenario } from "../generators/random-protocol.ts";
import { arbitrarySymmetricModel, type SymmetricVocabulary } from "../generators/symmetric-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import {
  allParts,
  arbitraryProbes,
  asStateProbes,
  collectShown,
  type Describe,
  describeFully,
  type Probe,
  partsWithoutInbox,
  stateKinds,
  stepKinds,
} from "../support/probes.ts";

const runs = Math.ceil(countRuns(500) / 2);

const safetyKinds = [...stateKinds, ...stepKinds];

const inRounds = { strategy: "diagrams", rounds: true } as const;

/** What the probes are shown without and with a reduction, and whether it has left states out. */
function compareShown<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  probes: readonly Probe[],
  options: ExploreOptions,
  describe: Describe<V> = describeFully,
): { readonly all: readonly string[]; readonly reduced: readonly string[]; readonly isSmaller: boolean } {
  const { states, stopped } = explore({ ...model, claims: [] }, scenario, { maxStates: 400, toTheEnd: true });
  fc.pre(stopped === null && states >= 10);
  const counts: number[] = [];
  const all = collectShown(
    model,
    asStateProbes(probes),
    (probed) => counts.push(exploreNaively(probed, scenario).states),
    {
      describe,
    },
  );
  const search = (probed: Model<V>): unknown =>
    counts.push(explore(probed, scenario, { ...options, generate: true, toTheEnd: true }).states);
  return { all, reduced: collectShown(model, probes, search, { describe }), isSmaller: counts[1]! < counts[0]! };
}

const withoutNames: Describe<SymmetricVocabulary> = (part, views) =>
  views
    .map((view) => {
      if (part === "leadership") return [view.status, leads(view), view.leadership.leader === null];
      if (part === "inbox") return [view.status, view.inbox.length];
      return [view.status, view.state?.mode, view.state?.heard === view.process, view.state?.met.length];
    })
    .sort()
    .join(" ");

/** Whether epochs are lower than the first one, equal or higher: that is all that merged gaps keep. */
const withoutEpochs: Describe<EpochVocabulary> = (part, views) =>
  views
    .map((view) => {
      if (part === "leadership") return [view.process, view.status, leads(view)];
      if (part === "inbox") return [view.process, view.status, view.inbox.length];
      const order = Math.sign((view.state?.epoch ?? Number.NaN) - (views[0]!.state?.epoch ?? Number.NaN));
      return [view.process, view.status, view.state?.mode, order];
    })
    .join(" ");

const arbitraryPair: fc.Arbitrary<Scenario> = fc
  .record({
    timing: fc.constantFrom("timely" as const, "asynchronous" as const),
    fault: fc.constantFrom({}, { losses: 1 }, { partitions: 1 }, { crashes: 1, restarts: 1 }),
  })
  .map(({ timing, fault }) => ({ ...calmScenario, ...fault, timing, nodes: 2, bounds: { inflight: 2 } }));

const withDepth = (scenario: Scenario): Scenario => ({ ...scenario, bounds: { ...scenario.bounds, depth: 7 } });

const findMissing = (all: readonly string[], shown: readonly string[]): readonly string[] =>
  all.filter((value) => !shown.includes(value));

describe("random protocols", { tags: "random" }, () => {
  test("show the same values under symmetry, up to the names of processes", { tags: "long" }, () => {
    let smaller = 0;
    const someProbes = arbitraryProbes([...safetyKinds, "recoverable"], allParts);
    fc.assert(
      fc.property(arbitrarySymmetricModel, arbitrarySymmetricScenario, someProbes, (model, scenario, probes) => {
        fc.pre(scenario.bounds["depth"] === undefined);
        const { all, reduced, isSmaller } = compareShown(model, scenario, probes, { symmetry: true }, withoutNames);
        expect(reduced).toEqual(all);
        smaller += Number(isSmaller);
      }),
      { numRuns: runs },
    );
    expect(smaller, tooFew()).toBeGreaterThan(runs / 4);
  });

  test("show the same values with relative epochs, up to a shift of all epochs", { tags: "long" }, () => {
    let smaller = 0;
    const someProbes = arbitraryProbes(safetyKinds, allParts);
    fc.assert(
      fc.property(arbitraryEpochTable, arbitraryPair.map(withDepth), someProbes, (table, scenario, probes) => {
        const options = { relativeEpochs: true };
        const { all, reduced, isSmaller } = compareShown(epochModelOf(table), scenario, probes, options, withoutEpochs);
        expect(reduced).toEqual(all);
        smaller += Number(isSmaller);
      }),
      { numRuns: runs },
    );
    expect(smaller, tooFew()).toBeGreaterThan(runs / 10);
  });

  test("show the same values in rounds if the first fault has one victim, up to the names of processes", () => {
    let smaller = 0;
    const someProbes = arbitraryProbes(safetyKinds, partsWithoutInbox);
    fc.assert(
      fc.property(arbitrarySymmetricModel, arbitrarySymmetricScenario, someProbes, (model, given, probes) => {
        const options = { ...inRounds, symmetry: true };
        const { all, reduced, isSmaller } = compareShown(
          model,
          { ...given, bounds: {} },
          probes,
          options,
          withoutNames,
        );
        expect(reduced).toEqual(all);
        smaller += Number(isSmaller);
      }),
      { numRuns: Math.ceil(runs / 5) },
    );
    expect(smaller, tooFew()).toBeGreaterThan(runs / 50);
  });

  test("show at least the values of their first steps if gaps between epochs are merged", () => {
    const parts = allParts.filter((part) => part !== "history");
    const someProbes = arbitraryProbes([...stateKinds, ...livenessKinds], parts);
    fc.assert(
      fc.property(arbitraryEpochTable, arbitraryPair, someProbes, (table, scenario, probes) => {
        const [model, options] = [epochModelOf(table), { describe: withoutEpochs }];
        const merged = { relativeEpochs: true, saturation: 2, maxStates: 1_000, toTheEnd: true };
        const search = (probed: typeof model): void => fc.pre(explore(probed, scenario, merged).stopped === null);
        const shown = collectShown(model, probes, search, options);
        const naively = (probed: typeof model): unknown => exploreNaively(probed, withDepth(scenario));
        expect(findMissing(collectShown(model, asStateProbes(probes), naively, options), shown)).toEqual([]);
      }),
      { numRuns: Math.ceil(runs / 2) },
    );
  });

  test("show the same states under partial-order reduction, and at least the same steps", { tags: "long" }, () => {
    let smaller = 0;
    const someProbes = arbitraryProbes(safetyKinds, [...partsWithoutInbox, "step"]);
    fc.assert(
      fc.property(arbitraryRumourTable, arbitraryWideScenario, someProbes, (table, scenario, probes) => {
        const { all, reduced, isSmaller } = compareShown(buildRumourModel(table), scenario, probes, {
          reduction: true,
        });
        expect(findMissing(all, reduced)).toEqual([]);
        // To find silent steps, it also asks claims about steps that may be impossible.
        const isOfStep = (value: string): boolean => stepKinds.some((kind) => kind === probes[Number(value[0])]!.kind);
        expect(findMissing(reduced, all).filter((value) => !isOfStep(value))).toEqual([]);
        smaller += Number(isSmaller);
      }),
      { numRuns: runs },
    );
    expect(smaller, tooFew()).toBeGreaterThan(runs / 10);
  });
});

// Random protocols rarely reach a state with higher epochs if their states are finite without a bound.
test.for<readonly [string, Partial<Scenario>]>([
  ["raft, calm", { nodes: 2, losses: 1, network: "unordered" }],
  ["raft, calm", { nodes: 2, lateTicks: 1, duplicates: 1 }],
  ["itai-rodeh, calm", { crashes: 1 }],
  ["token-ring, paused process", { nodes: 2, missedTicks: 5 }],
])(
  "%s with %j shows the same values with relative epochs in rounds as breadth first",
  { tags: "long" },
  ([name, faults]) => {
    const { model, scenario: usual, parameters } = catalogue.find(({ id }) => id === name)!;
    const scenario = { ...usual, ...faults };
    const describe: Describe<Vocabulary> = (_, views) =>
      canonical(
        views.map(({ status, state, leadership: { epoch = null } }) => [
          status,
          state === undefined ? null : model.epochs!.state(state, () => 0, scenario.nodes),
          epoch === null || state === undefined
            ? null
            : epoch - (views.find((view) => view.state)!.leadership.epoch ?? 0),
        ]),
      );
    const probes = (["always", "everyStep"] as const).map(
      (kind): Probe => ({ kind, parts: ["state"], follows: "state" }),
    );
    const [expected, shown] = [{}, inRounds].map((options) => {
      const all = { ...options, parameters, relativeEpochs: true, toTheEnd: true, maxStates: 50_000 };
      const search = (probed: Model): void => expect(explore(probed, scenario, all).exhaustive).toBe(true);
      return collectShown(model, probes, search, { describe });
    });
    expect(shown).toEqual(expected);
    const count = (relativeEpochs: boolean): number =>
      explore(model, scenario, { parameters, claims: [], relativeEpochs, maxStates: 3_000 }).states;
    expect(count(true)).toBeLessThan(count(false));
  },
);
