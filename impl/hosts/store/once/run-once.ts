/** Runs the reducer of `once.ts` over a store. */
import { Clock, mostWaitMs } from "../../clock.ts";
import { epochAt } from "../../first-epoch.ts";
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { identityOf } from "../identity.ts";
import { Questions } from "../questions.ts";
import { describeForeignRecord, type StoredRecord } from "../store.ts";
import {
  type Call,
  type JobStatus,
  newOnce,
  type Once,
  type OnceEffect,
  type OnceEvent,
  type StoredJob,
  stepOnce,
} from "./once.ts";
import { checkOnceOptions, type OnceSettings, type RunOnceOptions } from "./once-options.ts";

/** What the work of {@link runOnce} gets. */
export interface JobRun {
  /** The fencing token. It is higher than that of every earlier run of this job. */
  readonly epoch: number;
  /** Aborts when another run may begin soon, or when the option `signal` aborts. */
  readonly signal: AbortSignal;
}

/** Whether this call has run the work, and what that has returned. */
export type RunOnceResult<Value> =
  | { readonly hasRun: true; readonly epoch: number; readonly value: Value }
  | { readonly hasRun: false };

/** In ticks. The first two are those of an election. */
const [tenureTicks, leaseTicks, patienceTicks] = [4, 6, 18];

/** Clocks differ by less. */
const mostAheadMs = 300_000;

/**
 * Runs `work` in one of all processes that call this with the same name and slot. Runs of one name do not overlap:
 * a call for a later slot waits. A call for an earlier slot than the last one does not run.
 *
 * @returns when the work has ended and the store knows it, or when this call need not run it
 * @throws what `work` throws; the reason of `signal` if that aborts before the work starts; HostError `option`,
 * `record`, or `store` if the store has failed for 18 ticks before the work could start
 * @example
 * ```ts
 * import { type PostgresPool, postgres, runOnce } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 * declare function sendInvoices(epoch: number, signal: AbortSignal): Promise<number>;
 *
 * // Every process calls this at 03:00.
 * const job = { store: postgres(pool), name: "invoices", at: new Date() };
 * const result = await runOnce(job, ({ epoch, signal }) => sendInvoices(epoch, signal));
 * if (result.hasRun) console.log(`sent ${result.value} invoices`);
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
  readonly #call: Omit<Call, "firstEpoch">;
  readonly #key: string;
  readonly #questions: Questions;
  readonly #clock = new Clock(hostTime);
  readonly #controller = new AbortController();
  #state: Once = newOnce;
  #tenure: Tenure | null = null;
  #cancelLease: () => void = () => {};
  /** How long the runner in the record asks the others to wait, in milliseconds. */
  #leaseMs = 0;
  /** The ticks since the phase has changed, or since the last answer while it waits. */
  #idleTicks = 0;
  /** Ends the call as the work has ended; `null` before that. */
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
    const { store, name, label, atMs: slot, toleranceMs: tolerance, takeOver: takesOver, tickMs } = settings;
    this.#call = { runner: identityOf(label), slot, tolerance, takesOver };
    this.#key = `${name}.once`;
    this.#questions = new Questions(store, this.#key, tickMs, settings);
  }

  begin(): void {
    this.#settings.signal?.addEventListener("abort", this.#cancel);
    this.#tick();
  }

  readonly #cancel = (): void => this.#feed({ type: "cancel" });

  #tick(): void {
    this.#clock.arm(this.#settings.tickMs, () => this.#tick());
    if (this.#idleTicks++ >= patienceTicks) this.#feed({ type: "exhausted" });
    this.#feed({ type: "tick" });
  }

  /** @param tenure - that of the write whose answer this is */
  #feed(event: OnceEvent, tenure: Tenure | null = null): void {
    const [state, ...effects] = stepOnce({ ...this.#call, firstEpoch: epochAt(Date.now()) + 1 }, this.#state, event);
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
        void this.#run(effect.epoch);
        break;
      case "abort": {
        const { signal } = this.#settings;
        const lost = new DOMException("this run is no longer confirmed by the store", "AbortError");
        this.#controller.abort(signal?.aborted ? signal.reason : lost);
        break;
      }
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
    if (record !== null && record.slot > Math.max(Date.now(), this.#call.slot) + mostAheadMs) {
      const cause = `the job ${JSON.stringify(this.#settings.name)} has run for ${new Date(record.slot).toISOString()}, so no slot before that runs`;
      this.#settings.onWarning(new HostError("record", `${cause}\nIf that was a mistake, delete its record.`));
    }
    this.#leaseMs = stored?.leaseMs ?? 0;
    this.#feed({ type: "record", over, record });
  }

  async #write({ over, record }: OnceEffect & { readonly type: "write" }): Promise<void> {
    const { tickMs } = this.#settings;
    const runOut = (): void => {
      tenure.isOver = true;
      if (this.#tenure === tenure) this.#feed({ type: "tenure" });
    };
    const tenure: Tenure = { isOver: false, cancel: this.#clock.arm(tenureTicks * tickMs, runOut) };
    const holder = `${record.status} ${new Date(record.slot).toISOString()} ${record.runner}`;
    const version = await this.#questions.write({ epoch: record.epoch, holder, leaseMs: leaseTicks * tickMs }, over);
    // Overdue timers come first, so that a late answer starts no work.
    this.#clock.catchUp();
    if (typeof version === "string") {
      this.#feed({ type: "written", over, record: { ...record, version }, isLate: tenure.isOver }, tenure);
    }
    if (this.#tenure !== tenure) tenure.cancel();
    if (version === null && (this.#state.seen?.version ?? null) === over) await this.#read(over);
  }

  async #run(epoch: number): Promise<void> {
    const work = this.#work;
    let hasFailed = false;
    try {
      const value = await work({ epoch, signal: this.#controller.signal });
      this.#settle = () => this.#resolve({ hasRun: true, epoch, value });
    } catch (error) {
      [this.#settle, hasFailed] = [() => this.#reject(error), true];
    }
    // No overdue timer runs first: work that has blocked the event loop to its end is complete.
    this.#feed({ type: "ended", hasFailed });
  }

  #return(outcome: "ran" | "skipped" | "gave up"): void {
    const { signal, name } = this.#settings;
    signal?.removeEventListener("abort", this.#cancel);
    this.#cancelLease();
    this.#clock.stop();
    const why = this.#questions.failure ?? "it answers, but writes are refused or come too late";
    this.#questions.close();
    if (outcome === "ran") this.#settle!();
    else if (outcome === "skipped") this.#resolve({ hasRun: false });
    else if (signal?.aborted) this.#reject(signal.reason);
    else {
      const cause = `the job ${JSON.stringify(name)} has not run here, since the store has failed for ${patienceTicks} ticks: ${why}`;
      const remedy = "Check that the store runs, and that this process can reach it and may write; or raise tickMs.";
      this.#reject(this.#failure ?? new HostError("store", `${cause}\n${remedy}`));
    }
  }
}

/** Every store keeps a holder as text, so that has the status and the slot. `undefined` for another record. */
function parseJob({ epoch, holder, version }: StoredRecord): StoredJob | undefined {
  const [, status, time = "", runner] = /^(running|done|failed) (\S+) (.+)$/s.exec(holder ?? "") ?? [];
  const slot = Date.parse(time);
  return Number.isNaN(slot) ? undefined : { slot, status: status as JobStatus, runner: runner!, epoch, version };
}
