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
  /** Whether a timer with this remainder may run out now. */
  due(remainder: number): boolean;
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

/** Every timing by its name. */
export const timings: Readonly<Record<TimingName, Timing>> = { asynchronous, timely };
