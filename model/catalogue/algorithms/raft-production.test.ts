/**
 * Raft with every option off has the same state graph as Raft. `proofs/properties/raft-production/without-options.test.ts`
 * compares each step.
 */

import { expect, test } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { raftProductionModelWith } from "../../../impl/algorithms/raft-production/model.ts";
import { calmScenario, explore, type Scenario } from "../../checker/index.ts";
import { anyModel } from "../registry.ts";

const plainModel = raftProductionModelWith({});

test.each<[string, Partial<Scenario>]>([
  ["in calm", { bounds: { term: 2 } }],
  ["with a crash and a restart", { crashes: 1, restarts: 1, bounds: { term: 1 } }],
  ["in a partition", { partitions: 1, bounds: { term: 1 } }],
  ["where a log grows", { requests: 1, bounds: { term: 1 } }],
  ["on a slow network", { timing: "asynchronous", network: "duplicating", bounds: { term: 1 } }],
])("with every option off, the graph is Raft's %s", { tags: ["long", "gate"] }, (_words, scenario) => {
  const counts = [raftModel, plainModel].map((model) => {
    const claims = ["one leader per epoch", "one vote per term"];
    const found = explore(
      anyModel(model as typeof plainModel),
      { ...calmScenario, ...scenario },
      { claims, toTheEnd: true },
    );
    const { states, transitions, depth, cut, terminal } = found;
    return { states, transitions, depth, cut, terminal };
  });
  expect(counts[1]).toEqual(counts[0]);
  expect(counts[0]!.states).toBeGreaterThan(100);
});
