/**
 * Compares relative epochs with two naive implementations: one subtracts the lowest epoch from all epochs,
 * and the other stores epochs modulo a number.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { always, everyStep } from "../../../../spec/claim.ts";
import type { History } from "../../../../spec/history.ts";
import type { Model } from "../../../../spec/model.ts";
import {
  calmScenario,
  type Exploration,
  type ExploreOptions,
  explore,
  InputError,
  type Scenario,
  type Verdict,
} from "../../index.ts";
import {
  arbitraryEpochTable,
  clockOf,
  type EpochTable,
  type EpochVocabulary,
  epochLivenessClaims,
  epochModelOf,
} from "../generators/epoch-protocol.ts";
import { arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { judgeNaively } from "../naive/liveness.ts";

const runs = countRuns(500);

/** No process forgets its epoch, and epochs are at most 2 apart. */
const arbitraryEpochScenario: fc.Arbitrary<Scenario> = arbitrarySensibleScenario.map(({ bounds, ...scenario }) => {
  const { inflight } = bounds;
  return {
    ...scenario,
    amnesia: 0,
    crashes: Math.min(scenario.crashes, scenario.nodes + scenario.restarts),
    bounds: { spread: 2, ...(inflight === undefined ? {} : { inflight }) },
  };
});

/** Two processes with few faults, so that violations are caused by the protocol itself. */
const arbitraryPair: fc.Arbitrary<Scenario> = fc
  .record({ timing: fc.constantFrom("timely" as const, "asynchronous" as const), losses: fc.nat({ max: 1 }) })
  .map((some) => ({ ...calmScenario, ...some, nodes: 2, bounds: { spread: 2, inflight: 2 } }));

/** How many interesting cases of each kind a test must meet. The fixed examples give one, whatever the seed. */
const leastCases = Math.max(1, Math.floor(runs / 250));

/** Each process begins its next epoch at every timeout, and always leads. */
const rising: EpochTable = {
  start: { mode: "same", epoch: "same", effects: [{ set: "first" }] },
  answers: [{ mode: "same", epoch: "next", effects: [{ set: "first" }] }],
  salt: 0,
  knowsItself: false,
  timers: [1, 1],
  leads: [true, true, true],
};

const pair: Scenario = { ...calmScenario, nodes: 2, bounds: { spread: 2, inflight: 2 } };

const relative: ExploreOptions = { generate: true, relativeEpochs: true, toTheEnd: true, examples: true };

const verdictsOf = ({ verdicts }: Pick<Exploration, "verdicts">): unknown =>
  verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]);

