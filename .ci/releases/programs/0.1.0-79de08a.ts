// A program written against version 0.1.0-79de08a. `npm run test:releases` runs it with that release and with today's
// package, and `.ci/consumer` checks its types. Do not change it: mend the package.
import assert from "node:assert/strict";
import { atMostOneLeads, type Claim, type Cluster, type Crisis, majority, partition, type View } from "interregnum";
import { type Bully, bully } from "interregnum/bully";
import { bullyModel } from "interregnum/bully/model";
import { changRobertsModel } from "interregnum/chang-roberts/model";
import { createMemoryCluster, type MemoryCluster } from "interregnum/hosts/memory";
import {
  calmScenario,
  costs,
  type Exploration,
  type ExploreOptions,
  explore,
  exploring,
  InputError,
  type MissionOptions,
  retake,
  type Scenario,
  scheduleOf,
  type Verdict,
} from "interregnum/model";
import { exploreInThreads, type ThreadOptions } from "interregnum/model/threads";
import { isRaftMessage, type Raft } from "interregnum/raft";
import { raftModel } from "interregnum/raft/model";

const cluster: Cluster<Bully> = { self: 3, processes: [1, 2, 3], parameters: null };
const [state, ...effects] = bully.step(cluster, bully.init(cluster), { type: "start" });
assert.ok(effects.length > 0 && typeof state === "object");
assert.equal(majority(3), 2);
const rafts: Cluster<Raft> = { self: 1, processes: [1, 2, 3], parameters: { log: {} } };
assert.equal(isRaftMessage(rafts, { type: "unknown" }), false);

// The states of an election, and a loop that reports progress.
const scenario: Scenario = { ...calmScenario, bounds: { term: 1 } };
const everything: ExploreOptions & MissionOptions = { toTheEnd: true };
const calm: Exploration = explore(raftModel, scenario, everything);
const steps = exploring(raftModel, scenario, everything);
let step = steps.next();
while (step.done !== true) step = steps.next();
assert.deepEqual([step.value.states, step.value.transitions], [calm.states, calm.transitions]);
assert.ok(calm.verdicts.every(({ claimed, verdict }: Verdict) => !claimed || verdict !== "violated"));

// A claim that fails, with a trace that can be taken again.
const crisis: Crisis = partition;
assert.deepEqual(crisis.hazards, ["partition"]);
const parted: Scenario = { ...calmScenario, partitions: 1 };
const claim: Claim = atMostOneLeads();
const broken = explore(bullyModel, parted, { claims: [claim.name] }).verdicts.find(({ trace }) => trace !== undefined);
assert.equal(broken?.verdict, "violated");
const again = retake(bullyModel, parted, scheduleOf(broken.trace!), { claims: [claim.name] });
assert.equal(again.refused, null);

const { messages } = costs(changRobertsModel, { ...calmScenario, nodes: 3 });
assert.equal(messages.kind === "exact" && messages.most, 9);

const threads: ThreadOptions = { workers: 2 };
const source = { module: import.meta.resolve("interregnum/raft/model"), export: "raftModel" };
const together = await exploreInThreads<Raft>(source, scenario, { ...everything, ...threads });
assert.equal(together.states, calm.states);

const memory: MemoryCluster = createMemoryCluster({ algorithm: bullyModel, size: 3 });
memory.advance(30);
assert.equal(memory.leaders.length, 1);

assert.throws(() => explore(raftModel, { ...calmScenario, nodes: -1 }), InputError);
export type Seen = View<Raft>;
