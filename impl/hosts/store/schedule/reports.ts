/** What a job with a schedule tells the program about slots that are missed or have failed. */
import { HostError } from "../../portable/error.ts";
import { labelOf } from "../identity.ts";
import { formatTime } from "../once/job-record.ts";
import type { JobRecord } from "../once/once.ts";
import type { ScheduleSettings } from "./options.ts";
import { mostCaughtUp, type Plan } from "./plan.ts";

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

  notePlan({ missed, unknownSince, open }: Plan): void {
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

  noteFailure(slot: number): void {
    this.#warn(`the run of ${this.#job} for ${formatTime(slot)} has failed`, this.#describeSequel());
  }

  noteDeath(record: JobRecord): void {
    this.#warn(`${this.#describeRun(record)} has recorded no end, and counts as failed`, this.#describeSequel());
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

  #describeSequel(): string {
    return this.#settings.takeOver
      ? "A process that has not tried this slot repeats it, unless a later slot comes first or the schedule has changed."
      : "Find out how much of its work was done. With takeOver: true, another process repeats such a run.";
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
