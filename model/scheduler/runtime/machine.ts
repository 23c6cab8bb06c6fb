import { runInThisContext } from "node:vm";

/** Node's own global object. Jest gives a test another one, with a copy of `process` that Node never looks at. */
export const mainGlobal: typeof globalThis = runInThisContext("globalThis");

/** What the replaced globals need from the simulated process whose code runs. */
export interface Machine {
  /** Its number; 0 for the shared object. */
  readonly id: number;
  /** The number of its crashes so far. */
  readonly life: number;
  /** Milliseconds since 1970. */
  wallMs(): number;
  /** Milliseconds since the process started, by a clock that cannot be set. */
  steadyMs(): number;
  /** Milliseconds since its host started. They go on during sleep, and after a restart of the process. */
  uptimeMs(): number;
  /** The time of day at which the steady clock showed 0. */
  readonly originMs: number;
  /** A number from 0 to below 1. */
  random(): number;
  /** Calls `ring` after `ms` by the steady clock; with 0, as `setImmediate` does. Returns a function that cancels it. */
  setTimer(ms: number, ring: () => void, hasRef?: () => boolean): () => void;
  /** Calls `ring` at the end of the current step. */
  finishWith(ring: () => void): void;
  /** Adds a line to the trace. */
  note(text: () => string): void;
  /** Gets an error that nothing has caught. */
  fail(error: unknown): void;
  /** The same, but a listener of the process may handle the error. `promise` is given for a rejection. */
  raise(error: unknown, promise?: unknown): void;
  /** Has the listeners that the code has added to `process`. */
  readonly events: NodeJS.EventEmitter;
  /** Ends the process. */
  exit(status: number): void;
  /** Called when the code has used something that the scheduler does not control. */
  escape(what: string, stack?: Error): void;
  /** Ends the check without a verdict. `what` follows the name of the process. */
  refuse(code: string, what: string, remedy: string): void;
  /** Called when a fake goes on without something that the real client has. The verdict names it. */
  noteIgnored(what: string): void;
}

/**
 * The process whose code runs; `null` outside of a run. One variable is enough, since all microtasks of a step end
 * before the next step begins.
 */
export const running: { machine: Machine | null } = { machine: null };

/** A function of the runtime, and what is called in its place while a simulated process runs. */
export type Replacement = readonly [
  owner: object,
  name: string,
  simulated: (machine: Machine, ...args: never[]) => unknown,
];

/** Runs code of one machine within the step of another. */
export function runAs<T>(machine: Machine, code: () => T): T {
  const before = running.machine;
  running.machine = before && machine;
  try {
    return code();
  } finally {
    running.machine = before;
  }
}
