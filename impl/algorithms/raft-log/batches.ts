/**
 * How much a leader sends at once, and how it finds the entry at which a follower's log ends or
 * departs from its own: the end of section 5.3.
 *
 * The log is divided into batches of `maxEntries` entries, and no message reaches beyond the batch
 * in which it begins. So only the answer that completes a batch calls for the next one, and the
 * leader need not remember what it has sent.
 */

import type { LogPosition } from "../../../spec/algorithms/raft/vocabulary.ts";
import { endOf, termAt } from "../../../spec/algorithms/raft-log/log.ts";
import type { Log, LogLeader, RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

const defaultSize = 64;

/** The number of entries in a batch. */
function batchSize({ parameters }: Cluster<RaftLog>): number {
  return parameters.maxEntries ?? defaultSize;
}

/** Whether an entry is so near to the beginning of the log that a leader goes back from it one entry at a time. */
export function isNearBeginning(cluster: Cluster<RaftLog>, index: number): boolean {
  return index <= Math.min(defaultSize, batchSize(cluster));
}

/** The index of the last entry that the leader's next message to a process contains. */
export function endOfBatch(cluster: Cluster<RaftLog>, { log, nextIndex }: LogLeader, process: ProcessId): number {
  const size = batchSize(cluster);
  return Math.min(endOf(log).index, Math.ceil(nextIndex[process]! / size) * size);
}

/**
 * The last index at which this log may match another one, in which no entry after `other` matches.
 * Terms never decrease in a log, so the other has no term above that of `other` up to there.
 *
 * @remarks
 * The search ends before the snapshot, since the terms of compacted entries are not known.
 */
export function findLastPossible(log: Log, other: LogPosition): number {
  let index = Math.min(other.index, endOf(log).index);
  while ((termAt(log, index) ?? other.term) > other.term) index--;
  return index;
}
