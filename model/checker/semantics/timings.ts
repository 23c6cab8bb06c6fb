import type { Ticks } from "../../../spec/vocabulary.ts";
import type { TimingName } from "./scenario.ts";

/**
 * A timing: when armed timers may run out. An armed timer is stored as one number,
 * its *remainder*: under timely timing the ticks that are left.
 */
export interface Timing {
  readonly name: TimingName;
  /** The remainders that a timer of this duration may get when it is set: there is a successor for each. */
  arm(duration: Ticks): readonly number[];
  /** Whether a timer with this remainder must run out before the next tick. */
  due(remainder: number): boolean;
  /** Whether a timer of this duration may run out now, although it is not due. By default it may not. */
  mayBeEarly?(remainder: number, duration: Ticks): boolean;
  /** Whether time passes by ticks. */
  readonly ticks: boolean;
}

/**
 * Processes share no clock: an armed timer may run out at any moment, and messages
 * take any time. Durations have no effect, and a slow process cannot be
 * distinguished from a crashed one.
 */
export const asynchronous: Timing = {
  name: "asynchronous",
  ticks: false,
  arm: () => [0],
  due: () => true,
};

/**
 * Time passes in ticks. A tick passes only if no message is in flight and no timer
 * is at zero. It reduces every armed timer by one, and a timer at zero runs out
 * before the next tick. Between two ticks, messages in flight and timers at zero
 * are processed in every order. A duration takes each value of its range.
 */
export const timely: Timing = {
  name: "timely",
  ticks: true,
  arm: (duration) => {
    const [least, most] = typeof duration === "number" ? [duration, duration] : duration;
    return Array.from({ length: most - least + 1 }, (_, i) => least + i);
  },
  due: (remainder) => remainder === 0,
};

/**
 * Timely timing in which no duration is drawn. A timer counts down from its longest duration. It may run out once its
 * shortest duration has passed, and must at zero. No scenario has this timing: see `all-epochs/infinite-runs.ts`.
 */
export const lazy: Timing = {
  ...timely,
  arm: (duration) => [typeof duration === "number" ? duration : duration[1]],
  mayBeEarly: (remainder, duration) => remainder <= measureRange(duration),
};

/** The remainders that a timer may have under timely timing, if it has this one under {@link lazy} timing. */
export function listDrawnRemainders(remainder: number, duration: Ticks): readonly number[] {
  const most = Math.min(remainder, measureRange(duration));
  return Array.from({ length: most + 1 }, (_, shorter) => remainder - shorter);
}

/** The longest duration less the shortest. */
function measureRange(duration: Ticks): number {
  return typeof duration === "number" ? 0 : duration[1] - duration[0];
}

/** Every timing by its name. */
export const timings: Readonly<Record<TimingName, Timing>> = { asynchronous, timely };
