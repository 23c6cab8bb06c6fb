/** A simulated process: its clocks, its timers, and whether it is up. The shared object lives in process 0. */

import { EventEmitter } from "node:events";
import { exited } from "../runtime/globals.ts";
import type { Machine } from "../runtime/machine.ts";
import type { OwnGlobals } from "../runtime/own-globals.ts";
import { captureStack } from "../runtime/places.ts";
import { createRandom } from "../runtime/random.ts";
import { Connection } from "./caller.ts";
import { builtInClaims, type Contender } from "./election.ts";
import { latencyMs } from "./schedule.ts";
import type { Task, Timeline } from "./timeline.ts";
import { showValue } from "./trace.ts";

/** The time of day at which every run begins. */
const beginMs = Date.UTC(2030, 0, 1);

/** Success, and the statuses that stand for SIGINT and SIGTERM. */
const stopStatuses: readonly number[] = [0, 130, 143];

/** What a process loses in a crash. */
interface Memory {
  contender: Contender | null;
  /** The kinds of deviation before a step, if the contender adds some. */
  kinds: readonly string[] | null;
  listener: ((message: unknown, from: number) => void) | null;
  /** What `leads` has said last: false, true, or an epoch. */
  leads: boolean | number;
  /** If somebody has led in a higher epoch than this reign has: which, since when it may have led alone, and whether it came first. */
  outranked: { readonly epoch: number; sinceMs: number; readonly wasEarlier: boolean } | null;
  /** Whether it has begun to lead, and has not yet passed the choice point for that. */
  isNewLeader: boolean;
  /** When it took its last step, and whether it has passed the choice point of a silent leader since then. */
  lastStepMs: number;
  hasPassedSilence: boolean;
  hasLeft: boolean;
  isStopping: boolean;
  /** Whether `stop` has settled. */
  hasStopped: boolean;
  readonly globals: OwnGlobals;
  events: EventEmitter | null;
  exitCode: typeof process.exitCode;
  /** The last error that was given to a listener, which may still be on its way to an exit. */
  raised: { readonly error: unknown } | null;
}

function createMemory(): Memory {
  return {
    contender: null,
    kinds: null,
    listener: null,
    leads: false,
    outranked: null,
    isNewLeader: false,
    lastStepMs: 0,
    hasPassedSilence: false,
    hasLeft: false,
    isStopping: false,
    hasStopped: false,
    globals: {},
    events: null,
    exitCode: undefined,
    raised: null,
  };
}

/** Returns whether a listener has handled the error. A monitor only sees it. */
function emitUncaught(events: EventEmitter | null, error: unknown, origin: string): boolean {
  events?.emit("uncaughtExceptionMonitor", error, origin);
  return events?.emit("uncaughtException", error, origin) ?? false;
}

/** Node gives `uncaughtException` an error even if a promise was rejected with another value. */
function wrapReason(reason: unknown): unknown {
  if (typeof reason === "object" && reason !== null && Object.hasOwn(reason, "stack")) return reason;
  const error = new Error(`A promise was rejected with ${showValue(reason)}.`);
  return Object.assign(error, { name: "UnhandledPromiseRejection", code: "ERR_UNHANDLED_REJECTION" });
}

function adviseOnEscape(what: string): string {
  const load = "Load it with loadUnderControl(() => import(…)).";
  if (!what.startsWith("real I/O")) return `The code has kept the function since it was loaded. ${load}`;
  const fake =
    "Put it behind a method of the shared object, and use a fake there. Let a logger write to the standard output.";
  if (!what.includes("FSREQ")) return fake;
  return `If this is readFile or readdir, the code has kept the function since it was loaded. ${load}\nOtherwise: ${fake}`;
}

