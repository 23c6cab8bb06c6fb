import { type ChoiceOptions, usualStatesUntilFailover } from "../checker/decide/choice-options.ts";
import type { Limits } from "../checker/index.ts";

/** The default of `--max-states` in `matrix` and `docs`. */
export const usualStatesOfACell = 100_000;

/** How many times the usual work is wanted. Below 1, no search goes beyond the limit on states. */
function measureEffort({ maxStates = usualStatesOfACell }: Limits): number {
  return maxStates / usualStatesOfACell;
}

/** How `decide` spends the effort. With `keepsLimit`, no search goes beyond the limit on states. */
export function chooseEffort(limits: Limits, keepsLimit = false): ChoiceOptions {
  const effort = measureEffort(limits);
  const statesUntilFailover = effort < 1 || keepsLimit ? limits.maxStates : effort * usualStatesUntilFailover;
  return { goesOnAtLimit: true, statesUntilFailover };
}

/** The limits of a search that is not expected to end, such as one in a longer pause. */
export function shorten(limits: Limits): Limits {
  return { ...limits, maxStates: Math.ceil((limits.maxStates ?? usualStatesOfACell) / 5) };
}

/** The last resort for each question, in seconds. Work is counted, but even a few states may be very large. */
const mostSeconds = 120;

/** A signal that is also set after this many seconds, counted from the first time that it is read. */
export function withinSeconds(seconds: number, signal: Limits["signal"]): { readonly aborted: boolean } {
  let end = 0;
  return {
    get aborted() {
      end ||= performance.now() + seconds * 1000;
      return signal?.aborted === true || performance.now() > end;
    },
  };
}

/** The limits of one question, with the last resort of a time limit. */
export function limitTime(limits: Limits): Limits {
  return { ...limits, signal: withinSeconds(mostSeconds * Math.max(1, measureEffort(limits)), limits.signal) };
}
