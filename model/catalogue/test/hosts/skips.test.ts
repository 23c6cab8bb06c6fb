// @module-tag long
import { expect, test } from "vitest";
import type { Model } from "../../../../spec/model.ts";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { registry } from "../../registry.ts";
import { atFirstStart, atRestart, floor, makeSkippingModel, type Skip } from "./skips.ts";

const once = { crashes: 1, restarts: 1 };
const twice = { crashes: 2, restarts: 2 };
const withLog = { ...once, requests: 1, bounds: { elections: 1, log: 3, inflight: 3 } };
const withDecisions = { ...twice, bounds: { elections: 2, ballot: 6, inflight: 4 } };
const withOperations = { crashes: 1, requests: 1, bounds: { elections: 14 } };

/** The safety claims that some run violates. The search must be complete, and must elect a leader after a skip. */
function listViolated(model: Model, skip: Skip, changes: Partial<Scenario>): readonly string[] {
  const { verdicts, stopped } = explore(
    makeSkippingModel(model, skip),
    { ...calmScenario, ...changes },
    { traces: false },
  );
  expect(stopped).toBeNull();
  expect(verdicts.find(({ claim }) => claim === "a process leads after a skip")!.verdict).toMatch(/^holds/);
  return verdicts
    .filter(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated")
    .map(({ claim }) => claim);
}

test.each<readonly [string, Partial<Scenario>]>([
  ["raft", { ...once, bounds: { elections: 2, inflight: 3 } }],
  ["raft-production", { ...once, bounds: { elections: 2, inflight: 3 } }],
  ["raft-log", withLog],
  ["paxos", withDecisions],
  ["zookeeper", { ...once, bounds: { elections: 2, round: 2 } }],
  ["omni-paxos", { ...once, bounds: { elections: 12 } }],
  ["token-ring", { ...twice, bounds: { elections: 9 } }],
  ["stoller", { ...twice, bounds: { elections: 12 } }],
  ["lease", { ...twice, bounds: { elections: 2 } }],
  ["record-lease", { ...once, bounds: { elections: 2 } }],
])("%s stays safe if a process skips at its restart", (name, scenario) => {
  expect(listViolated(registry[name]!.model, atRestart, scenario)).toEqual([]);
});

test.each<readonly [string, Partial<Scenario>]>([
  ["omni-paxos", { ...once, bounds: { elections: 21 } }],
  ["viewstamped", withOperations],
])("%s stays safe if new processes begin in different epochs", (name, scenario) => {
  expect(listViolated(registry[name]!.model, atFirstStart, scenario)).toEqual([]);
});

/** Shifts every stored epoch, as the model's `epochs` do for all processes at once. */
const shiftAll: Skip = ({ protocol, epochs }, cluster, stored) => {
  if (stored === undefined) return undefined;
  const { epoch } = protocol.leadership(cluster, protocol.init(cluster, stored));
  return epochs!.durable!(stored, (each) => each + Math.max(0, floor - epoch!), 3);
};

test.each([
  ["raft-log", "leaders have what is committed", withLog],
  ["paxos", "one leader per epoch", withDecisions],
])("%s would violate “%s” if a skip shifted all that is stored", (name, claim, scenario) => {
  expect(listViolated(registry[name]!.model, shiftAll, scenario)).toContain(claim);
});

test("viewstamped would lose a committed operation if a new process took part in its later view at once", () => {
  const { model } = registry["viewstamped"]!;
  const { protocol } = model;
  const init: typeof protocol.init = (cluster, stored) => {
    const { isNew, view } = Object(stored);
    return isNew ? { ...Object(protocol.init(cluster)), view } : protocol.init(cluster, stored);
  };
  const eager = { ...model, protocol: { ...protocol, init } };
  expect(listViolated(eager, atFirstStart, withOperations)).toContain("leaders have what is committed");
});
