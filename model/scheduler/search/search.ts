/** The order in which schedules are tried. The generators yield after each run, so that the event loop gets turns. */
import { builtInClaims } from "../run/election.ts";
import { calmPatience } from "../run/ending.ts";
import { generalize, type Schedule } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";
import type { Runs } from "./extending.ts";
import { InStep } from "./in-step.ts";
import type { Options } from "./options.ts";
import { mayStartApart, OutOfStep } from "./out-of-step.ts";
import type { Runner } from "./runner.ts";
import { drawStarts, selectDeviation } from "./walks.ts";

export class Search {
  /** The numbers of schedules so far. */
  systematic = 0;
  afterActions = 0;
  random = 0;
  /** The number of all schedules in which the processes have started at different times. */
  apart = 0;
  /** Whether a call or a message has waited behind a late one, and no schedule lets it overtake. */
  hasKeptOrder = false;
  /** Whether a run has ended before a timer of the shared object. */
  hasLeftTimer = false;
  /** The same for a long timer of a process. */
  hasLeftProcessTimer = false;
  /** Whether a run needed no leader, since processes had called `process.exit`. */
  hasDiedOut = false;
  /** Whether a process was still up at the end of a run, after its listener had got an uncaught error. */
  hasOutlivedError = false;
  /** Whether a process has begun to lead after another one, in some run. */
  hasReplacedLeader = false;
  /** Whether `budgetMs` has ended the search. */
  isCutShort = false;
  /** The kinds of deviation that have struck. */
  readonly tried: Set<string> = new Set();
  /** Is called with each run that is recorded. */
  onRun: (run: Timeline) => void = () => {};
  readonly ignored: Set<string> = new Set();
  readonly checked: Set<string> = new Set();
  readonly violated: Set<string> = new Set();
  readonly #options: Options;
  readonly #runner: Runner;
  readonly #inStep: InStep;
  readonly #outOfStep: OutOfStep;
  #mayStartApart = false;
  /** The claims that the run without deviations violates. */
  #violatedInCalm: readonly string[] = [];

  constructor(options: Options, runner: Runner) {
    this.#options = options;
    this.#runner = runner;
    this.#inStep = new InStep(options, runner);
    this.#outOfStep = new OutOfStep(options, runner);
  }

  /** Whether `mostDelays` has left out durations. */
  get isThinned(): boolean {
    return this.#inStep.isThinned || (this.#outOfStep.isThinned && this.apart > 0 && this.#options.deviations > 0);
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
    this.#violatedInCalm = [...calm.violated.keys()];
    this.#mayStartApart = mayStartApart(calm);
    const searches = [this.#try(this.#inStep.tryAll(calm), "systematic")];
    if (deviations === 1) searches.push(this.#try(this.#inStep.tryActions(calm), "afterActions"));
    if (deviations > 0 && this.#mayStartApart) {
      searches.push(
        this.#try(this.#outOfStep.tryFaults(), "systematic"),
        this.#try(this.#outOfStep.tryPairs(), "afterActions"),
        this.#try(this.#outOfStep.tryWorstPolls(), "systematic"),
      );
    }
    if (deviations > 0) searches.push(this.#try(this.#inStep.tryLongOutages(calm), "systematic"));
    return (yield* alternate(searches)) ?? (yield* this.#try(this.#walk(), "random"));
  }

  /**
   * Repeats the run without deviations for much longer, and returns it if it fails. To wait for long timers would not be
   * enough: a pool may look for idle connections once a second.
   */
  tryLongRun(): Timeline | null {
    const { seed, recoveryMs } = this.#options;
    const run = this.#runner.run({ seed, deviations: [], lastsMs: Math.ceil(calmPatience * recoveryMs) }, "nothing");
    for (const claim of run.checked) this.checked.add(claim);
    this.hasDiedOut ||= run.hasDiedOut;
    this.hasReplacedLeader ||= run.hasReplacedLeader;
    // The times in a table are those of runs of the usual length.
    const known = [...this.#violatedInCalm, builtInClaims.brief];
    const hasNews = [...run.violated.keys()].some((claim) => !known.includes(claim));
    return hasNews && this.record(run) ? run : null;
  }

  /** Counts and records runs, up to the first that fails. */
  *#try(runs: Runs, counter: "systematic" | "afterActions" | "random"): Generator<void, Timeline | null> {
    for (const run of runs) {
      yield;
      if (run === null) continue;
      this[counter] += 1;
      if (this.record(run)) return run;
    }
    return null;
  }

  /** Adds the claims of a run to those of the search. Returns whether it has failed. */
  record(run: Timeline): boolean {
    for (const claim of run.checked) this.checked.add(claim);
    for (const claim of run.violated.keys()) this.violated.add(claim);
    for (const what of run.ignored) this.ignored.add(what);
    for (const { kind } of run.taken) this.tried.add(generalize(kind));
    if (run.schedule.startsMs !== undefined) this.apart += 1;
    this.hasKeptOrder ||= run.heldUp.other || (run.heldUp.fetch && this.#options.isAlwaysOrdered);
    this.hasLeftTimer ||= run.hasLeftTimer;
    this.hasLeftProcessTimer ||= run.hasLeftProcessTimer;
    this.hasDiedOut ||= run.hasDiedOut;
    this.hasReplacedLeader ||= run.hasReplacedLeader;
    this.hasOutlivedError ||= run.hasOutlivedError;
    this.onRun(run);
    return run.failure !== null;
  }

  *#walk(): Runs {
    for (const { seed, draws, startsApart } of this.#options.walks) {
      const starts = startsApart === true && this.#mayStartApart && { startsMs: drawStarts(seed, this.#options) };
      let run = this.#runner.run({ seed, deviations: [], ...starts }, "points");
      for (let depth = 0; ; depth++) {
        yield run;
        const selected = depth < draws.length ? selectDeviation(run, draws[depth]!) : null;
        if (selected === null) break;
        run = this.#runner.extend(run, ...selected, depth + 1 < draws.length ? "points" : "nothing");
      }
    }
  }

  /** Simplifies a schedule as long as its run `fails`. */
  *shrink(failed: Timeline, fails: (run: Timeline) => boolean): Generator<void, Timeline> {
    for (const simpler of listSimpler(failed)) {
      const run = this.#runner.run(simpler, "nothing");
      yield;
      if (fails(run)) return yield* this.shrink(run, fails);
    }
    return failed;
  }
}

/** The schedule of a run without one or two deviations, with a common start, or with a plain fault for a special one. */
function* listSimpler({ taken, schedule }: Timeline): Generator<Schedule> {
  for (let i = 0; i < taken.length; i++) {
    for (let j = i; j < taken.length; j++)
      yield { ...schedule, deviations: taken.filter((_, k) => k !== i && k !== j) };
  }
  if (schedule.startsMs !== undefined) yield { seed: schedule.seed, deviations: taken };
  for (const [i, deviation] of taken.entries()) {
    const kind = generalize(deviation.kind);
    if (kind !== deviation.kind) yield { ...schedule, deviations: taken.with(i, { ...deviation, kind }) };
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
