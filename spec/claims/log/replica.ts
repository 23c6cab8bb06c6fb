/** What the claims about a replicated log know of one process, and how they compare logs. */
import { isEqual } from "../../values.ts";
import type { ProcessId, Vocabulary } from "../../vocabulary.ts";
import type { View } from "../../world.ts";

/** An entry of a log. It may have further fields of plain data, such as a command. All fields are compared. */
export interface ReplicaEntry {
  /** The term in which a leader created the entry. */
  readonly term: number;
}

/** What {@link logClaims} reads from the state of one process. Indexes begin with 1, and count compacted entries. */
export interface Replica {
  /** The current term. */
  readonly term: number;
  /** The process for which it has voted in this term, or `null`. */
  readonly vote: ProcessId | null;
  /** The index of the last entry that it knows to be committed; 0 if there is none. */
  readonly commitIndex: number;
  /** The entries after the snapshot, including those without a command. */
  readonly entries: readonly ReplicaEntry[];
  /** The index and the term of the entry just before `entries`. Leave it out if they begin at index 1. */
  readonly snapshot?: { readonly index: number; readonly term: number } | null | undefined;
}

/** Gives `undefined` for a process that is down and can never return. */
export type ReadReplica<V extends Vocabulary> = (view: View<V>) => Replica | undefined;

/** Of a leader, by process: the last index that it knows this process to have. */
export type ReadMatchIndex<V extends Vocabulary> = (leader: View<V>) => Readonly<Record<string, number>>;

/** The number of entries that were compacted. */
export function countCompacted({ snapshot }: Replica): number {
  return snapshot?.index ?? 0;
}

/** The index at which a log ends. */
export function lastIndexOf(replica: Replica): number {
  return countCompacted(replica) + replica.entries.length;
}

/** The entry at an index; `undefined` if there is none or it was compacted. */
export function findEntry(replica: Replica, index: number): ReplicaEntry | undefined {
  return replica.entries[index - countCompacted(replica) - 1];
}

/** The term of the entry at an index, or of the last entry in the snapshot; `undefined` if it is not known. */
export function findTerm(replica: Replica, index: number): number | undefined {
  return index > 0 && index === replica.snapshot?.index ? replica.snapshot.term : findEntry(replica, index)?.term;
}

/** Whether a log has an entry, or a snapshot that may include it. */
export function hasEntry(replica: Replica, index: number, entry: ReplicaEntry): boolean {
  if (index < countCompacted(replica)) return true;
  const there = findEntry(replica, index);
  return there === undefined ? findTerm(replica, index) === entry.term : isSameEntry(there, entry);
}

/** The last index at which two logs have an entry of the same term that neither has compacted; 0 if there is none. */
export function lastInCommon(one: Replica, other: Replica): number {
  const compacted = Math.max(countCompacted(one), countCompacted(other));
  for (let index = Math.min(lastIndexOf(one), lastIndexOf(other)); index > compacted; index--)
    if (findTerm(one, index) === findTerm(other, index)) return index;
  return 0;
}

/** Whether two logs reach an index and are equal up to it, as far as both still have the entries. */
export function areAlike(one: Replica, other: Replica, upTo: number): boolean {
  if (upTo > lastIndexOf(one) || upTo > lastIndexOf(other)) return false;
  const compacted = Math.max(countCompacted(one), countCompacted(other));
  for (let index = upTo; index > compacted; index--)
    if (!isSameEntry(findEntry(one, index)!, findEntry(other, index)!)) return false;
  // A snapshot still has the term of its last entry.
  return upTo <= compacted || findTerm(one, compacted) === findTerm(other, compacted);
}

/** Whether two entries are equal. The order of keys does not count: the checker sorts those that it stores. */
export function isSameEntry(one: ReplicaEntry, other: ReplicaEntry): boolean {
  return one.term === other.term && isEqual(one, other);
}
