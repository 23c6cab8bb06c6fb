/** The options of `runOnSchedule` and `runDue`. */
import { type Kind, readOptions } from "../../known-options.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import { checkJobOptions, type JobSettings, jobKinds, type RunOnceFields } from "../once/once-options.ts";
import { describeBothDays, findAmbiguity } from "./ambiguity.ts";
import { type Calendar, createCalendar } from "./calendar.ts";
import type { CatchUp } from "./plan.ts";
import type { RetryRule } from "./retry.ts";

/** A job for {@link runOnSchedule} and {@link runDue}. */
export interface ScheduledJob
  extends Pick<
    RunOnceFields,
    "store" | "name" | "maxRunMs" | "graceMs" | "allowTwoRunsOnDataLoss" | "leaseMs" | "onWarning"
  > {
  /**
   * Minute, hour, day, month and weekday, such as `0 3 * * *`, as [croner](https://github.com/Hexagon/croner) reads
   * them. An optional first field gives the seconds.
   *
   * @remarks
   * An expression with `?` is refused if it would run at other times here than in Quartz or EventBridge. The error says
   * what to write instead.
   *
   * Any edit of `cron` or `timeZone`, except in spaces and capitals, makes a new schedule. Slots that the old one has
   * missed are only reported. The old schedule counts as withdrawn once its slot is an hour overdue.
   */
  readonly cron: string;
  /** The time zone of `cron`, such as `Europe/Berlin`. @defaultValue `"UTC"` */
  readonly timeZone?: string;
  /**
   * Which slots still run if they could not begin on time: the `"latest"`, `"all"` of the latest 1,000 in their order,
   * or `"none"`. `onWarning` gets the others.
   *
   * @remarks
   * With `"none"`, a slot must begin within a minute, and `runOnSchedule` must have been started before it. Several
   * processes can report the same slot.
   * @defaultValue `"latest"`
   */
  readonly catchUp?: CatchUp;
  /**
   * How often a slot runs again if its work has thrown or was aborted, or if its process has died: a whole number from
   * 0. The store counts the attempts of all processes.
   *
   * @remarks
   * The work must be safe to repeat. Once the next slot is due, only `catchUp: "all"` begins further attempts.
   * Until then, a process that starts late still retries, even a slot that failed before this option was set.
   * @defaultValue 0
   */
  readonly retries?: number;
  /**
   * The pause before the first retry, in milliseconds from 0 to 30 days. Each further pause is twice as long, up to 64
   * times the first. It needs `retries`.
   *
   * @remarks
   * It counts from the end of the attempt, or from the last write of a process that has died. A restart does not reset it.
   * @defaultValue 15,000
   */
  readonly retryDelayMs?: number;
  /**
   * Lets this process run several schedules with the same store and name, as in a test with several replicas. Each slot
   * goes to only one of them.
   *
   * @remarks
   * You also need it to run one job on a database and on a fresh copy of it, since their records look the same.
   * @defaultValue `false`
   */
  readonly allowSplitSlots?: boolean;
  /**
   * How often the runner writes and the others read during a run, in whole milliseconds from 10 to 600,000.
   * @defaultValue as for `runOnce`
   */
  readonly tickMs?: number;
  /**
   * Ends the call. A run that has begun may finish, so this does not abort the signal of the work.
   *
   * @remarks
   * Work that stops sooner must throw, as with `throwIfAborted()`: if it returns, its slot is done.
   * @defaultValue none
   */
  readonly signal?: AbortSignal;
  /** Gets each error that the call does not throw, including those of the work. @defaultValue prints them */
  readonly onError?: (error: unknown) => void;
}

export type ScheduleSettings = JobSettings & {
  readonly calendar: Calendar;
  readonly catchUp: CatchUp;
  readonly retry: RetryRule;
  readonly allowSplitSlots: boolean;
};

export const scheduleKinds: Readonly<Record<string, Kind>> = {
  ...jobKinds,
  cron: "string",
  timeZone: "string",
  catchUp: "unknown",
  retries: "number",
  retryDelayMs: "number",
  allowSplitSlots: "boolean",
};

const mostDelayMs = 30 * 86_400_000;

/** @throws HostError `option` */
export function checkSchedule(job: ScheduledJob, work: unknown, of: "runOnSchedule" | "runDue"): ScheduleSettings {
  const fail = (what: string): HostError => new HostError("option", `${of}: ${what}`);
  // Other schedulers have `tz`, and `runOnce` has `takeOver`. The usual hint for a typo does not find our names.
  if (Object(job).tz !== undefined) throw fail("there is no option tz\nWrite timeZone.");
  if (Object(job).takeOver) {
    throw fail(
      "there is no option takeOver\nWrite retries: 3, for example. It repeats a slot whose work has failed, or whose process has died.",
    );
  }
  const options = readOptions(job, scheduleKinds, describeCaller(of));
  const {
    cron,
    timeZone = "UTC",
    catchUp = "latest",
    retries,
    retryDelayMs,
    allowSplitSlots = false,
    ...common
  } = options;
  const settings = checkJobOptions(common, work, of);
  if (cron === undefined) throw fail('cron is missing\nGive the schedule, such as "0 3 * * *" for 03:00 each day.');
  if (!["latest", "all", "none"].includes(catchUp)) {
    throw fail(`catchUp is ${JSON.stringify(catchUp)}\nGive "latest", "all" or "none".`);
  }
  const retry = readRetryRule(options, fail);
  const ambiguity = findAmbiguity(cron);
  if (ambiguity !== null) throw fail(ambiguity);
  const calendar = createCalendar(cron, timeZone, fail);
  const doubt = describeBothDays(cron, calendar, Date.now());
  if (doubt !== null) settings.onWarning(fail(`the job ${JSON.stringify(settings.name)} has ${doubt}`));
  return { ...settings, catchUp, calendar, retry, allowSplitSlots };
}

function readRetryRule(job: ScheduledJob, fail: (what: string) => Error): RetryRule {
  const { retries, retryDelayMs = 15_000 } = job;
  if (retries === undefined && job.retryDelayMs !== undefined) {
    throw fail(
      "retryDelayMs is set, but retries is missing, so no slot would be retried\nGive retries: 3, for example.",
    );
  }
  if (retries === undefined) return { mostAttempts: 1, delayMs: 0 };
  if (!(Number.isSafeInteger(retries) && retries >= 0)) {
    throw fail(`retries is ${retries}\nGive a whole number from 0, such as 3.`);
  }
  if (!(retryDelayMs >= 0 && retryDelayMs <= mostDelayMs)) {
    throw fail(`retryDelayMs is ${retryDelayMs}\nGive milliseconds from 0 to 30 days, such as 15000 for 15 seconds.`);
  }
  return { mostAttempts: retries + 1, delayMs: Math.ceil(retryDelayMs) };
}
