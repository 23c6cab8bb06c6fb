/** Numbers the entries of logs for the proof, and generates logs that are long and diverge. */

import type { Entry, RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { generateLength } from "../../../spec/proof/ids.ts";
import type { Dice, Fact, Generated, Seen, Span } from "../../../spec/proof/link.ts";
import { mostEntries } from "./proof.ts";

export function numberEntry(term: number, index: number): number {
  return term * mostEntries + index;
}

/**
 * The first `count` of the entries that follow the index `before`: for each term, a span and its last entry.
 *
 * A comparison has only the entries that some fact of the run names, so its cost does not grow with a log. Nothing is
 * lost: each fact is the same for an unnamed entry as for the next named one. Every entry is still read here, and one
 * that is missing or in the wrong place gives NaN, which fails the comparison.
 */
export function summarizeEntries(
  entries: readonly Entry[],
  before: number,
  count: number = entries.length,
): readonly (number | Span)[] {
  const summary: (number | Span)[] = [];
  let first = 0;
  for (let i = 0; i < count; i++) {
    const entry = entries[i];
    if (entry === undefined || !isInPlace(entry, before + 1 + i)) return [Number.NaN];
    if (i + 1 < count && entries[i + 1]?.term === entry.term) continue;
    const last = numberEntry(entry.term, before + 1 + i);
    summary.push({ from: numberEntry(entry.term, before + 1 + first), below: last }, last);
    first = i + 1;
  }
  return summary;
}

/** A generated command is the number of its entry. The command of a request is "x". */
function isInPlace(entry: Entry, index: number): boolean {
  if (entry.type !== "command" || entry.command === "x") return true;
  return Number(entry.command) === numberEntry(entry.term, index);
}

/**
 * The disks after up to four terms. The leader of each has continued a part of an earlier log, and each process has a
 * part of one of these logs. All have left these terms, and have committed nothing, so any of the logs may win.
 *
 * @param isLong - whether one of the terms has added a thousand entries or more
 */
export function generateLogs(
  processes: readonly number[],
  isLong: boolean,
  { epoch, choose }: Dice,
): Generated<RaftLog> {
  const logs: (readonly Entry[])[] = [[]];
  const pickPart = (): readonly Entry[] => {
    const log = logs[Math.max(choose(logs.length), choose(logs.length))]!;
    if (choose(2) === 0) return log;
    const mostCut = isLong && choose(2) === 0 ? Math.min(8, log.length) : log.length;
    return log.slice(0, log.length - choose(mostCut + 1));
  };
  const past: Fact[] = [];
  let left = processes.length > 3 ? 10 : [6, 20, 40, 80][choose(4)]!;
  let term = epoch();
  const terms = !isLong && choose(8) === 0 ? 0 : 2 + choose(3);
  // If the first term is the long one, the logs diverge near their ends. Otherwise a long part diverges.
  const longTerm = isLong ? terms - Math.min(choose(2), choose(2)) : 0;
  for (let count = terms; count > 0 && left > 0; count--) {
    term += 1 + choose(2);
    const added = count === 1 ? left : 1 + choose(Math.ceil(left / 2));
    left -= added;
    const leader = choose(processes.length);
    const log = extend(pickPart(), term, added + (count === longTerm ? generateLength(choose) : 0));
    logs.push(log);
    past.push(["leads", leader, term], ...processes.map((_, voter): Fact => ["granted", voter, term, leader]));
    for (const entry of summarizeEntries(log, 0)) past.push(["held", term, entry]);
  }
  const current = processes.toSorted((a, b) => a - b);
  const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, voters: { current, next: null }, data: "" };
  const disks = processes.map(() => ({
    term: Math.max(logs.length > 1 ? term + 1 : 0, epoch()),
    votedFor: choose(6) === 0 ? processes[choose(processes.length)]! : null,
    log: { snapshot, entries: pickPart() },
  }));
  return { disks, past };
}

/** A leader with any `nextIndex`, so that it sends batches of any size. It may have appended several entries, too. */
export function varyLeader({ state }: Seen<RaftLog>, { choose }: Dice): RaftLog["State"] {
  if (state.role !== "leader") return state;
  const entries = extend(state.log.entries, state.term, choose(4) === 0 ? choose(5) : 0);
  const chooseIndex = (): number => {
    if (choose(3) === 0) return 1;
    // Most long logs diverge near their ends.
    const mostBack = entries.length > 100 && choose(2) === 0 ? 20 : entries.length;
    return entries.length + 1 - choose(mostBack + 1);
  };
  const next = Object.keys(state.nextIndex).map((other) => [other, chooseIndex()]);
  return { ...state, log: { ...state.log, entries }, nextIndex: Object.fromEntries(next) };
}

function extend(log: readonly Entry[], term: number, count: number): readonly Entry[] {
  const commands = Array.from({ length: count }, (_, i) => `${numberEntry(term, log.length + 1 + i)}`);
  return [...log, ...commands.map((command) => ({ type: "command", term, command }) as const)];
}
