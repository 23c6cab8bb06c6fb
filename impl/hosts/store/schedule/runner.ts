/** Carries out the plans of `plan.ts` over a store. The reducer of `runOnce` takes, renews and ends each run. */
import { findLeastEpoch } from "../../clock-epochs.ts";
import type { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { JobQuestions } from "../once/job-questions.ts";
import {
  type AnnouncedJob,
  formatHolder,
  locateJob,
  measureLease,
  nobody,
  noReserve,
  parseJob,
  type ScheduleNotes,
} from "../once/job-record.ts";
import { noteEpoch } from "../once/known-epochs.ts";
import type { JobRecord } from "../once/once.ts";
import { type OnceSettings, patienceTicks } from "../once/once-options.ts";
import { describeOutage } from "../once/reports.ts";
import { type JobRun, leaseTicks, type RunOnceResult, runTurn } from "../once/run-once.ts";
import { describeForeignRecord, isRefusal } from "../store.ts";
import { DuplicateWatch } from "./duplicates.ts";
import type { ScheduleSettings } from "./options.ts";
import { type Announce, findSlot, listAnnouncements, makePlan, type Plan, type Planner, type Run } from "./plan.ts";
import { ScheduleReports } from "./reports.ts";
import { hasAttemptLeft, readAttempts } from "./retry.ts";
import { listenForAbort } from "./shared-signal.ts";

/** What the work of {@link runOnSchedule} and {@link runDue} gets. */
export interface ScheduledRun extends JobRun {
  /** The slot: the scheduled time, also if the run is late or repeated. */
  readonly at: Date;
  /** Which attempt of this slot it is, from 1. */
  readonly attempt: number;
  /** Aborts when another run may begin soon, or after `maxRunMs`. */
  readonly signal: AbortSignal;
}

/** A plan, and the record from which it was made. */
export interface Look extends Plan {
  readonly record: AnnouncedJob | null;
  /** Whether the record has stayed the same for its whole lease. */
  readonly isExpired: boolean;
}

/** How a run of this process has ended. */
export type Ending<Value> = { readonly slot: number } & (
  | { readonly result: RunOnceResult<Value> & { readonly hasRun: true } }
  | { readonly error: unknown }
);

/**
 * A process looks at least this often. Another schedule may be withdrawn, or the announcement be lost. Also, a timer
 * lasts at most 25 days, and notices neither a clock that is set nor a machine that is suspended.
 */
const mostSleepMs = 3_600_000;

export class ScheduleRunner<Value> {
  readonly #settings: ScheduleSettings;
  readonly #work: (run: ScheduledRun) => Value | PromiseLike<Value>;
  /** Whether it stays for all slots, and so outlasts every outage. */
  readonly #stays: boolean;
  readonly #questions: JobQuestions;
  readonly #reports: ScheduleReports;
  readonly #duplicates: DuplicateWatch | null;
  readonly #stopListening: (() => void) | undefined;
  #planner: Planner;
  /** Since when each read has got this version, by the clock that cannot be set. */
  #seen: { readonly version: string | undefined; readonly sinceMs: number } | null = null;
  /** Since when no plan could be carried out because of the store, by the same clock. */
  #failingSinceMs: number | null = null;
  /** Why it has closed, if an older schedule of this process has its record. */
  #duplicateError: HostError | null = null;
  #isClosed = false;
  #wake: () => void = () => {};

  constructor(settings: ScheduleSettings, work: (run: ScheduledRun) => Value | PromiseLike<Value>, stays: boolean) {
    const { store, name, calendar, catchUp, retry, signal, allowSplitSlots } = settings;
    const ownSlot = stays ? calendar.next(Date.now() - 1) : findSlot(calendar, Date.now());
    this.#settings = settings;
    this.#work = work;
    this.#stays = stays;
    this.#planner = { calendar, catchUp, retry, startedAt: Date.now(), ownSlot, isPunctual: stays, open: null };
    this.#reports = new ScheduleReports(settings);
    // Calls of `runDue` may overlap each other and a schedule.
    const isOnlyOne = stays && !signal?.aborted && !allowSplitSlots;
    this.#duplicates = isOnlyOne ? new DuplicateWatch(store, name, (error) => this.#refuse(error)) : null;
    this.#questions = new JobQuestions(settings);
    // `#backOff` throws it.
    this.#questions.onRefusal(() => {});
    this.#stopListening = signal && listenForAbort(signal, this.close);
    if (signal?.aborted) this.close();
  }

  get ownSlot(): number {
    return this.#planner.ownSlot;
  }

  /** Ends each wait. A run that is being taken or has begun goes on, since its slot would otherwise be lost. */
  readonly close = (): void => {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#stopListening?.();
    this.#duplicates?.close();
    this.#questions.close();
    this.#wake();
  };

  #refuse(error: HostError): void {
    this.#duplicateError = error;
    this.close();
  }

  /**
   * Reads the record and makes a plan; `null` once it is closed.
   *
   * @throws HostError `record`, `store`, or `option` if the job is refused
   */
  async look(): Promise<Look | null> {
    for (;;) {
      const askedMs = hostTime.steadyMs();
      const stored = await this.#questions.read();
      if (this.#isClosed) break;
      if (stored === undefined) {
        // After an outage, the runner gets a whole lease to renew or to record its end.
        this.#seen = null;
        await this.#backOff(askedMs);
        continue;
      }
      const record = stored && parseJob(stored);
      if (record === undefined) throw describeForeignRecord(locateJob(this.#settings.name));
      if (record !== null) this.#noteRecord(record);
      if (this.#isClosed) break;
      if (this.#seen === null || this.#seen.version !== record?.version) {
        this.#seen = { version: record?.version, sinceMs: hostTime.steadyMs() };
      }
      const isExpired = stored !== null && askedMs - this.#seen.sinceMs >= measureLease(stored, Date.now());
      return { ...makePlan(this.#planner, record, Date.now()), record, isExpired };
    }
    if (this.#duplicateError !== null) throw this.#duplicateError;
    return null;
  }

  /** @returns how the work has ended, if it has run */
  async carryOut(look: Look): Promise<Ending<Value> | null> {
    const { action, record, open } = look;
    const { calendar } = this.#settings;
    this.#reports.notePlan(look);
    switch (action.type) {
      case "run":
        return this.#run(action, record);
      case "announce":
        await this.#announce(action, record);
        return null;
      case "sleep":
        this.#planner = { ...this.#planner, open };
        await this.#sleepUntil(action.until);
        return null;
      case "pause":
        // `runDue` waits only for its own slot. If it returned, its scheduler would take the failed slot for done.
        if (!this.#stays && action.until > this.ownSlot) throw this.#reports.describePause(action);
        await this.#sleepUntil(action.until);
        return null;
      case "watch":
        await (look.isExpired ? this.#recordDeath(record!) : this.#watch(record!, open));
        return null;
      case "refuse":
        this.#fail(this.#reports.describeFuture(record!));
        await this.#sleepUntil(calendar.next(Date.now()));
        return null;
    }
  }

  async #run(chosen: Run, over: AnnouncedJob | null): Promise<Ending<Value> | null> {
    const { slot, recordedAs, attempts } = chosen;
    const { calendar } = this.#settings;
    const next = calendar.next(slot);
    let hasBegun = false;
    const isStillDue = (): boolean => {
      const { action } = makePlan(this.#planner, over, Date.now());
      return action.type === "run" && action.slot === slot;
    };
    // Only this process can tell that its write without an answer has started no work, or that the work is done.
    const isPatient = (): boolean => this.#stays && !this.#isClosed && (hasBegun || isStillDue());
    const announced = listAnnouncements(this.#planner, over, chosen, Date.now());
    const turn = { over, announced, attempts, isPatient };
    try {
      const result = await runTurn(describeRun(this.#settings, recordedAs, next - slot), turn, (run) => {
        hasBegun = true;
        this.#failingSinceMs = null;
        this.#planner = { ...this.#planner, open: next };
        return this.#callWork(run, chosen);
      });
      return result.hasRun ? { slot, result } : null;
    } catch (error) {
      if (hasBegun) return { slot, error };
      this.#fail(error);
      return null;
    } finally {
      // Over a store that answers at once, one run after another would keep the program from seeing its signal.
      if (this.#stays) await this.#sleep(0);
    }
  }

  async #callWork(run: JobRun, chosen: Run): Promise<Value> {
    const work = this.#work;
    run.signal.addEventListener("abort", () => this.#noteFailure(chosen));
    try {
      return await work({ ...run, at: new Date(chosen.slot), attempt: chosen.attempts.count });
    } catch (error) {
      if (!run.signal.aborted) this.#noteFailure(chosen);
      throw error;
    }
  }

  /** A failure is reported before it is recorded, since no other process reports it after that. */
  #noteFailure({ slot, attempts }: Run): void {
    this.#reports.noteFailure(slot, attempts);
    // The slot stays open, in case the store loses the record of this attempt.
    if (hasAttemptLeft(this.#settings.retry, attempts)) this.#planner = { ...this.#planner, open: slot };
  }

  #noteRecord(record: Pick<AnnouncedJob, "epoch" | "version">): void {
    noteEpoch(this.#settings, record.epoch);
    this.#duplicates?.noteRecord(record);
  }

  async #announce(action: Announce, record: AnnouncedJob | null): Promise<void> {
    const { next } = action;
    const { calendar, store } = this.#settings;
    // `runOnce` counts its slots from this one, and may still be called for the slot after it.
    const slot = calendar.latest(calendar.latest(next - 1) - 1);
    const epoch = Math.max(1, findLeastEpoch(Date.now(), 0, store.mostEpoch));
    const run = record ?? { status: "failed", slot, due: slot, runner: nobody, epoch };
    const announced = listAnnouncements(this.#planner, record, action, Date.now());
    const isWritten = await this.#write({ attempts: null, ...run, announced }, record?.version ?? null);
    if (!isWritten) return;
    this.#planner = { ...this.#planner, open: next };
    // If it looked again at once, two schedules could take turns at the front of the record without end.
    if (this.#stays) await this.#sleepUntil(next);
  }

  async #watch(record: AnnouncedJob, open: number): Promise<void> {
    const { tickMs } = this.#settings;
    this.#failingSinceMs = null;
    // A job that catches up is behind without a long run, so slots from before this process do not count.
    const isLate = Date.now() > open + patienceTicks * tickMs && open >= this.ownSlot;
    if (isLate) this.#reports.noteLongWait(record, open);
    await this.#sleep(tickMs);
  }

  async #recordDeath(record: AnnouncedJob): Promise<void> {
    const { count, deaths } = readAttempts(record);
    const attempts = { count, deaths: deaths + 1, atMs: record.attempts?.atMs ?? record.slot };
    this.#reports.noteDeath(record, attempts);
    await this.#write({ ...record, status: "failed", attempts }, record.version);
  }

  async #write(run: JobRecord & ScheduleNotes, over: string | null): Promise<boolean> {
    const askedMs = hostTime.steadyMs();
    const holder = formatHolder(run, noReserve, run);
    const leaseMs = leaseTicks * this.#settings.tickMs;
    const { epoch } = run;
    const version = await this.#questions.write({ epoch, holder, leaseMs }, over);
    if (typeof version !== "string") {
      await this.#backOff(askedMs);
      return false;
    }
    this.#failingSinceMs = null;
    this.#noteRecord({ epoch, version });
    return true;
  }

  /** Waits for a tick after a request that has failed. */
  async #backOff(askedMs: number): Promise<void> {
    const { name, tickMs } = this.#settings;
    if (this.#questions.refusal !== null) throw this.#questions.refusal;
    this.#failingSinceMs ??= askedMs;
    const isExhausted = hostTime.steadyMs() - this.#failingSinceMs >= patienceTicks * tickMs;
    if (isExhausted && !this.#stays) throw describeOutage(name, this.#questions.failure);
    await this.#sleep(tickMs);
  }

  #fail(error: unknown): void {
    if (!this.#stays || isRefusal(error)) throw error;
    this.#settings.onError(error);
  }

  async #sleepUntil(time: number): Promise<void> {
    this.#failingSinceMs = null;
    await this.#sleep(Math.max(0, Math.min(mostSleepMs, time - Date.now())));
  }

  async #sleep(ms: number): Promise<void> {
    if (this.#isClosed) return;
    await new Promise<void>((resolve) => {
      const cancel = hostTime.wait(ms, resolve);
      this.#wake = () => {
        cancel();
        resolve();
      };
    });
  }
}

/** A run as `runOnce` sees it: the time is exact, and the interval only sets its deadlines. */
function describeRun(settings: ScheduleSettings, atMs: number, everyMs: number): OnceSettings {
  const exact = { toleranceMs: 0, slotEveryMs: 0, repair: false, mostAheadMs: 0 };
  // The schedule has accepted the store at its start.
  return { ...settings, ...exact, atMs, everyMs, takeOver: false, signal: undefined, allowTwoRunsOnDataLoss: true };
}
