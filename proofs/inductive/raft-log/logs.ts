/** Numbers the entries of logs for the proof, and generates logs that are long and diverge. */
import type { Entry, RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Dice, Fact, Generated, Seen } from "../../../spec/proof/link.ts";
import { mostEntries } from "./proof.ts";

export function numberOf(term: number, index: number): number {
  return term * mostEntries + index;
}

/** A generated command is the number of its entry. So an entry that has moved to another place has no number. */
export function numberEntries(entries: readonly Entry[], before: number): readonly number[] {
  return entries.map((entry, i) => {
    const number = numberOf(entry.term, before + 1 + i);
    return entry.type !== "command" || ["x", `${number}`].includes(entry.command) ? number : Number.NaN;
  });
}

/**
 * The disks after up to four terms. The leader of each has continued a part of an earlier log, and each process has a
 * part of one of these logs. All have left these terms, and have committed nothing, so any of the logs may win.
 */
export function generateLogs(processes: readonly number[], { epoch, choose }: Dice): Generated<RaftLog> {
  const logs: (readonly Entry[])[] = [[]];
  const pickPart = (): readonly Entry[] => {
    const log = logs[Math.max(choose(logs.length), choose(logs.length))]!;
    return choose(2) === 0 ? log : log.slice(0, choose(log.length + 1));
  };
  const past: Fact[] = [];
  // The cost of a comparison grows with the processes and with the entries.
  let left = processes.length > 3 ? 10 : [6, 20, 40, 80][choose(4)]!;
  let term = epoch();
  for (let count = choose(8) === 0 ? 0 : 2 + choose(3); count > 0 && left > 0; count--) {
    term += 1 + choose(2);
    const added = count === 1 ? left : 1 + choose(Math.ceil(left / 2));
    left -= added;
    const [leader, log] = [choose(processes.length), extend(pickPart(), term, added)];
    logs.push(log);
    past.push(["leads", leader, term], ...processes.map((voter): Fact => ["granted", voter - 1, term, leader]));
    for (const entry of numberEntries(log, 0)) past.push(["held", term, entry]);
  }
  const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, voters: { current: processes, next: null }, data: "" };
  const disks = processes.map(() => ({
    term: Math.max(logs.length > 1 ? term + 1 : 0, epoch()),
    votedFor: choose(6) === 0 ? 1 + choose(processes.length) : null,
    log: { snapshot, entries: pickPart() },
  }));
  return { disks, past };
}

/** A leader with any `nextIndex`, so that it sends batches of any size. It may have appended several entries, too. */
export function varyLeader({ state }: Seen<RaftLog>, { choose }: Dice): RaftLog["State"] {
  if (state.role !== "leader") return state;
  const entries = extend(state.log.entries, state.term, choose(4) === 0 ? choose(5) : 0);
  const next = Object.keys(state.nextIndex).map((other) => [
    other,
    choose(3) === 0 ? 1 : 1 + choose(entries.length + 1),
  ]);
  return { ...state, log: { ...state.log, entries }, nextIndex: Object.fromEntries(next) };
}

function extend(log: readonly Entry[], term: number, count: number): readonly Entry[] {
  const commands = Array.from({ length: count }, (_, i) => `${numberOf(term, log.length + 1 + i)}`);
  return [...log, ...commands.map((command) => ({ type: "command", term, command }) as const)];
}
