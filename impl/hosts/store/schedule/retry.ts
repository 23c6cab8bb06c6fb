/** The rule for whether and when a slot that has failed runs again. */
import { type AnnouncedJob, type Attempts, skewMs } from "../once/job-record.ts";

export interface RetryRule {
  readonly mostAttempts: number;
  /** The pause after the first attempt. */
  readonly delayMs: number;
}

/** The pause stops growing at 64 times the first one. Otherwise the twentieth would last for months. */
const mostDoublings = 6;

export const firstAttempt: Attempts = { count: 1, deaths: 0 };

/** A record without a count, such as one of `runOnce`, stands for one attempt. */
export function readAttempts(record: AnnouncedJob): Attempts {
  return record.attempts ?? firstAttempt;
}

export function hasAttemptLeft({ mostAttempts }: RetryRule, { count }: Attempts): boolean {
  return count < mostAttempts;
}

/** The pause after these attempts, in milliseconds. */
export function measurePause({ delayMs }: RetryRule, { count }: Attempts): number {
  return delayMs * 2 ** Math.min(count - 1, mostDoublings);
}

/**
 * When the next attempt may begin, and `now` at the earliest. The pause counts from the last write of the failed
 * attempt, so neither a restart nor a new call of `runDue` begins it again.
 */
export function findRetryTime(rule: RetryRule, record: AnnouncedJob, now: number): number {
  const pauseMs = measurePause(rule, readAttempts(record));
  const writtenAt = record.attempts?.atMs ?? record.slot;
  const isClockWrong = writtenAt > now + skewMs;
  return pauseMs === 0 || isClockWrong ? now : Math.max(now, writtenAt + pauseMs);
}
