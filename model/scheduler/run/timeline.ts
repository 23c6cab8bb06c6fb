/** The simulated time of one run: what is due, which deviations strike, and what is recorded. */

import { captureStack, findPlace } from "../runtime/places.ts";
import { mixHash } from "../runtime/random.ts";
import type { Setting } from "./election.ts";
import { type Deviation, newLeaderPoint, type Point, type Schedule } from "./schedule.ts";
import type { Shapes } from "./shapes.ts";
import type { TraceEntry } from "./trace.ts";

/** A step that is due. */
export interface Task {
  dueMs: number;
  readonly process: number;
  /** The life of the process to which it belongs; `null` for whichever is current. */
  readonly life: number | null;
  readonly type: "start" | "timer" | "immediate" | "arrival" | "waking";
  /** The name of the choice point before the step; `null` if there is none, or no longer. */
  point: string | null;
  /** `null` once it is cancelled. */
  act: (() => void) | null;
  /** The line of the trace; empty if there is none. */
  readonly text: string;
  readonly stack?: Error | undefined;
  /** Whether it is a timer of more than `windowMs`, which no run may see end. */
  readonly isLong?: boolean;
  /** Whether a timer would keep the program running. */
  readonly hasRef?: (() => boolean) | undefined;
  /** What the first line of the step says besides, if the run has a trace. */
  readonly about?: Pick<TraceEntry, "name" | "sent"> | undefined;
}

/** What a run records besides violations. Points and the trace cost time. */
export type Detail = "nothing" | "points" | "trace";

/** Why a run gives no verdict. `what` follows the name of the process. */
export interface Refusal {
  readonly code: string;
  readonly process: number;
  readonly what: string;
  readonly remedy: string;
  readonly stack: Error;
}

export class Timeline {
  readonly setting: Setting;
  readonly shapes: Shapes;
  /** Whether the run goes on after a violation of a claim. */
  readonly tolerates: (claim: string) => boolean;
  /** Whether a process that calls the shared object directly is refused. */
  isGuarded = true;
  /** Whether the scheduler is asking a process, which may then look at the shared object. */
  isAsking = false;
  /** The stack of the first call of each method, if the run has a trace. */
  readonly places: Map<string, Error> = new Map();
  readonly schedule: Schedule;
  readonly isTraced: boolean;
  nowMs = 0;
  /** When the last deviation ends. */
  calmMs = 0;
  /** The number of steps that have begun. */
  steps = 0;
  /** The number of tasks that were looked at. It groups the lines of the trace. */
  turns = 0;
  /** A hash of the steps and choice points so far. */
  history = 0;
  /** The deviations that have struck, in their order. */
  readonly taken: Deviation[] = [];
  /** The history when the last deviation struck. */
  historyAtDeviation = 0;
  /** The choice points after the last deviation. */
  points: Point[] = [];
  /**
   * Those at which a process has just begun to lead. They are not among `points`, since walks and durations are selected
   * by the position in that list: a stored walk would lose its meaning, and the times in a table would shift.
   */
  newLeaderPoints: Point[] = [];
  /** All timers that were set, cancelled ones included. */
  readonly timers: { readonly setMs: number; readonly dueMs: number }[] = [];
  /** Each time at which a process has begun to lead. */
  readonly reigns: { readonly process: number; readonly timeMs: number }[] = [];
  /** For how long two have led, in all. It is only measured for a table. */
  overlapMs = 0;
  /** The calls that have waited behind a late one: those of `fetch`, which could overtake it, and others. */
  readonly heldUp: { fetch: boolean; other: boolean } = { fetch: false, other: false };
  /** Whether the run did not wait for a timer of the shared object, which was too far off. */
  hasLeftTimer = false;
  /** Whether a process had a long timer when the run ended. */
  hasLeftProcessTimer = false;
  /** Whether the run needed no leader, since processes had called `process.exit`. */
  hasDiedOut = false;
  /** Whether a process was still up at the end, after its listener had got an uncaught error. */
  hasOutlivedError = false;
  /** Whether a message was sent that is neither a request, a reply nor an event of a fake client. */
  hasMessages = false;
  /** Whether choice points and timers are recorded. */
  keepsPoints: boolean;
  /** The claims that were checked, and the violated ones with the reason. */
  readonly checked: Set<string> = new Set();
  readonly violated: Map<string, string> = new Map();
  /** The first violated claim that the election has to keep. */
  failure: string | null = null;
  /** The first use of something that the scheduler does not control. */
  refusal: Refusal | null = null;
  /** The options and events that a fake has ignored. */
  readonly ignored: Set<string> = new Set();
  /** The last one is due first. */
  readonly tasks: Task[] = [];
  readonly #counts: Map<string, { count: number }>[] = [];
  readonly #entries: (Omit<TraceEntry, "place"> & { readonly stack: unknown })[] = [];

  constructor(
    setting: Setting,
    schedule: Schedule,
    detail: Detail,
    shapes: Shapes,
    tolerates: (claim: string) => boolean,
  ) {
    this.setting = setting;
    this.shapes = shapes;
    this.tolerates = tolerates;
    this.schedule = schedule;
    this.calmMs = schedule.lastsMs ?? 0;
    this.isTraced = detail === "trace";
    this.keepsPoints = detail !== "nothing";
  }

