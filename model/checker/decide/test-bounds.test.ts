// @module-tag long
import { describe, expect, test } from "vitest";
import { always, type Model, setTimer, type Vocabulary } from "../../../spec/index.ts";
import { calmScenario, type Decision, decide, deciding, explore, type Scenario } from "../index.ts";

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

test("The search in all epochs is given up if these drift apart, although it has far fewer states than its limit", () => {
  const scenario: Scenario = { ...calmScenario, nodes: 2, crashes: 1, restarts: 1, bounds: { term: 2 } };
  const search = deciding(createModel(Number.POSITIVE_INFINITY, -1), scenario, { testsBounds: true });
  let most = 0;
  for (const { states } of search) most = Math.max(most, states);
  expect(most).toBeGreaterThan(1_000);
  expect(most).toBeLessThan(100_000);
});

describe("Amnesia rules out relative epochs, so the real ones are tried without the bound.", () => {
  const scenario: Scenario = { ...calmScenario, nodes: 2, crashes: 1, amnesia: 1, bounds: { term: 3 } };
  const decideWith = (last: number, badTerm: number): Decision =>
    decide(createModel(last, badTerm), scenario, { testsBounds: true, choice: { hasWalks: false } });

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
    const { verdicts, trial } = decide(model, scenario, { testsBounds: true, choice: { hasWalks: false } });
    expect(verdicts).toMatchObject([{ verdict: "violated" }, { verdict: "holds within bounds" }]);
    expect(trial?.refutations).toMatchObject([{ scenario: { bounds: { term: 20 } } }]);
  });
});
