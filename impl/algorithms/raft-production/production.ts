/**
 * Raft's election with the options that production needs: the election of `interregnum/raft`,
 * options that keep a healthy leader and replace an unhealthy one, and requests for operators.
 *
 * - Pre-vote: a process begins a term only if it could win it. So a process that was disconnected
 *   does not depose the leader when it returns.
 * - Check of the quorum: a leader that reaches no majority steps down, and voters stay with a
 *   leader that they hear from.
 * - Lease: a leader may answer reads by itself as long as a majority must stay with it.
 *
 * Premises: those of Raft for one leader per term, whatever the options. Only the lease depends on
 * clocks: within three ticks, the messages of a heartbeat, or one clock, may be late by at most one
 * tick. With every option off, each step is the same as in Raft, until a process forgets its vote.
 *
 * Source: Diego Ongaro, "Consensus: Bridging Theory and Practice", PhD thesis, Stanford 2014,
 * sections 3.10, 4.2.1, 4.2.3, 6.2, 6.4.1 and 9.6. Differences:
 *
 * - A pre-vote request contains the sender's current term, not the next one. So one rule about
 *   terms is enough for all messages.
 * - After a leader has told another process to stand, it has no lease for the rest of the term.
 * - A leader that hears another leader of its own term steps down. The thesis leaves this case
 *   open, since it can only happen after a process has forgotten its vote.
 */
import { match, P } from "ts-pattern";
import { type Appended, emptyLog, isUpToDate, type RaftCandidate } from "../../../spec/algorithms/raft/vocabulary.ts";
import type {
  PreCandidate,
  ProductionFollower,
  ProductionLeader,
  ProductionMessage,
  ProductionState,
  RaftProduction,
} from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Event, Receive } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { electionTicks, hostParameters, isVoter, mayLead } from "./cluster.ts";
import { acknowledge, atRest, following, heartbeat, stepDown } from "./leading.ts";
import { checkSetup } from "./setup.ts";
import { campaign, countPreVote, countVote, standForElection } from "./standing.ts";

/** Raft's election with options, as a pure reducer. `init` throws a RangeError if the options contradict each other. */
export const raftProduction: ProtocolWithDefaults<RaftProduction> = defineAlgorithm<RaftProduction>({
  name: "raft-production",
  init(cluster, durable) {
    checkSetup(cluster);
    const { self, parameters } = cluster;
    const log = parameters.log[self] ?? emptyLog;
    const kept = durable ?? { term: log.term, votedFor: null, log };
    // Section 6.4.1: the process may have answered a leader before it crashed, and that leader's lease may depend on
    // the answer.
    return { role: "follower", leader: null, heard: parameters.leaderLease && isVoter(cluster, self), ...kept };
  },
  step,
  durable: ({ term, votedFor, log }) => ({ term, votedFor, log }),
  leadership: ({ self }, state) => ({
    leader: state.role === "leader" ? self : state.role === "follower" ? state.leader : null,
    epoch: state.term,
  }),
  timers: (cluster) => ({
    election: electionTicks(cluster),
    heartbeat: 1,
    silence: 3,
    quorum: 3,
    lease: 1,
    transfer: 3,
  }),
  hostRequirements: requirements.raftProduction,
  usesList: ["majorities"],
  namesInParameters: { log: "keys", priority: "keys", learners: "values", witnesses: "values" },
  defaults: hostParameters,
});

type Voting = Receive<RaftProduction> & {
  readonly message: { readonly type: "RequestVote" | "RequestPreVote" };
};

