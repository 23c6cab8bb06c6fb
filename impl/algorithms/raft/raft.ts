/**
 * Raft's election: each term begins with an election, and a process grants one vote per term, to
 * the first candidate that asks.
 *
 * If a follower does not hear from a leader for a while, it begins a new term, votes for itself and
 * asks the others for votes. A candidate with the votes of a majority leads for the rest of the
 * term. Two majorities overlap, so a term has at most one leader. Election timeouts are random, so
 * that split votes are rare.
 *
 * Premises: the term, the vote and the log survive a crash. Nothing else is needed for one leader
 * per term: clocks, message order and delivery do not matter. A deposed leader may not notice at
 * once that there is a new leader in a later term.
 *
 * Source: Diego Ongaro and John Ousterhout, "In Search of an Understandable Consensus Algorithm",
 * USENIX ATC 2014, sections 5.1, 5.2 and 5.4.1 with figure 2; Ongaro's thesis, chapter 3.
 * Differences: the log itself is not included. The host keeps it and reports where it ends.
 * AppendEntries carries no entries, and its response has no `success`.
 */
import { isMatching, match, P } from "ts-pattern";
import {
  type Appended,
  emptyLog,
  isUpToDate,
  type Raft,
  type RaftCandidate,
  type RaftFollower,
  type RaftMessage,
  type RaftState,
  type RequestVote,
} from "../../../spec/algorithms/raft/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event, Receive } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import { tally } from "../../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";

/** The parameters with which it runs and is checked, unless you give others. */
export const raftDefaults: Raft["Parameters"] = { log: {} };

/** Raft's election as a pure reducer. */
export const raft: ProtocolWithDefaults<Raft> = defineAlgorithm<Raft>({
  name: "raft",
  init({ self, parameters }, durable) {
    if (durable !== undefined) return { role: "follower", leader: null, ...durable };
    const log = parameters.log[self] ?? emptyLog;
    // A process has reached at least the term in which its log ends.
    return { role: "follower", leader: null, term: log.term, votedFor: null, log };
  },
  step,
  durable: ({ term, votedFor, log }) => ({ term, votedFor, log }),
  leadership: ({ self }, state) => ({
    leader: state.role === "leader" ? self : state.role === "follower" ? state.leader : null,
    epoch: state.term,
  }),
  timers: () => ({ election: [3, 4], heartbeat: 1 }),
  hostRequirements: requirements.raft,
  usesList: ["majorities"],
  namesInParameters: { log: "keys" },
  defaults: raftDefaults,
});

function step(cluster: Cluster<Raft>, state: RaftState, event: Event<Raft>): Step<Raft> {
  if (isMatching(anyMessage, event)) {
    if (event.message.term > state.term) return enterTerm(cluster, state, event);
    if (event.message.term < state.term) return reject(state, event);
  }
  return (
    match<[RaftState, Event<Raft>], Step<Raft>>([state, event])
      .with([P._, { type: "start" }], () => [state, setTimer("election")])
      .with([notLeading, timeout("election")], () => standForElection(cluster, state))
      .with([{ role: "leader" }, timeout("heartbeat")], () => [state, ...heartbeat(cluster, state)])

      .with([{ role: "follower" }, receive("RequestVote")], ([voter, received]) => vote(voter, received))
      .with([P._, receive("RequestVote")], ([, received]) => reject(state, received))
      .with([{ role: "candidate" }, receive("RequestVoteResponse")], ([candidate, { from, message }]) =>
        message.voteGranted ? countVote(cluster, candidate, from) : [state],
      )
      .with([notLeading, receive("AppendEntries")], ([follower, { from }]) => follow(follower, from))

      .with([P._, { type: "request" }], ([, { request }]) => moveLog(state, request))

      // Ignored: timers of another role, and votes and responses that arrive too late. Also heartbeats of a second
      // leader in the same term, which can exist only if a process forgot its vote.
      .with([P._, timeoutOrMessage], () => [state])
      .exhaustive()
  );
}

// Made once: making a pattern takes longer than matching it.
const anyMessage = { type: "receive", message: { term: P.number } } as const;
const notLeading = { role: P.union("follower", "candidate") } as const;
const timeoutOrMessage = { type: P.union("timeout", "receive") } as const;

/** Section 5.1: a process that sees a later term enters it as a follower, and then handles the message. */
function enterTerm(cluster: Cluster<Raft>, state: RaftState, received: Receive<Raft>): Step<Raft> {
  const { term } = received.message;
  const follower: RaftFollower = { role: "follower", term, votedFor: null, leader: null, log: state.log };
  const [next, ...effects] = step(cluster, follower, received);
  // A leader has no election timer, so it sets one. The timers of other processes keep running, unless the message
  // resets them.
  const deposed = state.role === "leader" ? [cancelTimer("heartbeat"), setTimer("election")] : [];
  return [next, ...deposed, ...effects];
}

