/** The options of a check, and their defaults. */
import { InputError } from "../../checker/util/errors.ts";
import { aBoolean, checkRules, type Rule } from "../../output/text/option-rules.ts";
import type { Election, Setting } from "../run/election.ts";
import { type Deviation, knownFaults, type Schedule, usualFaults } from "../run/schedule.ts";
import { type ExpectedTable, limitedWord, limitOverlap, together } from "./expected.ts";
import { createWalks, type Walk } from "./walks.ts";

/** Which schedules are tried. */
export interface SearchOptions {
  /**
   * All schedules with up to this many deviations are tried first. Each further deviation multiplies the time by
   * hundreds.
   * @defaultValue 1
   */
  readonly deviations?: number;
  /**
   * The number of random walks that follow, each with up to four deviations, or a list of walks.
   *
   * @remarks
   * A walk adds one deviation at a time, so it counts as up to five schedules. In half of the walks, the processes
   * start at random times.
   * @defaultValue 500
   */
  readonly walks?: number | readonly Walk[];
  /** The seed of the walks, and of your code's random numbers before the walks. @defaultValue 1 */
  readonly seed?: number;
  /**
   * The most durations that are tried for one fault at one point of a run.
   *
   * @remarks
   * Below 8, the runs in which the processes start apart also leave out points, and the search for the worst times of
   * their polls.
   * @defaultValue 32
   */
  readonly mostDelays?: number;
  /**
   * Lets the search go on after a violation, and gives a verdict for each fault. It states what a row may show, such as
   * `{ "late reply": "two" }`; a row that is left out must have no violation. Begin with `{}`.
   *
   * @remarks
   * The row `together` cannot have a time, since its runs are mostly random. Epochs that fall are always listed, but
   * fail the test only if `safety` or a row says `fenced`.
   * @defaultValue none
   */
  readonly table?: ExpectedTable;
  /**
   * Ends the search after this many real milliseconds. The report then says that it is incomplete. In CI, use the other
   * limits instead: they try the same schedules on every machine.
   * @defaultValue no limit
   */
  readonly budgetMs?: number;
  /**
   * Is called about once a second, with the schedules, the milliseconds and the violated claims so far.
   * @defaultValue none
   */
  onProgress?(progress: {
    readonly schedules: number;
    readonly ms: number;
    readonly violated: readonly string[];
  }): void;
  /**
   * Runs only this schedule.
   *
   * @remarks
   * If the code no longer reaches one of its deviations, the check throws `scheduler-replay` instead of passing.
   * @defaultValue none
   */
  readonly replay?: Schedule;
  /** A run that takes more milliseconds of processor time counts as an endless loop. @defaultValue 3,000 */
  readonly patienceMs?: number;
  /** The path of an SVG file, into which the trace of a counterexample is drawn. @defaultValue none */
  readonly diagram?: string;
}

export interface Options extends Setting, Required<Omit<SearchOptions, "walks" | "replay" | "diagram" | "table">> {
  readonly table: ExpectedTable | undefined;
  readonly walks: Iterable<Walk>;
  readonly replay: Schedule | undefined;
  readonly diagram: string | undefined;
}

function wholeNumber(least: number, most: number): Rule {
  const isValid = (value: unknown): boolean =>
    Number.isInteger(value) && least <= Number(value) && Number(value) <= most;
  return [isValid, `a whole number from ${least} to ${most}`];
}

const duration = wholeNumber(1, 2 ** 31 - 1);
const [isCount] = wholeNumber(0, Number.MAX_SAFE_INTEGER);
const aFunction: Rule = [(value) => typeof value === "function", "a function"];

function isRecordOf(value: unknown, isValid: (each: unknown) => boolean): boolean {
  return typeof value === "object" && value !== null && !Array.isArray(value) && Object.values(value).every(isValid);
}

function isSchedule(value: unknown): boolean {
  const { seed, deviations, startsMs = [], lastsMs = 0 } = (value ?? {}) as Partial<Schedule>;
  return (
    isCount(seed) &&
    isCount(lastsMs) &&
    Array.isArray(startsMs) &&
    startsMs.every(isCount) &&
    Array.isArray(deviations) &&
    deviations.every((each) => typeof each?.kind === "string" && isCount(each.count) && isCount(each.ms ?? 0))
  );
}

