/**
 * The scenarios in which the fence is explored. All have asynchronous timers, so that a leader can pause anywhere and
 * for any time, and each request can be late. The messages in flight then need a bound.
 */
import type { Model } from "../../../spec/model.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import type { Entry } from "../entry.ts";
import { fencingOverRaft, fencingOverRecordLease } from "./models.ts";

/** The tests explore the entries with up to this many states again with the naive explorer, at 2,000 states a second. */
export const mostStatesCountedTwice = 30_000;

/** A store, two candidates and your data. */
const pausedOverRecordLease: Scenario = {
  ...calmScenario,
  nodes: 4,
  timing: "asynchronous",
  bounds: { epoch: 2, inflight: 2, renewals: 0 },
};

/** Three processes and your data. */
const pausedOverRaft: Scenario = { ...pausedOverRecordLease, bounds: { epoch: 2, inflight: 4 } };

/** Two processes and your data. */
export const pausedOverRaftOfTwo: Scenario = { ...pausedOverRaft, nodes: 3, bounds: { epoch: 2, inflight: 3 } };

/** What is explored, what happens in it, and what that changes in the scenario. */
type Case = readonly [title: string, why: string, change: Partial<Scenario>];

const pause: Case = ["pause", "processes and messages are held back for any time", {}];
const faults: readonly Case[] = [
  ["lost message", "a message of the election, a request or an answer never arrives", { losses: 1 }],
  ["partition", "some processes cannot reach the others or your data, for a while", { partitions: 1 }],
  ["crash and return", "a process or your data stops, and comes back with its disk", { crashes: 1, restarts: 1 }],
  [
    "amnesia",
    "the first process of the election comes back with an empty disk",
    { crashes: 1, amnesia: 1, crashing: [1] },
  ],
];

/** Each fault over the lease over a record. */
export const overRecordLease: readonly Entry[] = makeEntries(
  "record-lease",
  fencingOverRecordLease,
  pausedOverRecordLease,
  [pause, ...faults],
);

/** Wider bounds over the lease, and two more ways to lose an addition. */
export const furtherOverRecordLease: readonly Entry[] = makeEntries(
  "record-lease",
  fencingOverRecordLease,
  pausedOverRecordLease,
  [
    ["renewals", "leaders also renew their lease", { bounds: { epoch: 2, inflight: 2 } }],
    ["duplicated message", "a write that arrives twice undoes a later write of the same leader", { duplicates: 1 }],
    [
      "an answer that outlasts a restart",
      "the only candidate gets an old answer of the store, and leads in its old epoch again",
      {
        nodes: 3,
        network: "unordered",
        crashes: 1,
        restarts: 1,
        crashing: [2],
        bounds: { epoch: 1, inflight: 3, renewals: 0 },
      },
    ],
  ],
);

/** Each fault over Raft. Without a further fault, a late write needs a fifth message in flight. */
export const overRaft: readonly Entry[] = [
  ...makeEntries("raft", fencingOverRaft, { ...pausedOverRaft, bounds: { epoch: 2, inflight: 5 } }, [pause]),
  ...makeEntries("raft", fencingOverRaft, pausedOverRaft, faults),
];

/** Raft with two processes has few enough states for the naive explorer. */
export const overRaftOfTwo: readonly Entry[] = makeEntries("raft of two", fencingOverRaft, pausedOverRaftOfTwo, [
  pause,
  ...faults,
]);

/** Every entry about the fence. */
export const fencingEntries: readonly Entry[] = [
  ...overRecordLease,
  ...furtherOverRecordLease,
  ...overRaft,
  ...overRaftOfTwo,
];

function makeEntries(election: string, model: Model, scenario: Scenario, cases: readonly Case[]): readonly Entry[] {
  return cases.map(([title, why, change]) => ({
    id: `fencing over ${election}, ${title}`,
    algorithm: "fencing",
    title,
    row: null,
    crisis: null,
    scenario: { ...scenario, ...change },
    model,
    why,
  }));
}
