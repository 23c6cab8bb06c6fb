import { describe, expect, test } from "vitest";
import type {
  ProductionFollower,
  ProductionMessage,
  ProductionParameters,
  ProductionState,
  RaftProduction,
} from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { plainParameters } from "./cluster.ts";
import { raftProduction } from "./production.ts";

const log = { term: 1, index: 4 };
const follower = (known: Partial<ProductionFollower> = {}): ProductionFollower => {
  return { role: "follower", term: 1, votedFor: null, leader: null, heard: false, log, ...known };
};
const asking = (...preVotes: ProcessId[]): ProductionState => {
  return { role: "preCandidate", term: 1, votedFor: null, preVotes, log };
};
const candidate = (...votes: ProcessId[]): ProductionState => {
  return { role: "candidate", term: 2, votedFor: 1, votes, log };
};

const start: Event<RaftProduction> = { type: "start" };
const election: Event<RaftProduction> = { type: "timeout", timer: "election" };
const silence: Event<RaftProduction> = { type: "timeout", timer: "silence" };
const campaign: Event<RaftProduction> = { type: "request", request: { type: "campaign" } };
const receive = (from: ProcessId, message: ProductionMessage): Event<RaftProduction> => {
  return { type: "receive", from, message };
};
const ends = { lastLogTerm: 1, lastLogIndex: 4 } as const;
const preVoteOf = (from: ProcessId, end = ends as { lastLogTerm: number; lastLogIndex: number }) =>
  receive(from, { type: "RequestPreVote", term: 1, ...end });
const preVoteFrom = (from: ProcessId) => receive(from, { type: "RequestPreVoteResponse", term: 1, voteGranted: true });
const heartbeatOf = (from: ProcessId) => receive(from, { type: "AppendEntries", term: 1 });
const answerPreVote = (to: ProcessId, voteGranted: boolean) =>
  send(to, { type: "RequestPreVoteResponse", term: 1, voteGranted } as const);
const answerVote = (to: ProcessId, term: number, voteGranted: boolean) =>
  send(to, { type: "RequestVoteResponse", term, voteGranted } as const);
const answerHeartbeat = (to: ProcessId) => send(to, { type: "AppendEntriesResponse", term: 1 } as const);

const askFor = (type: "RequestVote" | "RequestPreVote", term: number, ...voters: ProcessId[]) => [
  ...voters.map((to): Effect<RaftProduction> => send(to, { type, term, ...ends })),
  setTimer<"election">("election"),
];

const cluster = (options: Partial<ProductionParameters>): Cluster<RaftProduction> => {
  return { self: 1, processes: [1, 2, 3, 4, 5], parameters: { ...plainParameters, ...options } };
};

interface Case {
  readonly name: string;
  readonly options?: Partial<ProductionParameters>;
  readonly before: ProductionState;
  readonly event: Event<RaftProduction>;
  /** By default, the same object as before the step. */
  readonly after?: ProductionState;
  readonly effects?: readonly Effect<RaftProduction>[];
}

/** Checks a step of process 1 of five. */
function check({ options = {}, before, event, after, effects = [] }: Omit<Case, "name">): void {
  const [next, ...done] = raftProduction.step(cluster(options), before, event);
  if (after === undefined) expect(next).toBe(before);
  else expect(next).toEqual(after);
  expect(done).toEqual(effects);
}

