/**
 * Runs simulations synchronously, so that no other code of the real process ever sees the replaced globals, and so that
 * a time limit can interrupt every endless loop.
 */
import { performance } from "node:perf_hooks";
import timers from "node:timers";
import { createContext, Script } from "node:vm";
import { watchEventLoop } from "./escapes.ts";
import { replaceGlobals, restoreGlobals } from "./globals.ts";
import { mainGlobal, running } from "./machine.ts";

const { process } = mainGlobal;
// The fake timers of a test runner may have replaced the globals.
const { setImmediate } = timers;
export const readRealMs: () => number = performance.now.bind(performance);

/** After this time, the real event loop gets a turn. */
const sliceMs = 100;

const callWork = new Script("work()");
let context: object | undefined;

/**
 * Runs all waiting microtasks and callbacks of `process.nextTick`, and reports unhandled rejections. Node has no public
 * function for this. It does nothing within a microtask, so each slice begins in `setImmediate`.
 */
export const drainMicrotasks: () => void = Reflect.get(process, "_tickCallback");

function runSlice<T>(work: Iterator<void, T>, patienceMs: number): IteratorResult<void, T> {
  const until = readRealMs() + sliceMs;
  context ??= createContext();
  Reflect.set(context, "work", () => {
    let result = work.next();
    while (result.done !== true && readRealMs() < until) result = work.next();
    return result;
  });
  const unwatch = watchEventLoop();
  try {
    replaceGlobals();
    return callWork.runInContext(context, { timeout: Math.min(sliceMs + patienceMs, 2 ** 31 - 1) });
  } finally {
    running.machine = null;
    Reflect.deleteProperty(context, "work");
    restoreGlobals();
    unwatch();
  }
}

/**
 * An interrupted microtask stays on Node's stack of async contexts, and Node aborts when it finds it there. It clears
 * that stack only after an uncaught exception. So this throws one, and catches it.
 */
function clearAsyncStack(): never {
  if (!process.hasUncaughtExceptionCaptureCallback()) {
    process.setUncaughtExceptionCaptureCallback(() => process.setUncaughtExceptionCaptureCallback(null));
  }
  throw new Error("an endless loop was interrupted");
}

/**
 * Runs `work` to its end with the replaced globals. It must yield between two runs.
 *
 * @param patienceMs - the real time that may pass without a yield
 * @param between - is called whenever the real event loop has had a turn
 * @returns its result; or, if it was interrupted, the processor time since it last had a turn
 */
export function runUnderControl<T>(
  work: Iterator<void, T>,
  patienceMs: number,
  between?: () => void,
): Promise<{ value: T } | { usedMs: number }> {
  return new Promise((resolve, reject) => {
    setImmediate(function proceed() {
      const before = process.cpuUsage();
      try {
        between?.();
        const result = runSlice(work, patienceMs);
        if (result.done === true) resolve(result);
        else setImmediate(proceed);
      } catch (error) {
        if ((error as { code?: unknown } | null)?.code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") return reject(error);
        const { user, system } = process.cpuUsage(before);
        setImmediate(resolve, { usedMs: (user + system) / 1000 });
        clearAsyncStack();
      }
    });
  });
}
