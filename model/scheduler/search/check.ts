/** Checks an election in async code, and says what was found. */
import { InputError } from "../../checker/util/errors.ts";
import { createFailure } from "../../output/text/failure.ts";
import { builtInClaims, type Election } from "../run/election.ts";
import { describeDeviation, type Schedule } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";
import { findUninvolved } from "../run/uninvolved.ts";
import { readRealMs, runUnderControl } from "../runtime/control.ts";
import { watchOriginals } from "../runtime/escapes.ts";
import { guardExit } from "../runtime/exit-guard.ts";
import { loadInspector } from "../runtime/inspector.ts";
import { listTolerated } from "./expected.ts";
import { completeOptions, type Options, type SearchOptions } from "./options.ts";
import { type Counterexample, createReport, type ElectionReport, listCaveats } from "./report.ts";
import { Runner, relearn, type Tolerance } from "./runner.ts";
import { Search } from "./search.ts";
import { identify, otherRows, type Row, Table } from "./table.ts";

/** The long run may take this many times `patienceMs`: by default it lasts 100 leases instead of two. */
const longRunPatience = 50;

/**
 * Runs the election under many schedules, until one violates a claim. If two lead in different epochs and `safety` is not
 * given, it searches again, to tell `fenced` from `two`.
 *
 * @throws InputError `scheduler-option` if an option is wrong. If there is no verdict: `scheduler-escape` for real I/O
 * or a real clock, `scheduler-boundary` for an ambiguous call, `scheduler-replay` for a replay that differs, `scheduler-endless` for an endless loop
 */
export async function exploreElection<Shared>(election: Election<Shared> & SearchOptions): Promise<ElectionReport> {
  const report = await searchAndWarn(election);
  const isOpen =
    report.safety === "fenced" && election.safety === undefined && (election.replay ?? election.table) === undefined;
  if (!isOpen) return report;
  const { diagram: _, ...rest } = election;
  const { safety, leaderReturns, counterexample, text } = await searchAndWarn({ ...rest, safety: "fenced" });
  const haveEpochsFailed =
    counterexample?.claim === builtInClaims.fenced || counterexample?.claim === builtInClaims.rises;
  return {
    ...report,
    safety: safety === "two" || haveEpochsFailed ? "two" : "fenced",
    leaderReturns,
    text: `${report.text}\n\nWith safety: "fenced":\n${text}`,
  };
}

/** Tests seldom look at the text of a pass, so what makes a pass doubtful is also printed. */
async function searchAndWarn<Shared>(election: Election<Shared> & SearchOptions): Promise<ElectionReport> {
  const report = await guardExit(
    () => searchPatiently(election),
    ({ counterexample }) => counterexample !== null,
  );
  if (report.counterexample !== null) return report;
  for (const caveat of listCaveats(report, election.budgetMs)) console.warn(`interregnum: ${caveat}`);
  return report;
}

/** The time limit is one of real time. If other programs have used that up, the search begins again with a longer one. */
async function searchPatiently<Shared>(election: Election<Shared> & SearchOptions): Promise<ElectionReport> {
  const [runner, begunMs] = [new Runner(completeOptions(election)), readRealMs()];
  for (let stretch = 1; ; ) {
    try {
      return await new Check(completeOptions(election), runner, stretch, begunMs).run();
    } catch (error) {
      if (error === tooEarly) stretch *= 3;
      else if (error !== relearn) throw error;
    }
  }
}

const tooEarly = Symbol("a run was interrupted before it had its share of the processor");

/** A run with a trace, and its counterexample if it has failed. */
type Traced = readonly [Timeline, Counterexample | null];

const always: Tolerance = () => true;

/** One search, from its calm run to its report. */
class Check {
  readonly #options: Options;
  readonly #runner: Runner;
  readonly #search: Search;
  readonly #stretch: number;
  readonly #begunMs: number;
  #reportedMs: number;
  /** Neither a time limit nor breakpoints may disturb somebody who steps through a replay. */
  readonly #isDebugged = loadInspector().url() !== undefined;

  constructor(options: Options, runner: Runner, stretch: number, begunMs: number) {
    this.#options = options;
    this.#runner = runner;
    this.#search = new Search(options, runner);
    this.#stretch = stretch;
    this.#begunMs = this.#reportedMs = begunMs;
  }

  async run(): Promise<ElectionReport> {
    const [options, runner, search] = [this.#options, this.#runner, this.#search];
    const { replay, seed, table, budgetMs } = options;
    const first = replay ?? { seed, deviations: [] };
    runner.tolerates = table === undefined || replay !== undefined ? this.#tolerate(first) : always;
    await this.#study(first);
    const [run, shown] = await this.#trace(first);
    if (replay !== undefined) {
      refuseOutdated(run);
      search.systematic = 1;
      search.record(run);
      return this.#report([run, shown]);
    }
    const found = new Table();
    if (table !== undefined) search.onRun = (each) => found.add(each);
    const failed = await this.#control(search.findFailure(() => readRealMs() - this.#begunMs > budgetMs));
    const goesOn = failed === null && !search.isCutShort;
    const late = goesOn
      ? await this.#control(
          callOnce(() => search.tryLongRun()),
          longRunPatience,
        )
      : null;
    if (late !== null) return this.#report(await this.#trace(late.schedule, late));
    if (table !== undefined) {
      const rows = await this.#control(found.finish(options.faults, (each, fails) => search.shrink(each, fails)));
      return this.#report(await this.#findUnexpected(rows), rows);
    }
    if (failed === null) return this.#report(null);
    const least = await this.#control(search.shrink(failed, ({ failure }) => failure === failed.failure));
    const schedule = least.takenSchedule;
    await this.#study(schedule);
    return this.#report(await this.#trace(schedule, least));
  }

