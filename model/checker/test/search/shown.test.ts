/**
 * Every search must show claims the same values as the naive explorer, which has no shortcuts. See `probes.ts`.
 * `../reduction/shown.test.ts` does the same for reductions.
 */
import fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { everyStep, monotone } from "../../../../spec/claim.ts";
import { send } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import { Layout } from "../../explicit/visited/packing.ts";
import { calmScenario, type Exploration, explore, exploring, InputError, type Scenario } from "../../index.ts";
import {
  arbitraryRumourTable,
  arbitraryWideScenario,
  buildRumourModel,
  type Rumours,
  type RumourTable,
} from "../generators/commuting-protocol.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { inPieces } from "../support/broken-off.ts";
import { Interleaved } from "../support/interleaved.ts";
import { memoryDisk } from "../support/memory-disk.ts";
import {
  allKinds,
  allParts,
  arbitraryProbes,
  asStateProbes,
  collectShown,
  type Probe,
  partsWithoutInbox,
  stateKinds,
  stepKinds,
} from "../support/probes.ts";

const runs = countRuns(500);

type Search = (model: Model, scenario: Scenario) => Counts;

type Counts = Pick<Exploration, "states" | "transitions">;

const countsOf = ({ states, transitions }: Counts): Counts => ({ states, transitions });

const compiled = { generate: true, toTheEnd: true };

const searches = {
  interpreted: (model, scenario) => explore(model, scenario, { generate: false, toTheEnd: true }),
  compiled: (model, scenario) => explore(model, scenario, compiled),
  "compiled once it pays": (model, scenario) => explore(model, scenario, { toTheEnd: true }),
  "without traces": (model, scenario) => explore(model, scenario, { toTheEnd: true, traces: false }),
  "three workers": (model, scenario) => {
    const crew = new Interleaved(model, 3, scenario.nodes);
    return crew.run(exploring(model, scenario, { ...compiled, crew }));
  },
  "depth first": (model, scenario) => explore(model, scenario, { strategy: "depth", toTheEnd: true }),
  resumed: (model, scenario) => inPieces(model, scenario, compiled, [3, 3]),
  "on disk": (model, scenario) => explore(model, scenario, { ...compiled, disk: memoryDisk(1) }),
  diagrams: (model, scenario) => exploreInSets(model, scenario, false),
  rounds: (model, scenario) => exploreInSets(model, scenario, true),
} satisfies Record<string, Search>;

function exploreInSets(model: Model, scenario: Scenario, rounds: boolean): Counts {
  try {
    return explore(model, scenario, { strategy: "diagrams", rounds, toTheEnd: true });
  } catch (error) {
    fc.pre(!(error instanceof InputError && ["diagrams-initial-bound", "rounds-bound"].includes(error.code)));
    throw error;
  }
}

type Space = readonly [Model, Scenario];

const arbitraryRumourSpace = fc.tuple(
  arbitraryRumourTable.map((table) =>
    Object.defineProperty(buildRumourModel(table), fc.toStringMethod, { value: () => fc.stringify(table) }),
  ),
  arbitraryWideScenario,
) as fc.Arbitrary<unknown> as fc.Arbitrary<Space>;

/** Depth-first search refuses a bound on the depth. */
const arbitraryOddSpace = fc.tuple(
  arbitraryModel,
  arbitrarySensibleScenario.map(({ bounds: { depth: _, ...bounds }, ...scenario }) => ({ ...scenario, bounds })),
) as fc.Arbitrary<unknown> as fc.Arbitrary<Space>;

const arbitrarySpace = fc.oneof(arbitraryRumourSpace, arbitraryOddSpace);

function expectShownAlike(
  names: readonly (keyof typeof searches)[],
  spaces: fc.Arbitrary<Space>,
  someProbes: fc.Arbitrary<Probe[]>,
  numRuns: number,
): void {
  let values = 0;
  fc.assert(
    fc.property(spaces, someProbes, ([model, scenario], probes) => {
      const limited = { maxStates: 300, toTheEnd: true, generate: false };
      const { states, stopped } = explore({ ...model, claims: [] }, scenario, limited);
      fc.pre(stopped === null && states >= 6);
      const counts: Counts[] = [];
      const count = (search: Search) => (probed: Model) => counts.push(countsOf(search(probed, scenario)));
      const expected = collectShown(model, asStateProbes(probes), count(exploreNaively));
      values += expected.length;
      for (const name of names) {
        expect(collectShown(model, probes, count(searches[name])), name).toEqual(expected);
        expect(counts.at(-1), name).toEqual(counts[0]);
      }
    }),
    { numRuns: Math.ceil(numRuns) },
  );
  expect(values, tooFew()).toBeGreaterThan(4 * numRuns);
}

describe("random protocols show the values of the naive explorer", { tags: "random" }, () => {
  const safetyKinds = [...stateKinds, ...stepKinds];

  test("to every kind of claim, with and without compiled code", { tags: "long" }, () => {
    const names = ["interpreted", "compiled", "without traces"] as const;
    expectShownAlike(names, arbitrarySpace, arbitraryProbes(allKinds, [...allParts, "step"]), runs / 2);
  });

  test("to claims that let steps sleep", { tags: "long" }, () => {
    const someProbes = arbitraryProbes(stepKinds, ["state", "state", "state", "leadership", "history"]);
    expectShownAlike(["compiled"], arbitraryRumourSpace, someProbes, runs);
  });

  test("with workers, depth first, after a checkpoint, and on disk", { tags: "long" }, () => {
    const names = ["three workers", "depth first", "resumed", "on disk"] as const;
    expectShownAlike(names, arbitrarySpace, arbitraryProbes(safetyKinds, [...allParts, "step"]), runs / 4);
  });

  test("in diagrams", { tags: "long" }, () => {
    expectShownAlike(
      ["diagrams"],
      arbitrarySpace,
      arbitraryProbes(safetyKinds, [...partsWithoutInbox, "step"]),
      runs / 2,
    );
  });

  test("in diagrams that take rounds", { tags: "long" }, () => {
    expectShownAlike(
      ["rounds"],
      arbitrarySpace,
      arbitraryProbes(safetyKinds, [...partsWithoutInbox, "step"]),
      runs / 2,
    );
  });
});