describe("section 9.6: a process that could win the next term begins it", () => {
  const options = { preVote: true };
  test.each<Case>([
    {
      name: "and until then counts the answers, in ascending order",
      options,
      before: asking(1, 4),
      event: preVoteFrom(2),
      after: candidate(1),
      effects: askFor("RequestVote", 2, 2, 3, 4, 5),
    },
    { name: "with a majority and no less", options, before: asking(1), event: preVoteFrom(4), after: asking(1, 4) },
    { name: "and counts each voter once", options, before: asking(1, 4), event: preVoteFrom(4) },
    {
      name: "and asks only voters",
      options: { ...options, learners: [2, 3, 4] },
      before: follower({ heard: true }),
      event: election,
      after: asking(1),
      effects: [cancelTimer("silence"), ...askFor("RequestPreVote", 1, 5)],
    },
    {
      name: "and is refused by a process with a longer log",
      options,
      before: follower(),
      event: preVoteOf(3, { lastLogTerm: 1, lastLogIndex: 3 }),
      effects: [answerPreVote(3, false)],
    },
    { name: "but not if it has given up", options, before: follower(), event: preVoteFrom(2) },
    {
      name: "and may get a pre-vote from another process that asks for them",
      options,
      before: asking(1),
      event: preVoteOf(3),
      effects: [answerPreVote(3, true)],
    },
  ])("$name", check);

  test("and lists its pre-votes in ascending order, whatever the order of the answers, like a candidate", () => {
    const third = { ...cluster(options), self: 3 };
    expect(raftProduction.step(third, asking(3), preVoteFrom(2))[0]).toEqual(asking(2, 3));
    const vote = receive(2, { type: "RequestVoteResponse", term: 2, voteGranted: true });
    expect(raftProduction.step(third, candidate(3), vote)[0]).toEqual(candidate(2, 3));
  });

  test("at once if it is the only voter, and leads", () => {
    const alone = cluster({ ...options, learners: [2, 3, 4, 5] });
    const [next, ...effects] = raftProduction.step(alone, follower({ heard: true }), election);
    expect(next).toMatchObject({ role: "leader", term: 2, votedFor: 1 });
    expect(effects.slice(0, 2)).toEqual([cancelTimer("silence"), cancelTimer("election")]);
  });
});

describe("section 5.2: a candidate", () => {
  test.each<Case>([
    {
      name: "asks only voters",
      options: { learners: [3] },
      before: follower(),
      event: election,
      after: candidate(1),
      effects: askFor("RequestVote", 2, 2, 4, 5),
    },
    {
      name: "cancels its silence timer",
      options: { checkQuorum: true },
      before: follower({ heard: true }),
      event: election,
      after: candidate(1),
      effects: [cancelTimer("silence"), ...askFor("RequestVote", 2, 2, 3, 4, 5)],
    },
    {
      name: "counts voters, not votes",
      before: candidate(1, 4),
      event: receive(4, { type: "RequestVoteResponse", term: 2, voteGranted: true }),
    },
    {
      name: "does not count a refusal",
      before: candidate(1, 4),
      event: receive(2, { type: "RequestVoteResponse", term: 2, voteGranted: false }),
    },
    {
      name: "stands if the operator asks, and no lease binds it",
      options: { campaign: true, checkQuorum: true },
      before: follower({ heard: true }),
      event: campaign,
      after: candidate(1),
      effects: [cancelTimer("silence"), ...askFor("RequestVote", 2, 2, 3, 4, 5)],
    },
    { name: "does not if this option is off", before: follower(), event: campaign },
    {
      name: "is never a learner, even if the operator asks",
      options: { campaign: true, learners: [1] },
      before: follower(),
      event: campaign,
    },
    {
      name: "is never a witness, whichever timer runs out",
      options: { witnesses: [1] },
      before: follower(),
      event: election,
    },
  ])("$name", check);
});

test("section 6.2: a new leader has the usual time to reach a majority", () => {
  const elected = receive(2, { type: "RequestVoteResponse", term: 2, voteGranted: true });
  const [next, ...effects] = raftProduction.step(cluster({ checkQuorum: true }), candidate(1, 4), elected);
  expect(next).toMatchObject({ role: "leader", acknowledged: [1], lease: "lapsed", transferee: null });
  expect(effects.slice(0, 2)).toEqual([cancelTimer("election"), setTimer("quorum")]);
});

