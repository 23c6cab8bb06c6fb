/** Explores the entries of the matrix, one after the other or in several threads. */

import type { Worker } from "node:worker_threads";
import { isFurther } from "../../../catalogue/crises.ts";
import { hasItsFault } from "../../../catalogue/entry.ts";
import { catalogue, type Entry } from "../../../catalogue/index.ts";
import type { Progress } from "../../../checker/index.ts";
import { compileFaster } from "../../process/memory.ts";
import { Pace } from "../../process/pace.ts";
import { progressLine, watched } from "../../process/progress.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Terminal } from "../../process/terminal.ts";
import { noteProgress } from "../../process/watchdog.ts";
import type { Sweep } from "../../sweep/sweep.ts";
import type { PageQuestion } from "../docs-fault.ts";
import type { BrokenPromise } from "./cells.ts";
import { addEarlyViolation, type EarlyViolation, findEarlyViolation } from "./first-violation.ts";
import { beginPool, type Pool } from "./matrix-pool.ts";
import type { EntrySource } from "./matrix-source.ts";
import { answerQuestion, type Message, type RowAnswer, type Task } from "./matrix-task.ts";

/** An entry of the matrix, with its results. */
export interface Gathered {
  readonly entry: Entry;
  readonly answer: RowAnswer;
}

/** What a part stores for one entry. */
export interface RowResult {
  readonly id: Entry["id"];
  readonly answer: RowAnswer;
}

/** The entries that the matrix shows, in the order of its rows. */
export const entriesOfTheMatrix: readonly Entry[] = catalogue.filter(({ row }) => row !== null);

/** The entries that a thread finds by their numbers. Without a source, they are those of the matrix. */
export interface Loadable {
  readonly source?: EntrySource;
  readonly entries: readonly Entry[];
}

/** The question and the entries that it is about. */
export interface Job extends PageQuestion {
  /** All entries of the matrix by default. */
  readonly entries?: readonly Entry[];
  /** If threads can load entries that the matrix does not have: from where, and which these are. */
  readonly loadable?: Loadable | undefined;
  /** The time limit for one call of a user's function, in seconds, if such functions are called. */
  readonly mostSeconds?: number | undefined;
  /** Called with each entry as soon as its results are there. */
  readonly onFound?: (found: Gathered) => void;
  /** Called with a violated promise before its row is finished; `isEarly` if no row has begun. */
  readonly onBroken?: (broken: BrokenPromise, isEarly?: boolean) => void;
}

/**
 * Answers the question for each entry, until it is interrupted.
 *
 * @remarks
 * Entries that threads cannot load are explored one after the other. So is the rest if a thread fails with a protocol
 * that it has loaded: an error of the protocol then comes again, with its run.
 *
 * @returns the entries that were started, in the given order
 */
export async function gathered(
  { mostSeconds, onFound = () => undefined, loadable = { entries: entriesOfTheMatrix }, ...rest }: Job,
  terminal: Terminal,
): Promise<readonly Gathered[]> {
  const { entries = entriesOfTheMatrix, onBroken = () => undefined, ...question } = rest;
  const isKnown = entries.every((entry) => loadable.entries.includes(entry));
  const isShared = terminal.processors > 1 && isKnown && (loadable.source === undefined || entries.length > 1);
  const all = new Map<Entry, Gathered>();
  let early: EarlyViolation | undefined;
  const keep = ({ entry, answer }: Gathered): void => {
    const found = { entry, answer: entry === early?.entry ? addEarlyViolation(answer, early) : answer };
    all.set(entry, found);
    onFound(found);
  };
  compileFaster();
  await terminal.interruptible(async (signal) => {
    // The threads load the protocol during the early search.
    const pool = isShared ? beginPool(Math.min(terminal.processors, entries.length), loadable.source) : null;
    try {
      early = await findEarlyViolation(entries, question, terminal, signal);
    } catch (error) {
      await pool?.end();
      throw error;
    }
    if (early !== undefined) onBroken(early.broken, true);
    const job = { entries, question, onFound: keep, onBroken };
    if (pool === null) return oneByOne(job, terminal, signal);
    try {
      await sideBySide(job, loadable.entries, pool, terminal, signal);
    } catch (error) {
      if (loadable.source === undefined) throw error;
      await oneByOne({ ...job, entries: entries.filter((entry) => !all.has(entry)) }, terminal, signal);
    }
  }, mostSeconds);
  return entries.flatMap((entry) => all.get(entry) ?? []);
}

/**
 * A sweep over entries of the matrix. Each entry is a run, and its results are plain data.
 *
 * @param report - prints the results, and returns the exit status
 */
