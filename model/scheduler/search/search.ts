/** The order in which schedules are tried. The generators yield after each run, so that the event loop gets turns. */
import { type Deviation, type Fault, type Point, racingStop, type Schedule, timedFaults } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";
import { listDelays, thinDelays } from "./delays.ts";
import type { Options } from "./options.ts";
import type { Runner } from "./runner.ts";
import { selectDeviation } from "./walks.ts";

export class Search {
  /** The numbers of schedules so far. */
  systematic = 0;
  afterActions = 0;
  random = 0;
  /** Whether `mostDelays` has left out durations. */
  isThinned = false;
  /** Whether `budgetMs` has ended the search. */
  isCutShort = false;
  /** The kinds of deviation that have struck. */
  readonly tried: Set<string> = new Set();
  /** Is called with each run that is recorded. */
  onRun: (run: Timeline) => void = () => {};
  readonly checked: Set<string> = new Set();
  readonly violated: Set<string> = new Set();
  readonly #options: Options;
  readonly #runner: Runner;

  constructor(options: Options, runner: Runner) {
    this.#options = options;
    this.#runner = runner;
  }

  get schedules(): number {
    return this.systematic + this.afterActions + this.random;
  }

  /** Returns a run that fails; `null` if it finds none before `isOver`. */
  *findFailure(isOver: () => boolean): Generator<void, Timeline | null> {
    for (const search = this.#tryAllKinds(); ; yield) {
      const next = search.next();
      if (next.done === true) return next.value;
      this.isCutShort = this.systematic > 0 && isOver();
      if (this.isCutShort) return null;
    }
  }

  *#tryAllKinds(): Generator<void, Timeline | null> {
    const { deviations, seed } = this.#options;
    const calm = this.#runner.run({ seed, deviations: [] }, "points");
    const searches = [
      this.#tryUpTo(calm, deviations),
      ...(deviations === 1 ? [this.#tryAfterActions(calm, false), this.#tryOutOfStep()] : []),
    ];
    return (yield* alternate(searches)) ?? (yield* this.#tryWalks());
  }

  /** Adds the claims of a run to those of the search. Returns whether it has failed. */
  record(run: Timeline): boolean {
    for (const claim of run.checked) this.checked.add(claim);
    for (const claim of run.violated.keys()) this.violated.add(claim);
    for (const { kind } of run.taken) this.tried.add(kind);
    this.onRun(run);
    return run.failure !== null;
  }

  *#tryUpTo(calm: Timeline, deviations: number): Generator<void, Timeline | null> {
    for (let depth = 0; depth <= deviations; depth++) {
      const failed = yield* this.#tryAll(calm, depth);
      if (failed !== null) return failed;
    }
    return null;
  }

  /** Tries all schedules that add exactly `depth` deviations after those of a run. */
  *#tryAll(run: Timeline, depth: number): Generator<void, Timeline | null> {
    yield;
    if (depth === 0) {
      this.systematic += 1;
      return this.record(run) ? run : null;
    }
    const { mostDelays } = this.#options;
    for (const [turn, point] of run.points.entries()) {
      const delays = point.kinds.some((kind) => timedFaults.has(kind)) ? listDelays(run, point.timeMs) : [];
      this.isThinned ||= delays.length > mostDelays;
      for (const deviation of listDeviations(point, thinDelays(delays, mostDelays, turn))) {
        const next = this.#runner.extend(run, point, deviation, depth > 1 ? "points" : "nothing");
        const failed = yield* this.#tryAll(next, depth - 1);
        if (failed !== null) return failed;
      }
    }
    return null;
  }

