/** Chooses among the strategies, for callers that name none. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { asymmetryOf } from "../reduction/symmetry/asymmetry.ts";
import { hazards, type Scenario } from "../semantics/scenario.ts";
import { selectedClaims, type VerdictName } from "../state-space/claims.ts";
import { type Progress, usualMostStates } from "../state-space/limits.ts";
import { InputError, ProtocolError } from "../util/errors.ts";
import { Attempt, combineVerdicts } from "./attempt.ts";
import { countWalkSteps } from "./chance.ts";

/** When other searches are tried, and for how long. Times are in milliseconds. */
export interface ChoiceOptions {
  /** Reads a clock, at best one of processor time. */
  readonly now: () => number;
  /** The number of states at which other searches are tried; {@link countManyStates} by default. */
  readonly from?: number;
  /** The time that a search gets before it must be as fast as breadth first; a second by default. */
  readonly grace?: number;
  /** The time for all other searches together. By default three minutes, and no limit with `maxStates`. */
  readonly patience?: number;
}

/** The number of states at which other searches are tried. Up to three processes, breadth first mostly ends soon. */
export function countManyStates({ nodes }: Scenario): number {
  return nodes > 3 ? 200_000 : 1_500_000;
}

/** The number of aimed walks that come first, and the time after which another search leaves room for more. */
const [fewWalks, timeBeforeMoreWalks] = [30, 500];

/**
 * Does the same as `exploring`, and tries other searches if there are many states. Yields progress.
 *
 * @remarks
 * It begins breadth first. Then aimed walks look for counterexamples. Then relative epochs, decision diagrams and
 * symmetry get the open claims, each while it finds states as fast as the first search did. If claims are still open,
 * the first search continues, and if that reaches a limit, the slower ones get their turn.
 *
 * If another search has decided a claim, each verdict says in `decidedBy` where it comes from, and the counts are those
 * of the last search that has seen all states. Options that choose a search or store its states turn all this off.
 * With `toTheEnd`, only diagrams by levels are tried, since they have the same counts.
 */
export function* choosing<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions,
  choice: ChoiceOptions,
): Generator<Progress, Exploration> {
  const { strategy = "breadth", symmetry, relativeEpochs, reduction, profile, checkpoints, resume, disk } = options;
  const isChosen = strategy !== "breadth" || symmetry || relativeEpochs || reduction || profile;
  if (isChosen || (checkpoints ?? resume ?? disk) !== undefined) return yield* exploring(model, scenario, options);
  return yield* new Choice(model, scenario, options, choice).running();
}

class Choice<V extends Vocabulary> {
  readonly #model: Model<V>;
  readonly #scenario: Scenario;
  readonly #options: ExploreOptions;
  readonly #choice: ChoiceOptions;
  readonly #first: Attempt<V>;
  /** The results of the other searches. */
  readonly #found: Exploration[] = [];
  #claims: readonly Claim<V>[] = [];
  /** The time that is left for other searches. */
  #patience: number;
  #seed = 0;

  constructor(model: Model<V>, scenario: Scenario, options: ExploreOptions, choice: ChoiceOptions) {
    this.#model = model;
    this.#scenario = scenario;
    this.#options = options;
    this.#choice = choice;
    this.#first = new Attempt(model, scenario, options, choice.now);
    this.#patience = choice.patience ?? (options.maxStates === undefined ? 180_000 : Number.POSITIVE_INFINITY);
  }

