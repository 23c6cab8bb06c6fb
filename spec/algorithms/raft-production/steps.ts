import { anySteps, becomes, type Call, type Steps, sends, when } from "../../claims/steps.ts";
import { isQuorum } from "../../quorum.ts";
import { isEqual } from "../../values.ts";
import {
  grants,
  listVoters,
  refusesOlderLogs,
  termRises,
  termSteps,
  voteStays,
  votesOnce,
} from "../raft/shared-steps.ts";
import type { RaftProduction } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const raftProductionSteps: Steps = anySteps<RaftProduction>({
  ...termSteps,
  "Only a leader sends one": (call) => when(sends(call, "AppendEntries"), call.is.role === "leader"),
  "A pre-vote is not counted as a vote": ({ was, is, got, self }) =>
    got?.type === "RequestPreVoteResponse" && is.role === "candidate"
      ? isEqual(is.votes, was.role === "candidate" ? was.votes : [self])
      : null,
  "The term changes only when a process starts an election, which adds one, or receives a higher term": termRises,
  "A leader that steps down keeps its term": ({ was, is, got }) =>
    when(was.role === "leader" && is.role !== "leader" && got === null, is.term === was.term),
  "`vote` grants a request only if `votedFor` is empty or already names this candidate": votesOnce,
  "It is replaced only when the term rises": voteStays,
  "`countVote` makes a leader only with a majority of the voters": (call) =>
    when(
      becomes("leader", call),
      isQuorum(
        listAll(call),
        listVoters(call).filter((one) => listAll(call).includes(one)),
      ),
    ),
  "A voter refuses a log that is behind its own": refusesOlderLogs,
  "Learners are not asked": (call) =>
    when(
      call.parameters.learners.length > 0 && sends(call, "RequestVote", "RequestPreVote"),
      call.to.every((one) => listAll(call).includes(one)),
    ),
  "A request for pre-votes carries the term that the sender is already in": (call) =>
    when(
      sends(call, "RequestPreVote"),
      call.sent.every(({ term }) => term === call.was.term),
    ),
  "none goes beyond it": ({ was, is, got }) =>
    got?.type === "RequestPreVote" ? is.term <= Math.max(was.term, got.term) : null,
  "`countPreVote` begins the next term only with a majority of the voters": (call) => {
    const { was, got, from, self, parameters } = call;
    const voters =
      was.role === "preCandidate" && got?.type === "RequestPreVoteResponse" && got.voteGranted
        ? [...was.preVotes, from]
        : [self];
    return when(
      parameters.preVote && sends(call, "RequestVote") && got?.type !== "TimeoutNow",
      isQuorum(listAll(call), voters),
    );
  },
  "which needs `transfer`": (call) =>
    when(sends(call, "TimeoutNow"), call.parameters.transfer && call.was.role === "leader"),
  "a heartbeat sets `heard` in a voter": (call) => {
    const { was, is, got, set } = call;
    const isHeard = call.parameters.checkQuorum && got?.type === "AppendEntries" && got.term >= was.term;
    return when(isHeard && listAll(call).includes(call.self), is.role === "follower" && is.heard && "silence" in set);
  },
  "refuses any request for a vote that is not from this leader": (call) => {
    const { was, is, got, from } = call;
    const isBound = call.parameters.checkQuorum && was.role === "follower" && was.heard && was.leader !== from;
    return when(
      isBound && got?.type === "RequestVote" && got.disruptsLeader !== true,
      !grants(call) && is.term === was.term,
    );
  },
  "false for learners and witnesses": ({ is, self, parameters: { learners, witnesses } }) =>
    when([...learners, ...witnesses].includes(self), is.role === "follower"),
  "A leader holds its lease only after a majority has answered a heartbeat": (call) =>
    call.is.role === "leader" ? when(call.is.lease === "held", isQuorum(listAll(call), call.is.acknowledged)) : null,
  "also for three ticks after a restart": (call) =>
    when(
      call.event.type === "start" && call.parameters.leaderLease && listAll(call).includes(call.self),
      call.set["silence"] === 3,
    ),
  "the leader first gives up its lease": (call) =>
    when(
      call.parameters.leaderLease && sends(call, "TimeoutNow"),
      call.is.role === "leader" && call.is.lease === "given up",
    ),
  "Voters that have recently heard from the leader refuse pre-votes": ({ was, got, from, sent }) =>
    when(
      got?.type === "RequestPreVote" && was.role === "follower" && was.heard && was.leader !== from,
      !sent.some((one) => "voteGranted" in one && one.voteGranted),
    ),
  "`handOver` sets the timer `transfer`": (call) => when(sends(call, "TimeoutNow"), "transfer" in call.set),
  "`giveUpTransfer` only clears `transferee`": ({ was, is, timer }) =>
    when(timer === "transfer", isEqual(is, { ...was, transferee: null })),
  "no answer renews it in this term": ({ was, is }) =>
    was.role === "leader" && is.role === "leader" ? when(was.lease === "given up", is.lease === "given up") : null,
});

/** All processes that vote. */
function listAll({ processes, parameters }: Call<RaftProduction>): readonly number[] {
  return processes.filter((process) => !parameters.learners.includes(process));
}
