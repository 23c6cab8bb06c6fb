import { describe, expect, test } from "vitest";
import type {
  ProductionLeader,
  ProductionMessage,
  ProductionParameters,
  ProductionState,
  RaftProduction,
} from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { plainParameters } from "./cluster.ts";
import { raftProduction } from "./production.ts";

const log = { term: 0, index: 0 };
const leader = (known: Partial<ProductionLeader> = {}): ProductionLeader => {
  return { role: "leader", term: 1, votedFor: 1, log, acknowledged: [1], lease: "lapsed", transferee: null, ...known };
};
const follower = (term: number, heard = false): ProductionState => {
  return { role: "follower", term, votedFor: term === 1 ? 1 : null, leader: null, heard, log };
};
const timeout = (timer: RaftProduction["Timer"]): Event<RaftProduction> => ({ type: "timeout", timer });
const receive = (from: ProcessId, message: ProductionMessage): Event<RaftProduction> => {
  return { type: "receive", from, message };
};
const answerOf = (from: ProcessId): Event<RaftProduction> => receive(from, { type: "AppendEntriesResponse", term: 1 });
const resign: Event<RaftProduction> = { type: "request", request: { type: "resign" } };
const transfer = (to: ProcessId): Event<RaftProduction> => ({ type: "request", request: { type: "transfer", to } });
const heartbeats: readonly Effect<RaftProduction>[] = [
  ...[2, 3, 4, 5].map((to) => send(to, { type: "AppendEntries", term: 1 } as const)),
  setTimer("heartbeat"),
];

/** Checks a step of process 1 of five. By default, the state after the step is the same object as before. */
function check({
  options = {},
  before,
  event,
  after,
  effects = [],
}: {
  readonly options?: Partial<ProductionParameters>;
  readonly before: ProductionState;
  readonly event: Event<RaftProduction>;
  readonly after?: ProductionState;
  readonly effects?: readonly Effect<RaftProduction>[];
}): void {
  const parameters = { ...plainParameters, ...options };
  const [next, ...done] = raftProduction.step({ self: 1, processes: [1, 2, 3, 4, 5], parameters }, before, event);
  if (after === undefined) expect(next).toBe(before);
  else expect(next).toEqual(after);
  expect(done).toEqual(effects);
}

type Case = Parameters<typeof check>[0] & { readonly name: string };

describe("section 6.2: a leader counts the answers to its heartbeats", () => {
  const options = { checkQuorum: true };
  test.each<Case>([
    {
      name: "again for each heartbeat, beginning with itself",
      options,
      before: leader({ acknowledged: [1, 2, 3] }),
      event: timeout("heartbeat"),
      after: leader(),
      effects: heartbeats,
    },
    {
      name: "in ascending order, whatever the order of the answers",
      options,
      before: leader({ acknowledged: [1, 4] }),
      event: answerOf(2),
      after: leader({ acknowledged: [1, 2, 4] }),
      effects: [setTimer("quorum")],
    },
    {
      name: "and has no majority with two of five",
      options,
      before: leader(),
      event: answerOf(2),
      after: leader({ acknowledged: [1, 2] }),
    },
    { name: "each once", options, before: leader({ acknowledged: [1, 2] }), event: answerOf(2) },
    {
      name: "until it has a majority: later answers do not extend anything",
      options,
      before: leader({ acknowledged: [1, 2, 3] }),
      event: answerOf(4),
    },
    { name: "but not those of learners", options: { ...options, learners: [5] }, before: leader(), event: answerOf(5) },
    { name: "but not if the check of the quorum is off", before: leader({ acknowledged: [] }), event: answerOf(2) },
    {
      name: "and has its majority at once if it is the only voter",
      options: { ...options, leaderLease: true, learners: [2, 3, 4, 5] },
      before: leader(),
      event: timeout("heartbeat"),
      after: leader({ lease: "held" }),
      effects: [...heartbeats, setTimer("quorum")],
    },
  ])("$name", check);
});

describe("section 6.4.1: the lease of a leader", () => {
  const options = { checkQuorum: true, leaderLease: true };
  test.each<Case>([
    {
      name: "begins with the answers of a majority",
      options,
      before: leader({ acknowledged: [1, 2] }),
      event: answerOf(3),
      after: leader({ acknowledged: [1, 2, 3], lease: "held" }),
      effects: [setTimer("quorum")],
    },
    {
      name: "does not begin again after it was given up",
      options,
      before: leader({ acknowledged: [1, 2], lease: "given up" }),
      event: answerOf(3),
      after: leader({ acknowledged: [1, 2, 3], lease: "given up" }),
      effects: [setTimer("quorum")],
    },
    {
      name: "ends with the next heartbeat, which has no answers yet",
      options,
      before: leader({ acknowledged: [1, 2, 3], lease: "held" }),
      event: timeout("heartbeat"),
      after: leader({ lease: "lapsed" }),
      effects: heartbeats,
    },
    {
      name: "stays given up for the rest of the term",
      options,
      before: leader({ acknowledged: [1, 2, 3], lease: "given up" }),
      event: timeout("heartbeat"),
      after: leader({ lease: "given up" }),
      effects: heartbeats,
    },
  ])("$name", check);
});

describe("sections 3.10 and 5.1: a leader that stops leading cancels its timers", () => {
  const options = { checkQuorum: true, leaderLease: true, transfer: true, resign: true };
  const everything = ["heartbeat", "quorum", "transfer"] as const;
  test.each<Case>([
    {
      name: "if it resigns",
      options,
      before: leader({ lease: "held" }),
      event: resign,
      after: follower(1),
      effects: [cancelTimer("heartbeat"), cancelTimer("quorum"), setTimer("election")],
    },
    {
      name: "if it has neither a check of its quorum nor a lease",
      options: { resign: true },
      before: leader(),
      event: resign,
      after: follower(1),
      effects: [cancelTimer("heartbeat"), setTimer("election")],
    },
    {
      name: "if it sees a later term",
      options,
      before: leader({ lease: "held", transferee: 3 }),
      event: receive(3, { type: "AppendEntriesResponse", term: 2 }),
      after: follower(2),
      effects: [...everything.map((timer) => cancelTimer(timer)), setTimer("election")],
    },
  ])("$name", check);
});

describe("section 3.10: a leader transfers its leadership", () => {
  test.each<Case>([
    {
      name: "and gives up no lease if there is none",
      options: { transfer: true },
      before: leader(),
      event: transfer(3),
      after: leader({ transferee: 3 }),
      effects: [send(3, { type: "TimeoutNow", term: 1 }), setTimer("transfer")],
    },
    { name: "but not to itself", options: { transfer: true }, before: leader(), event: transfer(1) },
    {
      name: "but not to a process outside the cluster",
      options: { transfer: true },
      before: leader(),
      event: transfer(9),
    },
    { name: "but not if this option is off", before: leader(), event: transfer(3) },
    { name: "and ignores the transfer timer if there is no transfer", before: leader(), event: timeout("transfer") },
  ])("$name", check);
});

test("A leader that hears another leader of its own term steps down, and does not answer it", () => {
  check({
    options: { checkQuorum: true },
    before: leader(),
    event: receive(2, { type: "AppendEntries", term: 1 }),
    after: follower(1),
    effects: [cancelTimer("heartbeat"), cancelTimer("quorum"), setTimer("election")],
  });
});
