/**
 * Watches the calls of a user's functions. If one never returns, this ends the program with an explanation: after
 * the time limit, or soon after a Ctrl-C.
 */

import { once } from "node:events";
import { beginThread } from "../../checker/threads/begin.ts";
import { InputError } from "../../checker/util/errors.ts";
import { counted } from "../../output/text/words.ts";
import { callOf } from "./calls.ts";
import type { Evaluate } from "./inspector.ts";
import { looking, signs } from "./signs.ts";
import type { ExitStatus } from "./stage.ts";

/** Ends the program at once, whatever it is doing. */
export type End = (problem: InputError, status: ExitStatus) => void;

/** The time limit for the running call after a Ctrl-C, in milliseconds. */
const mostInterrupted = 500;

/** The milliseconds without new states before other threads are asked for their running calls, and between requests. */
const [patience, pause] = [1000, 100];

const memory = new Int32Array(new SharedArrayBuffer(4 * Object.keys(signs).length));
const found = { states: 0, at: 0 };

/** To be called whenever an exploration reports progress. */
export function noteProgress(states: number): void {
  if (states !== found.states) Object.assign(found, { states, at: performance.now() });
  Atomics.add(memory, signs.alive, 1);
}

/**
 * Runs `work` while another thread watches it.
 *
 * @param work - called with a signal that the first Ctrl-C sets. Until it reads the signal for the first time, and
 * after the first Ctrl-C, a Ctrl-C ends the program as usual
 * @param seconds - the time limit for one call of a user's function
 * @param end - called during a call that takes longer, or that continues after a Ctrl-C
 */
export async function watchedOver<T>(
  work: (signal: { readonly aborted: boolean }) => Promise<T>,
  seconds: number,
  end: End,
): Promise<T> {
  const isInterrupted = (): boolean => Atomics.load(memory, signs.interrupted) === 1;
  const most = (): number => (isInterrupted() ? mostInterrupted : seconds * 1000);
  const endIn = (call: string): void => end(...endOf(call, seconds, isInterrupted()));
  const look = (): void => {
    const call = callOf(most(), isInterrupted());
    Atomics.add(memory, signs.looked, 1);
    if (call !== null) endIn(call);
  };
  Object.defineProperty(globalThis, Symbol.for(looking), { value: look, configurable: true });
  // This thread waits for the other threads, but its event loop still runs.
  const lookAtOthers = watchOtherThreads(endIn);
  const askOthers = async (): Promise<void> => {
    if (performance.now() - found.at < patience) return;
    await lookAtOthers(most(), isInterrupted());
  };
  const thread = beginThread("watchdog-thread", import.meta.url, { workerData: memory });
  await once(thread, "message");
  const asking = setInterval(askOthers, pause);
  try {
    return await work({
      get aborted() {
        if (Atomics.exchange(memory, signs.heeded, 1) === 0) Atomics.notify(memory, signs.heeded);
        return isInterrupted();
      },
    });
  } finally {
    clearInterval(asking);
    await thread.terminate();
  }
}

/**
 * Returns a function that asks the other threads for their running calls.
 *
 * @param onCall - gets the description of each call that has taken longer than `mostMs`
 */
export function watchOtherThreads(
  onCall: (call: string) => void,
): (mostMs: number, isInterrupted: boolean) => Promise<void> {
  let others: Promise<Evaluate> | undefined;
  return async (mostMs, isInterrupted) => {
    others ??= import("./inspector.ts").then(({ inOtherThreads }) => inOtherThreads(onCall));
    (await others)(`globalThis[Symbol.for("${looking}")]?.(${mostMs}, ${isInterrupted})`);
  };
}

function endOf(call: string, seconds: number, isInterrupted: boolean): [InputError, ExitStatus] {
  const [what, ...where] = call.split("\n");
  const count =
    found.states === 0
      ? "No state had been found yet."
      : `At least ${counted(found.states, "state")} had been found by then.`;
  const remedy = `Look for a loop in it that does not end. If it only takes long, allow it more: --max-call ${6 * seconds}`;
  const lines = (how: string): string => [`${what} ${how}`, ...where, count, remedy].join("\n");
  return isInterrupted
    ? [new InputError("interrupted", lines("had not returned when it was interrupted")), 3]
    : [new InputError("call-endless", lines(`did not return within ${counted(seconds, "second")}`)), 2];
}