describe("random protocols of epochs", () => {
  test("have the same states, transitions and verdicts as in the naive explorer that subtracts the lowest epoch", {
    tags: ["random", "long"],
  }, () => {
    const seen = { endless: 0, violated: 0, cut: 0 };
    fc.assert(
      fc.property(arbitraryEpochTable, arbitraryEpochScenario, (table, scenario) => {
        const model = epochModelOf(table);
        const naive = exploreNaively(model, scenario, { limit: 200, relativeEpochs: true });
        fc.pre(naive !== null);
        const found = explore(model, scenario, relative);
        const { states, initial, transitions, depth, cut, terminal } = naive;
        expect(found).toMatchObject({ relativeEpochs: true, states, initial, transitions, depth, cut, terminal });
        expect(verdictsOf(found)).toEqual(
          naive.verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]),
        );
        for (const { trace, steps } of found.verdicts)
          if (trace !== undefined) expect(trace.steps).toHaveLength(steps!);
        // Without relative epochs there are infinitely many states if epochs rise forever.
        if (exploreNaively(model, scenario, { limit: 400 }) === null) seen.endless++;
        if (found.verdicts.some(({ verdict }) => verdict === "violated")) seen.violated++;
        if (cut > 0) seen.cut++;
      }),
      // Without time, the epochs drift apart until the bound cuts them off. An example counts as a run.
      { numRuns: 1 + Math.ceil(runs / 5), examples: [[rising, { ...pair, timing: "asynchronous" }]] },
    );
    expect(Math.min(...Object.values(seen)), tooFew()).toBeGreaterThanOrEqual(leastCases);
  });

  test("have the same ones if epochs may only be shifted by multiples of a period", { tags: "random" }, () => {
    let higher = 0;
    fc.assert(
      fc.property(arbitraryEpochTable, arbitraryEpochScenario, fc.constantFrom(2, 3), (table, scenario, period) => {
        const plain = epochModelOf(table);
        const model: Model<EpochVocabulary> = { ...plain, epochs: { ...plain.epochs!, period: () => period } };
        const naive = exploreNaively(model, scenario, { limit: 200, relativeEpochs: true });
        fc.pre(naive !== null);
        const found = explore(model, scenario, relative);
        const { states, initial, transitions, depth, cut, terminal } = naive;
        expect(found).toMatchObject({ states, initial, transitions, depth, cut, terminal });
        expect(verdictsOf(found)).toEqual(
          naive.verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]),
        );
        if (explore(plain, scenario, relative).states < states) higher++;
      }),
      { numRuns: 1 + Math.ceil(runs / 10), examples: [[rising, pair, 2]] },
    );
    expect(higher, tooFew()).toBeGreaterThanOrEqual(leastCases);
  });

  test("recover exactly if they recover with epochs on a clock that tells them apart", { tags: "random" }, () => {
    const seen = { rising: 0, violated: 0, holds: 0 };
    fc.assert(
      fc.property(arbitraryEpochTable, arbitraryPair, (table, scenario) => {
        const model: Model<EpochVocabulary> = { ...epochModelOf(table), claims: epochLivenessClaims };
        const found = explore(model, scenario, { relativeEpochs: true, maxStates: 60 });
        fc.pre(found.stopped === null && found.cut === 0);
        // A clock of 6 tells epochs apart that differ by up to 2.
        const { spread: _, ...bounds } = scenario.bounds;
        const clock: Model<EpochVocabulary> = { ...epochModelOf(table, clockOf(6)), claims: epochLivenessClaims };
        const naive = judgeNaively(clock, { ...scenario, bounds }, { limit: 360 });
        fc.pre(naive !== null);
        expect(found.verdicts.map(comparable)).toEqual(
          naive.map(({ stem, ...rest }) => ({ ...rest, stem: stem ?? null })),
        );
        for (const { verdict, trace } of found.verdicts) {
          if (trace?.epochsRise !== undefined) seen.rising++;
          if (verdict === "violated") seen.violated++;
          if (verdict === "holds") seen.holds++;
        }
      }),
      // Two processes never get down to one leader. A process that is alone is one.
      {
        numRuns: 2 + Math.ceil(runs / 4),
        examples: [
          [rising, pair],
          [rising, { ...pair, nodes: 1 }],
        ],
      },
    );
    expect(Math.min(...Object.values(seen)), tooFew()).toBeGreaterThanOrEqual(leastCases);
  });
});

function comparable({ claim, kind, verdict, steps, trace, liveness }: Verdict): unknown {
  const stem = kind === "recoverable" ? steps : trace?.repeatsFrom;
  return { claim, verdict, almostSurely: liveness?.almostSurely, stem: stem ?? null };
}

describe("Raft in all terms", () => {
  test.each([
    { name: "calm", scenario: {}, states: 8_590 },
    { name: "a crash", scenario: { crashes: 1 }, states: 27_217 },
    { name: "a lost message", scenario: { losses: 1 }, states: 27_777 },
  ])("has finitely many states: $name", { tags: "long" }, ({ scenario, states }) => {
    const found = explore(raftModel, { ...calmScenario, ...scenario }, relative);
    expect(found).toMatchObject({ states, cut: 0, exhaustive: true });
    expect(new Set(found.verdicts.map(({ verdict }) => verdict))).toEqual(new Set(["holds"]));
  });

  test("has as many states in the naive explorer", { tags: "long" }, () => {
    const naive = exploreNaively(raftModel, calmScenario, { relativeEpochs: true });
    expect(naive).toMatchObject({ states: 8_590, transitions: 29_084, depth: 27, cut: 0 });
  });
});