function step(
  cluster: Cluster<RaftProduction>,
  state: ProductionState,
  event: Event<RaftProduction>,
): Step<RaftProduction> {
  const { self, parameters } = cluster;
  const laterTerm = { type: "receive", message: { term: P.number.gt(state.term) } } as const;
  const earlierTerm = { type: "receive", message: { term: P.number.lt(state.term) } } as const;
  const voting = { type: "receive", message: { type: P.union("RequestVote", "RequestPreVote") } } as const;
  const notLeading = { role: P.union("follower", "preCandidate", "candidate") } as const;
  const leading = { role: "leader" } as const;
  const isEligible = (): boolean => mayLead(cluster, self);

  return (
    match<[ProductionState, Event<RaftProduction>], Step<RaftProduction>>([state, event])
      .with(
        [P._, voting],
        ([, received]) => staysWithLeader(cluster, state, received),
        ([, received]) => reject(state, received),
      )
      .with([P._, laterTerm], ([, received]) => enterTerm(cluster, state, received))
      .with([P._, earlierTerm], ([, received]) => reject(state, received))

      .with([P._, { type: "start" }], () => [state, ...waiting(cluster, state)])
      .with([notLeading, timeout("election")], isEligible, () => campaign(cluster, state))
      .with([leading, timeout("heartbeat")], ([leader]) => heartbeat(cluster, leader))
      .with([{ role: "follower", heard: true }, timeout("silence")], ([voter]) => [{ ...voter, heard: false }])
      .with([leading, timeout("quorum")], ([leader]) => stepDown(cluster, leader))
      .with([leading, timeout("transfer")], ([leader]) => giveUpTransfer(leader))

      .with([{ role: P.union("follower", "preCandidate") }, receive("RequestVote")], ([voter, received]) =>
        vote(cluster, voter, received),
      )
      .with([notLeading, receive("RequestPreVote")], ([, received]) => preVote(cluster, state, received))
      .with([P._, voting], ([, received]) => reject(state, received))
      .with([{ role: "candidate" }, receive("RequestVoteResponse")], ([candidate, { from, message }]) =>
        message.voteGranted ? countVote(cluster, candidate, from) : [state],
      )
      .with([{ role: "preCandidate" }, receive("RequestPreVoteResponse")], ([asking, { from, message }]) =>
        message.voteGranted ? countPreVote(cluster, asking, from) : [state],
      )
      .with([notLeading, receive("AppendEntries")], ([follower, { from }]) => follow(cluster, follower, from))
      .with([leading, receive("AppendEntries")], ([leader]) => stepDown(cluster, leader))
      .with([leading, receive("AppendEntriesResponse")], ([leader, { from }]) => acknowledge(cluster, leader, from))
      .with([notLeading, receive("TimeoutNow")], isEligible, () => standForElection(cluster, state, true))

      .with([P._, asked("appended")], ([, { request }]) => moveLog(state, request))
      .with([leading, asked("transfer")], ([leader, { request }]) => handOver(cluster, leader, request.to))
      .with([leading, asked("resign")], ([leader]) => (parameters.resign ? stepDown(cluster, leader) : [state]))
      .with([notLeading, asked("campaign")], isEligible, ([waits]) => campaignNow(cluster, waits))

      // Ignored: timers of another role, votes and responses that arrive too late, and requests that are not for this
      // process.
      .otherwise(() => [state])
  );
}

/**
 * Sections 4.2.3 and 9.6: a leader, and a follower that heard from one within the minimum election
 * timeout, vote for no other process.
 *
 * @remarks
 * There are two exceptions. A follower may vote for the leader that it follows: if this process
 * stands again, it no longer leads. And a candidate may have been told to stand by the leader
 * itself (`disruptsLeader`).
 */
function staysWithLeader(
  { parameters }: Cluster<RaftProduction>,
  state: ProductionState,
  { from, message }: Voting,
): boolean {
  if (message.type === "RequestVote" && (!parameters.checkQuorum || message.disruptsLeader === true)) return false;
  return state.role === "leader" || (state.role === "follower" && state.heard && state.leader !== from);
}

/** Section 5.1: a process that sees a later term enters it as a follower, and then handles the message. */
function enterTerm(
  cluster: Cluster<RaftProduction>,
  state: ProductionState,
  received: Receive<RaftProduction>,
): Step<RaftProduction> {
  const { term } = received.message;
  const heard = state.role === "follower" && state.heard;
  const follower = following({ term, votedFor: null, log: state.log }, null, heard);
  const [next, ...effects] = step(cluster, follower, received);
  const deposed = state.role === "leader" ? [...atRest(cluster, state), setTimer("election")] : [];
  return [next, ...deposed, ...effects];
}

/**
 * Section 5.1: rejects a request from an earlier term, or for a vote that it cannot have. The
 * response contains the term.
 */
function reject(state: ProductionState, { from, message }: Receive<RaftProduction>): Step<RaftProduction> {
  const { term } = state;
  return match<ProductionMessage, Step<RaftProduction>>(message)
    .with({ type: "RequestVote" }, () => [state, send(from, { type: "RequestVoteResponse", term, voteGranted: false })])
    .with({ type: "RequestPreVote" }, () => [
      state,
      send(from, { type: "RequestPreVoteResponse", term, voteGranted: false }),
    ])
    .with({ type: "AppendEntries" }, () => [state, send(from, { type: "AppendEntriesResponse", term })])
    .otherwise(() => [state]);
}

/**
 * Sections 5.2 and 5.4.1: votes for the first candidate in the term that asks and whose log is at
 * least as up to date.
 *
 * @remarks
 * A process that asks for pre-votes can vote, too. It then becomes a follower.
 */
