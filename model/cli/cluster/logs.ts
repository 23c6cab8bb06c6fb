/** Reads the logs of hosts, checks that they belong to one cluster, and orders the boots of each process. */

import type { BootEntry, LogEntry } from "../../../impl/hosts/log.ts";
import { pickSharedParameters } from "../../../impl/hosts/voters/introduction.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { canonical, InputError } from "../../checker/index.ts";
import { mostBytes } from "../../output/input/limits.ts";
import { readPieces } from "../input/read-text.ts";
import { emptyLog, readLog } from "./read-log.ts";

/** The log of a process from one boot to its end. */
export interface Journal {
  /** The path as the user typed it. */
  readonly path: string;
  readonly boot: BootEntry;
  /** The first entry is the boot. Entry *i*, counted from 1, is on line *i*. */
  readonly entries: readonly LogEntry[];
  /** The earlier version of the protocol, if that wrote the log. */
  readonly writtenBy?: Protocol;
}

/** The logs of a cluster, by process. Those of a process are in the order of its boots. */
export type Journals = ReadonlyMap<ProcessId, readonly Journal[]>;

/** An error in a log, with its line. */
export function problemAt(path: string, line: number, why: string, remedy: string): InputError {
  return new InputError("log-refused", `${path}, line ${line}: ${why}\n${remedy}`);
}

/** A log file. */
export interface LogPath {
  /** The path as the user typed it. */
  readonly path: string;
  readonly absolute: string;
}

/**
 * Reads log files, of which there must be at least one.
 *
 * @param mayLackEnd - whether processes may have been killed. The log of one that was killed at once is empty.
 * @throws InputError with a code `log-…` if one cannot be read or is damaged
 */
export function readLogs(files: readonly LogPath[], mayLackEnd: boolean): readonly Journal[] {
  if (files.length === 0) throw describeNoLog();
  const remedy = "Name log files, or a directory with logs.";
  const logs = files.map(({ path, absolute }) => {
    const pieces = readPieces({ path, absolute, mostBytes: mostBytes.log, code: "log-unreadable", remedy });
    return { path, log: readLog(pieces, path) };
  });
  const written = logs.filter(({ log }) => log.problem !== emptyLog);
  const wanted = mayLackEnd && written.length > 0 ? written : logs;
  return wanted.map(({ path, log }) => checkLog(path, log, mayLackEnd));
}

function describeNoLog(): InputError {
  const remedy = "Name the logs of all processes of a cluster, or their directory.";
  return new InputError("argument-missing", `validate: no log is named\n${remedy}`);
}

/**
 * Reads the text of a log.
 *
 * @param mayLackEnd - whether the process may have been killed, so that the log has no last line
 * @throws InputError `log-refused` if the log was edited or cut off
 */
export function journalOf(path: string, text: string, mayLackEnd: boolean): Journal {
  return checkLog(path, readLog(text, path), mayLackEnd);
}

function checkLog(path: string, { entries, problem }: ReturnType<typeof readLog>, mayLackEnd: boolean): Journal {
  if (problem === emptyLog && !mayLackEnd)
    throw problemAt(path, 1, problem.why, "If the process was killed before its first line, add --crashed.");
  if (problem !== null) throw problemAt(path, problem.line, problem.why, "Give the log as the host wrote it.");
  const ends = entries.findIndex(({ type }) => type === "end");
  if (ends >= 0 && ends < entries.length - 1)
    throw problemAt(path, ends + 2, "it comes after the end", "Give the log as the host wrote it.");
  if (ends < 0 && !mayLackEnd) {
    throw problemAt(
      path,
      entries.length + 1,
      "the log has no last line: it was truncated, or its process did not end normally",
      "If the process was killed or is still running, add --crashed.",
    );
  }
  return { path, boot: entries[0] as BootEntry, entries };
}

/**
 * Combines the logs of a cluster.
 *
 * @throws InputError `log-refused` if they belong to different clusters, or if one of them occurs twice
 */
