// @module-tag long
import { expect, test } from "vitest";
import { hostParameters } from "../../../../impl/algorithms/raft-production/cluster.ts";
import { leaseReadsAreFresh } from "../../../../spec/algorithms/raft-production/claims.ts";
import type { RaftProduction } from "../../../../spec/algorithms/raft-production/vocabulary.ts";
import { always } from "../../../../spec/claim.ts";
import { oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import { oneLeadsForGood } from "../../../../spec/claims/recovery.ts";
import type { Model } from "../../../../spec/model.ts";
import { leads } from "../../../../spec/world.ts";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { makeClosedPortsModel } from "./closed-ports.ts";

const stays = always<RaftProduction>("process 1 alone leads", ({ processes }) =>
  processes.every((view) => view.status !== "up" || leads(view) === (view.process === 1)),
);
const aloneAfterCrash = always<RaftProduction>(
  "at most one leads after the crash",
  ({ processes, faults }) => faults.crashes === 0 || processes.filter(leads).length <= 1,
);

function decide(model: Model<RaftProduction>, scenario: Partial<Scenario>, relativeEpochs = false): readonly string[] {
  const { verdicts } = explore(model, { ...calmScenario, ...scenario }, { relativeEpochs, traces: false });
  return model.claims.map(({ name }) => verdicts.find(({ claim }) => claim === name)!.verdict);
}

test("one follower that is refused cannot depose the leader, but it could without pre-votes", () => {
  expect(decide(makeClosedPortsModel(hostParameters, [2], [stays]), { requests: 3 })).toEqual(["holds"]);
  const bounded = { requests: 1, bounds: { term: 2, depth: 12 } };
  expect(decide(makeClosedPortsModel({}, [2], [stays], { preVote: true }), bounded)).toEqual(["violated"]);
  expect(decide(makeClosedPortsModel(hostParameters, [2, 3], [stays]), { ...bounded, requests: 2 })).toEqual([
    "violated",
  ]);
});

test.each([
  ["both followers", [2, 3], { requests: 2, crashes: 1, crashing: [1] }],
  ["the leader", [1], { requests: 1 }],
])("if %s can be refused at any moment, each epoch has one leader, and one leads in the end", (_, told, scenario) => {
  // Without priorities there are too many states.
  const options = { ...hostParameters, priority: { 1: 2, 2: 1 } };
  const model = makeClosedPortsModel(options, told, [oneLeaderPerEpoch(), aloneAfterCrash, oneLeadsForGood()]);
  expect(decide(model, scenario, true)).toEqual(["holds", "holds", "holds"]);
});

test("a lease is waited for, since its reads would otherwise be stale", () => {
  const options = { ...hostParameters, leaderLease: true };
  expect(decide(makeClosedPortsModel(options, [1, 2, 3], [leaseReadsAreFresh]), { requests: 2 })).toEqual(["holds"]);
  const hasty = makeClosedPortsModel(options, [2, 3], [leaseReadsAreFresh], { leaderLease: false });
  expect(decide(hasty, { requests: 2, bounds: { term: 2, depth: 10 } })).toEqual(["violated"]);
});
