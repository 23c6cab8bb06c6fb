/** Runs the reducer of `once.ts` over a store. */
import { Clock, mostWaitMs } from "../../clock.ts";
import { type ReadClock, watchClock } from "../../clock-epochs.ts";
import { hostTime } from "../../portable/time.ts";
import { identityOf } from "../identity.ts";
import { nodeNaming } from "../node-naming.ts";
import { describeForeignRecord, type StoredRecord } from "../store.ts";
import { JobQuestions } from "./job-questions.ts";
import {
  type AnnouncedJob,
  type Announcement,
  type Attempts,
  formatHolder,
  locateJob,
  measureLease,
  parseJob,
} from "./job-record.ts";
import { getKnownEpoch, noteEpoch } from "./known-epochs.ts";
import {
  type Call,
  type JobRecord,
  newOnce,
  type Once,
  type OnceEffect,
  type OnceEvent,
  type Outcome,
  type StoredJob,
  stepOnce,
} from "./once.ts";
import { checkOnceOptions, type OnceSettings, patienceTicks, type RunOnceOptions } from "./once-options.ts";
import { describeOutage, Reports } from "./reports.ts";
import { placeSlot } from "./slots.ts";

/** What the work of {@link runOnce} gets. */
export interface JobRun {
  /** The fencing token. It is higher than that of every earlier run of this job. */
  readonly epoch: number;
  /** Aborts when another run may begin soon, after `maxRunMs`, or when the option `signal` aborts. */
  readonly signal: AbortSignal;
}

/** Whether this call has run the work, and what that has returned; or why it has not. */
export type RunOnceResult<Value> =
  | {
      readonly hasRun: true;
      readonly epoch: number;
      readonly value: Value;
      /** Present if the signal has aborted before the work returned. The run is then recorded as failed. */
      readonly wasAborted?: true;
    }
  | {
      readonly hasRun: false;
      /** How the run of another call for this slot stands; `too-old` if a later slot has begun. */
      readonly reason: "done" | "running" | "failed" | "too-old";
    };

/** In ticks, as in an election. */
const tenureTicks = 4;
export const leaseTicks = 6;

/** What a run adds to both without `takeOver`: in ticks, and at most in milliseconds. */
const [reserveTicks, mostReserveMs] = [12, 600_000];

/**
 * Runs `work` in one of the processes that call this with the same name and slot. A call for a later slot waits
 * until the run has ended or counts as dead. So work that is paused, or ignores its signal, can overlap with the next
 * run. A call for an earlier slot than the last one does not run. If several slots wait, a later one can start
 * first, and the earlier ones are then `too-old`.
 *
 * Use it for a one-off job, such as a migration. For a cron job, use {@link runOnSchedule}. If you switch, a slot that
 * was missed before the first schedule started is reported, but not caught up.
 *
 * @returns when the work has ended and the store knows it, or when this call need not run it
 * @throws what `work` throws; the reason of `signal` if that aborts before the work starts; HostError `option`,
 * `record`, `work-stuck` if the work ignores `maxRunMs`, or `store` if the store has failed for 18 ticks before the
 * work could start
 * @example
 * ```ts
 * import { type PostgresPool, postgres, runOnce } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 * declare function closeAuction(epoch: number, signal: AbortSignal): Promise<string>;
 * declare const auction: { id: number; endsAt: Date };
 *
 * // Every process calls this when the auction has ended.
 * const store = postgres(pool, { table: "public.interregnum_elections" });
 * const job = { store, name: `auction-${auction.id}`, at: auction.endsAt, toleranceMs: 0 };
 * const result = await runOnce(job, ({ epoch, signal }) => closeAuction(epoch, signal));
 * if (result.hasRun) console.log(`sold to ${result.value}`);
 * ```
 */
export async function runOnce<Value>(
  options: RunOnceOptions,
  work: (run: JobRun) => Value | PromiseLike<Value>,
): Promise<RunOnceResult<Value>> {
  const settings = checkOnceOptions(options, work);
  settings.signal?.throwIfAborted();
  return new Promise((resolve, reject) => new OnceRunner(settings, work, resolve, reject).begin());
}