const rules: Readonly<Record<Exclude<keyof Options, "isAlwaysOrdered" | "limitOverlap">, Rule>> = {
  leaseMs: wholeNumber(20, 86_400_000),
  shared: aFunction,
  process: aFunction,
  immediate: [(value) => Array.isArray(value) && value.every((name) => typeof name === "string"), "an array of names"],
  calls: [
    (value) => isRecordOf(value, (each) => ["request", "callback", "listener"].includes(each as string)),
    'an object with "request", "callback" or "listener" for the names of methods',
  ],
  recover: aFunction,
  table: [
    (value) => isRecordOf(value, (each) => [each].flat().every((word) => typeof word === "string")),
    'an object such as { "late reply": "two" }, or {}',
  ],
  budgetMs: duration,
  onProgress: aFunction,
  processes: wholeNumber(1, 100),
  quorum: wholeNumber(1, 100),
  safety: [(value) => value === "one" || value === "fenced" || value === "two", '"one", "fenced" or "two"'],
  faults: [
    (value) => Array.isArray(value) && value.every((fault) => knownFaults.includes(fault)),
    `an array with some of: ${knownFaults.join(", ")}`,
  ],
  ordered: aBoolean,
  slowClockRate: [(value) => typeof value === "number" && value > 0 && value <= 1, "a number above 0, at most 1"],
  connectionTimeoutMs: [
    (value) => value === Number.POSITIVE_INFINITY || duration[0](value),
    `${duration[1]}, or Infinity`,
  ],
  windowMs: duration,
  recoveryMs: duration,
  deviations: wholeNumber(0, 5),
  walks: [(value) => isCount(value) || Array.isArray(value), "a whole number from 0, or an array of walks"],
  seed: wholeNumber(0, 2 ** 32 - 1),
  mostDelays: wholeNumber(1, 10_000),
  replay: [isSchedule, "the schedule that a failed check has printed"],
  patienceMs: duration,
  diagram: [(value) => typeof value === "string" && value !== "", "the path of an SVG file"],
};

/** @throws InputError `scheduler-option` */
export function completeOptions<Shared>(given: Election<Shared> & SearchOptions): Options {
  const refuse = (message: string): never => {
    throw new InputError("scheduler-option", message);
  };
  const defined = Object.fromEntries(Object.entries(given ?? {}).filter(([, value]) => value !== undefined));
  checkRules(defined, rules, refuse, ["leaseMs", "process"]);
  const { leaseMs, table, walks = 500, seed = 1, windowMs = 2 * leaseMs } = given;
  const options = {
    shared: () => undefined,
    immediate: [],
    processes: 3,
    quorum: 1,
    safety: "one",
    calls: {},
    recover: () => {},
    faults: table === undefined ? usualFaults : [...usualFaults, "clock ahead"],
    ordered: true,
    isAlwaysOrdered: given.ordered === true,
    limitOverlap: table === undefined ? null : (deviations: readonly Deviation[]) => limitOverlap(table, deviations),
    budgetMs: Number.POSITIVE_INFINITY,
    onProgress: () => {},
    slowClockRate: 0.99,
    connectionTimeoutMs: 2 * leaseMs,
    recoveryMs: Math.max(windowMs, 10 * leaseMs),
    deviations: 1,
    mostDelays: 32,
    patienceMs: 3000,
    ...defined,
    windowMs,
    seed,
    walks: typeof walks === "number" ? createWalks(walks, seed) : walks,
  } as unknown as Options;
  const { quorum, processes, recoveryMs } = options;
  if (quorum > processes) refuse(`quorum is ${quorum}\nGive at most the number of processes, ${processes}.`);
  if (options.faults.includes("store failover") && given.recover === undefined) {
    refuse(
      'the fault "store failover" needs the option recover\nGive a function that makes the shared object lose its last writes.',
    );
  }
  for (const [row, words] of Object.entries(table ?? {})) {
    for (const word of [words].flat().filter((each) => /^(one|two|fenced) for \d/.test(each))) {
      const what = `table has "${word}" in the row "${row}"`;
      if (!limitedWord.test(word)) refuse(`${what}\nWrite a limit as "two for 1500 ms", or "fenced for 1500 ms".`);
      if (row === together)
        refuse(`${what}\nThis row can have no limit, since its faults are random. Leave the time out.`);
    }
  }
  if (recoveryMs < windowMs) refuse(`recoveryMs is ${recoveryMs}\nGive at least windowMs, ${windowMs}.`);
  return options;
}
