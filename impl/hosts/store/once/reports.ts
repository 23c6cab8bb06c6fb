/** What a call of `runOnce` tells the program about slots that are lost, repeated or cut short. */
import { HostError } from "../../portable/error.ts";
import { labelOf } from "../identity.ts";
import { formatTime } from "./job-record.ts";
import type { JobRecord } from "./once.ts";
import { type OnceSettings, patienceTicks } from "./once-options.ts";

/** Processes that fire for one slot differ by less, in milliseconds. */
const jitterMs = 1_000;

/** Two times of a cron schedule differ by at least this much. */
const minuteMs = 60_000;

const repairRemedy =
  'If that time was a mistake, correct the clock or `at` of its caller. A call with repair: true sets the record back, but the slots up to that time then run again, so read "A wrong time" in the manual first.';

/** @param failure - the last error of the store as text; `null` if it answers */
export function describeOutage(name: string, failure: string | null): HostError {
  const why = failure ?? "it answers, but writes are refused or come too late";
  const cause = `the job ${JSON.stringify(name)} has not run here, since the store has failed for ${patienceTicks} ticks: ${why}`;
  const remedy = "Check that the store runs, and that this process can reach it and may write; or raise tickMs.";
  return new HostError("store", `${cause}\n${remedy}`);
}

export class Reports {
  readonly #settings: OnceSettings;
  /** The job in words. */
  readonly #job: string;

  constructor(settings: OnceSettings) {
    this.#settings = settings;
    this.#job = `the job ${JSON.stringify(settings.name)}`;
  }

  /** The work starts and its record replaces the previous one. */
  noteStart(previous: JobRecord | null, own: JobRecord): void {
    if (previous === null) return;
    if (previous.status === "running") {
      const cause = `${this.#describeRun(previous)} has recorded no end, and counts as dead`;
      this.#warn(
        "job",
        cause,
        "Find out whether its work was completed. With takeOver: true, another process repeats such a run.",
      );
    }
    if (previous.status === "failed" && previous.slot === own.slot) {
      this.#warn(
        "job",
        `${this.#describeRun(previous)} has failed, and is repeated`,
        "A part of its work may be done twice.",
      );
    }
  }

  /** The call is for the slot of this record, and does not run. */
  noteSkip(record: JobRecord): void {
    const { atMs, slotEveryMs, toleranceMs } = this.#settings;
    const gapMs = Math.abs(atMs - record.slot);
    if (gapMs < jitterMs) return;
    if (slotEveryMs === 0 || gapMs < Math.min(minuteMs, toleranceMs) - jitterMs) return;
    // The text has no times, so that timers that are out of phase print it once.
    this.#warn(
      "job",
      `${this.#job} does not run, since a run for another time counts for this slot`,
      "That is right if a process is late, or if timers are out of phase. After a run by hand or a change of the schedule, a slot may be lost. If all calls have the exact scheduled time, give toleranceMs: 0.",
    );
  }

  /**
   * The call is for a slot before that of this record.
   *
   * @returns the error for the call, if no call with a right time can run
   */
  noteTooOld(record: JobRecord): HostError | null {
    const { atMs, mostAheadMs } = this.#settings;
    const cause = `${this.#job} does not run for ${formatTime(atMs)}, since it has run for ${formatTime(record.slot)}`;
    if (record.slot > Date.now() + mostAheadMs) return new HostError("record", `${cause}\n${repairRemedy}`);
    const late = "Unless another process has run that slot, it is lost. Check the clock, and how long runs take.";
    this.#warn("job", cause, record.slot > Date.now() ? repairRemedy : late);
    return null;
  }

  /** The call has waited long for the run of an earlier slot. */
  noteLongWait(record: JobRecord): void {
    const cause = `${this.#describeRun(record)} has not ended, so the slot ${formatTime(this.#settings.atMs)} waits`;
    this.#warn(
      "job",
      cause,
      "If that run hangs, end its process, and set maxRunMs. If it has died, let this call wait: a new call would begin the wait again.",
    );
  }

  /** The work of this call has taken a whole interval. */
  noteLongRun(): void {
    const { atMs, everyMs } = this.#settings;
    this.#warn(
      "job",
      `the run of ${this.#job} for ${formatTime(atMs)} takes longer than its interval of ${everyMs} ms`,
      "It goes on, and later slots wait for it. Only maxRunMs ends a run that hangs.",
    );
  }

  /** Reports that the work is cut short, and returns the reason for its signal. */
  noteAbort(why: "limit" | "unconfirmed"): DOMException {
    const { maxRunMs, everyMs, takeOver } = this.#settings;
    const [cause, remedy] =
      why === "limit"
        ? [`this run has taken ${maxRunMs} ms`, "Find what holds up the work, or raise maxRunMs."]
        : [
            "this run is no longer confirmed by the store",
            `Check the store, and that the work does not block the event loop; or ${everyMs === 0 && !takeOver ? "give everyMs" : "raise tickMs"}.`,
          ];
    this.#settings.onError(new HostError("job", `${this.#job} is aborted, since ${cause}\n${remedy}`));
    return new DOMException(cause, "AbortError");
  }

  /** The program's own signal has aborted the work. */
  noteCancel(): void {
    const cause = `${this.#job} is aborted by its option signal, so its run for ${formatTime(this.#settings.atMs)} counts as failed`;
    this.#warn("job", cause, "The slot is lost, unless a call with takeOver repeats it.");
  }

  /** The store may not have the result of this call's work. */
  noteUnrecorded(): void {
    const cause = `${this.#job} has run for ${formatTime(this.#settings.atMs)}, but its end may not be in the store`;
    this.#warn(
      "job",
      cause,
      "Check the store. Others may take this run for dead, and repeat it if they have retries or takeOver.",
    );
  }

  describeStuck(): HostError {
    const cause = `the work of ${this.#job} still runs ${this.#settings.graceMs} ms after its signal has aborted`;
    return new HostError(
      "work-stuck",
      `${cause}\nLet it stop on the signal, or raise graceMs. It holds up later slots until it ends, or reaches maxRunMs.`,
    );
  }

  #describeRun({ slot, runner }: JobRecord): string {
    return `the run of ${this.#job} for ${formatTime(slot)} on ${labelOf(runner)}`;
  }

  #warn(code: string, cause: string, remedy: string): void {
    this.#settings.onWarning(new HostError(code, `${cause}\n${remedy}`));
  }
}
