/** One of several searches for the same claims, and how their results are combined. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { StepError } from "../explore/exception.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { DecidedBy, Exploration, Verdict } from "../explore/result.ts";
import { lacksNeed, markUntested } from "../explore/tested.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { selectedClaims } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { InputError } from "../util/errors.ts";
import { type ChoiceOptions, hasLowLimit, isFirstCheck } from "./choice-options.ts";
import { createFacts, type Facts, isTooLarge, recallGrowth, type Space } from "./facts.ts";
import { findGrowingRun, type GrowingRun } from "./growing-run.ts";
import { isFinished } from "./judge.ts";

/** The clock of the last resort counts only if a search takes this many times as long as its counted work. */
const mostSlowdown = 5;

/** After how many milliseconds a search first looks for growth. It looks again whenever it has run four times as long. */
const timeBeforeGrowth = 2_000;

/** It looks earlier if it gets this deep. Few finite models do. */
export const depthBeforeGrowth = 500;

/** A search with this many levels and states has been through many elections. */
const deep = { depth: 100, states: 50_000 } as const;

/** A search that can be left, continued, or ended early. It reads the table of facts, and adds to it. */
export class Attempt {
  /** Set once it has ended. */
  result: Exploration | null = null;
  progress: Progress = { states: 0, transitions: 0, depth: 0, frontier: 0 };
  /** The time that it has run. */
  milliseconds = 0;
  /** What grows without end, once that is known. */
  growing: GrowingRun | null = null;

  readonly #search: Generator<Progress, Exploration>;
  readonly #model: Model;
  readonly #scenario: Scenario;
  readonly #options: ExploreOptions;
  readonly #choice: ChoiceOptions;
  readonly #facts: Facts;
  /** Whether walks are still to look for growth. */
  #mayWalk: boolean;
  /** Asks the search itself. */
  #findGrowth: Progress["growth"];
  #nextLook = timeBeforeGrowth;
  #isEnded = false;
  #work = 0;
  #counted = 0;
  #timed = 0;

  constructor(model: Model, scenario: Scenario, options: ExploreOptions, choice: ChoiceOptions = {}) {
    const isAborted = (): boolean => options.signal?.aborted === true || this.#isEnded;
    const signal = {
      get aborted(): boolean {
        return isAborted();
      },
    };
    this.#search = exploring(model, scenario, { findsGrowth: false, ...options, signal });
    this.#model = model;
    this.#scenario = scenario;
    this.#options = options;
    this.#choice = choice;
    this.#facts = choice.facts ?? createFacts();
    this.#mayWalk = options.strategy !== "walk" && options.saturation === undefined && options.findsGrowth !== false;
  }