export class SimulatedProcess implements Machine {
  /** Its number in schedules and traces. A replacement gets the next free one. */
  readonly id: number;
  /** The number that the checked code sees. */
  readonly name: number;
  readonly kept: Map<string, unknown>;
  /** Whether another program replaces it, and whether it has been told to end for that. */
  replacement: "none" | "begun" | "over" = "none";
  readonly random: () => number;
  /** The number of crashes so far. */
  life = 0;
  isUp = true;
  /** Its call of `process.exit`, and whether it had left the election by then. */
  ownExit: { readonly status: number; readonly hasLeft: boolean } | null = null;
  memory: Memory = createMemory();
  /** The steps that wait for the end of a pause; `null` if it is not paused. */
  held: Task[] | null = null;
  /** The speed of its clocks. */
  rate = 1;
  /** How far its time of day was set back; below 0 if it is ahead. */
  behindMs = 0;
  /** Its current connection to the shared object, and one that lasts until it crashes. */
  connections: { readonly current: Connection; readonly life: Connection };
  /** What is left to do in the current step. */
  readonly finishing: (() => void)[] = [];
  /** Is called just before a crash. */
  onCrash: () => void = () => {};
  outageEndsMs = 0;
  originMs: number = beginMs;
  /** The simulated time at which its steady clock would have shown 0. */
  #zeroMs = 0;
  readonly #timeline: Timeline;

  constructor(id: number, timeline: Timeline, replaced?: SimulatedProcess) {
    this.id = id;
    this.name = replaced?.name ?? id;
    this.kept = replaced?.kept ?? new Map();
    this.connections = { current: new Connection(id), life: new Connection(id) };
    this.#timeline = timeline;
    this.random = createRandom(timeline.schedule.seed, id);
  }

