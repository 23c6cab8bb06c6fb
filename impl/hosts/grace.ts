/** How long work may take to stop after its signal has aborted: the option `graceMs`, and its defaults. */
import { mostWaitMs } from "./clock.ts";

/** Work that runs for longer than its limit is stuck. */
export interface Grace {
  /** The limit while the process keeps the lead for the work, as after `close()`, in milliseconds. */
  readonly handoverMs: number;
  /**
   * The limit after the lead was lost, in milliseconds. To wait prevents no overlap then, and a process that is
   * elected again cannot start its work meanwhile. So the default is short.
   */
  readonly lossMs: number;
}

/** A handover is not urgent. A batch can take seconds, or wait long for a connection of its pool. */
const usualHandoverMs = 60_000;

/**
 * The limits for the option `graceMs`, which sets both.
 *
 * @param usualLossMs - the default of `lossMs`, such as one lease
 */
export function chooseGrace(graceMs: number | undefined, usualLossMs = 5_000): Grace {
  return {
    handoverMs: graceMs ?? Math.max(usualHandoverMs, usualLossMs),
    lossMs: graceMs ?? usualLossMs,
  };
}

/** What is wrong with the option `graceMs`; `null` if nothing is. */
export function findGraceMistake(graceMs: number | undefined): string | null {
  if (graceMs === undefined || (graceMs >= 0 && graceMs <= mostWaitMs)) return null;
  return `graceMs is ${graceMs}\nGive a number of milliseconds from 0 to ${mostWaitMs}.`;
}