export function journalsOf(all: readonly Journal[]): Journals {
  const [first] = all;
  if (first === undefined) throw describeNoLog();
  const by = new Map<ProcessId, Journal[]>();
  const related = findRelatedLists(all, first);
  const mayDiffer = hasAgreedVoters(all);
  const fits = (journal: Journal, part: keyof BootEntry): boolean => {
    if (part === "processes") return mayDiffer || related.has(listOf(journal));
    const show = ({ boot }: Journal): string =>
      canonical(part === "parameters" && mayDiffer ? pickSharedParameters(boot[part]) : boot[part]);
    return show(journal) === show(first);
  };
  for (const journal of all) {
    const { boot, path } = journal;
    for (const part of ["cluster", "protocol", "processes", "parameters"] as const) {
      if (fits(journal, part)) continue;
      const texts = [boot, first.boot].map((entry) => canonical(entry[part]));
      throw problemAt(
        path,
        1,
        `its ${part} is ${texts[0]}, and that of ${first.path} is ${texts[1]}`,
        "Give the logs of one cluster.",
      );
    }
    if (!boot.processes.includes(boot.process))
      throw problemAt(path, 1, `its process ${boot.process} is none of the cluster`, "Give the logs of one cluster.");
    const known = by.get(boot.process) ?? [];
    const twin = known.find((other) => compareLogs(other, journal) === 0);
    if (twin !== undefined)
      throw problemAt(
        path,
        1,
        `${twin.path} is of the same boot of process ${boot.process}`,
        "Give each log once; if both are whole, two programs ran as the same process.",
      );
    by.set(boot.process, [...known, journal]);
  }
  for (const journals of by.values()) journals.sort(compareLogs);
  return by;
}

/** Whether some of these processes have agreed on their voters. Their lists and priorities may then differ. */
export function hasAgreedVoters(journals: readonly Journal[]): boolean {
  return journals.some(({ boot }) => boot.voters !== undefined);
}

function compareLogs({ boot: a }: Journal, { boot: b }: Journal): number {
  return a.incarnation - b.incarnation || (a.part ?? 1) - (b.part ?? 1);
}

/** Whether a log is the next part of another one. */
export function continues({ boot }: Journal, previous: Journal | undefined): boolean {
  const isNext = previous?.boot.incarnation === boot.incarnation && (previous.boot.part ?? 1) + 1 === boot.part;
  return isNext && boot.resumed !== undefined;
}

/** Whether the logs say that earlier steps are missing. */
export function hasGaps(journals: Journals): boolean {
  return [...journals.values()].some((logs) =>
    logs.some(
      (log, index) =>
        log.boot.isAfterGap === true || (log.boot.resumed !== undefined && !continues(log, logs[index - 1])),
    ),
  );
}

/** The cluster as the process of a log saw it. */
export function clusterOf({ boot: { process: self, processes, parameters } }: Journal): Cluster {
  return { self, processes, parameters };
}

/** The processes with which a log was written, as a text that does not depend on their order. */
export function listOf({ boot }: Journal): string {
  return [...boot.processes].sort((a, b) => a - b).join(", ");
}

/** One log for each list of processes. There are several if the cluster was resized. */
export function pickOnePerList(journals: Journals): readonly Journal[] {
  return [...new Map([...journals.values()].flat().map((journal) => [listOf(journal), journal])).values()];
}

/** The list of processes of `first`, and all to which or from which a process has changed, step by step. */
function findRelatedLists(all: readonly Journal[], first: Journal): ReadonlySet<string> {
  const listsBy = new Map<ProcessId, Set<string>>();
  for (const journal of all) {
    const { process } = journal.boot;
    listsBy.set(process, (listsBy.get(process) ?? new Set<string>()).add(listOf(journal)));
  }
  const related = new Set([listOf(first)]);
  // The loop also visits what it adds.
  for (const list of related)
    for (const lists of listsBy.values()) if (lists.has(list)) for (const other of lists) related.add(other);
  return related;
}