  /**
   * Tries each action of the program, such as `stop`, with a fault of the next thing that its process sends. The calm
   * run never reaches that code, so one deviation cannot disturb it, and walks seldom do.
   *
   * @param isOnlyVeryLate - whether the only fault is that it arrives in the second lease
   */
  *#tryAfterActions(calm: Timeline, isOnlyVeryLate: boolean): Generator<void, Timeline | null> {
    for (const [turn, point] of calm.points.entries()) {
      for (const action of listDeviations(point, []).filter(({ kind }) => this.#isAction(kind))) {
        const run = this.#runner.extend(calm, point, action, "points");
        yield;
        if (run.failure !== null && this.record(run)) return run;
        const next = run.points.find(
          ({ process, at }) => process === point.process && /^(call of|message to) /.test(at),
        );
        if (next === undefined) continue;
        const { leaseMs, mostDelays } = this.#options;
        const all = isOnlyVeryLate
          ? listDelays(run, next.timeMs, 2).filter((ms) => ms > leaseMs)
          : listDelays(run, next.timeMs);
        const kinds = next.kinds.filter(
          (kind) => !isOnlyVeryLate || kind === "late request" || kind === "late message",
        );
        for (const deviation of listDeviations({ ...next, kinds }, thinDelays(all, Math.min(4, mostDelays), turn))) {
          const disturbed = this.#runner.extend(run, next, deviation, "nothing");
          yield;
          this.afterActions += 1;
          if (this.record(disturbed)) return disturbed;
        }
      }
    }
    return null;
  }

  /**
   * Processes that start together poll in the same millisecond, so nothing can arrive between their polls. This starts
   * them one after the other, and lets the request of an action arrive when another process has taken over.
   */
  *#tryOutOfStep(): Generator<void, Timeline | null> {
    const { seed, processes, leaseMs, faults } = this.#options;
    if (processes < 3 || !faults.includes("pause")) return null;
    const deviations = Array.from({ length: processes - 1 }, (_, i) => {
      return {
        process: i + 2,
        at: "start",
        count: 1,
        kind: "pause",
        ms: Math.ceil((0.14 * (i + 1) * leaseMs) / (processes - 1)),
      };
    });
    const run = this.#runner.run({ seed, deviations }, "points");
    yield;
    return this.record(run) ? run : yield* this.#tryAfterActions(run, true);
  }

  #isAction(kind: string): boolean {
    return kind !== racingStop && !this.#options.faults.includes(kind as Fault);
  }

  *#tryWalks(): Generator<void, Timeline | null> {
    for (const { seed, draws } of this.#options.walks) {
      let run = this.#runner.run({ seed, deviations: [] }, "points");
      for (let depth = 0; ; depth++) {
        yield;
        this.random += 1;
        if (this.record(run)) return run;
        const selected = depth < draws.length ? selectDeviation(run, draws[depth]!) : null;
        if (selected === null) break;
        run = this.#runner.extend(run, ...selected, depth + 1 < draws.length ? "points" : "nothing");
      }
    }
    return null;
  }

  /** Removes one or two deviations at a time, as long as the run `fails`. */
  *shrink(failed: Timeline, fails: (run: Timeline) => boolean): Generator<void, Timeline> {
    const { taken, schedule } = failed;
    for (let i = 0; i < taken.length; i++) {
      for (let j = i; j < taken.length; j++) {
        const shorter: Schedule = { seed: schedule.seed, deviations: taken.filter((_, k) => k !== i && k !== j) };
        const run = this.#runner.run(shorter, "nothing");
        yield;
        if (fails(run)) return yield* this.shrink(run, fails);
      }
    }
    return failed;
  }
}

/** Lets searches take turns, so that a short one does not wait for a long one. Returns the first failure. */
function* alternate(searches: Generator<void, Timeline | null>[]): Generator<void, Timeline | null> {
  for (let search = searches.shift(); search !== undefined; search = searches.shift()) {
    let result = search.next();
    for (let turn = 1; turn < 100 && result.done !== true; turn++) {
      yield;
      result = search.next();
    }
    if (result.done !== true) searches.push(search);
    else if (result.value !== null) return result.value;
  }
  return null;
}

function listDeviations({ process, at, count, kinds }: Point, delays: readonly number[]): Deviation[] {
  return kinds.flatMap((kind) =>
    timedFaults.has(kind) ? delays.map((ms) => ({ process, at, count, kind, ms })) : [{ process, at, count, kind }],
  );
}
