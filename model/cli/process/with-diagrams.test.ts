/** A large search continues with decision diagrams if they help, and otherwise as before. */
import { expect, test } from "vitest";
import { dolevKlaweRodehModel } from "../../../impl/algorithms/dolev-klawe-rodeh/model.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import raftElection from "../../catalogue/known/raft-election.ts";
import { calmScenario, type Exploration, explore, type Scenario } from "../../checker/index.ts";
import { exploringWithDiagrams } from "./with-diagrams.ts";

const anytime: Scenario = { ...calmScenario, timing: "asynchronous", network: "set" };

function explored<V extends Vocabulary>(model: Model<V>, scenario: Scenario, from: number): Exploration {
  const run = exploringWithDiagrams(
    model,
    scenario,
    { toTheEnd: true },
    { from, milliseconds: Number.POSITIVE_INFINITY },
  );
  for (;;) {
    const { done, value } = run.next();
    if (done === true) return value;
  }
}

test("Billions of states are explored without asking for diagrams", () => {
  const found = explored(raftElection, { ...anytime, nodes: 5, bounds: { term: 1 } }, 20_000);
  expect(found).toMatchObject({ strategy: "diagrams", states: 4_085_658_097, stopped: null });
});

test("If diagrams refuse a claim about messages in flight, the search continues", () => {
  const scenario: Scenario = { ...anytime, nodes: 4, start: "staggered" };
  const found = explored(dolevKlaweRodehModel, scenario, 1000);
  expect(found.states).toBeGreaterThan(1000);
  expect(found).toEqual(explore(dolevKlaweRodehModel, scenario, { toTheEnd: true }));
  expect(found.strategy).toBe("breadth");
  expect(() => explore(dolevKlaweRodehModel, scenario, { strategy: "diagrams" })).toThrow("in flight");
});

test("If ticks pass for all processes at once, diagrams are not tried", () => {
  const scenario: Scenario = { ...calmScenario, bounds: { term: 1 } };
  expect(explored(raftModel, scenario, 1).strategy).toBe("breadth");
});

test("An interruption reports what diagrams have seen, which is more than the search has", () => {
  let seen = 0;
  const signal = {
    get aborted(): boolean {
      return seen > 1_000_000;
    },
  };
  const scenario: Scenario = { ...anytime, nodes: 5, bounds: { term: 1 } };
  const attempt = { from: 20_000, milliseconds: Number.POSITIVE_INFINITY };
  const run = exploringWithDiagrams(raftElection, scenario, { toTheEnd: true, signal }, attempt);
  let next = run.next();
  for (; next.done !== true; next = run.next()) seen = next.value.states;
  expect(next.value).toMatchObject({ strategy: "diagrams", stopped: "interrupted" });
  expect(next.value.states).toBeGreaterThan(1_000_000);
});