function vote(
  cluster: Cluster<RaftProduction>,
  voter: ProductionFollower | PreCandidate,
  received: Receive<RaftProduction> & { readonly message: { readonly type: "RequestVote" } },
): Step<RaftProduction> {
  const { from } = received;
  const isFree = voter.votedFor === null || voter.votedFor === from;
  if (!isFree || !couldWinVote(cluster, voter, received)) return reject(voter, received);
  const follower = voter.role === "follower" ? voter : following(voter);
  return [
    voter.votedFor === from ? follower : { ...follower, votedFor: from },
    send(from, { type: "RequestVoteResponse", term: voter.term, voteGranted: true }),
    ...(mayLead(cluster, cluster.self) ? [setTimer("election")] : []),
  ];
}

/**
 * Section 9.6: says whether the process would vote for the sender in the next term. This is no
 * promise, and changes no state.
 */
function preVote(cluster: Cluster<RaftProduction>, state: ProductionState, received: Voting): Step<RaftProduction> {
  const { from } = received;
  if (!couldWinVote(cluster, state, received)) return reject(state, received);
  return [state, send(from, { type: "RequestPreVoteResponse", term: state.term, voteGranted: true })];
}

/** Sections 4.2.1 and 5.4.1: learners have no vote, and voters do not vote for a log that is behind their own. */
function couldWinVote(cluster: Cluster<RaftProduction>, { log }: ProductionState, { message }: Voting): boolean {
  return isVoter(cluster, cluster.self) && isUpToDate({ term: message.lastLogTerm, index: message.lastLogIndex }, log);
}

/** Section 5.2: a follower or candidate that hears from the leader of its term follows it, and resets its timers. */
function follow(
  cluster: Cluster<RaftProduction>,
  state: ProductionFollower | PreCandidate | RaftCandidate,
  leader: ProcessId,
): Step<RaftProduction> {
  const { parameters, self } = cluster;
  const heard = (parameters.preVote || parameters.checkQuorum) && isVoter(cluster, self);
  const isKnown = state.role === "follower" && state.leader === leader && state.heard === heard;
  const next = isKnown ? state : following(state, leader, heard);
  return [next, send(leader, { type: "AppendEntriesResponse", term: state.term }), ...waiting(cluster, next)];
}

/** The timers of a follower: `election` if it may lead, and `silence` if it has heard from a leader. */
function waiting(cluster: Cluster<RaftProduction>, state: ProductionState) {
  return [
    ...(mayLead(cluster, cluster.self) ? [setTimer("election")] : []),
    ...(state.role === "follower" && state.heard ? [setTimer("silence")] : []),
  ];
}

/**
 * Section 3.10: tells another process to stand at once. From then on voters may leave this leader,
 * so it gives up its lease.
 */
function handOver(cluster: Cluster<RaftProduction>, leader: ProductionLeader, to: ProcessId): Step<RaftProduction> {
  const { parameters, self } = cluster;
  const isPossible = parameters.transfer && to !== self && mayLead(cluster, to) && leader.transferee === null;
  if (!isPossible) return [leader];
  return [
    { ...leader, transferee: to, lease: parameters.leaderLease ? "given up" : leader.lease },
    send(to, { type: "TimeoutNow", term: leader.term }),
    setTimer("transfer"),
  ];
}

/** Section 3.10: a leader that is not replaced within an election timeout continues to lead. */
function giveUpTransfer(leader: ProductionLeader): Step<RaftProduction> {
  return [leader.transferee === null ? leader : { ...leader, transferee: null }];
}

/** An operator asks this process to stand at once. It refuses if it must stay with a leader that may hold a lease. */
function campaignNow(
  cluster: Cluster<RaftProduction>,
  state: ProductionFollower | PreCandidate | RaftCandidate,
): Step<RaftProduction> {
  const { parameters } = cluster;
  const isBound = parameters.leaderLease && state.role === "follower" && state.heard;
  return parameters.campaign && !isBound ? campaign(cluster, state) : [state];
}

/** The host reports where the log ends now. */
function moveLog(state: ProductionState, { lastLogTerm: term, lastLogIndex: index }: Appended): Step<RaftProduction> {
  const isThere = state.log.term === term && state.log.index === index;
  return [isThere ? state : { ...state, log: { term, index } }];
}

/** The pattern of a message of type `type`. */
function receive<const T extends ProductionMessage["type"]>(
  type: T,
): { readonly type: "receive"; readonly message: { readonly type: T } } {
  return { type: "receive", message: { type } };
}

/** The pattern of a timer that runs out. */
function timeout<const T extends RaftProduction["Timer"]>(timer: T): { readonly type: "timeout"; readonly timer: T } {
  return { type: "timeout", timer };
}

/** The pattern of a request of type `type`. */
function asked<const T extends RaftProduction["Request"]["type"]>(
  type: T,
): { readonly type: "request"; readonly request: { readonly type: T } } {
  return { type: "request", request: { type } };
}
