/** Calls the work for the keys of one process, and tells what has become of each call. */
import { keepContext } from "../../async-context.ts";
import type { Clock } from "../../clock.ts";
import { drawFunctionName, isInStack } from "../../duty.ts";
import type { Grace } from "../../grace.ts";
import { computeRestMs } from "../../lifecycle.ts";
import { isAbort } from "../../lifecycle-runner.ts";
import type { LossReason, ReignWithEpoch } from "../../participant.ts";
import { hostTime, runSoon } from "../../portable/time.ts";
import type { Outcome, Run } from "./reducer/share.ts";

/**
 * Thousands of starts in a row could cost the lease. So a turn of the event loop starts work only for this long, and
 * only this often, since what follows an `await` cannot be measured here.
 */
const sliceMs = 5;
const mostStarts = 8;
/** A run of this length clears the failures of its key, as in an election. */
const steadyMs = 30_000;

interface Call {
  readonly key: string;
  readonly epoch: number;
  /** `null` before the work has begun, and once its signal aborts. */
  reign: ReignWithEpoch<AbortSignal> | null;
  readonly controller: AbortController;
  readonly begunMs: number;
  hasEnded: boolean;
  cancelTimer(): void;
}

interface Setup {
  readonly clock: Clock;
  readonly grace: Grace;
  work(key: string, reign: ReignWithEpoch<AbortSignal>): unknown;
  tell(outcome: Outcome, keys: readonly string[]): void;
  onError(error: unknown): void;
}

export class Workers {
  readonly #setup: Setup;
  readonly #functionName: string = drawFunctionName();
  readonly #invoke: (call: Call) => unknown;
  /** The last call for each key of the process. */
  readonly #calls: Map<string, Call> = new Map();
  readonly #unstarted: Set<Call> = new Set();
  readonly #failures: Map<string, number> = new Map();
  /** The reducer gets outcomes in batches, since each of its steps goes through all runs. */
  #outcomes: (readonly [Outcome, Call])[] = [];
  #toldMs = 0;
  #cancelTurn: (() => void) | null = null;
  /** How many calls have not ended. */
  #unended = 0;
  #isClosing = false;
  #isClosed = false;

  constructor(setup: Setup) {
    this.#setup = setup;
    const { [this.#functionName]: invoke } = {
      [this.#functionName]: async ({ key, reign }: Call): Promise<void> => void (await setup.work(key, reign!)),
    };
    this.#invoke = keepContext(invoke!);
  }

  /** Whether the code that runs now is part of the work. */
  isCaller(): boolean {
    return isInStack(this.#functionName);
  }

  /** The reign of a key whose work has begun, until its signal aborts. */
  findReign(key: string): ReignWithEpoch<AbortSignal> | null {
    return this.#calls.get(key)?.reign ?? null;
  }

  start(runs: readonly Run[]): void {
    for (const { key, epoch } of runs) {
      const controller = new AbortController();
      const call = {
        key,
        epoch,
        reign: null,
        controller,
        begunMs: hostTime.steadyMs(),
        hasEnded: false,
        cancelTimer() {},
      };
      this.#calls.set(key, call);
      this.#unstarted.add(call);
      this.#unended += 1;
    }
    this.#askForTurn();
  }

  abort(runs: readonly Run[], reason: LossReason): void {
    const error = new DOMException(`this process no longer owns the key: ${reason}`, "AbortError");
    const { lossMs, handoverMs } = this.#setup.grace;
    const limitMs = reason === "not-confirmed" ? lossMs : handoverMs;
    for (const call of runs.map(({ key }) => this.#calls.get(key)!)) {
      if (hostTime.steadyMs() - call.begunMs >= steadyMs) this.#failures.delete(call.key);
      if (this.#unstarted.delete(call)) this.#end(call, "returned");
      this.#limit(call, limitMs);
      if (call.reign === null) continue;
      call.reign = null;
      call.controller.abort(error);
    }
  }

  beginClosing(): void {
    this.#isClosing = true;
    this.#tellLastOutcomes();
  }

  rest(runs: readonly Run[]): void {
    for (const call of runs.map(({ key }) => this.#calls.get(key)!)) {
      const failures = (this.#failures.get(call.key) ?? 0) + 1;
      this.#failures.set(call.key, failures);
      call.cancelTimer = hostTime.wait(computeRestMs(failures), () => this.#note("rested", call));
    }
  }

  /** Forgets calls that are over, and the failures of keys that the process no longer has. */
  prune(runs: readonly Run[], keys: ReadonlyMap<string, unknown>): void {
    for (const key of this.#failures.keys()) if (!keys.has(key)) this.#failures.delete(key);
    if (runs.length === this.#calls.size) return;
    const kept = new Set(runs.map(({ key }) => key));
    for (const key of this.#calls.keys()) if (!kept.has(key)) this.#calls.delete(key);
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTurn?.();
    for (const call of this.#calls.values()) call.cancelTimer();
  }

  /** Lets work count as stuck after this time. */
  #limit(call: Call, ms: number): void {
    if (!call.hasEnded) call.cancelTimer = hostTime.wait(ms, () => this.#note("overdue", call));
  }

  async #run(call: Call): Promise<void> {
    const { signal } = call.controller;
    call.reign = { epoch: call.epoch, signal };
    try {
      await this.#invoke(call);
      this.#end(call, "returned");
    } catch (error) {
      const isAborted = signal.aborted;
      this.#end(call, isAborted ? "returned" : "failed");
      if (!(isAborted && isAbort(error))) this.#setup.onError(error);
    }
  }

  #end(call: Call, outcome: Outcome): void {
    call.hasEnded = true;
    call.cancelTimer();
    this.#unended -= 1;
    this.#note(outcome, call);
    this.#tellLastOutcomes();
  }

  /** The last batch is complete, so it needs no turn of the event loop. Under fake timers, it would not get one. */
  #tellLastOutcomes(): void {
    if (!this.#isClosing || this.#unended > 0 || this.#outcomes.length === 0) return;
    void Promise.resolve().then(() => this.#tellOutcomes());
  }

  #note(outcome: Outcome, call: Call): void {
    this.#outcomes.push([outcome, call]);
    this.#askForTurn();
  }

  #askForTurn(): void {
    if (!this.#isClosed) this.#cancelTurn ??= runSoon(() => this.#takeTurn());
  }

  #tellOutcomes(): void {
    const outcomes = this.#outcomes;
    this.#outcomes = [];
    this.#toldMs = hostTime.steadyMs();
    for (const kind of ["returned", "failed", "overdue", "rested"] as const) {
      const keys = outcomes.filter(([outcome]) => outcome === kind).map(([, { key }]) => key);
      if (keys.length > 0) this.#setup.tell(kind, keys);
    }
  }

  #takeTurn(): void {
    this.#cancelTurn = null;
    if (this.#unstarted.size <= mostStarts || hostTime.steadyMs() - this.#toldMs >= 10 * sliceMs) this.#tellOutcomes();
    const endMs = hostTime.steadyMs() + sliceMs;
    let starts = 0;
    for (const call of this.#unstarted) {
      // If the process was paused for too long, this aborts the call.
      this.#setup.clock.catchUp();
      if (this.#unstarted.delete(call)) void this.#run(call);
      starts += 1;
      if (starts === mostStarts || hostTime.steadyMs() >= endMs) break;
    }
    if (this.#unstarted.size > 0) this.#askForTurn();
  }
}
