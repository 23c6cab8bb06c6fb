/** The options of `runOnce`, and the warnings about them. */
import { readOptions } from "../../known-options.ts";
import { findGraceMistake } from "../../lifecycle-runner.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import type { WarningOptions } from "../../warnings.ts";
import { nodeNaming } from "../node-naming.ts";
import { checkedOptions, type JobFunction } from "../options.ts";
import type { Store } from "../store.ts";
import { formatTime, locateJob, skewMs } from "./job-record.ts";
import { mostEarly } from "./slots.ts";

/** The options of {@link runOnce}. */
export interface RunOnceOptions extends WarningOptions {
  /** The adapter of the store: `postgres(pool)`, `redis(client)` and so on, or your own. */
  readonly store: Store;
  /** The name of the job, not empty. Its record is that of the name with `.once` appended. */
  readonly name: string;
  /**
   * The slot: the time for which this run was scheduled, or else the present time, as a date or in milliseconds since
   * 1970. With `everyMs`, it may be at most one interval and 5 minutes ahead.
   */
  readonly at: Date | number;
  /**
   * The interval of the job in milliseconds; the shortest gap between two slots if that varies, such as 28 days for a monthly job.
   * The job then runs once per interval, also if processes are late or their timers are out of phase.
   *
   * @remarks
   * It decides which times are one slot, unless you give `toleranceMs`. It also sets how long a run outlasts an
   * outage of the store. A run that takes longer than the interval goes on, with a warning.
   */
  readonly everyMs?: number;
  /**
   * What happens if the work throws or its process dies. With `false`, the default, the slot is lost. With `true`,
   * the other calls wait for the run, and one of them repeats it in a higher epoch. One call with `true` also repeats
   * a failed run of a job that otherwise has `false`.
   */
  readonly takeOver?: boolean;
  /**
   * After how many milliseconds the signal of the work aborts. `graceMs` later, the run is recorded as failed even if
   * it has not ended, and the next one may begin. By default there is no limit.
   */
  readonly maxRunMs?: number;
  /** How long the work may go on after its signal has aborted, until `onError` gets `work-stuck`: 6 ticks by default. */
  readonly graceMs?: number;
  /**
   * Times that differ by at most this many milliseconds are one slot, and no others. It must be shorter than
   * the interval of the job. By default `everyMs` decides, or else it is 30,000.
   */
  readonly toleranceMs?: number;
  /**
   * Runs this slot although the record has one in the future, as after a call with a wrong clock. The epoch still
   * rises. It does nothing if the record is not in the future.
   */
  readonly repair?: boolean;
  /**
   * The length of a tick in milliseconds: a whole number from 10 to 600,000. By default 1,000, or the
   * `defaultTickMs` of the store. In each tick, the runner writes and a call that waits reads.
   *
   * @remarks
   * A run with `takeOver` that cannot write for 4 ticks is aborted, and counts as dead after 6. Without `takeOver`,
   * both take 12 ticks more. With `everyMs`, they take a quarter of the interval more instead, but at most 10 minutes.
   * After the next slot is due, that is at most 12 ticks again. A later slot waits only 6 ticks for a run whose lease
   * has ended more than 5 minutes ago.
   */
  readonly tickMs?: number;
  /** In place of `tickMs`: the length of 6 ticks, in milliseconds from 60 to 3,600,000. */
  readonly leaseMs?: number;
  /**
   * Ends the wait of this call, or aborts the signal of its work.
   *
   * @remarks
   * After an abort, the call still tries to record the result, for at most 18 ticks. If it aborts while the call takes
   * the slot, the run may count as dead.
   */
  readonly signal?: AbortSignal;
  /**
   * Gets errors of the store, after which the call tries again; `job` if the call aborts its work; and `work-stuck`. By
   * default they are printed.
   */
  readonly onError?: (error: unknown) => void;
}

/** The options that `runOnce` shares with jobs that have a schedule. */
export const jobKinds = {
  store: "object",
  name: "string",
  takeOver: "risk",
  maxRunMs: "number",
  graceMs: "number",
  tickMs: "number",
  leaseMs: "number",
  signal: "object",
  onError: "function",
  onWarning: "function",
} as const;

const kinds = { ...jobKinds, at: "unknown", everyMs: "number", toleranceMs: "number", repair: "risk" } as const;

/** The shared options with their defaults. */
export type JobSettings = ReturnType<typeof checkedOptions> & {
  readonly takeOver: boolean;
  readonly maxRunMs: number;
  readonly signal: AbortSignal | undefined;
};

/** The options with their defaults. */
export type OnceSettings = JobSettings & {
  readonly atMs: number;
  /** 0 if it was not given. */
  readonly everyMs: number;
  readonly toleranceMs: number;
  /** The interval that decides which times are one slot; 0 if only the tolerance does. */
  readonly slotEveryMs: number;
  /** Whether the program has said nothing about its interval. */
  readonly isToleranceDefault: boolean;
  readonly repair: boolean;
  /** A slot that is further ahead of the clock is no time of a schedule. */
  readonly mostAheadMs: number;
};

/** For how many ticks a call waits for a store that fails. */
export const patienceTicks = 18;

const dayMs = 86_400_000;

/** The slot of the last call for each name. */
const lastSlots = new Map<string, number>();

const fail = (what: string): HostError => new HostError("option", `runOnce: ${what}`);

