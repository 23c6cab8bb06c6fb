import { readOptions } from "../../known-options.ts";
import { describeCaller } from "../../portable/error.ts";
import { labelOf } from "../identity.ts";
import { nodeNaming } from "../node-naming.ts";
import { checkedOptions } from "../options.ts";
import { Questions } from "../questions.ts";
import { scheduleKinds } from "../schedule/options.ts";
import { describeForeignRecord } from "../store.ts";
import { identifySchedule, locateJob, nobody, parseJob } from "./job-record.ts";
import { onceKinds, type RunOnceFields } from "./once-options.ts";

interface JobName extends Pick<RunOnceFields, "store" | "name"> {
  readonly cron?: string;
  readonly timeZone?: string;
}

/** The latest run of a job. */
export interface LastRun {
  /** Its slot. */
  readonly at: Date;
  /**
   * A run has `failed` if its work has thrown or was aborted. One whose process has died stays `running`, until a
   * process with a schedule has waited for its lease.
   */
  readonly status: "running" | "done" | "failed";
  readonly epoch: number;
  /** Which attempt of its slot it is, from 1. It is absent if the record has no count, as after {@link runOnce}. */
  readonly attempt?: number;
  /** The name of the machine on which it has run. */
  readonly runner: string;
  /**
   * When the next run is due: by the given `cron` if the record knows that, and otherwise by the schedule that has
   * written last. It is absent if the job has no schedule. A call of {@link runOnce} does not move it.
   */
  readonly next?: Date;
}

/** A job that has a schedule, and has not run yet. Both `at` and `next` are its first slot, and `runner` is empty. */
export interface NewJob extends Omit<LastRun, "status"> {
  readonly status: "new";
}

/**
 * Reads when a job has last run, how that has ended, and when its next run is due. It writes no record.
 *
 * @returns `null` if no process has started the job
 * @throws HostError `option` or `record`, or the error of the store
 * @example
 * ```ts
 * import { type PostgresPool, postgres, readLastRun } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 *
 * const store = postgres(pool, { table: "public.interregnum_elections" });
 * const last = await readLastRun({ store, name: "invoices", cron: "0 3 * * *" });
 * const due = last?.status === "done" ? last.next : last?.at;
 * if (Date.now() > Number(due ?? 0) + 3_600_000) console.error("a night is an hour overdue");
 * ```
 */
export function readLastRun(
  job: Pick<RunOnceFields, "store" | "name"> & { readonly cron: string; readonly timeZone?: string },
): Promise<LastRun | NewJob | null>;
/** Without `cron`, the answer is `null` until the job has run. */
export function readLastRun(options: Pick<RunOnceFields, "store" | "name">): Promise<LastRun | null>;
export async function readLastRun(options: Pick<RunOnceFields, "store" | "name">): Promise<LastRun | NewJob | null> {
  // A program may pass all options of its job.
  const given = readOptions<JobName>(options, { ...onceKinds, ...scheduleKinds }, describeCaller("readLastRun"));
  const place = { store: given.store, name: given.name };
  const { store, name, tickMs, onWarning } = checkedOptions(place, "readLastRun", nodeNaming, locateJob);
  let failure: unknown;
  const onError = (error: unknown): void => {
    failure = error;
  };
  const questions = new Questions(store, locateJob(name), Math.max(2_000, tickMs), { onError, onWarning });
  const stored = await questions.read().finally(() => questions.close());
  if (stored === undefined) throw failure;
  if (stored === null) return null;
  const job = parseJob(stored);
  if (job === undefined) throw describeForeignRecord(locateJob(name));
  const { slot, status, epoch, runner, announced, attempts } = job;
  const { cron, timeZone = "UTC" } = given;
  const id = cron === undefined ? null : identifySchedule(cron, timeZone);
  const chosen = announced.find(({ schedule }) => schedule === id) ?? announced[0];
  const next = chosen && new Date(chosen.next);
  const ofSchedule = { ...(next && { next }), ...(attempts && { attempt: attempts.count }) };
  if (runner !== nobody) return { at: new Date(slot), status, epoch, runner: labelOf(runner), ...ofSchedule };
  // Only the signature with `cron` has the status `new`.
  return next && id !== null ? { at: next, status: "new", epoch, runner: "", next } : null;
}
