import type { Time } from "../clock.ts";

/** The globals that only some runtimes have. */
interface Immediates {
  readonly setImmediate?: (then: () => void) => unknown;
  readonly clearImmediate?: (immediate: unknown) => void;
}

/** Calls `then` once the runtime has read from its connections. Returns a function that cancels this. */
export function runSoon(then: () => void): () => void {
  const { setImmediate, clearImmediate } = globalThis as unknown as Immediates;
  if (setImmediate === undefined || clearImmediate === undefined) {
    const timeout = setTimeout(then, 0);
    return () => clearTimeout(timeout);
  }
  const immediate = setImmediate(then);
  return () => clearImmediate(immediate);
}

/**
 * The clocks of the runtime. Timers run only after all data that have arrived were read. Each global
 * is looked up when it is used, so a test can replace it.
 *
 * @remarks
 * After a long computation, timers are due and messages have arrived. Node runs the timers first,
 * but an election needs the messages first: one may be the heartbeat that the timer waits for.
 */
export const hostTime: Time = {
  wallMs: () => Date.now(),
  steadyMs: () => performance.now(),
  wait(ms, then) {
    let cancelSoon: (() => void) | undefined;
    const timeout = setTimeout(() => {
      // The mock timers of `node:test` run a timeout again each time that it sets an immediate.
      cancelSoon ??= runSoon(then);
    }, ms);
    return () => (cancelSoon === undefined ? clearTimeout(timeout) : cancelSoon());
  },
};