/** What a schedule has decided from one version of the record, in which no run is under way. */
export interface Turn {
  readonly over: StoredJob | null;
  readonly announced: readonly Announcement[];
  /** They include this run. */
  readonly attempts: Attempts;
  /** Whether the call goes on, although the store has failed for 18 ticks. */
  isPatient(): boolean;
}

/** Runs a slot, unless another process changes the record first. The schedule must then decide again. */
export function runTurn<Value>(
  settings: OnceSettings,
  turn: Turn,
  work: (run: JobRun) => Value | PromiseLike<Value>,
): Promise<RunOnceResult<Value>> {
  return new Promise((resolve, reject) => new OnceRunner(settings, work, resolve, reject).beginTurn(turn));
}

/** The time for which one write lets the work run. It counts from when the write was sent. */
interface Tenure {
  isOver: boolean;
  cancel(): void;
}

class OnceRunner<Value> {
  readonly #settings: OnceSettings;
  readonly #work: (run: JobRun) => Value | PromiseLike<Value>;
  readonly #resolve: (result: RunOnceResult<Value>) => void;
  readonly #reject: (error: unknown) => void;
  readonly #key: string;
  readonly #questions: JobQuestions;
  readonly #reports: Reports;
  /** When the next slot is due, by the clock that cannot be set. */
  readonly #nextSlotMs: number;
  readonly #clock = new Clock(hostTime);
  readonly #controller = new AbortController();
  readonly #readClock: ReadClock;
  #call: Omit<Call, "leastEpoch">;
  #turn: Turn | null = null;
  #state: Once = newOnce;
  #tenure: Tenure | null = null;
  #cancelLease: () => void = () => {};
  /** How long the runner in the record asks the others to wait, in milliseconds. */
  #leaseMs = 0;
  /** The record in the last answer to a read. */
  #last: AnnouncedJob | null = null;
  #ticks = 0;
  #isOverLimit = false;
  /** The ticks since the phase has changed, or since the last answer while it waits. */
  #idleTicks = 0;
  /** Ends the call as the work has ended, or as its turn was lost; `null` before that. */
  #settle: (() => void) | null = null;
  /** Why the call gives up, if not for its signal or a failing store. */
  #failure: unknown = null;

