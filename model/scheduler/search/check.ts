/** Checks an election in async code, and says what was found. */
import { InputError } from "../../checker/util/errors.ts";
import { builtInClaims, type Election } from "../run/election.ts";
import { describeDeviation, type Schedule } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";
import { formatTrace, type TraceEntry } from "../run/trace.ts";
import { runUnderControl } from "../runtime/control.ts";
import { watchOriginals } from "../runtime/escapes.ts";
import { completeOptions, type Options, type SearchOptions } from "./options.ts";
import { Runner } from "./runner.ts";
import { Search } from "./search.ts";

/** A run that violates a claim. */
export interface Counterexample {
  readonly claim: string;
  /** Give it as the option `replay` to run it again. */
  readonly schedule: Schedule;
  readonly trace: readonly TraceEntry[];
}

/** What the schedules that were tried have shown. It says nothing about others. The search ends at a counterexample. */
export interface ElectionReport {
  /** `one`: never two leaders at a time. `fenced`: two at a time, but never in one epoch. Otherwise `two`. */
  readonly safety: "one" | "fenced" | "two";
  /** Whether somebody led at the end of each run in which a leader was expected. */
  readonly leaderReturns: boolean;
  /** All with few deviations; those with an action such as `stop` and a fault right after it; those of the walks. */
  readonly schedules: { readonly systematic: number; readonly afterActions: number; readonly random: number };
  /** Whether `mostDelays` has left out durations. */
  readonly isThinned: boolean;
  /** The claims that some run has checked. A claim of yours that is missing here was never reached. */
  readonly checked: readonly string[];
  readonly counterexample: Counterexample | null;
  /** The result for people, with the trace of a counterexample. */
  readonly text: string;
}

/**
 * Runs the election under many schedules, until one violates a claim.
 *
 * @throws InputError `scheduler-option` if an option is wrong. If there is no verdict: `scheduler-escape` for real I/O
 * or a real clock, `scheduler-replay` for a replay that differs, `scheduler-endless` for an endless loop
 */
export async function exploreElection<Shared>(election: Election<Shared> & SearchOptions): Promise<ElectionReport> {
  const options = completeOptions(election);
  const runner = new Runner(options);
  const search = new Search(options, runner);
  const control = async <T>(work: Iterator<void, T>): Promise<T> => {
    const result = await runUnderControl(work, options.patienceMs);
    if (result !== null) return result.value;
    const what = `did not end a run within ${options.patienceMs} ms of real time (patienceMs)`;
    const explained = await runUnderControl(
      callOnce(() => runner.explainLoop(runner.current!, what)),
      options.patienceMs,
    );
    throw explained?.value ?? new InputError("scheduler-endless", `no verdict: the code ${what}`);
  };
  const trace = async (schedule: Schedule, earlier?: Timeline): Promise<readonly [Timeline, readonly TraceEntry[]]> => {
    const unwatch = options.replay === undefined ? watchOriginals() : null;
    try {
      return await control(callOnce(() => runner.trace(schedule, earlier)));
    } finally {
      unwatch?.();
    }
  };

  let [run, entries] = await trace(options.replay ?? { seed: options.seed, deviations: [] });
  if (options.replay !== undefined) {
    refuseOutdated(run);
    search.systematic = 1;
    search.record(run);
  } else {
    const failed = await control(search.findFailure());
    if (failed !== null) [run, entries] = await trace({ seed: failed.schedule.seed, deviations: failed.taken }, failed);
  }
  const { failure: claim, schedule } = run;
  return createReport(options, search, claim === null ? null : { claim, schedule, trace: entries });
}

/**
 * Like `exploreElection`, for tests.
 *
 * @throws Error with the trace and the way to replay it, if a claim is violated. Its `cause` is the report
 */
export async function checkElection<Shared>(election: Election<Shared> & SearchOptions): Promise<ElectionReport> {
  const report = await exploreElection(election);
  if (report.counterexample === null) return report;
  throw Object.defineProperty(new Error(report.text), "cause", { value: report });
}

function callOnce<T>(work: () => T): Iterator<void, T> {
  return { next: () => ({ done: true, value: work() }) };
}

/** A replay that passes only because its deviations no longer strike would look like a correction. */
function refuseOutdated({ schedule, taken, failure }: Timeline): void {
  const missed = schedule.deviations.find((deviation) => !taken.includes(deviation));
  if (missed === undefined || failure !== null) return;
  throw new InputError(
    "scheduler-replay",
    `no verdict: the replay does not reach this: ${describeDeviation(missed)}\nThe code or the options have changed. Search again, without replay.`,
  );
}

function createReport(options: Options, search: Search, counterexample: Counterexample | null): ElectionReport {
  const { systematic, afterActions, random, isThinned, violated } = search;
  const safety = !violated.has(builtInClaims.one) ? "one" : violated.has(builtInClaims.fenced) ? "two" : "fenced";
  const count = (n: number, noun: string): string => `${n.toLocaleString("en-US")} ${noun}${n === 1 ? "" : "s"}`;
  const tried = count(systematic + afterActions + random, "schedule");
  const scope =
    options.replay !== undefined
      ? "a replay"
      : `${systematic.toLocaleString("en-US")} with at most ${count(options.deviations, "deviation")}` +
        `${isThinned ? ` and ${count(options.mostDelays, "duration")} of a fault at each point` : ""}, ` +
        `${afterActions > 0 ? `${afterActions.toLocaleString("en-US")} with a fault after an action, ` : ""}` +
        `${random.toLocaleString("en-US")} at random`;
  return {
    safety,
    leaderReturns: !violated.has(builtInClaims.returns),
    schedules: { systematic, afterActions, random },
    isThinned,
    checked: [...search.checked].sort(),
    counterexample,
    text:
      counterexample === null
        ? `Violations: none found in ${tried} (${scope}). Leaders at a time: ${safety}.`
        : describeCounterexample(counterexample, tried),
  };
}

function describeCounterexample({ claim, schedule, trace }: Counterexample, tried: string): string {
  const deviations = schedule.deviations.map((deviation) => `  ${describeDeviation(deviation)}`);
  return [
    `Violated: ${claim} (after ${tried})`,
    ...(deviations.length === 0 ? ["  without any deviation"] : deviations),
    "",
    formatTrace(trace),
    "",
    "To run it again, add this option:",
    `  replay: ${JSON.stringify(schedule)}`,
  ].join("\n");
}