/**
 * Section 5.1: rejects a request from an earlier term, or for a vote that is already given. The
 * response contains the term.
 */
function reject(state: RaftState, { from, message }: Receive<Raft>): Step<Raft> {
  const { term } = state;
  return match<RaftMessage, Step<Raft>>(message)
    .with({ type: "RequestVote" }, () => [state, send(from, { type: "RequestVoteResponse", term, voteGranted: false })])
    .with({ type: "AppendEntries" }, () => [state, send(from, { type: "AppendEntriesResponse", term })])
    .otherwise(() => [state]);
}

/** Section 5.2: begins a new term, votes for itself and asks the others for their votes. */
function standForElection(cluster: Cluster<Raft>, { term, log }: RaftState): Step<Raft> {
  const { self } = cluster;
  const candidate: RaftCandidate = { role: "candidate", term: term + 1, votedFor: self, votes: [], log };
  const request: RequestVote = {
    type: "RequestVote",
    term: candidate.term,
    lastLogTerm: log.term,
    lastLogIndex: log.index,
  };
  const [next, ...effects] = countVote(cluster, candidate, self);
  if (next.role === "leader") return [next, ...effects];
  return [next, ...broadcast(others(cluster), request), setTimer("election")];
}

/**
 * Sections 5.2 and 5.4.1: votes for the first candidate in the term that asks and whose log is at
 * least as up to date.
 */
function vote(voter: RaftFollower, received: Receive<Raft> & { readonly message: RequestVote }): Step<Raft> {
  const { from, message } = received;
  const isFree = voter.votedFor === null || voter.votedFor === from;
  const log = { term: message.lastLogTerm, index: message.lastLogIndex };
  if (!isFree || !isUpToDate(log, voter.log)) return reject(voter, received);
  return [
    voter.votedFor === from ? voter : { ...voter, votedFor: from },
    send(from, { type: "RequestVoteResponse", term: voter.term, voteGranted: true }),
    setTimer("election"),
  ];
}

/**
 * Section 5.2: a candidate with the votes of a majority leads. It sends heartbeats at once to
 * prevent new elections.
 */
function countVote(cluster: Cluster<Raft>, candidate: RaftCandidate, voter: ProcessId): Step<Raft> {
  if (candidate.votes.includes(voter)) return [candidate];
  const { term, votedFor, log } = candidate;
  const votes = [...candidate.votes, voter].sort((a, b) => a - b);
  if (tally(cluster.processes, votes) !== "won") return [{ ...candidate, votes }];
  return [{ role: "leader", term, votedFor, log }, cancelTimer("election"), ...heartbeat(cluster, candidate)];
}

/** Section 5.2: a leader sends heartbeats as long as it leads. */
function heartbeat(cluster: Cluster<Raft>, { term }: RaftState): readonly Effect<Raft>[] {
  return [...broadcast(others(cluster), { type: "AppendEntries", term }), setTimer("heartbeat")];
}

/** Section 5.2: who hears from the leader of its term follows it, a candidate too, and waits anew. */
function follow(state: RaftFollower | RaftCandidate, leader: ProcessId): Step<Raft> {
  const { term, votedFor, log } = state;
  const isKnown = state.role === "follower" && state.leader === leader;
  return [
    isKnown ? state : { role: "follower", term, votedFor, leader, log },
    send(leader, { type: "AppendEntriesResponse", term }),
    setTimer("election"),
  ];
}

/** The host reports where the log ends now. */
function moveLog(state: RaftState, { lastLogTerm: term, lastLogIndex: index }: Appended): Step<Raft> {
  const isThere = state.log.term === term && state.log.index === index;
  return [isThere ? state : { ...state, log: { term, index } }];
}

function others({ processes, self }: Cluster<Raft>): readonly ProcessId[] {
  return processes.filter((process) => process !== self);
}

/** The pattern of a message of type `type`. */
function receive<const T extends RaftMessage["type"]>(
  type: T,
): { readonly type: "receive"; readonly message: { readonly type: T } } {
  return { type: "receive", message: { type } };
}

/** The pattern of a timer that runs out. */
function timeout<const T extends Raft["Timer"]>(timer: T): { readonly type: "timeout"; readonly timer: T } {
  return { type: "timeout", timer };
}
