/** Access to a log. Indexes begin with 1 and include compacted entries. */
import { isQuorum } from "../../quorum.ts";
import type { ProcessId } from "../../vocabulary.ts";
import type { LogPosition } from "../raft/vocabulary.ts";
import type { Entry, Log, Voters } from "./vocabulary.ts";

/** The end of a log: its last entry, or the last one that its snapshot includes (section 7). */
export function endOf({ snapshot, entries }: Log): LogPosition {
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  return { term: entries.at(-1)?.term ?? lastIncludedTerm, index: lastIncludedIndex + entries.length };
}

/** The entry at an index; `undefined` if there is none or it was compacted. */
export function entryAt({ snapshot, entries }: Log, index: number): Entry | undefined {
  return entries[index - snapshot.lastIncludedIndex - 1];
}

/** The term of the entry at an index, or of the last entry in the snapshot; `undefined` if it is not known. */
export function termAt(log: Log, index: number): number | undefined {
  const { lastIncludedIndex, lastIncludedTerm } = log.snapshot;
  return index === lastIncludedIndex ? lastIncludedTerm : entryAt(log, index)?.term;
}

/** The entries from an index on that are not compacted. */
export function entriesFrom({ snapshot, entries }: Log, index: number): readonly Entry[] {
  return entries.slice(Math.max(0, index - snapshot.lastIncludedIndex - 1));
}

/** The log up to an index that is not compacted. */
export function upTo({ snapshot, entries }: Log, index: number): Log {
  return { snapshot, entries: entries.slice(0, index - snapshot.lastIncludedIndex) };
}

/** A log with more entries at its end. */
export function withEntries({ snapshot, entries }: Log, ...more: readonly Entry[]): Log {
  return { snapshot, entries: [...entries, ...more] };
}

/**
 * The voters according to the last configuration in a log, or the last one up to an index,
 * committed or not (section 6).
 */
export function votersOf(log: Log, index: number = endOf(log).index): Voters {
  return log.entries
    .slice(0, Math.max(0, index - log.snapshot.lastIncludedIndex))
    .reduce((voters, entry) => (entry.type === "configuration" ? entry.voters : voters), log.snapshot.voters);
}

/** All voters in ascending order. In a joint consensus, the processes in either configuration. */
export function everybodyIn({ current, next }: Voters): readonly ProcessId[] {
  return [...new Set([...current, ...(next ?? [])])].sort((a, b) => a - b);
}

/**
 * Whether `processes` can decide: they include a majority or, in a joint consensus, one of each
 * configuration (section 6).
 */
export function decide({ current, next }: Voters, processes: readonly ProcessId[]): boolean {
  return isQuorum(current, processes) && (next === null || isQuorum(next, processes));
}