  /** Whether it has been through enough elections for a first check. */
  get isDeep(): boolean {
    if (this.progress.depth <= deep.depth || this.progress.states <= deep.states) return false;
    return isFirstCheck(selectedClaims(this.#model, this.#options.claims), this.#scenario, this.#options);
  }

  /** Whether it is known not to end within its limit on states and this work. */
  isTooLargeFor(work: number = Number.POSITIVE_INFINITY): boolean {
    return isTooLarge(this.#facts, this.#space, { states: this.#options.maxStates ?? Number.POSITIVE_INFINITY, work });
  }

  /** Its result after at most this work, or once it `isEnough`. Yields progress. */
  *spending(
    work: number = Number.POSITIVE_INFINITY,
    isEnough: () => boolean = () => false,
  ): Generator<Progress, Exploration> {
    yield* this.running(() => this.milliseconds > work || isEnough());
    return yield* this.ending();
  }

  /**
   * Runs until it ends, or until `isEnough`. Yields progress.
   *
   * @param mayLook - whether it looks for growth when that is due. Otherwise it stops there
   */
  *running(isEnough: () => boolean = () => false, mayLook = true): Generator<Progress, void> {
    const { now, lastResort } = this.#choice;
    const read = now ?? lastResort ?? (() => 0);
    while (this.result === null && !isEnough()) {
      const begun = read();
      const next = this.#search.next();
      this.#timed += read() - begun;
      if (next.done !== true) this.#counted += this.#estimate(next.value);
      this.milliseconds = now === undefined ? Math.max(this.#counted, this.#timed / mostSlowdown) : this.#timed;
      if (next.done === true) this.#end(next.value);
      else {
        this.progress = next.value;
        if (this.#options.findsGrowth !== false) this.#findGrowth = next.value.growth ?? this.#findGrowth;
        const isSuspect = this.#mayWalk && (this.isDeep || next.value.depth > depthBeforeGrowth);
        if ((isSuspect || this.milliseconds > this.#nextLook) && !this.#isEnded) {
          if (!mayLook) return;
          this.#nextLook = Math.max(this.#nextLook, 4 * this.milliseconds);
          yield* this.lookForGrowth();
        }
        yield this.progress;
      }
    }
  }

  /**
   * Sets {@link growing} if a walk or the search so far shows that something grows without end. Yields progress.
   *
   * @param isBrief - whether far shorter walks are enough, since the search is not given up for what they find
   */
  *lookForGrowth(isBrief: boolean = hasLowLimit(this.#options, this.#choice)): Generator<Progress, void> {
    if (this.#mayWalk) this.growing = yield* this.#walk(isBrief);
    this.#mayWalk = false;
    // A search that is only deep has seen too little to be asked: a counter of a few hundred would seem to grow.
    if (this.growing !== null || (this.result === null && this.milliseconds < timeBeforeGrowth)) return;
    const growth = this.#findGrowth?.();
    if (growth) this.growing = { growth };
    // A search that has ended would give the same answer again.
    if (this.result !== null) this.#findGrowth = undefined;
  }

  /** Takes what other searches have seen to grow. It then needs no walks of its own. */
  acceptGrowth(growing: GrowingRun): void {
    this.growing ??= growing;
    this.#mayWalk = false;
  }

  /** Its result. If it has not ended yet, it is interrupted. */
  *ending(): Generator<Progress, Exploration> {
    this.#isEnded = true;
    yield* this.running();
    return this.result!;
  }

  *#walk(isBrief: boolean): Generator<Progress, GrowingRun | null> {
    const way = `${isBrief ? "short" : "long"} walks${this.#options.relativeEpochs === true ? " relativeEpochs" : ""}`;
    const space = { ...this.#space, way };
    const known = recallGrowth(this.#facts, space);
    if (known !== undefined) return known && { growth: known };
    // Only the counts are repeated: the search may have ended, and can then make no trace.
    const { states, transitions, depth, frontier } = this.progress;
    const walks = findGrowingRun(this.#model, this.#scenario, { ...this.#options, isBrief });
    let next = walks.next();
    for (; next.done !== true; next = walks.next()) yield { states, transitions, depth, frontier };
    if (this.#options.signal?.aborted !== true)
      this.#facts.growths.push({ ...space, growth: next.value?.growth ?? null });
    return next.value;
  }

  #end(result: Exploration): void {
    this.result = result;
    const { states, stopped, depth } = result;
    // A search that has ended at its verdicts says nothing about how far it could get.
    if (stopped !== null && isFinished(result)) return;
    this.#facts.sizes.push({ ...this.#space, states, work: this.milliseconds, hasEnded: stopped === null, depth });
  }

  get #space(): Space {
    const options = this.#options;
    const reductions = (["rounds", "relativeEpochs", "saturation", "symmetry", "reduction"] as const).filter(
      (key) => options[key],
    );
    const histories = selectedClaims(this.#model, options.claims).flatMap(({ history }) => history?.name ?? []);
    return { scenario: this.#scenario, way: [options.strategy ?? "breadth", ...reductions].join(" "), histories };
  }

  /** The work since the last progress, in about the milliseconds that it takes. */
  #estimate({ transitions, walks, work = this.#work }: Progress): number {
    const learning = Math.max(0, work - this.#work);
    this.#work = work;
    if (this.#options.strategy === "diagrams") return 2 + learning;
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

/** What a search returns; `null` if it does not suit the model. Yields progress. */
export function* unlessRefused<R>(search: Generator<Progress, R>): Generator<Progress, R | null> {
  try {
    return yield* search;
  } catch (error) {
    if (isRefusal(error)) return null;
    throw error;
  }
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
  return verdicts.map((verdict, i) => (lacksNeed(verdict) ? verdict : marked[i]!));
}
