/** The options of `runOnce`. */
import { findGraceMistake } from "../../grace.ts";
import { type Kind, readOptions } from "../../known-options.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import type { WarningOptions } from "../../warnings.ts";
import { nodeNaming } from "../node-naming.ts";
import { checkedOptions, type JobFunction } from "../options.ts";
import type { Store } from "../store.ts";
import { formatTime, locateJob, skewMs } from "./job-record.ts";
import { mostEarly } from "./slots.ts";

/** The options of {@link runOnce}. `everyMs` or `toleranceMs` must say which times are one slot. */
export type RunOnceOptions = RunOnceFields & ({ readonly everyMs: number } | { readonly toleranceMs: number });

/** Each option of {@link runOnce}. */
export interface RunOnceFields extends WarningOptions {
  /** The adapter of the store: `postgres(pool, { table })`, `redis(client)` and so on, or your own. */
  readonly store: Store;
  /** The name of the job, not empty. Its record is `NAME.once`. */
  readonly name: string;
  /**
   * The slot: the time for which this run was scheduled, or else the present time, as a date or in milliseconds since
   * 1970. It may be ahead of the clock by at most 5 minutes plus `everyMs`, or else plus `toleranceMs`.
   */
  readonly at: Date | number;
  /**
   * The interval of the job in milliseconds, or its shortest gap if the gaps differ. The job then runs once per
   * interval, even if processes are late or their timers are out of phase.
   *
   * @remarks
   * It decides which times are one slot, unless you give `toleranceMs`. It also sets how long a run outlasts an
   * outage of the store. A run that takes longer than the interval goes on, with a warning.
   *
   * The first run sets the times of the slots. A slot lasts from a quarter of an interval before its time until three
   * quarters after it. These rules take precedence:
   * - A call within a quarter of an interval after the last run belongs to that run's slot.
   * - A call a whole interval after the last run is a new slot. So is a call after nine tenths of an interval, if it is
   *   at most half an interval early for the next slot.
   * - If two runs in a row are equally late, by more than a quarter of an interval, the slots move to their time. The
   *   next punctual call can then get `done`.
   *
   * A call that gets `done` warns if its time is a minute or more away from that of the run. For intervals below 4
   * minutes, a quarter of the interval is enough, but at least a second.
   *
   * The shortest gap is a day for working days, 28 days for a month, and 10 minutes for a job at :00, :25 and :50.
   * Daylight saving time shortens one gap of a job that runs every 2 to 4 hours by an hour. It does not affect hourly
   * and daily jobs that first ran on time. With uneven gaps, a call that is a fifth of the interval late can lose a
   * slot, and a later call can double it.
   *
   * A first run by hand at noon also counts for the coming night. It puts the schedule near the edge of its slots,
   * where one late run can cost a later night. After a change of schedule, an hourly run at 02:00 uses up the first
   * daily run at 03:00. For a run by hand, give the scheduled time of its slot.
   * @defaultValue required without `toleranceMs`
   */
  readonly everyMs?: number;
  /**
   * Whether this call waits for another call's run, and repeats it in a higher epoch if the work throws or its process
   * dies. Otherwise that slot is lost.
   *
   * @remarks
   * One call with `true` also repeats a failed run of a job that otherwise has `false`. The work can succeed twice if
   * the first process cannot record its success. Both calls then warn.
   * @defaultValue `false`
   */
  readonly takeOver?: boolean;
  /**
   * The timeout in milliseconds after which the signal of the work aborts. `graceMs` later, the run is recorded as
   * failed even if it has not ended, and the next run may begin.
   * @defaultValue no limit
   */
  readonly maxRunMs?: number;
  /**
   * How many milliseconds the work may go on after its signal has aborted, until `onError` gets `work-stuck`.
   * @defaultValue 6 ticks
   */
  readonly graceMs?: number;
  /**
   * Times are one slot only if they differ by at most this many milliseconds. It must be shorter than the interval of
   * the job. Give 0 if all calls for a slot have the same `at`.
   * @defaultValue required without `everyMs`
   */
  readonly toleranceMs?: number;
  /**
   * Runs this slot although the record has one in the future, as after a call with a wrong clock. The epoch still
   * rises. It does nothing if the record is not in the future.
   * @defaultValue `false`
   */
  readonly repair?: boolean;
  /**
   * Runs the job over a server that can lose a confirmed write, such as Redis with its default settings. A finished
   * slot can then run again after a crash of that server.
   * @defaultValue `false`
   */
  readonly allowTwoRunsOnDataLoss?: boolean;
  /**
   * How often the runner writes and a waiting call reads, in whole milliseconds from 10 to 600,000.
   *
   * @remarks
   * A run with `takeOver` that cannot write for 4 ticks is aborted, and counts as dead after 6. Without `takeOver`,
   * both take 12 ticks more if `toleranceMs` is at least 18 ticks. With `everyMs`, they take a quarter of the interval
   * more instead, but at most 10 minutes. After the next slot is due, that is at most 12 ticks again. A later slot waits
   * only 6 ticks for a run whose lease has ended more than 5 minutes ago.
   * @defaultValue 1,000, or the store's `defaultTickMs`: 3,000 over object storage
   */
  readonly tickMs?: number;
  /**
   * In place of `tickMs`: the lease, in milliseconds from 60 to 3,600,000. A tick is then a sixth of it.
   * @defaultValue 6 ticks
   */
  readonly leaseMs?: number;
  /**
   * Ends the wait of this call, or aborts the signal of its work. A slot that the call was just taking can be lost.
   *
   * @remarks
   * After an abort, the call still tries to record the result, for at most 18 ticks. If it aborts while the call takes
   * the slot, the run may count as dead.
   * @defaultValue none
   */
  readonly signal?: AbortSignal;
  /**
   * Gets errors of the store, after which the call tries again; `job` if the call aborts its work; and `work-stuck`.
   * @defaultValue prints them
   */
  readonly onError?: (error: unknown) => void;
}

