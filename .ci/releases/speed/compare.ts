/** Decides whether a command does several times the work that it did in a release. */
import type { Measurement } from "./measure.ts";

export interface Comparison {
  readonly today: () => Measurement;
  readonly released: (secondsMax: number) => Measurement;
  /** How many times the release's processor time it may take. */
  readonly factorMax: number;
}

export interface Outcome {
  readonly isSlower: boolean;
  /** The measured times, in words. */
  readonly times: string;
}

/** Below this, much of the time goes into starting Node, and a ratio says little. */
const floorSeconds = 2;

/**
 * A command is slower only if two pairs of measurements say so.
 *
 * @throws if either side ends with an error, or if today's reaches its limit: neither can be compared
 */
export function compare(comparison: Comparison): Outcome {
  const first = compareOnce(comparison);
  if (!first.isSlower) return first;
  const second = compareOnce(comparison);
  return { isSlower: second.isSlower, times: `${first.times}; then ${second.times}` };
}

function compareOnce({ today, released, factorMax }: Comparison): Outcome {
  const now = today();
  requireResult(now, "Today's command");
  const timeNow = `${now.seconds.toFixed(1)} s today`;
  if (now.seconds <= floorSeconds) return { isSlower: false, times: timeNow };
  // Once the release has run this long, the answer is known.
  const enoughSeconds = now.seconds / factorMax;
  const before = released(enoughSeconds);
  const timeBefore = `${before.seconds.toFixed(1)} s in the release`;
  if (before.status === "stopped") return { isSlower: false, times: `${timeNow}, more than ${timeBefore}` };
  requireResult(before, "The release's command");
  return { isSlower: before.seconds < enoughSeconds, times: `${timeNow}, ${timeBefore}` };
}

/** A result has the status 0 (as claimed), 1 (a claim fails) or 3 (not finished). A crash has 1, too, but prints no report. */
function requireResult({ status, seconds, hasOutput, stderr }: Measurement, subject: string): void {
  if (status === "stopped") throw new Error(`${subject} was stopped after ${seconds.toFixed(0)} processor seconds.`);
  const hasCrashed = status === 1 && !hasOutput;
  if (hasCrashed || ![0, 1, 3].includes(status)) throw new Error(`${subject} ended with status ${status}: ${stderr}`);
}
