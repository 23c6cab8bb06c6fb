/**
 * Raft with its log: the leader replicates entries to the others, commits them once a majority has
 * them, and compacts them. Entries of the log also define which processes vote.
 *
 * A leader only appends to its log, and the logs of the others become copies of it. AppendEntries
 * names the entry before the new ones. A process that does not have this entry refuses, and the
 * leader goes back until both logs agree. Processes do not vote for a log that is behind their own,
 * so an elected leader has all entries that were committed before.
 *
 * Premises: the term, the vote and the log survive a crash. Nothing else is needed for the five
 * properties of figure 3.
 *
 * Source: Diego Ongaro and John Ousterhout, "In Search of an Understandable Consensus Algorithm
 * (Extended Version)", 2014, sections 5 to 8 with figures 2 and 13; Ongaro's thesis, "Consensus:
 * Bridging Theory and Practice", chapter 4; his correction of changes by one process at a time:
 * raft-dev, July 2015. Differences:
 *
 * - The response to AppendEntries says how far the logs agree, since nothing else links it to its
 *   request.
 * - Entries are sent in batches, and a refusal says how far the leader may go back: see `batches.ts`.
 * - A snapshot is sent in one piece.
 * - The host applies committed entries: it compares the commit index before and after a step.
 */
import { match, P } from "ts-pattern";
import { withEntries } from "../../../spec/algorithms/raft-log/log.ts";
import type {
  LogCandidate,
  LogFollower,
  LogLeader,
  Propose,
  RaftLog,
  RaftLogMessage,
  RaftLogState,
} from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { cancelTimer, send, setTimer } from "../../../spec/effect.ts";
import type { Event, Receive } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { countVote, standForElection, vote } from "./elections.ts";
import { countHeartbeat, reconfigure } from "./membership.ts";
import { boot } from "./parameters.ts";
import { appendEntries, learn, proceed, replicate } from "./replication.ts";
import { compact, installSnapshot } from "./snapshot.ts";

/** The parameters with which it runs and is checked, unless you give others. */
export const raftLogDefaults: RaftLog["Parameters"] = { voters: null, membership: "fixed", emptyEntry: true, logs: {} };

/** Raft with its log as a pure reducer. */
export const raftLog: ProtocolWithDefaults<RaftLog> = defineAlgorithm<RaftLog>({
  name: "raft-log",
  init: boot,
  step,
  durable: ({ term, votedFor, log }) => ({ term, votedFor, log }),
  leadership: ({ self }, state) => ({
    leader: state.role === "leader" ? self : state.role === "follower" ? state.leader : null,
    epoch: state.term,
  }),
  timers: () => ({ election: [3, 4], heartbeat: 1 }),
  hostRequirements: requirements.raftLog,
  usesList: ["majorities"],
  namesInParameters: { voters: "values", logs: ["keys", "values"], membership: "text" },
  defaults: raftLogDefaults,
  optionalParameters: ["maxEntries"],
});

