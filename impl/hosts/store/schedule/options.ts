/** The options of `runOnSchedule` and `runDue`. */
import { readOptions } from "../../known-options.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import { checkJobOptions, type JobSettings, jobKinds, type RunOnceOptions } from "../once/once-options.ts";
import { type Calendar, createCalendar } from "./calendar.ts";
import type { CatchUp } from "./plan.ts";

/** A job for {@link runOnSchedule} and {@link runDue}. */
export interface ScheduledJob
  extends Pick<RunOnceOptions, "store" | "name" | "maxRunMs" | "graceMs" | "leaseMs" | "onWarning"> {
  /** Minute, hour, day, month and weekday, such as `0 3 * * *`. Seconds may stand before them. */
  readonly cron: string;
  /** The zone of `cron`, such as `Europe/Berlin`: UTC by default. */
  readonly timeZone?: string;
  /**
   * Which slots still run if they could not begin on time: the `latest` by default, `all` of the latest 1,000 in their
   * order, or `none`. `onWarning` gets the others.
   */
  readonly catchUp?: CatchUp;
  /**
   * Repeats a slot whose work has thrown or whose process has died. Each process tries once, also one that starts
   * later. By default a slot runs at most once.
   */
  readonly takeOver?: boolean;
  /**
   * During a run, the runner writes and the other processes read once in this many milliseconds: a whole number from
   * 10 to 600,000. By default 1,000, or the `defaultTickMs` of the store.
   */
  readonly tickMs?: number;
  /**
   * Ends the call. A run that has begun may finish, so this does not abort the signal of the work. Work that stops
   * sooner must throw, as with `throwIfAborted()`: if it returns, its slot is done.
   */
  readonly signal?: AbortSignal;
  /** Gets each error that the call does not throw, also those of the work. By default they are printed. */
  readonly onError?: (error: unknown) => void;
}

export type ScheduleSettings = JobSettings & { readonly calendar: Calendar; readonly catchUp: CatchUp };

/** @throws HostError `option` */
export function checkSchedule(job: ScheduledJob, work: unknown, of: "runOnSchedule" | "runDue"): ScheduleSettings {
  const fail = (what: string): HostError => new HostError("option", `${of}: ${what}`);
  // Other schedulers spell it like this. A job that ignored it would run at the wrong hour.
  const misspelled = ["timezone", "tz"].find((name) => Object(job)[name] !== undefined);
  if (misspelled !== undefined && job.timeZone === undefined)
    throw fail(`there is no option ${misspelled}\nWrite timeZone.`);
  const kinds = { ...jobKinds, cron: "string", timeZone: "string", catchUp: "unknown" } as const;
  const { cron, timeZone = "UTC", catchUp = "latest", ...common } = readOptions(job, kinds, describeCaller(of));
  const settings = checkJobOptions(common, work, of);
  if (cron === undefined) throw fail('cron is missing\nGive the schedule, such as "0 3 * * *" for 03:00 each day.');
  if (!["latest", "all", "none"].includes(catchUp)) {
    throw fail(`catchUp is ${JSON.stringify(catchUp)}\nGive "latest", "all" or "none".`);
  }
  return { ...settings, catchUp, calendar: createCalendar(cron, timeZone, fail) };
}