  wallMs(): number {
    return beginMs + Math.floor(this.#timeline.nowMs * this.rate) - this.behindMs;
  }

  steadyMs(): number {
    return (this.#timeline.nowMs - this.#zeroMs) * this.rate;
  }

  uptimeMs(): number {
    // Hosts do not start together, so their values cannot be compared.
    const hourMs = 3_600_000;
    return this.id * hourMs + this.#timeline.nowMs * this.rate;
  }

  setTimer(ms: number, ring: () => void, hasRef?: () => boolean): () => void {
    const timeline = this.#timeline;
    const task = timeline.add({
      dueMs: timeline.nowMs + Math.ceil(ms / this.rate),
      process: this.id,
      life: this.life,
      type: ms > 0 ? "timer" : "immediate",
      point: ms > 0 ? "timer" : null,
      act: this.isUp ? ring : null,
      text: timeline.isTraced && ms > 0 ? `a timer of ${ms} ms ends` : "",
      stack: timeline.stack(),
      hasRef,
      isLong: ms > timeline.setting.windowMs,
      about: timeline.isTraced ? { name: "timer" } : undefined,
    });
    return () => {
      task.act = null;
    };
  }

  finishWith(ring: () => void): void {
    this.finishing.push(ring);
  }

  /** The timers and immediates that are set. */
  listTimers(): Task[] {
    return [...this.#timeline.tasks, ...(this.held ?? [])].filter(
      ({ process, life, type, act }) =>
        process === this.id && life === this.life && act !== null && (type === "timer" || type === "immediate"),
    );
  }

  /** Records that it takes a step now. */
  noteStep(): void {
    this.memory.lastStepMs = this.#timeline.nowMs;
    this.memory.hasPassedSilence = false;
  }

  /** Whether it runs, has had the time for a reply since its last step, and has no step due within a lease. */
  isSilent(): boolean {
    const { nowMs, tasks, setting } = this.#timeline;
    const { contender, lastStepMs } = this.memory;
    if (contender === null || this.held !== null || nowMs - lastStepMs <= 2 * latencyMs) return false;
    const horizonMs = nowMs + setting.leaseMs;
    return !tasks.some(({ process, act, dueMs }) => process === this.id && act !== null && dueMs <= horizonMs);
  }

  note(text: () => string): void {
    this.#timeline.log(this.id, "note", text, this.#timeline.stack());
  }

  get events(): EventEmitter {
    this.memory.events ??= new EventEmitter().setMaxListeners(0);
    return this.memory.events;
  }

  raise(error: unknown, promise?: unknown): void {
    if (error === exited || !this.isUp) return;
    // A value that was set earlier in this step is no result of this error.
    this.keepExitCode(process.exitCode);
    this.memory.raised = { error };
    const origin = promise === undefined ? "uncaughtException" : "unhandledRejection";
    try {
      // An error in an answer to the scheduler is one of the test, so no listener may hide it.
      const events = this.#timeline.isAsking ? null : this.memory.events;
      try {
        if (promise !== undefined && events?.emit(origin, error, promise)) return;
      } catch (thrown) {
        if (this.isUp && emitUncaught(events, thrown, "uncaughtException")) return;
        throw thrown;
      }
      if (emitUncaught(events, promise === undefined ? error : wrapReason(error), origin)) return;
    } catch {
      // The listener has thrown or exited, so the error does end the process.
      this.#timeline.claim(this.id, builtInClaims.throws, false, showValue(error), error);
    }
    this.fail(error);
  }

  fail(error: unknown): void {
    if (error === exited || !this.isUp) return;
    const timeline = this.#timeline;
    timeline.claim(this.id, builtInClaims.throws, false, showValue(error), error);
    // If the run goes on, the process ends, as in Node.
    if (timeline.failure === null && this.id > 0) this.crash();
  }

  escape(what: string, stack: Error = captureStack()): void {
    const remedy = adviseOnEscape(what);
    this.#timeline.refusal ??= { code: "scheduler-escape", process: this.id, what: `uses ${what}`, remedy, stack };
  }

  refuse(code: string, what: string, remedy: string): void {
    this.#timeline.refusal ??= { code, process: this.id, what, remedy, stack: captureStack() };
  }

  noteIgnored(what: string): void {
    this.#timeline.ignored.add(what);
  }

  /** @param status - is given if the code itself exits */
  exit(status?: number): void {
    if (this.isUp && status !== undefined) this.ownExit = { status, hasLeft: this.memory.hasLeft };
    this.note(() => "exits");
    if (status !== undefined) this.#blameRaisedError("exits", status);
    this.crash();
  }

  /** Keeps `process.exitCode` until the next step. Code that sets it ends without a call of `process.exit`. */
  keepExitCode(code: typeof process.exitCode): void {
    if (!this.isUp || code === this.memory.exitCode) return;
    this.memory.exitCode = code;
    const status = Number(code ?? 0);
    if (status !== 0) this.#blameRaisedError("sets exitCode", status);
  }

  /** An error that a listener got counts as the cause of an end, except of the usual end after `stop`. */
  #blameRaisedError(deed: string, status: number): void {
    const { raised, isStopping, hasStopped } = this.memory;
    if (raised === null || ((isStopping || hasStopped) && stopStatuses.includes(status))) return;
    const why = `the process ${deed} after its listener got ${showValue(raised.error)}`;
    this.#timeline.claim(this.id, builtInClaims.throws, false, why, raised.error);
  }

  crash(): void {
    if (this.isUp) this.onCrash();
    this.isUp = false;
    this.life += 1;
    this.memory = createMemory();
  }

  boot(): void {
    this.isUp = true;
    this.#zeroMs = this.#timeline.nowMs;
    this.originMs = this.wallMs();
  }

  /** Takes no step for some time. Then the steps that have become due follow in their order. */
  pause(ms: number, text = "continues"): void {
    const timeline = this.#timeline;
    const held: Task[] = (this.held = []);
    const act = (): void => {
      this.held = null;
      for (const task of held.reverse()) timeline.tasks.push(Object.assign(task, { dueMs: timeline.nowMs }));
    };
    const dueMs = timeline.nowMs + ms;
    timeline.add({ dueMs, process: this.id, life: this.life, type: "waking", point: null, act, text });
  }

  /** Pauses, while the steady clock and the timers stand still. */
  sleep(ms: number): void {
    const { tasks } = this.#timeline;
    this.#zeroMs += ms;
    for (const timer of this.listTimers()) timer.dueMs += ms;
    tasks.sort((a, b) => b.dueMs - a.dueMs);
    this.pause(ms);
  }
}