  constructor(
    settings: OnceSettings,
    work: (run: JobRun) => Value | PromiseLike<Value>,
    resolve: (result: RunOnceResult<Value>) => void,
    reject: (error: unknown) => void,
  ) {
    [this.#settings, this.#work, this.#resolve, this.#reject] = [settings, work, resolve, reject];
    const { name, label, atMs: slot, toleranceMs: tolerance, takeOver: takesOver } = settings;
    const repairsAfter = settings.repair ? Date.now() : Number.POSITIVE_INFINITY;
    const runner = identityOf(label, nodeNaming);
    this.#call = { runner, slot, tolerance, every: settings.slotEveryMs, repairsAfter, takesOver };
    this.#readClock = watchClock(hostTime, settings.onWarning, settings.store.mostEpoch);
    this.#key = locateJob(name);
    this.#reports = new Reports(settings);
    this.#nextSlotMs = hostTime.steadyMs() + slot + settings.everyMs - Date.now();
    this.#questions = new JobQuestions(settings);
    this.#questions.onRefusal((refusal) => {
      this.#failure = refusal;
      this.#cancel();
    });
  }

  begin(): void {
    this.#settings.signal?.addEventListener("abort", this.#cancel);
    this.#tick();
  }

  beginTurn(turn: Turn): void {
    this.#turn = turn;
    // The schedule has compared the slots already.
    this.#call = { ...this.#call, takesOver: true, repairsAfter: Number.NEGATIVE_INFINITY };
    this.#clock.arm(this.#settings.tickMs, () => this.#tick());
    this.#feed({ type: "record", over: null, record: turn.over });
  }

  readonly #cancel = (): void => this.#feed({ type: "cancel" });

  #tick(): void {
    this.#clock.arm(this.#settings.tickMs, () => this.#tick());
    if (this.#idleTicks++ >= patienceTicks && !this.#turn?.isPatient()) this.#feed({ type: "exhausted" });
    const { phase, seen } = this.#state;
    const isBehind = phase === "waiting" && seen?.status === "running" && placeSlot(this.#call, seen) === "new";
    if (this.#ticks++ === patienceTicks && isBehind) this.#reports.noteLongWait(seen);
    this.#feed({ type: "tick" });
  }

  /** @param tenure - that of the write whose answer this is */
  #feed(event: OnceEvent, tenure: Tenure | null = null): void {
    if ("record" in event && event.record !== null) noteEpoch(this.#settings, event.record.epoch);
    const known = getKnownEpoch(this.#settings);
    const leastEpoch = Math.max(this.#readClock(known), known + 1);
    const [state, ...effects] = stepOnce({ ...this.#call, leastEpoch }, this.#state, event);
    if (state.phase !== this.#state.phase || (state.phase === "waiting" && event.type === "record")) {
      this.#idleTicks = 0;
    }
    this.#state = state;
    for (const effect of effects) this.#carryOut(effect, tenure);
  }

  #carryOut(effect: OnceEffect, tenure: Tenure | null): void {
    switch (effect.type) {
      case "read":
        void this.#read(effect.over);
        break;
      case "write":
        void this.#write(effect);
        break;
      case "watch": {
        // This timer must never run out early, so it uses only the clock that cannot be set.
        const ms = Math.min(mostWaitMs, Math.max(leaseTicks * this.#settings.tickMs, this.#leaseMs));
        this.#cancelLease();
        this.#cancelLease = hostTime.wait(ms, () => this.#feed({ type: "lease" }));
        break;
      }
      case "extend":
        this.#tenure?.cancel();
        this.#tenure = tenure;
        break;
      case "start":
        // A schedule has reported already how the previous run has ended.
        if (this.#turn === null) this.#reports.noteStart(effect.previous, this.#state.own!);
        void this.#run(effect.epoch);
        break;
      case "abort":
        this.#abort();
        break;
      case "return":
        this.#return(effect.outcome);
        break;
    }
  }

  async #read(over: string | null): Promise<void> {
    const stored = await this.#questions.read();
    if (stored === undefined || this.#state.phase === "over") return;
    const record = stored === null ? null : parseJob(stored);
    if (record === undefined) {
      this.#failure = describeForeignRecord(this.#key);
      return this.#cancel();
    }
    if (this.#hasLostTurn(record)) {
      this.#settle = () => this.#resolve({ hasRun: false, reason: "running" });
      return this.#cancel();
    }
    this.#last = record;
    this.#leaseMs = stored === null || record === null ? 0 : this.#measureLease(stored, record);
    this.#feed({ type: "record", over, record });
  }

  #hasLostTurn(record: StoredJob | null): boolean {
    if (this.#turn === null || this.#state.phase !== "taking") return false;
    const isOwn = record?.runner === this.#call.runner && record.status === "running";
    return !isOwn && record?.version !== this.#turn.over?.version;
  }

  /** Only a later slot does not wait for a reserve that has run out long ago. */
  #measureLease(stored: StoredRecord, record: JobRecord): number {
    return placeSlot(this.#call, record) === "new" ? measureLease(stored, Date.now()) : stored.leaseMs;
  }

  async #write({ over, record }: OnceEffect & { readonly type: "write" }): Promise<void> {
    const { tickMs } = this.#settings;
    const runOut = (): void => {
      tenure.isOver = true;
      if (this.#tenure === tenure) this.#feed({ type: "tenure" });
    };
    const reserveMs = this.#measureReserve();
    const tenure: Tenure = { isOver: false, cancel: this.#clock.arm(tenureTicks * tickMs + reserveMs, runOut) };
    // A call by hand must not make a schedule forget its open slots.
    const announced = this.#turn?.announced ?? this.#last?.announced ?? [];
    const atMs = Date.now();
    const attempts = this.#turn === null ? null : { ...this.#turn.attempts, atMs };
    const holder = formatHolder(record, { ms: reserveMs, atMs }, { announced, attempts });
    const leaseMs = leaseTicks * tickMs + reserveMs;
    const version = await this.#questions.write({ epoch: record.epoch, holder, leaseMs }, over);
    // Overdue timers come first, so that a late answer starts no work.
    this.#clock.catchUp();
    if (typeof version === "string") {
      this.#feed({ type: "written", over, record: { ...record, version }, isLate: tenure.isOver }, tenure);
    }
    if (this.#tenure !== tenure) tenure.cancel();
    if (version === null && (this.#state.seen?.version ?? null) === over) await this.#read(over);
  }

  /**
   * How much longer than in an election the next write lasts. Every other call waits for the lease in the record, so
   * the work can go on that long without the store. The price is a later start of the next run after a crash.
   *
   * @remarks
   * It never shrinks faster than time passes. So no later write, whose answer may be lost, ends its lease before the
   * tenure of an earlier one.
   */
  #measureReserve(): number {
    const { takeOver, everyMs, toleranceMs, tickMs } = this.#settings;
    if (takeOver) return 0;
    // Slots can be as close as the tolerance. If several wait for the lease of a dead run, some are lost.
    if (everyMs === 0) return toleranceMs < (leaseTicks + reserveTicks) * tickMs ? 0 : reserveTicks * tickMs;
    const untilNextMs = Math.min(mostReserveMs, this.#nextSlotMs - hostTime.steadyMs());
    return Math.ceil(Math.min(everyMs / 4, Math.max(reserveTicks * tickMs, untilNextMs)));
  }

  async #run(epoch: number): Promise<void> {
    const work = this.#work;
    const { signal } = this.#controller;
    const { everyMs, maxRunMs, onError } = this.#settings;
    const cancelReport =
      everyMs > 0 && everyMs < maxRunMs ? this.#clock.arm(everyMs, () => this.#reports.noteLongRun()) : null;
    const cancelLimit = Number.isFinite(maxRunMs) ? this.#clock.arm(maxRunMs, () => this.#reachLimit()) : null;
    let hasFailed = false;
    try {
      const value = await work({ epoch, signal });
      const result = { hasRun: true, epoch, value, ...(signal.aborted && { wasAborted: true as const }) } as const;
      this.#settle ??= () => this.#resolve(result);
    } catch (error) {
      // The call has given this work up, and cannot throw its error any more.
      if (this.#settle !== null && error !== signal.reason) onError(error);
      this.#settle ??= () => this.#reject(error);
      hasFailed = true;
    }
    cancelReport?.();
    cancelLimit?.();
    // No overdue timer runs first: work that has blocked the event loop to its end is complete.
    this.#feed({ type: "ended", hasFailed });
  }

  #abort(): void {
    const { signal, graceMs, onError } = this.#settings;
    const why = this.#isOverLimit ? "limit" : "unconfirmed";
    if (signal?.aborted) this.#reports.noteCancel();
    this.#controller.abort(signal?.aborted ? signal.reason : this.#reports.noteAbort(why));
    this.#clock.arm(graceMs, () => this.#settle === null && onError(this.#reports.describeStuck()));
  }

  #reachLimit(): void {
    this.#isOverLimit = true;
    this.#cancel();
    this.#clock.arm(this.#settings.graceMs, () => {
      if (this.#settle !== null) return;
      this.#settle = () => this.#reject(this.#reports.describeStuck());
      this.#feed({ type: "stuck" });
    });
  }

  #return(outcome: Outcome): void {
    const [{ signal }, reports] = [this.#settings, this.#reports];
    signal?.removeEventListener("abort", this.#cancel);
    this.#cancelLease();
    this.#clock.stop();
    const why = this.#questions.failure;
    this.#questions.close();
    if (outcome === "unrecorded") reports.noteUnrecorded();
    if (this.#settle !== null || outcome === "ran" || outcome === "unrecorded") this.#settle!();
    else if (outcome === "gave up") {
      this.#reject(signal?.aborted ? signal.reason : (this.#failure ?? describeOutage(this.#settings.name, why)));
    } else {
      const error = outcome === "too-old" ? reports.noteTooOld(this.#last!) : void reports.noteSkip(this.#last!);
      if (error) this.#reject(error);
      else this.#resolve({ hasRun: false, reason: outcome });
    }
  }
}