/** Process 1 hears rumour 0 early, and rumour 1 after a timer. */
const twoRumours: RumourTable = {
  merge: "union",
  rumours: [
    { news: 2, hops: 0, receivers: [3], waits: false },
    { news: 0, hops: 0, receivers: [0], waits: false },
    { news: 1, hops: 0, receivers: [0], waits: true },
  ],
  stride: 0,
  retells: false,
};
const fourAtAnyTime: Scenario = { ...calmScenario, nodes: 4, timing: "asynchronous" };

describe("a step that sleeps", () => {
  const claims = [
    everyStep<Rumours>("rumour 0 never comes second", (before, after) => !(before.state === 2 && after.state === 3)),
    monotone<Rumours>("only rumour 0 after rumour 1 lowers this", ({ state }) => [0, 1, 3, 2, 0][state ?? 0]!),
  ];

  test.each(claims)("is shown to $kind if it makes another change after a step that it commutes with", (claim) => {
    const model = { ...buildRumourModel(twoRumours), claims: [claim] };
    expect(explore(model, fourAtAnyTime, compiled).verdicts).toMatchObject([{ verdict: "violated", steps: 3 }]);
  });
});

test("steps that do not commute are taken in both orders", () => {
  const model = { ...buildRumourModel({ ...twoRumours, merge: "latest" }), claims: [] };
  expect(countsOf(explore(model, fourAtAnyTime, compiled))).toEqual(countsOf(exploreNaively(model, fourAtAnyTime)));
});

test("a step that only sends is no step to the same state", () => {
  // A duplicating network keeps a message, so hearing a known rumour changes only the inbox of the next process.
  const rumours = [0, 0].map((news) => ({ news, hops: 1, receivers: [0], waits: false }));
  const model = buildRumourModel({ merge: "greatest", rumours, stride: 1, retells: true });
  const scenario: Scenario = { ...fourAtAnyTime, network: "duplicating" };
  expect(countsOf(explore(model, scenario, compiled))).toEqual(countsOf(exploreNaively(model, scenario)));
});

describe("a large space, in which tables grow and the layout of states changes,", { tags: "long" }, () => {
  const rumours = [0, 1, 2, 0].map((news, i) => ({ news, hops: 1, receivers: [i, i + 3], waits: i % 2 === 1 }));
  const model = buildRumourModel({ merge: "sum", rumours, stride: 1, retells: false }) as unknown as Model;
  const scenario: Scenario = { ...calmScenario, nodes: 7, network: "unordered", timing: "asynchronous", losses: 1 };

  test.each<Probe[]>([
    [
      { kind: "everyStep", parts: ["state"], follows: "state" },
      { kind: "always", parts: ["leadership", "state"], follows: "state" },
    ],
    [
      { kind: "monotone", parts: ["state", "history"], follows: "leadership" },
      { kind: "sometimes", parts: ["state", "faults"], follows: "state" },
    ],
  ])("shows %j the same values with and without shortcuts", (...probes) => {
    const plainly = (probed: Model): unknown => searches.interpreted(probed, scenario);
    const expected = collectShown(model, probes, plainly, { defeatsShortcuts: true });
    // Layouts usually have room for a thousand cells. Without it, they change whenever the cells have doubled.
    const layouts = vi.spyOn(Layout, "for").mockImplementation((most, prefixBits) => {
      const isFirst = most.every((value) => value === 1_000);
      return new Layout(
        Array.from(most, (value) => (isFirst ? 1 : 32 - Math.clz32(value | 1))),
        prefixBits,
      );
    });
    onTestFinished(() => layouts.mockRestore());
    for (const name of ["compiled", "compiled once it pays", "three workers", "diagrams", "rounds"] as const) {
      layouts.mockClear();
      const shown = collectShown(model, probes, (probed) => searches[name](probed, scenario));
      expect(shown, name).toEqual(expected);
      if (name !== "diagrams" && name !== "rounds") expect(layouts.mock.calls.length).toBeGreaterThan(4);
    }
    // The table of evaluated looks first grows at 1,024 entries.
    expect(expected.length).toBeGreaterThan(1_024);
  });
});

test.for(["interpreted", "compiled", "diagrams", "rounds"] as const)(
  "a claim sees a torn step that ends like an ordinary crash: %s",
  (name) => {
    const model: Model = {
      protocol: {
        name: "echo",
        init: () => 0,
        durable: () => null,
        leadership: () => ({ leader: null }),
        timers: () => ({}),
        step: ({ self }, state, { type }) => (type === "request" ? [state, send(self, "echo")] : [state]),
      },
      requests: () => ["call"],
      claims: [
        everyStep(
          "a call is answered",
          (_before, _after, _world, step) => step?.event?.type !== "request" || step.effects.length > 0,
        ),
      ],
    };
    const found = searches[name](model, { ...calmScenario, nodes: 1, crashes: 1, tornSteps: 1, requests: 1 });
    expect(found).toMatchObject({ verdicts: [{ verdict: "violated", steps: 1 }] });
  },
);