describe("sections 4.2.1 and 4.2.3: a process that hears from a leader", () => {
  const heard = { leader: 2, heard: true };
  test.each<Case>([
    {
      name: "stays with it until it has been silent for a while",
      options: { checkQuorum: true },
      before: follower(),
      event: heartbeatOf(2),
      after: follower(heard),
      effects: [answerHeartbeat(2), setTimer("election"), setTimer("silence")],
    },
    {
      name: "does so even if only pre-votes are on",
      options: { preVote: true },
      before: follower(heard),
      event: heartbeatOf(2),
      effects: [answerHeartbeat(2), setTimer("election"), setTimer("silence")],
    },
    {
      name: "votes for others again after that",
      options: { checkQuorum: true },
      before: follower(heard),
      event: silence,
      after: follower({ leader: 2 }),
    },
    {
      name: "stays with it again when it hears from it again",
      options: { checkQuorum: true },
      before: follower({ leader: 2 }),
      event: heartbeatOf(2),
      after: follower(heard),
      effects: [answerHeartbeat(2), setTimer("election"), setTimer("silence")],
    },
    { name: "has voted for others since then, if it heard nothing", before: follower(), event: silence },
    {
      name: "has no vote if it is a learner, and never stands",
      options: { checkQuorum: true, learners: [1] },
      before: follower(),
      event: heartbeatOf(2),
      after: follower({ leader: 2 }),
      effects: [answerHeartbeat(2)],
    },
    {
      name: "keeps its vote if it is a witness, and never stands",
      options: { checkQuorum: true, witnesses: [1] },
      before: follower(),
      event: heartbeatOf(2),
      after: follower(heard),
      effects: [answerHeartbeat(2), setTimer("silence")],
    },
  ])("$name", check);
});

describe("section 4.2.1: a vote", () => {
  const requestVote = receive(3, { type: "RequestVote", term: 1, ...ends });
  test.each<Case>([
    {
      name: "is given by a witness, which sets no election timer",
      options: { witnesses: [1] },
      before: follower(),
      event: requestVote,
      after: follower({ votedFor: 3 }),
      effects: [answerVote(3, 1, true)],
    },
    {
      name: "is also given by a process that asks for pre-votes, which then stops asking (section 5.2)",
      options: { preVote: true },
      before: asking(1, 4),
      event: requestVote,
      after: follower({ votedFor: 3 }),
      effects: [answerVote(3, 1, true), setTimer("election")],
    },
    {
      name: "is never given by a learner",
      options: { learners: [1] },
      before: follower(),
      event: requestVote,
      effects: [answerVote(3, 1, false)],
    },
  ])("$name", check);
});

describe("section 5.4.1: the host reports where the log ends", () => {
  const appended = (lastLogTerm: number, lastLogIndex: number): Event<RaftProduction> => {
    return { type: "request", request: { type: "appended", lastLogTerm, lastLogIndex } };
  };
  const before = follower();
  test.each<Case>([
    { name: "and this has not changed", before, event: appended(1, 4) },
    { name: "if there is a new entry", before, event: appended(1, 5), after: follower({ log: { term: 1, index: 5 } }) },
    {
      name: "if an entry was replaced",
      before,
      event: appended(2, 4),
      after: follower({ log: { term: 2, index: 4 } }),
    },
  ])("$name", check);
});

describe("a process starts as a follower", () => {
  const durable = { term: 3, votedFor: 2, log };
  test("with the state on its disk, or in the term in which its log ends", () => {
    expect(raftProduction.init(cluster({}), durable)).toEqual(follower({ term: 3, votedFor: 2 }));
    expect(raftProduction.init(cluster({ log: { 1: log } }))).toEqual(follower());
    expect(raftProduction.durable(follower(durable))).toEqual(durable);
  });

  test("bound by a lease that may depend on its earlier answer, if it has a vote (section 6.4.1)", () => {
    const options = { checkQuorum: true, leaderLease: true };
    expect(raftProduction.init(cluster(options), durable)).toMatchObject({ heard: true });
    expect(raftProduction.init(cluster({ ...options, learners: [1] }), durable)).toMatchObject({ heard: false });
    const effects = [setTimer("election"), setTimer("silence")] as const;
    check({ options, before: follower({ heard: true }), event: start, effects });
  });
});
