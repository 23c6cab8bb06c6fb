import { anySteps, becomes, type Call, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import { grants, listVoters, termRises, termSteps, voteStays, votesOnce } from "../raft/shared-steps.ts";
import { decide, endOf, termAt, votersOf } from "./log.ts";
import type { RaftLog } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const raftLogSteps: Steps = anySteps<RaftLog>({
  ...termSteps,
  "A process votes once per term": (call) => (voteStays(call) === false ? false : votesOnce(call)),
  "Only a leader sends these": (call) =>
    when(sends(call, "AppendEntries", "InstallSnapshot"), call.is.role === "leader" || call.was.role === "leader"),
  "The term changes only when a process starts an election, which adds one, or receives a higher term": termRises,
  "It makes a leader only if these voters are a quorum of the latest configuration of the candidate's log": (call) =>
    when(becomes("leader", call), decide(votersOf(call.was.log), listVoters(call))),
  "Entries are removed only by the receiver of `AppendEntries` or `InstallSnapshot`": ({ was, is, got }) =>
    when(got?.type !== "AppendEntries" && got?.type !== "InstallSnapshot", keeps(was.log, is.log)),
  "becomes a follower before it handles one of a later term": ({ was, is, got }) =>
    when(was.role === "leader" && got !== null && got.term > was.term, is.role === "follower"),
  "A follower takes new entries only if it has the leader's entry before them": ({ was, is, got }) =>
    got?.type === "AppendEntries"
      ? when(
          !isEqual(was.log, is.log),
          (termAt(was.log, got.prevLogIndex) ?? -1) === got.prevLogTerm ||
            got.prevLogIndex <= was.log.snapshot.lastIncludedIndex,
        )
      : null,
  "A leader commits only by counting an entry of its own term": ({ was, is }) =>
    when(is.role === "leader" && is.commitIndex > was.commitIndex, termAt(is.log, is.commitIndex) === is.term),
  "it votes only for a log that is at least as up to date as its own": (call) => {
    const [{ got }, end] = [call, endOf(call.was.log)];
    return got?.type === "RequestVote"
      ? when(grants(call), (got.lastLogTerm - end.term || got.lastLogIndex - end.index) >= 0)
      : null;
  },
  "A follower commits a position only if the leader says so, and only as far as its log is known to match the leader's":
    ({ was, is, got }) =>
      when(
        was.role === "follower" && is.role === "follower" && is.commitIndex > was.commitIndex,
        got?.type === "AppendEntries"
          ? is.commitIndex <= Math.min(got.leaderCommit, got.prevLogIndex + got.entries.length)
          : got?.type === "InstallSnapshot",
      ),
  "A snapshot covers only committed entries": ({ is }) =>
    when(is.log.snapshot.lastIncludedIndex > 0, is.log.snapshot.lastIncludedIndex <= is.commitIndex),
  "A leader begins a change only after the last one is committed": (call) =>
    when(beginsChange(call), isEqual(votersOf(call.was.log), votersOf(call.was.log, call.was.commitIndex))),
  "`reconfigure` refuses until the last committed entry is of the leader's own term": (call) =>
    when(
      call.parameters.membership === "single" && beginsChange(call),
      termAt(call.was.log, call.was.commitIndex) === call.was.term,
    ),
});

/** Whether the later log has every entry of the earlier one that it has not compacted. */
function keeps(log: RaftLog["State"]["log"], later: RaftLog["State"]["log"]): boolean {
  const indexes = log.entries.map((_, i) => log.snapshot.lastIncludedIndex + 1 + i);
  return indexes.every(
    (index) => index <= later.snapshot.lastIncludedIndex || termAt(later, index) === termAt(log, index),
  );
}

function beginsChange({ was, is, event }: Call<RaftLog>): boolean {
  const isAsked = event.type === "request" && event.request.type === "reconfigure";
  return isAsked && (!isEqual(was.log, is.log) || ("catchingUp" in is && !("catchingUp" in was)));
}