/** @throws HostError `option` */
export function checkJobOptions(
  options: Pick<RunOnceOptions, keyof typeof jobKinds>,
  work: unknown,
  of: JobFunction,
): JobSettings {
  const refuse = (what: string): HostError => new HostError("option", `${of}: ${what}`);
  const { takeOver = false, maxRunMs = Number.POSITIVE_INFINITY, graceMs, signal, ...common } = options;
  const checked = checkedOptions(common, of, nodeNaming, locateJob);
  if (!(maxRunMs > 0)) {
    throw refuse(`maxRunMs is ${maxRunMs}\nGive milliseconds above 0, or Infinity.`);
  }
  const graceMistake = findGraceMistake(graceMs);
  if (graceMistake !== null) throw refuse(graceMistake);
  if (signal !== undefined && typeof signal.addEventListener !== "function") {
    throw refuse("signal is no AbortSignal\nGive the signal of an AbortController.");
  }
  if (typeof work !== "function") throw refuse("the work is no function\nGive it as the second argument.");
  return { ...checked, takeOver, maxRunMs, signal, graceMs: graceMs ?? checked.graceMs };
}

/** @throws HostError `option` */
export function checkOnceOptions(given: RunOnceOptions, work: unknown): OnceSettings {
  const options = readOptions(given, kinds, describeCaller("runOnce"));
  const { at, everyMs, toleranceMs, repair = false, ...common } = options;
  const checked = checkJobOptions(common, work, "runOnce");
  if (everyMs !== undefined && !(everyMs >= 10 && everyMs <= 3_660 * dayMs)) {
    throw fail(`everyMs is ${everyMs}\nGive the interval of the job in milliseconds, from 10 to ten years.`);
  }
  if (toleranceMs !== undefined && !(toleranceMs >= 0 && toleranceMs < (everyMs ?? Number.POSITIVE_INFINITY))) {
    throw fail(`toleranceMs is ${toleranceMs}\nGive milliseconds from 0, fewer than the interval of the job.`);
  }

  // A program may give the next time of its schedule. If the interval is not known, it may be a month.
  const mostAheadMs = everyMs === undefined ? 32 * dayMs : everyMs + skewMs;
  const settings: OnceSettings = {
    ...checked,
    repair,
    mostAheadMs,
    atMs: readSlot(at),
    everyMs: everyMs ?? 0,
    toleranceMs: toleranceMs ?? (everyMs === undefined ? 30_000 : mostEarly * everyMs),
    slotEveryMs: toleranceMs === undefined ? (everyMs ?? 0) : 0,
    isToleranceDefault: (toleranceMs ?? everyMs) === undefined,
  };
  if (everyMs === undefined) warnOfSlot(settings);
  else checkSlot(settings);
  return settings;
}

/** @throws HostError `option` unless `at` is a time */
function readSlot(at: unknown): number {
  const isTime = typeof at === "number" || typeof Object(at).getTime === "function";
  const atMs = isTime ? new Date(Number(at)).getTime() : Number.NaN;
  if (Number.isNaN(atMs)) {
    throw fail(`at is ${typeof at === "string" ? "a text" : String(at)}\nGive the time of the slot as a Date.`);
  }
  return atMs;
}

/** Other small numbers are fine: a migration may count its slots from 1. So is all on a test's clock that begins at 0. */
function looksLikeSeconds(atMs: number): boolean {
  const yearsMs = 5 * 365 * dayMs;
  return Date.now() > 2 * yearsMs && Math.abs(1_000 * atMs - Date.now()) < yearsMs;
}

const timeRemedy = "Give a Date, or milliseconds since 1970.";

/** @throws HostError `option` if a job with this interval would lose its next slots */
function checkSlot({ atMs, mostAheadMs }: OnceSettings): void {
  if (atMs > Date.now() + mostAheadMs) {
    throw fail(
      `at is ${formatTime(atMs)}, far in the future, so no slot before that could run\nGive the time of the present slot, and check the clock.`,
    );
  }
  if (looksLikeSeconds(atMs))
    throw fail(`at is ${formatTime(atMs)}, which looks like a time in seconds\n${timeRemedy}`);
}

/** Warns of a slot that may be a mistake, or not: only the interval could tell. */
function warnOfSlot({ name, atMs, toleranceMs, onWarning }: OnceSettings): void {
  const job = JSON.stringify(name);
  const warn = (cause: string, remedy: string): void =>
    onWarning(new HostError("option", `runOnce ${cause}\n${remedy}`));
  if (atMs > Date.now() + skewMs) {
    const remedy = "That is fine for a stamp that only rises. Otherwise check the clock, and give everyMs.";
    warn(`has a time in the future for ${job}, so no slot before that runs`, remedy);
  }
  if (looksLikeSeconds(atMs)) {
    warn(`seems to have a time in seconds for ${job}, so calls within ${toleranceMs} seconds are one slot`, timeRemedy);
  }
  const sinceMs = atMs - (lastSlots.get(name) ?? atMs);
  if (lastSlots.size >= 10_000) lastSlots.clear();
  lastSlots.set(name, atMs);
  if (sinceMs > 0 && sinceMs <= toleranceMs) {
    const remedy = "Give everyMs, the interval of the job.";
    warn(`takes two calls for ${job} as one slot, since they are within ${toleranceMs} ms`, remedy);
  }
}