/** The options that `runOnce` shares with jobs that have a schedule. */
export const jobKinds = {
  store: "object",
  name: "string",
  maxRunMs: "number",
  graceMs: "number",
  allowTwoRunsOnDataLoss: "boolean",
  tickMs: "number",
  leaseMs: "number",
  signal: "object",
  onError: "function",
  onWarning: "function",
} as const;

export const onceKinds: Readonly<Record<string, Kind>> = {
  ...jobKinds,
  at: "unknown",
  everyMs: "number",
  takeOver: "boolean",
  toleranceMs: "number",
  repair: "boolean",
};

/** The shared options with their defaults. */
export type JobSettings = ReturnType<typeof checkedOptions> & {
  readonly graceMs: number;
  readonly maxRunMs: number;
  readonly allowTwoRunsOnDataLoss: boolean;
  readonly signal: AbortSignal | undefined;
};

/** The options with their defaults. */
export type OnceSettings = JobSettings & {
  readonly atMs: number;
  /** 0 if it was not given. */
  readonly everyMs: number;
  readonly takeOver: boolean;
  readonly toleranceMs: number;
  /** The interval that decides which times are one slot; 0 if only the tolerance does. */
  readonly slotEveryMs: number;
  readonly repair: boolean;
  /** A slot that is further ahead of the clock is no time of a schedule. */
  readonly mostAheadMs: number;
};

/** For how many ticks a call waits for a store that fails. */
export const patienceTicks = 18;

const dayMs = 86_400_000;

const fail = (what: string): HostError => new HostError("option", `runOnce: ${what}`);

/** @throws HostError `option` */
export function checkJobOptions(
  options: Pick<RunOnceFields, keyof typeof jobKinds>,
  work: unknown,
  of: JobFunction,
): JobSettings {
  const refuse = (what: string): HostError => new HostError("option", `${of}: ${what}`);
  const { maxRunMs = Number.POSITIVE_INFINITY, graceMs, signal, allowTwoRunsOnDataLoss = false, ...common } = options;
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
  return { ...checked, maxRunMs, signal, allowTwoRunsOnDataLoss, graceMs: graceMs ?? checked.grace.lossMs };
}

/** @throws HostError `option` */
export function checkOnceOptions(given: RunOnceOptions, work: unknown): OnceSettings {
  const options = readOptions<RunOnceFields>(given, onceKinds, describeCaller("runOnce"));
  const { at, everyMs, takeOver = false, toleranceMs, repair = false, ...common } = options;
  const checked = checkJobOptions(common, work, "runOnce");
  if (everyMs !== undefined && !(everyMs >= 10 && everyMs <= 3_660 * dayMs)) {
    throw fail(`everyMs is ${everyMs}\nGive the interval of the job in milliseconds, from 10 to ten years.`);
  }
  if (toleranceMs !== undefined && !(toleranceMs >= 0 && toleranceMs < (everyMs ?? Number.POSITIVE_INFINITY))) {
    throw fail(`toleranceMs is ${toleranceMs}\nGive milliseconds from 0, fewer than the interval of the job.`);
  }
  const slotMs = everyMs ?? toleranceMs;
  if (slotMs === undefined) {
    throw fail(
      "everyMs and toleranceMs are missing, so it is unknown which times are one slot\nGive toleranceMs: 0 if all calls for a slot have the same at. If at is the present time, give everyMs, the interval of the job.",
    );
  }

  // A program may give the next time of its schedule.
  const mostAheadMs = slotMs + skewMs;
  const settings: OnceSettings = {
    ...checked,
    takeOver,
    repair,
    mostAheadMs,
    atMs: readSlot(at),
    everyMs: everyMs ?? 0,
    toleranceMs: toleranceMs ?? mostEarly * slotMs,
    slotEveryMs: toleranceMs === undefined ? (everyMs ?? 0) : 0,
  };
  checkSlot(settings);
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

/** @throws HostError `option` if the job would lose its next slots */
function checkSlot({ atMs, mostAheadMs }: OnceSettings): void {
  if (atMs > Date.now() + mostAheadMs) {
    throw fail(
      `at is ${formatTime(atMs)}, far in the future, so no slot before that could run\nGive the time of the present slot, and check the clock. A stamp that is no time belongs in the name, with at: 0.`,
    );
  }
  if (looksLikeSeconds(atMs))
    throw fail(
      `at is ${formatTime(atMs)}, which looks like a time in seconds\nGive a Date, or milliseconds since 1970.`,
    );
}