  async #report(traced: Traced | null, rows?: readonly Row[]): Promise<ElectionReport> {
    // This comes first, since the runs without a process may call methods that the search has not called.
    const immediate = this.#runner.shapes.listImmediate();
    const uninvolved = traced === null ? [] : await this.#findUninvolved(traced);
    const counterexample = traced?.[1] ?? null;
    const hasPendingTimer = traced?.[0].hasLeftProcessTimer === true;
    const findings = { search: this.#search, counterexample, uninvolved, hasPendingTimer, rows, immediate };
    return createReport(this.#options, findings);
  }

  /** The processes whose steps the report folds. A replay shows all processes. */
  async #findUninvolved([run, counterexample]: Traced): Promise<readonly number[]> {
    const { replay, patienceMs } = this.#options;
    if (counterexample === null || replay !== undefined) return [];
    return findUninvolved(counterexample.claim, counterexample.trace, async (absent) => {
      const work = callOnce(() => this.#runner.traceWithout(run, absent));
      // The code may throw or hang if a process is missing. That must not replace the failure that was found.
      const result = await runUnderControl(work, this.#isDebugged ? Infinity : patienceMs).catch(() => null);
      return result !== null && "value" in result ? result.value : null;
    });
  }

  /** The claims that `safety` and `table` allow a schedule to violate. */
  #tolerate({ deviations }: Schedule): Tolerance {
    const tolerated = listTolerated(this.#options.table ?? {}, this.#options.safety, deviations);
    return (claim) => tolerated.includes(claim);
  }

  /**
   * Runs a schedule past its violations. One may only come of a call that was misread, which its reply then shows. So
   * each deviation is first left out, as in the search.
   */
  async #study({ deviations, ...rest }: Schedule): Promise<void> {
    for (let length = 0; length <= deviations.length; length++) {
      const schedule = { ...rest, deviations: deviations.slice(0, length) };
      await this.#control(
        callOnce(() => this.#runner.run(schedule, "nothing", always)),
        rest.lastsMs === undefined ? 1 : longRunPatience,
      );
    }
  }

  /** The first failure that the table does not allow. */
  async #findUnexpected(rows: readonly Row[]): Promise<Traced | null> {
    const { table = {}, faults } = this.#options;
    const names: readonly string[] = [...otherRows, ...faults, ...rows.map(({ fault }) => fault)];
    const unknown = Object.keys(table).find((row) => !names.includes(row));
    if (unknown !== undefined && !this.#search.isCutShort) {
      throw new InputError(
        "scheduler-option",
        `table has a row "${unknown}", which the search has not\nThe rows are ${[...new Set(names)].join(", ")}.`,
      );
    }
    const missed = Object.keys(table).find((row) => !rows.some(({ fault }) => fault === row));
    const worse = rows
      .flatMap(({ failures }) => failures)
      .find(({ claim, schedule }) => !this.#tolerate(schedule)(claim));
    if (worse === undefined && missed !== undefined && this.#search.isCutShort)
      throw new InputError(
        "scheduler-option",
        `no verdict: the search ended before the row "${missed}"\nRaise budgetMs.`,
      );
    if (worse === undefined) return null;
    const [run, shown] = await this.#trace(worse.schedule, undefined, this.#tolerate(worse.schedule));
    if (shown !== null) return [run, shown];
    const why = `a run violated "${identify(worse.claim, worse.why)}", but its replay does not`;
    throw new InputError("scheduler-replay", `no verdict: ${why}\nThe schedule: ${JSON.stringify(run.schedule)}`);
  }

  async #trace(schedule: Schedule, earlier?: Timeline, tolerates?: Tolerance): Promise<Traced> {
    const unwatch = this.#isDebugged ? null : watchOriginals();
    try {
      // Node does not survive an interruption while there are breakpoints. This schedule is known to end.
      const [run, trace] = await this.#control(
        callOnce(() => this.#runner.trace(schedule, earlier, tolerates)),
        100,
      );
      return [run, run.failure === null ? null : { claim: run.failure, schedule: run.schedule, trace }];
    } finally {
      unwatch?.();
    }
  }

  async #control<T>(work: Iterator<void, T>, factor = 1): Promise<T> {
    const [runner, { patienceMs }] = [this.#runner, this.#options];
    const limitMs = this.#isDebugged ? Infinity : factor * this.#stretch * patienceMs;
    const result = await runUnderControl(work, limitMs, () => this.#reportProgress());
    if ("value" in result) return result.value;
    // Code that blocks uses no processor time at all.
    if (result.usedMs < patienceMs / 2 && this.#stretch < 9) throw tooEarly;
    const what = `did not end a run within ${patienceMs} ms (patienceMs)`;
    const explained = await runUnderControl(
      callOnce(() => runner.explainLoop(runner.current!, what)),
      patienceMs,
    );
    throw "value" in explained ? explained.value : new InputError("scheduler-endless", `no verdict: the code ${what}`);
  }

  #reportProgress(): void {
    const nowMs = readRealMs();
    if (nowMs - this.#reportedMs < 1_000) return;
    this.#reportedMs = nowMs;
    const { schedules, violated } = this.#search;
    this.#options.onProgress({ schedules, ms: Math.round(nowMs - this.#begunMs), violated: [...violated] });
  }
}

/**
 * Tests your own async lock or election under simulated faults, such as pauses and late replies. By default it fails on
 * a split brain, or if nobody leads again. {@link exploreElection} returns the same report without throwing.
 *
 * @throws Error with the trace and the way to replay it, if a claim is violated. Its `cause` is the report
 */
export async function checkElection<Shared>(election: Election<Shared> & SearchOptions): Promise<ElectionReport> {
  const report = await searchAndWarn(election);
  if (report.counterexample === null) return report;
  throw createFailure([report.text], report);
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