export function sweepOf(job: Job, report: (all: readonly Gathered[], seconds: number) => ExitStatus): Sweep<RowResult> {
  const { entries = entriesOfTheMatrix } = job;
  return {
    runs: entries.length,
    gather: async (numbers, terminal) => {
      const some = await gathered({ ...job, entries: numbers.map((number) => entries[number]!) }, terminal);
      return some.map(({ entry, answer }) => [entries.indexOf(entry), { id: entry.id, answer }]);
    },
    findMisfit: ([number, result]) => {
      const entry = entries[number]!;
      const { id, model, promise, own: ownModel } = entry;
      if (result.id !== id) return `is not about ${id}`;
      const { safety, recovery, own, refusal } = result.answer;
      if (!hasItsFault(entry)) return refusal === undefined ? "has results, and its row lacks its fault" : undefined;
      if (refusal !== undefined) return isFurther(entry) ? undefined : "has an error instead of results";
      const isWhole = job.safety === !!safety && job.recovery === !!recovery && !!ownModel === !!own;
      if (!isWhole) return `does not have the results that are needed for ${id}`;
      if (safety === undefined) return undefined;
      const { algorithm, verdicts } = safety.exploration;
      // A brief answer decides only how many lead.
      const hasPromise = job.isBrief === true || verdicts.some(({ claim }) => claim === promise);
      return algorithm === model.protocol.name && hasPromise ? undefined : `is not about ${id}`;
    },
    report: (found, seconds) =>
      report(
        found.map(([number, { answer }]) => ({ entry: entries[number]!, answer })),
        seconds,
      ),
  };
}

interface Gathering {
  readonly entries: readonly Entry[];
  readonly question: PageQuestion;
  readonly onFound: (found: Gathered) => void;
  readonly onBroken: NonNullable<Job["onBroken"]>;
}

type Signal = Parameters<Parameters<Terminal["interruptible"]>[0]>[0];

async function oneByOne(
  { entries, question, onFound, onBroken }: Gathering,
  terminal: Terminal,
  signal: Signal,
): Promise<void> {
  for (const [index, entry] of entries.entries()) {
    if (signal.aborted) break;
    const search = answerQuestion(entry, question, signal, onBroken);
    const answer = await watched(search, terminal, { what: place(entries, index), patience: 0 });
    onFound({ entry, answer });
  }
}

/** The interval between checks for an interruption, in milliseconds. */
const lookingPause = 50;

async function sideBySide(
  { entries, question, onFound, onBroken }: Gathering,
  known: readonly Entry[],
  pool: Pool,
  terminal: Terminal,
  signal: Signal,
): Promise<void> {
  const look = (): boolean => {
    if (signal.aborted) pool.interrupt();
    return signal.aborted;
  };
  const looking = setInterval(look, lookingPause);
  const running = new Map<number, Pace>();
  const show = (index: number, progress: Progress, seconds: number): void => {
    noteProgress(progress.states);
    running.get(index)!.note(progress, seconds);
    // There is one progress line. It shows the running entry that was started first.
    if (index !== Math.min(...running.keys())) return;
    const what = place(entries, index);
    const width = terminal.width - what.length;
    terminal.progress?.(what + progressLine(progress, running.get(index)!, process.memoryUsage.rss(), width));
  };
  const waiting = [...entries];
  const workThrough = async (thread: Worker): Promise<void> => {
    while (waiting.length > 0 && !look()) {
      const entry = waiting.shift()!;
      const index = entries.indexOf(entry);
      running.set(index, new Pace());
      const task = { ...question, index: known.indexOf(entry) };
      const answer = await asked(thread, task, onBroken, (...told) => show(index, ...told));
      running.delete(index);
      onFound({ entry, answer });
    }
  };
  try {
    await Promise.race([Promise.all(pool.threads.map(workThrough)), pool.failure]);
  } finally {
    clearInterval(looking);
    terminal.progress?.(null);
    await pool.end();
  }
}

/** Sends a question to a thread. */
function asked(
  thread: Worker,
  question: Task,
  onBroken: Gathering["onBroken"],
  onProgress: (progress: Progress, seconds: number) => void,
): Promise<RowAnswer> {
  return new Promise((resolve) => {
    thread.removeAllListeners("message");
    thread.on("message", (message: Message) => {
      if ("answer" in message) resolve(message.answer);
      else if ("broken" in message) onBroken(message.broken);
      else onProgress(message.progress, message.seconds);
    });
    thread.postMessage(question);
  });
}

/** The number of an entry, the number of all entries, and the entry's name. */
function place(entries: readonly Entry[], index: number): string {
  return `${index + 1}/${entries.length} ${entries[index]!.id}: `;
}
