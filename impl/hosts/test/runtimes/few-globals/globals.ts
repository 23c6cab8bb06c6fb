/** Globals for a bare engine, with simulated time. None of them can do more than in React Native. */

/** As in the package abort-controller 3, which React Native uses: no `reason`, and no `throwIfAborted`. */
class Signal {
  aborted = false;
  readonly listeners: Set<() => void> = new Set();

  addEventListener(_type: "abort", listener: () => void): void {
    this.listeners.add(listener);
  }

  removeEventListener(_type: "abort", listener: () => void): void {
    this.listeners.delete(listener);
  }
}

class Controller {
  readonly signal: Signal = new Signal();

  abort(): void {
    if (this.signal.aborted) return;
    this.signal.aborted = true;
    for (const listener of this.signal.listeners) listener();
  }
}

/** The tests use only ASCII. */
class Encoder {
  encode(text: string): Uint8Array {
    return Uint8Array.from(text, (character) => character.charCodeAt(0));
  }
}

interface Timer {
  readonly run: () => void;
  readonly atMs: number;
  readonly everyMs: number | null;
}

const timers: Map<number, Timer> = new Map();
let lastId = 0;
let nowMs = 0;

function setTimer(run: () => void, ms: number, everyMs: number | null): number {
  lastId += 1;
  timers.set(lastId, { run, atMs: nowMs + Math.max(1, Math.ceil(ms)), everyMs });
  return lastId;
}

/** Runs the earliest timer. Returns `false` if there is none. */
export function runTimer(): boolean {
  const [earliest] = [...timers].sort(([, a], [, b]) => a.atMs - b.atMs);
  if (earliest === undefined) return false;
  const [id, timer] = earliest;
  nowMs = timer.atMs;
  if (nowMs > 120_000) throw new Error("Timers still run after two simulated minutes.");
  if (timer.everyMs === null) timers.delete(id);
  else timers.set(id, { ...timer, atMs: nowMs + timer.everyMs });
  timer.run();
  return true;
}

/** Fails the test at the next timer, where no host can catch the error. */
function fail(error: unknown): void {
  const raise = (): never => {
    throw error;
  };
  setTimer(raise, 0, null);
}

const offered: Readonly<Record<string, unknown>> = {
  AbortController: Controller,
  TextEncoder: Encoder,
  console: { warn: fail, error: fail },
  performance: { now: () => nowMs },
  queueMicrotask: (run: () => void) => void Promise.resolve().then(run).catch(fail),
  setTimeout: (run: () => void, ms: number) => setTimer(run, ms, null),
  setInterval: (run: () => void, ms: number) => setTimer(run, ms, ms),
  clearTimeout: (id: number) => void timers.delete(id),
  clearInterval: (id: number) => void timers.delete(id),
};

/** Adds the globals with these names, removes what Hermes lacks, and makes each run the same. */
export function install(names: readonly string[]): void {
  for (const name of names) Reflect.set(globalThis, name, offered[name]);
  Reflect.deleteProperty(Array.prototype, "toSorted");
  Date.now = () => Date.UTC(2025, 0) + nowMs;
  let seed = 1979;
  Math.random = () => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed / 2_147_483_647;
  };
}
