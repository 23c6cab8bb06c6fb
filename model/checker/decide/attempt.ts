/** One of several searches for the same claims, and how their results are combined. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { StepError } from "../explore/exception.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { DecidedBy, Exploration, Verdict } from "../explore/result.ts";
import { markUntested } from "../explore/tested.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { InputError } from "../util/errors.ts";
import type { ChoiceOptions } from "./choice-options.ts";
import { findGrowingRun, type GrowingRun } from "./growing-run.ts";
import { isFinished } from "./judge.ts";

/** How the time of a search is measured. Without a clock, work is counted, so that every run is the same. */
export type Clocks = Pick<ChoiceOptions, "now" | "lastResort">;

/** The clock of the last resort counts only if a search takes this many times as long as its counted work. */
const mostSlowdown = 5;

/** After how many milliseconds a search first looks for growth. It looks again whenever it has run four times as long. */
const timeBeforeGrowth = 2_000;

/** It looks earlier if it gets this deep. Few finite models do. */
export const depthBeforeGrowth = 500;

/** A search that can be left, continued, or ended early. */
export class Attempt {
  /** Set once it has ended. */
  result: Exploration | null = null;
  progress: Progress = { states: 0, transitions: 0, depth: 0, frontier: 0 };
  /** The time that it has run. */
  milliseconds = 0;
  /** What grows without end, once that is known. */
  growing: GrowingRun | null = null;

  readonly #search: Generator<Progress, Exploration>;
  readonly #clocks: Clocks;
  readonly #isInSets: boolean;
  /** Looks for a growing run; `null` once it has looked, and if nothing is to be looked for. */
  #findGrowingRun: Generator<void, GrowingRun | null> | null;
  readonly #findBriefly: Generator<void, GrowingRun | null>;
  /** Asks the search itself. */
  #findGrowth: Progress["growth"];
  #nextLook = timeBeforeGrowth;
  #isEnded = false;
  #work = 0;
  #counted = 0;
  #timed = 0;

  constructor(model: Model, scenario: Scenario, options: ExploreOptions, clocks: Clocks = {}) {
    const isAborted = (): boolean => options.signal?.aborted === true || this.#isEnded;
    const signal = {
      get aborted(): boolean {
        return isAborted();
      },
    };
    this.#search = exploring(model, scenario, { findsGrowth: false, ...options, signal });
    this.#clocks = clocks;
    this.#isInSets = options.strategy === "diagrams";
    const hasEnd = options.strategy === "walk" || options.saturation !== undefined || options.findsGrowth === false;
    this.#findGrowingRun = hasEnd ? null : findGrowingRun(model, scenario, options);
    this.#findBriefly = findGrowingRun(model, scenario, { ...options, isBrief: true });
  }