describe("Relative epochs are refused, with the reason", () => {
  const model = epochModelOf(fc.sample(arbitraryEpochTable, { numRuns: 1, seed: 1 })[0]!);
  const { step } = model.protocol;
  // A protocol whose steps change what can be observed.
  const lively = epochModelOf(fc.sample(arbitraryEpochTable, { numRuns: 1, seed: 2 })[0]!);
  const past: History<EpochVocabulary, number> = {
    name: "steps",
    words: "how many steps there were",
    initial: 0,
    next: (count) => Math.min(count + 1, 3),
  };
  const even: History<EpochVocabulary, boolean> = {
    name: "even",
    words: "whether whoever made the last step is in an even epoch",
    initial: true,
    next: (_, __, { state }) => (state?.epoch ?? 0) % 2 === 0,
    shift: (is) => is,
  };

  test.each<
    readonly [code: string, model: Model<EpochVocabulary>, options: ExploreOptions, scenario: Partial<Scenario>]
  >([
    ["epochs-undeclared", { protocol: model.protocol, claims: model.claims }, {}, {}],
    ["epochs-period", { ...model, epochs: { ...model.epochs!, period: (size) => size / 2 } }, {}, {}],
    ["epochs-amnesia", model, {}, { crashes: 1, amnesia: 1 }],
    ["epochs-bound", { ...model, bounds: { epoch: ({ epoch }) => epoch } }, {}, { bounds: { epoch: 2 } }],
    ["epochs-history", { ...model, claims: [always("few steps", () => true, { history: past })] }, {}, {}],
    ["epochs-together", model, { reduction: true }, {}],
    ["epochs-together", model, { strategy: "walk", walks: 1 }, {}],
    // One epoch is treated differently from all others.
    [
      "epochs-protocol",
      {
        ...model,
        protocol: {
          ...model.protocol,
          step: (c, s, e) => (e.type !== "start" && s.epoch === 0 ? [{ ...s, mode: 1 }] : step(c, s, e)),
        },
      },
      {},
      {},
    ],
    [
      "epochs-protocol",
      { ...model, protocol: { ...model.protocol, durable: ({ epoch }) => ({ epoch: epoch % 2 }) } },
      {},
      { crashes: 1, restarts: 1 },
    ],
    [
      "epochs-protocol",
      {
        ...model,
        protocol: { ...model.protocol, init: (_, disk) => ({ mode: (disk?.epoch ?? 0) % 2, epoch: disk?.epoch ?? 0 }) },
      },
      {},
      { crashes: 1, restarts: 1 },
    ],
    [
      "epochs-protocol",
      {
        ...model,
        claims: [],
        protocol: {
          ...model.protocol,
          leadership: ({ self }, { epoch }) => ({ leader: epoch % 2 === 0 ? self : null, epoch }),
        },
      },
      {},
      {},
    ],
    ["epochs-history", { ...model, claims: [always("few steps", () => true, { history: even })] }, {}, {}],
    [
      "epochs-claim",
      {
        ...lively,
        claims: [
          everyStep<EpochVocabulary>(
            "who steps is in an even epoch",
            (_, { state }) => state === undefined || state.epoch % 2 === 0,
          ),
        ],
      },
      {},
      {},
    ],
    [
      "epochs-claim",
      {
        ...model,
        claims: [
          always<EpochVocabulary>("the first epoch lasts", ({ processes }) =>
            processes.every(({ state }) => state === undefined || state.epoch === 0),
          ),
        ],
      },
      {},
      {},
    ],
    [
      "epochs-shift",
      {
        ...model,
        epochs: { ...model.epochs!, state: (state, shift) => ({ ...state, epoch: shift(state.epoch) + 1 }) },
      },
      {},
      {},
    ],
  ])("%s", (code, wrong, options, scenario) => {
    const run = (): Exploration =>
      explore(
        wrong,
        { ...calmScenario, ...scenario, bounds: scenario.bounds ?? { spread: 2 } },
        { ...options, relativeEpochs: true, maxStates: 500 },
      );
    const undeclared = code === "epochs-undeclared" || code === "epochs-bound";
    const tried =
      undeclared && scenario.bounds === undefined ? () => explore(wrong, calmScenario, { relativeEpochs: true }) : run;
    expect(tried).toThrow(expect.objectContaining({ code }) as Error);
    expect(tried).toThrow(/relative epochs|shift/);
  });

  test("a bound on the distance of epochs requires that the model declares them", () => {
    const undeclared = { protocol: model.protocol, claims: [] };
    expect(() => explore(undeclared, { ...calmScenario, bounds: { spread: 1 } })).toThrow(InputError);
  });
});
