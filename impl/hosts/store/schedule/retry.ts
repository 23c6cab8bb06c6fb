/** The rule for whether and when a slot that has failed runs again. `retries` and `takeOver` only set its numbers. */
import { type AnnouncedJob, type Attempts, skewMs } from "../once/job-record.ts";

export interface RetryRule {
  readonly option: "retries" | "takeOver" | null;
  readonly mostAttempts: number;
  /** The most attempts whose process has died. */
  readonly mostDeaths: number;
  /** The pause after the first attempt. */
  readonly delayMs: number;
}

const unlimited = Number.POSITIVE_INFINITY;

/** The pause stops growing at 64 times the first one. Otherwise the twentieth would last for months. */
const mostDoublings = 6;

export const noRetry: RetryRule = { option: null, mostAttempts: 1, mostDeaths: unlimited, delayMs: 0 };

/** Each process tries once. That alone is no limit if the work ends its process, and a supervisor starts a new one. */
export const takeOverRule: RetryRule = { option: "takeOver", mostAttempts: unlimited, mostDeaths: 10, delayMs: 0 };

export function createRetryRule(retries: number, delayMs: number): RetryRule {
  return { option: "retries", mostAttempts: retries + 1, mostDeaths: unlimited, delayMs };
}

export const firstAttempt: Attempts = { count: 1, deaths: 0 };

/** A record without a count, such as one of version 0.4.0 or of `runOnce`, stands for one attempt. */
export function readAttempts(record: AnnouncedJob): Attempts {
  return record.attempts ?? firstAttempt;
}

export function hasAttemptLeft(rule: RetryRule, { count, deaths }: Attempts): boolean {
  return count < rule.mostAttempts && deaths < rule.mostDeaths;
}

/** Whether the slot does not count as failed yet. With `takeOver`, there may be no process left that would try it. */
export function isRetryPromised(rule: RetryRule, attempts: Attempts): boolean {
  return rule.option === "retries" && hasAttemptLeft(rule, attempts);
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