  /** Runs until it ends, or until `isEnough`. Yields progress. */
  *running(isEnough: () => boolean = () => false): Generator<Progress, void> {
    const { now, lastResort } = this.#clocks;
    const read = now ?? lastResort ?? (() => 0);
    while (this.result === null && !isEnough()) {
      const begun = read();
      const next = this.#search.next();
      this.#timed += read() - begun;
      if (next.done !== true) this.#counted += this.#estimate(next.value);
      this.milliseconds = now === undefined ? Math.max(this.#counted, this.#timed / mostSlowdown) : this.#timed;
      if (next.done === true) this.result = next.value;
      else {
        this.progress = next.value;
        this.#findGrowth = next.value.growth ?? this.#findGrowth;
        const isDeep = this.#findGrowingRun !== null && next.value.depth > depthBeforeGrowth;
        if ((isDeep || this.milliseconds > this.#nextLook) && !this.#isEnded) {
          this.#nextLook = Math.max(this.#nextLook, 4 * this.milliseconds);
          yield* this.lookForGrowth();
        }
        yield this.growing === null ? this.progress : { ...this.progress, endless: this.growing.growth };
      }
    }
  }

  /** Sets {@link growing} if a walk or the search so far shows that something grows without end. Yields progress. */
  *lookForGrowth(): Generator<Progress, void> {
    // Only the counts are repeated: the search may have ended, and can then make no trace.
    const { states, transitions, depth, frontier } = this.progress;
    while (this.#findGrowingRun !== null) {
      const next = this.#findGrowingRun.next();
      if (next.done === true) {
        this.growing = next.value;
        this.#findGrowingRun = null;
      } else yield { states, transitions, depth, frontier };
    }
    // A search that is only deep has seen too little to be asked: a counter of a few hundred would seem to grow.
    if (this.growing !== null || (this.result === null && this.milliseconds < timeBeforeGrowth)) return;
    const growth = this.#findGrowth?.();
    if (growth) this.growing = { growth };
    // A search that has ended would give the same answer again.
    if (this.result !== null) this.#findGrowth = undefined;
  }

  /** Does the same with far shorter walks. That is enough to choose a bound, but not to give a search up. */
  *lookForBound(): Generator<Progress, void> {
    this.shortenWalks();
    yield* this.lookForGrowth();
  }

  /** Uses these shorter walks whenever it looks for growth. */
  shortenWalks(): void {
    if (this.#findGrowingRun !== null) this.#findGrowingRun = this.#findBriefly;
  }

  /** Its result. If it has not ended yet, it is interrupted. */
  *ending(): Generator<Progress, Exploration> {
    this.#isEnded = true;
    yield* this.running();
    return this.result!;
  }

  /** The work since the last progress, in about the milliseconds that it takes. */
  #estimate({ transitions, walks, work = this.#work }: Progress): number {
    const learning = Math.max(0, work - this.#work);
    this.#work = work;
    if (this.#isInSets) return 2 + learning;
    return 0.3 + learning + Math.max(0, transitions - this.progress.transitions) / (walks === undefined ? 2_000 : 50);
  }
}

/** The result of the only search, with what grows if that may be why it is unfinished. Yields progress. */
export function* endAlone(attempt: Attempt): Generator<Progress, Exploration> {
  const result = attempt.result!;
  if (isFinished(result) || result.stopped === "walks") return result;
  yield* attempt.lookForGrowth();
  return attempt.growing === null ? result : { ...result, growth: attempt.growing.growth };
}

/** The model with only these claims. */
export function withOnly(model: Model, claims: readonly Claim[]): Model {
  return copyWith(model, { claims });
}

/**
 * Whether an error of a search that nobody asked for only says that it does not suit the model. A run to an exception
 * is a result.
 */
export function isRefusal(error: unknown): error is InputError {
  return error instanceof InputError && !(error instanceof StepError);
}

/** The kind of a search. */
function classify({ strategy, rounds, symmetry, relativeEpochs }: Exploration): DecidedBy {
  if (strategy === "walk") return "walks";
  if (strategy === "diagrams") return rounds === true ? "rounds" : "diagrams";
  return symmetry || relativeEpochs ? "representatives" : "breadth";
}

/** For a violation: the options and the size of the search that found it. */
function describeSource(search: Exploration, { kind, verdict, decidedBy }: Verdict): Pick<Verdict, "foundWith"> {
  if (verdict !== "violated" || kind === "sometimes" || decidedBy === "replay") return {};
  const { symmetry, relativeEpochs, states, walks } = search;
  return { foundWith: { symmetry, relativeEpochs, states, ...(walks && { walks }) } };
}

/**
 * Gives each claim the verdict of the first search that has decided it, and says which that was. A counterexample
 * comes before any other verdict.
 *
 * @param first - a search for all claims
 */
export function combineVerdicts(first: Exploration, others: readonly Exploration[]): readonly Verdict[] {
  return first.verdicts.map((own): Verdict => {
    const found = [first, ...others].flatMap((search) =>
      search.verdicts
        .filter(({ claim, verdict }) => claim === own.claim && verdict !== "undecided")
        .map((verdict) => ({ decidedBy: classify(search), ...describeSource(search, verdict), ...verdict })),
    );
    // Several threads make no trace after an interruption.
    const best =
      found.find(({ trace }) => trace !== undefined) ?? found.find(({ steps }) => steps !== undefined) ?? found[0];
    return best === undefined ? own : { ...best, ...(own.witnessOf && { witnessOf: own.witnessOf }) };
  });
}

/** Says again which claims were not tested: a claim and its witness may have been decided by different searches. */
export function markAgain(
  model: Model,
  claims: readonly Claim[],
  { scenario, parameters }: Exploration,
  verdicts: readonly Verdict[],
): readonly Verdict[] {
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const marked = markUntested(verdicts, claims, { scenario, configurations });
  return verdicts.map((verdict, i) =>
    verdict.notTested !== undefined && "needs" in verdict.notTested ? verdict : marked[i]!,
  );
}