  /** The schedule without the deviations that have not struck. */
  get takenSchedule(): Schedule {
    return { ...this.schedule, deviations: this.taken };
  }

  /** The choice points after the last deviation, with those of new leaders at the end. */
  get allPoints(): readonly Point[] {
    return [...this.points, ...this.newLeaderPoints];
  }

  /** Whether a process has begun to lead after another one. */
  get hasReplacedLeader(): boolean {
    return this.reigns.some(({ process }) => process !== this.reigns[0]!.process);
  }

  /** Adds a task after all that are due at the same time. */
  add(task: Task): Task {
    const { tasks } = this;
    let index = tasks.length;
    for (; index > 0 && tasks[index - 1]!.dueMs <= task.dueMs; index--) tasks[index] = tasks[index - 1]!;
    tasks[index] = task;
    if (task.type === "timer" && this.keepsPoints) this.timers.push({ setMs: this.nowMs, dueMs: task.dueMs });
    return task;
  }

  /** Passes a choice point, and returns the deviation that the schedule has for it. */
  choose(process: number, at: string, kinds: readonly string[]): Deviation | undefined {
    const counts = (this.#counts[process] ??= new Map());
    let counter = counts.get(at);
    if (counter === undefined) counts.set(at, (counter = { count: 0 }));
    const count = ++counter.count;
    const history = (this.history = mixHash(mixHash(this.history, this.nowMs), process + 256 * at.length));
    for (const deviation of this.schedule.deviations) {
      if (deviation.count !== count || deviation.process !== process || deviation.at !== at) continue;
      if (!kinds.includes(deviation.kind)) continue;
      this.taken.push(deviation);
      this.historyAtDeviation = history;
      this.points = [];
      this.newLeaderPoints = [];
      this.disturb(deviation.ms ?? 0);
      this.log(process, "deviation", () => deviation.kind + (deviation.ms ? ` (${deviation.ms} ms)` : ""));
      return deviation;
    }
    if (this.keepsPoints && kinds.length > 0) {
      const list = at === newLeaderPoint ? this.newLeaderPoints : this.points;
      list.push({ process, at, count, kinds, history, timeMs: this.nowMs });
    }
    return undefined;
  }

  /** Says that a deviation lasts for this time from now. */
  disturb(ms: number): void {
    this.calmMs = Math.max(this.calmMs, this.nowMs + ms);
  }

  /** Checks a claim. */
  claim(process: number, name: string, holds: boolean, why: string, stack?: unknown): void {
    this.checked.add(name);
    if (holds || this.violated.has(name)) return;
    this.violated.set(name, why);
    if (this.tolerates(name)) return;
    this.log(process, "violation", () => (why === "" ? name : `${name}: ${why}`), stack);
    this.failure ??= name;
  }

  notePlace(name: string): void {
    if (this.isTraced && !this.places.has(name)) this.places.set(name, captureStack());
  }

  /** A process has called a method of the shared object itself. */
  refuseShortcut(process: number, name: string): void {
    const remedy = "It would run without faults. Use the first argument of process(); for a claim, use self.direct.";
    this.refusal ??= {
      code: "scheduler-boundary",
      process,
      what: `calls ${name} of the shared object directly`,
      remedy,
      stack: captureStack(),
    };
  }

  /** The connection of one process is used within the step of another. */
  refuseStranger(owner: number, name: string, process: number): void {
    const remedy =
      "Something passes control between them, such as a variable of a module, or a stream. Create all state in shared() and process().";
    this.refusal ??= {
      code: "scheduler-boundary",
      process,
      what: `calls ${name} over the connection of process ${owner}`,
      remedy,
      stack: captureStack(),
    };
  }

  /** An answer of the checked code as a truth value. A function or a promise would always be true, so it is refused. */
  readTruth(process: number, source: string, answer: unknown): boolean {
    const isFunction = typeof answer === "function";
    if (!isFunction && typeof (answer as PromiseLike<unknown> | null)?.then !== "function") return Boolean(answer);
    this.refusal ??= {
      code: "scheduler-option",
      process,
      what: `gives ${isFunction ? "a function" : "a promise"} as ${source}`,
      remedy: `Give true or false: ${isFunction ? "call the function" : "await the promise first"}.`,
      stack: captureStack(),
    };
    return true;
  }

  /** The current stack, if the run has a trace. */
  stack(): Error | undefined {
    return this.isTraced ? captureStack() : undefined;
  }

  log(process: number, type: TraceEntry["type"], text: () => string, stack?: unknown, about?: Task["about"]): void {
    if (!this.isTraced || this.failure !== null) return;
    this.#entries.push({ step: this.turns, timeMs: this.nowMs, process, type, text: text(), stack, ...about });
  }

  /** The trace. Call it after the run. */
  readTrace(): TraceEntry[] {
    return this.#entries.map(({ stack, ...entry }) => ({ ...entry, place: findPlace(stack) }));
  }
}
