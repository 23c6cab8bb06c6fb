/** History variable: all entries that any process has come to consider committed. */
import type { Shift } from "../../epochs.ts";
import type { History } from "../../history.ts";
import { toJson, writeSorted } from "../../values.ts";
import type { Vocabulary } from "../../vocabulary.ts";
import {
  countCompacted,
  findEntry,
  findTerm,
  isSameEntry,
  lastIndexOf,
  type ReadReplica,
  type Replica,
  type ReplicaEntry,
} from "./replica.ts";

/** An entry that a process considered committed. */
export interface Committed {
  readonly index: number;
  readonly entry: ReplicaEntry;
  /** The earliest term in which a process considered it committed. */
  readonly by: number;
}

/** The committed entries in the order of their indexes. If two processes disagree, an index occurs twice. */
export type Commits<V extends Vocabulary> = History<V, readonly Committed[]>;

/** Records the entries that a commit index passes. Those that are committed before the first start are left out. */
export function recordCommits<V extends Vocabulary>(read: ReadReplica<V>): Commits<V> {
  return {
    name: "commits",
    words: "which entry was taken for committed at which position, and in which term first",
    initial: [],
    next: (history, before, after) => {
      const is = read(after);
      return is === undefined ? history : listNewCommits(read(before), is).reduce(remember, history);
    },
    // The checker tests this, and uses no symmetry if entries name processes.
    rename: (history) => history,
    shift: (history, shift) => {
      // If no process knows a term any more, any number below all others can represent it.
      const notBelow: Shift = (term) => Math.max(-1, shift(term));
      return history.map(({ index, entry, by }) => ({
        index,
        entry: { ...entry, term: notBelow(entry.term) },
        by: notBelow(by),
      }));
    },
  };
}

/** Also records entries that change at or below the commit index, as when a restart reads an outdated disk. */
export function recordCommitsAndChanges<V extends Vocabulary>(read: ReadReplica<V>): Commits<V> {
  const commits = recordCommits(read);
  return {
    ...commits,
    next: (history, before, after) =>
      listChangedCommits(read(before), read(after)).reduce(remember, commits.next(history, before, after)),
  };
}

function listChangedCommits(was: Replica | undefined, is: Replica | undefined): readonly Committed[] {
  if (was === undefined || is === undefined) return [];
  const by = Math.max(was.term, is.term);
  const last = Math.min(was.commitIndex, is.commitIndex, lastIndexOf(is));
  const commits: Committed[] = [];
  for (let index = countCompacted(is) + 1; index <= last; index++) {
    const earlier = findEntry(was, index);
    const entry = findEntry(is, index)!;
    if (earlier !== undefined && isSameEntry(earlier, entry)) continue;
    commits.push({ index, entry, by });
    // The history lacks the earlier entry if it was committed before the first start.
    if (earlier !== undefined) commits.push({ index, entry: earlier, by });
  }
  return commits;
}

function listNewCommits(was: Replica | undefined, is: Replica): readonly Committed[] {
  const known = was === undefined ? 0 : Math.min(was.commitIndex, lastIndexOf(was));
  const compacted = countCompacted(is);
  // One step may commit an entry and compact it. The entries of a snapshot from another log are not available.
  const earlier = was !== undefined && findTerm(was, compacted) === findTerm(is, compacted) ? was : is;
  const commits: Committed[] = [];
  const last = Math.min(is.commitIndex, lastIndexOf(is));
  for (let index = known + 1; index <= last; index++) {
    const entry = findEntry(index > compacted ? is : earlier, index);
    if (entry !== undefined) commits.push({ index, entry, by: is.term });
  }
  return commits;
}

function remember(history: readonly Committed[], commit: Committed): readonly Committed[] {
  const same = history.find(({ index, entry }) => index === commit.index && isSameEntry(entry, commit.entry));
  if (same !== undefined && same.by <= commit.by) return history;
  return [...history.filter((other) => other !== same), commit].sort(compareCommits);
}

/** The order of the history. */
export function compareCommits(a: Committed, b: Committed): number {
  const write = ({ entry }: Committed): string => writeSorted(toJson(entry));
  return a.index - b.index || a.entry.term - b.entry.term || (write(a) < write(b) ? -1 : 1);
}
