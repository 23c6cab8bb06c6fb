/** What a job with a schedule tells the program about slots that are missed or have failed. */
import { HostError } from "../../portable/error.ts";
import { labelOf } from "../identity.ts";
import { type Attempts, formatTime } from "../once/job-record.ts";
import type { JobRecord } from "../once/once.ts";
import type { ScheduleSettings } from "./options.ts";
import { mostCaughtUp, type Pause, type Plan } from "./plan.ts";
import { hasAttemptLeft, measurePause } from "./retry.ts";

/**
 * Slots go to `onWarning`. They are reported before the record changes, so a program that ends in `onError` would end
 * again after each restart.
 */
export class ScheduleReports {
  readonly #settings: ScheduleSettings;
  /** The job in words. */
  readonly #job: string;
  /** The last cause for each remedy. A plan is made again until its write succeeds, and is reported only once. */
  readonly #causes = new Map<string, string>();

  constructor(settings: ScheduleSettings) {
    this.#settings = settings;
    this.#job = `the job ${JSON.stringify(settings.name)}`;
  }

  notePlan({ missed, abandoned, unknownSince, open }: Plan): void {
    if (abandoned !== undefined) this.#noteAbandoned(abandoned);
    if (unknownSince !== undefined) {
      this.#warn(
        `${this.#job} may have missed slots since ${formatTime(unknownSince)}, and goes on with ${formatTime(open)}`,
        "Another schedule or runOnce has had the job, so they are not caught up. If that has run as planned, nothing is lost.",
      );
    }
    if (missed === undefined) return;
    const [first, last] = missed.map(formatTime);
    this.#warn(
      `${this.#job} has missed ${first === last ? `the slot ${first}` : `the slots from ${first} to ${last}`}`,
      `No process was up, the store was down, or a run took too long. Check your data, and do the missing work by hand. With catchUp: "all", the latest ${mostCaughtUp} slots run late instead.`,
    );
  }

  noteFailure(slot: number, attempts: Attempts): void {
    const run = `the run of ${this.#job} for ${formatTime(slot)}`;
    if (hasAttemptLeft(this.#settings.retry, attempts)) this.#noteRetry(`${run} did not succeed`, attempts);
    else this.#warn(`${run} has failed`, this.#describeSequel(attempts));
  }

  noteDeath(record: JobRecord, attempts: Attempts): void {
    const death = `${this.#describeRun(record)} has recorded no end`;
    if (hasAttemptLeft(this.#settings.retry, attempts)) this.#noteRetry(death, attempts);
    else this.#warn(`${death}, and counts as failed`, this.#describeSequel(attempts));
  }

  noteLongWait(record: JobRecord, slot: number): void {
    this.#warn(
      `${this.#describeRun(record)} has not ended, so the slot ${formatTime(slot)} waits`,
      "If that run hangs, end its process, and set maxRunMs.",
    );
  }

  describeFuture(record: JobRecord): HostError {
    const cause = `${this.#describeRun(record)} lies in the future, so no slot up to that time runs`;
    return new HostError(
      "record",
      `${cause}\nCheck the clocks of both machines, and read "A wrong time" in the manual.`,
    );
  }

  describePause({ slot, until }: Pause): HostError {
    const cause = `the slot ${formatTime(slot)} of ${this.#job} is not done, and its next attempt is due at ${formatTime(until)}`;
    return new HostError("job", `${cause}\nCall runDue again after that time, or lower retryDelayMs.`);
  }

  #noteAbandoned({ slot }: JobRecord): void {
    const { calendar, catchUp } = this.#settings;
    const isOvertaken = catchUp !== "all" && calendar.latest(slot) === slot && calendar.next(slot) <= Date.now();
    const why = isOvertaken
      ? 'Its retries end, since a later slot is due. With catchUp: "all", later slots would wait.'
      : "This process does not retry it, since the schedule has changed. A process with the earlier schedule still may.";
    this.#warn(
      `the run of ${this.#job} for ${formatTime(slot)} has failed`,
      `${why} Find out how much of its work was done.`,
    );
  }

  /** It avoids the word "failed", so that an alert can tell it from the report of a slot that is lost. */
  #noteRetry(what: string, attempts: Attempts): void {
    const { retry, catchUp } = this.#settings;
    const condition = catchUp === "all" ? "" : ", unless the next slot comes first";
    this.#warn(
      `${what} in attempt ${attempts.count} of ${retry.mostAttempts}`,
      `The next attempt is due ${measurePause(retry, attempts) / 1_000} s after this one${condition}.`,
    );
  }

  #describeSequel(attempts: Attempts): string {
    const remedy = "Find out how much of its work was done.";
    if (this.#settings.retry.mostAttempts === 1) return `${remedy} With retries: 3, such a run is repeated.`;
    return `Attempt ${attempts.count} was the last one, and the schedule goes on. ${remedy}`;
  }

  #describeRun({ slot, runner }: JobRecord): string {
    return `the run of ${this.#job} for ${formatTime(slot)} on ${labelOf(runner)}`;
  }

  #warn(cause: string, remedy: string): void {
    if (this.#causes.get(remedy) === cause) return;
    this.#causes.set(remedy, cause);
    this.#settings.onWarning(new HostError("job", `${cause}\n${remedy}`));
  }
}