  *running(): Generator<Progress, Exploration> {
    const first = this.#first;
    const { nodes, timing } = this.#scenario;
    const { from = countManyStates(this.#scenario) } = this.#choice;
    yield* first.running(() => first.progress.states >= from && !this.#isInterrupted);
    if (first.result !== null && !this.#isAtLimit) return first.result;
    this.#claims = selectedClaims(this.#model, this.#options.claims);
    // Claims about infinite runs need the first search anyway.
    const isEarly = first.result === null && !this.#claims.some(isLiveness);
    const isCounting = this.#options.toTheEnd === true || this.#claims.length === 0;
    if (isEarly && (nodes > 3 ? isCounting : timing === "asynchronous")) {
      const found = yield* this.#trying(this.#model, { strategy: "diagrams" });
      const isFurther = found !== null && found.stopped !== "interrupted" && found.states > usualMostStates;
      if (found !== null && (isFinished(found) || isFurther)) return found;
    }
    if (isEarly && !isCounting) yield* this.#tryingOthers(fewWalks, nodes > 3);
    if (!this.#isOver) yield* first.running();
    if (this.#isAtLimit && !isCounting) yield* this.#tryingOthers(10 * fewWalks, first.result!.growth === undefined);
    return yield* this.#concluding();
  }

  /** @param mayBeFinite - whether to try the searches that cannot end if there are infinitely many states */
  *#tryingOthers(walks: number, mayBeFinite: boolean): Generator<Progress, void> {
    const { nodes, bounds, timing } = this.#scenario;
    const symmetry = asymmetryOf(this.#model, this.#scenario) === null;
    const orbit = symmetry ? Array.from({ length: nodes }, (_, i) => i + 1).reduce((all, i) => all * i) : 1;
    const { maxStates = 5_000_000 } = this.#options;
    yield* this.#walking(walks);
    const rounds = bounds["inflight"] === undefined && bounds["depth"] === undefined;
    const inSets = {
      strategy: "diagrams",
      rounds,
      symmetry: symmetry && rounds && hazards(this.#scenario).length > 0,
    } as const;
    const having = (name?: string): readonly Claim<V>[] => this.#open.filter(({ history }) => history?.name === name);
    // A bound on epochs refuses these at once. Without one, no other search may end.
    if (this.#model.epochs !== undefined && !this.#found.some(({ relativeEpochs }) => relativeEpochs)) {
      const relative = { relativeEpochs: true };
      if (nodes > 3 && rounds && timing === "timely") yield* this.#deciding(having(), { ...inSets, ...relative });
      yield* this.#deciding(this.#open, { ...relative, symmetry, maxStates }, Number.POSITIVE_INFINITY);
    }
    if (!mayBeFinite) return;
    // Diagrams have a set for each value of the history variables, so each of these gets a search of its own.
    for (const name of new Set([undefined, ...this.#open.map(({ history }) => history?.name)])) {
      const found = yield* this.#deciding(having(name), inSets);
      if (found === null && inSets.symmetry) yield* this.#deciding(having(name), { ...inSets, symmetry: false });
    }
    if (symmetry) yield* this.#deciding(this.#open, { symmetry, maxStates }, orbit);
  }

  *#walking(walks: number): Generator<Progress, void> {
    if (this.#isOver || this.#open.length === 0) return;
    const steps = countWalkSteps(this.#scenario);
    const options = { strategy: "walk", aimed: true, walks, steps, seed: ++this.#seed } as const;
    const attempt = this.#begin(this.#select(this.#open), options);
    yield* this.#showing(attempt.running());
    this.#found.push(attempt.result!);
  }

  *#deciding(some: readonly Claim<V>[], options: ExploreOptions, weight = 1): Generator<Progress, Exploration | null> {
    return some.length === 0 ? null : yield* this.#trying(this.#select(some), options, weight);
  }

  /**
   * Runs a search while it is worth it, with more and more walks in between.
   *
   * @param weight - the number of states that each of its states stands for
   * @returns null if it is refused, or was not begun
   */
  *#trying(model: Model<V>, options: ExploreOptions, weight = 1): Generator<Progress, Exploration | null> {
    if (this.#isOver || this.#patience <= 0) return null;
    const first = this.#first;
    const attempt = this.#begin(model, options);
    const rate = first.result === null ? first.progress.states / Math.max(1, first.milliseconds) : 0;
    const isSelection = model !== this.#model;
    const isSlow = (): boolean => {
      const { milliseconds, progress } = attempt;
      const isBehind = progress.states * weight < Math.min(rate * milliseconds, usualMostStates);
      return (
        (isBehind && milliseconds > (this.#choice.grace ?? 1_000)) || (isSelection && milliseconds > this.#patience)
      );
    };
    const isWanted = (): boolean => !this.#isOver && model.claims.some(({ name }) => !this.#isDecided(name));
    try {
      for (let times = 1; attempt.result === null && !isSlow() && (!isSelection || isWanted()); times *= 4) {
        yield* this.#showing(attempt.running(() => isSlow() || attempt.milliseconds > times * timeBeforeMoreWalks));
        if (attempt.result === null && !isSlow() && isSelection) yield* this.#walking(2 * fewWalks);
      }
      this.#found.push(yield* this.#showing(attempt.ending()));
      return attempt.result;
    } catch (error) {
      // Nobody has asked for this search. Symmetry and relative epochs also refuse a protocol that does not have them.
      if (
        error instanceof InputError ||
        (error instanceof ProtocolError && (options.symmetry || options.relativeEpochs))
      )
        return null;
      throw error;
    } finally {
      this.#patience -= attempt.milliseconds;
    }
  }

  #begin(model: Model<V>, options: ExploreOptions): Attempt<V> {
    const { crew: _, claims, ...shared } = this.#options;
    const named = model === this.#model && claims !== undefined ? { claims } : {};
    return new Attempt(model, this.#scenario, { ...shared, ...named, ...options }, this.#choice.now);
  }

  /** The model with only these claims. A witness that was seen is left out: it may read what the search refuses. */
  #select(some: readonly Claim<V>[]): Model<V> {
    const claims = some.map((claim) => {
      const { witness, ...rest } = claim;
      return witness !== undefined && this.#listVerdicts(witness.name).includes("holds") ? rest : claim;
    });
    return Object.create(this.#model, { claims: { value: claims, enumerable: true } });
  }

  /** Yields the progress of another search with the violations of the first, which are the shortest. */
  *#showing<R>(search: Generator<Progress, R>): Generator<Progress, R> {
    const { violations } = this.#first.progress;
    for (;;) {
      const next = search.next();
      if (next.done === true) return next.value;
      const { violations: _, ...progress } = next.value;
      yield { ...progress, ...(violations && { violations }) };
    }
  }

  *#concluding(): Generator<Progress, Exploration> {
    const isOver = this.#isOver && !this.#isInterrupted;
    const first = yield* this.#first.ending();
    if (isFinished(first)) return first;
    const verdicts = combineVerdicts(first, this.#found);
    const isHelped = verdicts.some(({ decidedBy = "breadth" }) => decidedBy !== "breadth");
    const isLeaderless = this.#found.some(({ leaderless }) => leaderless);
    const combined = isHelped ? { verdicts, ...(isLeaderless && { leaderless: true as const }) } : {};
    const { growth: _, ...unfinished } = { ...first, ...combined };
    if (this.#isInterrupted) {
      const furthest = this.#found.reduce((best, one) => (one.states > best.states ? one : best), first);
      return { ...furthest, verdicts: unfinished.verdicts, stopped: "interrupted", exhaustive: false };
    }
    if (!isOver) return { ...first, ...combined };
    if (this.#open.length > 0) return { ...unfinished, stopped: "violated" };
    const whole = this.#found.findLast(({ stopped }) => stopped === null);
    return whole === undefined ? { ...unfinished, stopped: "decided" } : { ...whole, ...combined, verdicts };
  }

  /** The verdicts on a claim that no further search can change. */
  #listVerdicts(name: string): readonly VerdictName[] {
    const { result, progress } = this.#first;
    if (progress.violations?.some(({ claim }) => claim === name)) return ["violated"];
    return [...this.#found, ...(result === null ? [] : [result])].flatMap(({ verdicts, stopped }) =>
      verdicts.flatMap(({ claim, verdict }) =>
        claim === name && (verdict !== "undecided" || !stopped) ? verdict : [],
      ),
    );
  }

  #isDecided(name: string): boolean {
    return this.#listVerdicts(name).length > 0;
  }

  /** The claims about states and steps of which further searches may learn more. */
  get #open(): readonly Claim<V>[] {
    return this.#claims.filter((claim) => !isLiveness(claim) && !this.#isDecided(claim.name));
  }

  get #isInterrupted(): boolean {
    return this.#options.signal?.aborted === true;
  }

  /** Whether the first search has ended at a default limit. A limit that the caller has set is the end of all. */
  get #isAtLimit(): boolean {
    const { maxStates, maxCells } = this.#options;
    const stopped = this.#first.result?.stopped;
    return (stopped === "states" && maxStates === undefined) || (stopped === "cells" && maxCells === undefined);
  }

  /** Whether no search is needed any more. */
  get #isOver(): boolean {
    const isStopped = this.#found.some(({ stopped }) => stopped === "violated");
    const areAllDecided = this.#claims.length > 0 && this.#claims.every(({ name }) => this.#isDecided(name));
    return this.#isInterrupted || isStopped || (areAllDecided && this.#options.toTheEnd !== true);
  }
}

function isFinished({ stopped }: Exploration): boolean {
  return stopped === null || stopped === "decided" || stopped === "violated";
}
