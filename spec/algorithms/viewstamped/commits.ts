/** History variable: all operations that any process ever considered committed. */
import type { History } from "../../history.ts";
import type { ViewNumber, Viewstamped } from "./vocabulary.ts";

/** An operation that a process considered committed. */
export interface ViewstampedCommit {
  /** Its position in the log, from 0. */
  readonly index: number;
  readonly operation: string;
  /** The earliest view in which a process considered it committed. */
  readonly view: ViewNumber;
}

/** The committed operations in the order of their positions. If two processes disagree, a position occurs twice. */
export const viewstampedCommits: History<Viewstamped, readonly ViewstampedCommit[]> = {
  name: "commits",
  words: "which operation was taken for committed at which position, and in which view first",
  initial: [],
  next: (history, _before, { state }) => {
    if (state?.status !== "normal") return history;
    const { view, operations, committed } = state;
    return operations
      .slice(0, committed)
      .reduce((known, operation, index) => remembered(known, { index, operation, view }), history);
  },
  // No process is in a view before the earliest one, so one number can represent all of them.
  shift: (history, shift) => history.map((commit) => ({ ...commit, view: Math.max(-1, shift(commit.view)) })),
};

function remembered(history: readonly ViewstampedCommit[], commit: ViewstampedCommit): readonly ViewstampedCommit[] {
  const same = history.find(({ index, operation }) => index === commit.index && operation === commit.operation);
  if (same !== undefined && same.view <= commit.view) return history;
  return [...history.filter((other) => other !== same), commit].sort(
    (a, b) => a.index - b.index || (a.operation < b.operation ? -1 : 1),
  );
}