function step(cluster: Cluster<RaftLog>, state: RaftLogState, event: Event<RaftLog>): Step<RaftLog> {
  const laterTerm = { type: "receive", message: { term: P.number.gt(state.term) } } as const;
  const earlierTerm = { type: "receive", message: { term: P.number.lt(state.term) } } as const;
  const notLeading = { role: P.union("follower", "candidate") } as const;

  return (
    match<[RaftLogState, Event<RaftLog>], Step<RaftLog>>([state, event])
      .with([P._, laterTerm], ([, received]) => enterTerm(cluster, state, received))
      .with([P._, earlierTerm], ([, { from, message }]) => reject(state, from, message))

      .with([P._, { type: "start" }], () => [state, setTimer("election")])
      .with([notLeading, timeout("election")], () => standForElection(cluster, state))
      .with([{ role: "leader" }, timeout("heartbeat")], ([leader]) => heartbeat(cluster, leader))

      .with([{ role: "follower" }, receive("RequestVote")], ([voter, { from, message }]) => vote(voter, message, from))
      .with([P._, receive("RequestVote")], ([, { from, message }]) => reject(state, from, message))
      .with([{ role: "candidate" }, receive("RequestVoteResponse")], ([candidate, { from, message }]) =>
        message.voteGranted ? countVote(cluster, candidate, from) : [state],
      )

      .with([notLeading, receive("AppendEntries")], ([process, { from, message }]) =>
        appendEntries(cluster, follow(process, from), message, from),
      )
      .with([notLeading, receive("InstallSnapshot")], ([process, { from, message }]) =>
        installSnapshot(follow(process, from), message, from),
      )
      .with(
        [{ role: "leader" }, P.union(receive("AppendEntriesResponse"), receive("InstallSnapshotResponse"))],
        ([leader, { from, message }]) => learn(cluster, leader, message, from),
      )

      .with([{ role: "leader" }, request("propose")], ([leader, { request }]) => propose(cluster, leader, request))
      .with([{ role: "leader" }, request("reconfigure")], ([leader, { request }]) =>
        proceed(cluster, leader, reconfigure(cluster, leader, request)),
      )
      .with([P._, request("compact")], ([, { request }]) => [compact(state, request)])

      // Ignored: timers of another role, votes and responses that arrive too late, and requests that only a leader
      // handles. Also messages from a second leader in the same term, which can exist only if a process forgot its
      // vote.
      .with([P._, P.union({ type: "timeout" }, { type: "receive" }, { type: "request" })], () => [state])
      .exhaustive()
  );
}

/** Section 5.1: a process that sees a later term enters it as a follower, and then handles the message. */
function enterTerm(cluster: Cluster<RaftLog>, state: RaftLogState, received: Receive<RaftLog>): Step<RaftLog> {
  const { term } = received.message;
  const { log, commitIndex } = state;
  const follower: LogFollower = { role: "follower", term, votedFor: null, leader: null, log, commitIndex };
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
function reject(state: RaftLogState, from: ProcessId, message: RaftLogMessage): Step<RaftLog> {
  const { term } = state;
  return match<RaftLogMessage, Step<RaftLog>>(message)
    .with({ type: "RequestVote" }, () => [state, send(from, { type: "RequestVoteResponse", term, voteGranted: false })])
    .with({ type: "AppendEntries" }, () => [
      state,
      send(from, { type: "AppendEntriesResponse", term, success: false, matchIndex: 0 }),
    ])
    .with({ type: "InstallSnapshot" }, () => [
      state,
      send(from, { type: "InstallSnapshotResponse", term, matchIndex: 0 }),
    ])
    .otherwise(() => [state]);
}

/** Section 5.2: a leader sends heartbeats as long as it leads. They contain the entries that the others lack. */
function heartbeat(cluster: Cluster<RaftLog>, leader: LogLeader): Step<RaftLog> {
  return [countHeartbeat(leader), ...replicate(cluster, leader), setTimer("heartbeat")];
}

/** Section 5.3: appends a client's command, and sends it to the others. */
function propose(cluster: Cluster<RaftLog>, leader: LogLeader, { command }: Propose): Step<RaftLog> {
  const { term, log } = leader;
  return proceed(cluster, leader, { ...leader, log: withEntries(log, { type: "command", term, command }) });
}

/** Section 5.2: a follower or candidate that hears from the leader of its term follows it. */
function follow(process: LogFollower | LogCandidate, leader: ProcessId): LogFollower {
  if (process.role === "follower" && process.leader === leader) return process;
  const { term, votedFor, log, commitIndex } = process;
  return { role: "follower", term, votedFor, leader, log, commitIndex };
}

/** The pattern of a message of type `type`. */
function receive<const T extends RaftLogMessage["type"]>(
  type: T,
): { readonly type: "receive"; readonly message: { readonly type: T } } {
  return { type: "receive", message: { type } };
}

/** The pattern of a timer that runs out. */
function timeout<const T extends RaftLog["Timer"]>(timer: T): { readonly type: "timeout"; readonly timer: T } {
  return { type: "timeout", timer };
}

/** The pattern of a request of type `type`. */
function request<const T extends RaftLog["Request"]["type"]>(
  type: T,
): { readonly type: "request"; readonly request: { readonly type: T } } {
  return { type: "request", request: { type } };
}
