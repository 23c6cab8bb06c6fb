import { anySteps, becomes, type Steps, sends, when } from "../../claims/steps.ts";
import { isQuorum } from "../../quorum.ts";
import { isEqual } from "../../values.ts";
import { listVoters, refusesOlderLogs, termRises, termSteps, voteStays, votesOnce } from "./shared-steps.ts";
import type { Raft } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const raftSteps: Steps = anySteps<Raft>({
  ...termSteps,
  "only a leader sends one": (call) => when(sends(call, "AppendEntries"), call.is.role === "leader"),
  "A message with a lower term is refused or ignored": ({ was, is, got, sent }) =>
    when(
      got !== null && got.term < was.term,
      isEqual(was, is) && !sent.some((one) => "voteGranted" in one && one.voteGranted),
    ),
  "`standForElection` adds one, and `enterTerm` takes a higher term from a message": termRises,
  "`vote` grants a request only if `votedFor` is empty or already names this candidate": votesOnce,
  "a candidate has used its vote for itself": ({ is, self }) => when(is.role === "candidate", is.votedFor === self),
  "is replaced only when the term rises": voteStays,
  "`countVote` is the only step that makes a leader, and does so only with a majority": (call) =>
    when(becomes("leader", call), isQuorum(call.processes, listVoters(call))),
  "It counts each voter once": ({ is }) =>
    is.role === "candidate" ? new Set(is.votes).size === is.votes.length : null,
  "The count starts empty in each term": ({ was, is, self }) =>
    is.role === "candidate" ? when(is.term > was.term, isEqual(is.votes, [self])) : null,
  "`vote` refuses a candidate whose log ends in an earlier term than the voter's, or in the same term and is shorter":
    refusesOlderLogs,
  "A leader sends a heartbeat every tick": (call) =>
    when(
      call.is.role === "leader" && (call.was.role !== "leader" || call.timer === "heartbeat"),
      call.set["heartbeat"] === 1 && call.sent.length === call.processes.length - 1,
    ),
  "a follower becomes a candidate only after three or four ticks without one": ({ was, is, got, set, timer }) =>
    got?.type === "AppendEntries" && got.term >= was.term
      ? set["election"] === 3
      : when(is.term > was.term && got === null, timer === "election"),
  "no later term begins while the leader is up": (call) =>
    when(
      call.timer === "election",
      call.others.every(({ state }) => state?.role !== "leader" || state.term >= call.is.term),
    ),
  "a leader that restarts is a follower": ({ event, is }) => when(event.type === "start", is.role === "follower"),
});
