/** Compaction: a snapshot replaces the beginning of a log (section 7). */

import { entriesFrom, termAt, votersOf } from "../../../spec/algorithms/raft-log/log.ts";
import type {
  Compact,
  InstallSnapshot,
  Log,
  LogFollower,
  RaftLog,
  RaftLogState,
  Snapshot,
} from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";

/** Section 7: replaces committed entries by a snapshot that the host has written. */
export function compact(state: RaftLogState, { lastIncludedIndex, data }: Compact): RaftLogState {
  const { log, commitIndex } = state;
  const lastIncludedTerm = termAt(log, lastIncludedIndex);
  const isNews = lastIncludedIndex > log.snapshot.lastIncludedIndex && lastIncludedIndex <= commitIndex;
  if (!isNews || lastIncludedTerm === undefined) return state;
  const voters = votersOf(log, lastIncludedIndex);
  return { ...state, log: beginningWith(log, { lastIncludedIndex, lastIncludedTerm, voters, data }) };
}

/** Figure 13: replaces the follower's log by the snapshot, and keeps only the entries after it. */
export function installSnapshot(
  follower: LogFollower,
  { snapshot }: InstallSnapshot,
  leader: ProcessId,
): Step<RaftLog> {
  const { lastIncludedIndex } = snapshot;
  const isNews = lastIncludedIndex > follower.commitIndex;
  return [
    isNews ? { ...follower, commitIndex: lastIncludedIndex, log: beginningWith(follower.log, snapshot) } : follower,
    send(leader, { type: "InstallSnapshotResponse", term: follower.term, matchIndex: lastIncludedIndex }),
    setTimer("election"),
  ];
}

/**
 * Figure 13: keeps the entries after the snapshot if the log has the last entry that it includes.
 * Otherwise keeps none.
 */
function beginningWith(log: Log, snapshot: Snapshot): Log {
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const follows = termAt(log, lastIncludedIndex) === lastIncludedTerm;
  return { snapshot, entries: follows ? entriesFrom(log, lastIncludedIndex + 1) : [] };
}
