/** A job that states its schedule. */
import { nobody } from "../once/job-record.ts";
import type { RunOnceResult } from "../once/run-once.ts";
import { checkSchedule, type ScheduledJob, type ScheduleSettings } from "./options.ts";
import { findSlot } from "./plan.ts";
import { type Ending, type Look, type ScheduledRun, ScheduleRunner } from "./runner.ts";

/**
 * Runs `work` at each slot of a schedule, in one of the processes that call this with the same name. Each slot runs
 * once, or `onWarning` reports it as missed or failed. Runs overlap only if work goes on after its signal has aborted,
 * as it can in a process that was paused or cut off. With `retries`, a failed slot runs again, so the work must be
 * idempotent.
 *
 * @returns a promise that resolves after you abort `signal`, as soon as no run is in progress in this process
 * @throws HostError with the code `option` if an option is invalid, if the store can forget a finished slot, or if this
 * process already runs the job; or `record` if the store holds other data under the job's name. Errors of the work and
 * of the store are not thrown: `onError` gets them, and the schedule goes on
 * @example
 * ```ts
 * import { type PostgresPool, postgres, runOnSchedule } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 * declare function sendInvoices(night: Date, signal: AbortSignal): Promise<void>;
 *
 * const store = postgres(pool, { table: "public.interregnum_elections" });
 * const job = { store, name: "invoices", cron: "0 3 * * *", timeZone: "Europe/Berlin", retries: 3 };
 * await runOnSchedule(job, ({ at, signal }) => sendInvoices(at, signal));
 * ```
 */
export async function runOnSchedule(job: ScheduledJob, work: (run: ScheduledRun) => unknown): Promise<void> {
  const settings = checkSchedule(job, work, "runOnSchedule");
  const runner = new ScheduleRunner(settings, work, true);
  try {
    for (let look = await runner.look(); look !== null; look = await runner.look()) {
      const ending = await runner.carryOut(look);
      // The run has reported `work-stuck` itself.
      const hasThrown = ending !== null && "error" in ending && Object(ending.error).code !== "work-stuck";
      if (hasThrown) settings.onError(ending.error);
    }
  } finally {
    runner.close();
  }
}

/**
 * Runs what is due of a schedule, and returns: for a CronJob, another scheduler, or a run by hand. It waits for the run
 * of an earlier slot, and for a slot that is at most 30 seconds away. If the store does not know the job yet, its latest
 * slot is due. If it knows another schedule, that slot is due only for an hour.
 *
 * @remarks
 * With `retries`, a call does not sleep between attempts. It throws, and a later call makes the next attempt. It does
 * wait for an attempt that is under way or has died. The reason `too-old` also stands for a slot that was missed, or
 * that came before the job was started.
 *
 * With `retries` and `catchUp: "all"`, a scheduler that calls only once for each slot lets a failed slot delay later
 * ones. Use {@link runOnSchedule} there.
 *
 * @returns the result of its last run, or why the latest slot has not run here
 * @throws what `work` throws first, after all slots that are due; the reason of `signal` if that aborts before;
 * HostError `option`, `record`, `work-stuck`, `job` if a retry is not due yet, or `store` if the store has failed for
 * 18 ticks
 * @example
 * ```ts
 * import { type PostgresPool, postgres, runDue } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 * declare function sendInvoices(night: Date): Promise<number>;
 *
 * const store = postgres(pool, { table: "public.interregnum_elections" });
 * const job = { store, name: "invoices", cron: "0 3 * * *" };
 * const result = await runDue(job, ({ at }) => sendInvoices(at));
 * if (result.hasRun) console.log(`sent ${result.value} invoices`);
 * ```
 */
export async function runDue<Value>(
  job: ScheduledJob,
  work: (run: ScheduledRun) => Value | PromiseLike<Value>,
): Promise<RunOnceResult<Value>> {
  const settings = checkSchedule(job, work, "runDue");
  const runner = new ScheduleRunner(settings, work, false);
  // A slot that always fails must not hold up the later ones, so errors wait until the end.
  const errors: unknown[] = [];
  let result: RunOnceResult<Value> | undefined;
  try {
    let ending: Ending<Value> | null = null;
    while (ending === null || ending.slot < runner.ownSlot) {
      const look = await runner.look();
      if (look === null) throw settings.signal?.reason;
      if (isSettled(settings, look, runner.ownSlot)) {
        result ??= describeSkip(settings, look, runner.ownSlot);
        break;
      }
      ending = await runner.carryOut(look);
      if (ending !== null && "error" in ending) errors.push(ending.error);
      else result = ending?.result ?? result;
    }
  } catch (error) {
    errors.push(error);
  }
  runner.close();
  for (const error of errors.slice(1)) settings.onError(error);
  if (errors.length > 0) throw errors[0];
  return result!;
}

/** Whether nothing is left to do for this slot and the earlier ones. */
function isSettled({ calendar, retry }: ScheduleSettings, { action, open, record }: Look, slot: number): boolean {
  if (open <= slot) return false;
  if (action.type === "watch") return retry.mostAttempts === 1 || findSlot(calendar, record!.slot) > slot;
  return "slot" in action ? action.slot > slot : action.type === "sleep";
}

function describeSkip({ calendar }: ScheduleSettings, { record }: Look, slot: number): RunOnceResult<never> {
  const hasBegun = record !== null && record.runner !== nobody && findSlot(calendar, record.slot) === slot;
  return { hasRun: false, reason: hasBegun ? record.status : "too-old" };
}
