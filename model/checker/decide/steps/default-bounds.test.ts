// @module-tag long

import { describe, expect, test } from "vitest";
import { itaiRodehModel } from "../../../../impl/algorithms/itai-rodeh/model.ts";
import { always, type Model, setTimer, type Vocabulary } from "../../../../spec/index.ts";
import { calmScenario, type Decision, decide, deciding, explore, type Scenario } from "../../index.ts";
import { withoutHunt } from "../../test/decide/quick.ts";

interface Terms extends Vocabulary {
  readonly State: number;
  readonly Durable: number;
}

/** The term rises in each tick, up to `last`. */
function createModel(last: number, badTerm: number): Model<Terms> {
  return {
    protocol: {
      name: "terms",
      init: (_cluster, term = 0) => term,
      durable: (term) => term,
      leadership: (_cluster, term) => ({ leader: 1 + (term % 2) }),
      timers: () => ({ next: 1 }),
      step: (_cluster, term) => (term < last ? [term + 1, setTimer("next")] : [term]),
    },
    claims: [always<Terms>("good", ({ processes }) => processes.every(({ state }) => state !== badTerm))],
    bounds: { term: (term) => term },
    epochs: {
      state: (term, shift) => shift(term),
      message: (message) => message,
      durable: (term, shift) => shift(term),
    },
  };
}

describe("The search with relative epochs is given up", () => {
  /** The greatest counts of any search, if the terms of these processes rise without end. */
  function measure(rising: readonly number[], faults: Partial<Scenario>): { states: number; depth: number } {
    const { protocol, ...rest } = createModel(Number.POSITIVE_INFINITY, -1);
    const model: Model<Terms> = {
      ...rest,
      protocol: {
        ...protocol,
        leadership: () => ({ leader: 1 }),
        step: (cluster, term, event) => (rising.includes(cluster.self) ? protocol.step(cluster, term, event) : [term]),
      },
      claims: [always<Terms>("true", () => true)],
    };
    const scenario = { ...calmScenario, nodes: 2, ...faults, bounds: { term: 2 } };
    const all = [...deciding(model, scenario, { testsBounds: true, budget: withoutHunt })];
    return {
      states: all.reduce((most, { states }) => Math.max(most, states), 0),
      depth: all.reduce((most, { depth }) => Math.max(most, depth), 0),
    };
  }

  test("far below its limit of states, if epochs drift apart", () => {
    const { states } = measure([1, 2], { timing: "asynchronous" });
    expect(states).toBeGreaterThan(500);
    expect(states).toBeLessThan(100_000);
  });

  test("on one long run in which a term rises alone", () => {
    const { states } = measure([1], {});
    expect(states).toBeGreaterThan(500);
    expect(states).toBeLessThan(100_000);
  });
});

describe("Amnesia rules out relative epochs, so the real ones are tried without the bound.", () => {
  const scenario: Scenario = { ...calmScenario, nodes: 2, crashes: 1, amnesia: 1, bounds: { term: 3 } };
  const decideWith = (last: number, badTerm: number): Decision =>
    decide(createModel(last, badTerm), scenario, { testsBounds: true, budget: withoutHunt });

  test.each([8, 50])("If the terms end at %i, the claim holds for all of them", (last) => {
    const { verdicts, trial } = decideWith(last, -1);
    expect(verdicts).toMatchObject([{ verdict: "holds" }]);
    const { states } = explore(createModel(last, -1), { ...scenario, bounds: {} });
    expect(trial?.inAllEpochs).toMatchObject({ states, relativeEpochs: false });
  });

  test("If they have no end, it holds only within the bound", () => {
    expect(decideWith(Number.POSITIVE_INFINITY, -1).verdicts).toMatchObject([{ verdict: "holds within bounds" }]);
  });

  test("A violation counts although that search has no end, and has a bound that is wide enough", () => {
    const { protocol, claims, ...rest } = createModel(Number.POSITIVE_INFINITY, 20);
    const model = { ...rest, protocol, claims: [...claims, always<Terms>("true", () => true)] };
    const { verdicts, trial } = decide(model, scenario, { testsBounds: true, budget: withoutHunt });
    expect(verdicts).toMatchObject([{ verdict: "violated" }, { verdict: "holds within bounds" }]);
    expect(trial?.refutations).toMatchObject([{ scenario: { bounds: { term: 20 } } }]);
  });
});

test("Without faults, given bounds need no room for a second leader, which some protocols never elect", () => {
  const { epochs: _, ...model } = itaiRodehModel;
  const options = { claims: ["at most one leads"], testsBounds: true };
  const { verdicts } = decide(model, { ...calmScenario, bounds: { round: 2 } }, options);
  expect(verdicts[0]!.verdict).toBe("holds within bounds");
});
