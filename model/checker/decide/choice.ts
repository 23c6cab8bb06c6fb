/** Chooses among the strategies, for callers that name none. */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { mostGraphStates } from "../liveness/state-graph.ts";
import { allowShortcut, isMarked, type Shortcut } from "../reduction/epochs/allowed.ts";
import { asymmetryOf } from "../reduction/symmetry/asymmetry.ts";
import { hazards, type Scenario } from "../semantics/scenario.ts";
import { selectedClaims, type VerdictName } from "../state-space/claims.ts";
import { type Progress, usualMostStates } from "../state-space/limits.ts";
import { Attempt, combineVerdicts, endAlone, isRefusal, markAgain, withOnly } from "./attempt.ts";
import {
  type ChoiceOptions,
  chooseGlance,
  countManyStates,
  fewWalks,
  isBrief,
  manyStatesInAGraph,
  mostStatesWithMergedGaps,
  statesOfFirstLevels,
  timeBeforeMoreWalks,
} from "./choice-options.ts";
import type { Decision } from "./decision.ts";
import { DriftSearch } from "./drift.ts";
import { countWalkSteps, mostStatesForAProbe } from "./failover.ts";
import { decideInSets, isForSets, timeDespiteGrowth } from "./in-sets.ts";
import { isFinished } from "./judge.ts";
import { refuteInLowestBounds, refuteWithFewMessages } from "./narrow-bounds.ts";
import { Refusals } from "./refusals.ts";
import { replayRuns } from "./replay.ts";
import { searchWithinGrowth, type WithinGrowth } from "./within-growth.ts";

/**
 * Does the same as `exploring`, and tries other searches if there are many states. Yields progress.
 *
 * @remarks
 * It begins breadth first. Where diagrams mostly end within a second, they come next, and otherwise aimed walks. Then
 * relative epochs, decision diagrams and symmetry get the open claims, each while it finds states as fast as the first
 * search did. If claims are still open, the first search continues, and if that reaches a limit, the slower ones get
 * their turn. If something grows without end, a search within a bound on it follows. A search for counterexamples with
 * few messages in flight comes last.
 *
 * If another search has decided a claim, each verdict says in `decidedBy` where it comes from, and the counts are those
 * of the last search that has seen all states. Options that choose a search or store its states turn all this off.
 * With `toTheEnd`, only diagrams by levels are tried, since they have the same counts.
 */
export function* choosing(
  model: Model,
  scenario: Scenario,
  options: ExploreOptions,
  choice: ChoiceOptions,
): Generator<Progress, Decision> {
  const { strategy, symmetry, relativeEpochs, reduction, profile, checkpoints, resume, disk } = options;
  const isChosen = strategy !== undefined || symmetry || relativeEpochs || reduction || profile;
  if (!isChosen && (checkpoints ?? resume ?? disk) === undefined)
    return yield* new Choice(model, scenario, options, choice).running();
  const only = new Attempt(model, scenario, options, choice);
  yield* only.running();
  return yield* endAlone(only);
}

class Choice {
  readonly #model: Model;
  readonly #scenario: Scenario;
  readonly #options: ExploreOptions;
  readonly #choice: ChoiceOptions;
  readonly #first: Attempt;
  /** The results of the other searches. */
  readonly #found: Exploration[] = [];
  readonly #refusals = new Refusals();
  readonly #claims: readonly Claim[];
  /** The time that is left for other searches. */
  #patience: number;
  #seed = 0;
  #hasTriedEpochs = false;
  #hasTriedLowestBounds = false;
  /** The greatest limit with which a graph with relative epochs was built. */
  #limitOfGraph = 0;
  readonly #drift: DriftSearch;

  constructor(model: Model, scenario: Scenario, options: ExploreOptions, choice: ChoiceOptions) {
    this.#model = model;
    this.#scenario = scenario;
    this.#options = options;
    this.#choice = choice;
    this.#first = new Attempt(model, scenario, options, choice);
    if (this.#hasLowLimit) this.#first.shortenWalks();
    this.#drift = new DriftSearch(model, scenario, this.#refusals);
    this.#claims = selectedClaims(model, options.claims);
    this.#patience = choice.patience ?? (options.maxStates === undefined ? 180_000 : Number.POSITIVE_INFINITY);
  }

  *running(): Generator<Progress, Decision> {
    return this.#refusals.explain(yield* this.#runningStages());
  }

  /** The stages in their order. A stage that returns a decision is the last one. */
  *#runningStages(): Generator<Progress, Decision> {
    const onDiagrams = yield* this.#tryingDiagramsBriefly();
    if (onDiagrams !== null) return onDiagrams;
    const small = yield* this.#searchingUntilMany();
    if (small !== null) return small;
    const hadRival = this.#isFirstAlive;
    const counted = yield* this.#tryingOthersEarly();
    if (counted !== null) return counted;
    yield* this.#continuingFirst();
    if (this.#first.result !== null && !this.#isAtLimit) return yield* this.#concluding();
    yield* this.#tryingOthersLate(hadRival);
    const bounded = yield* this.#searchingWithinGrowth();
    yield* this.#refutingWithFewMessages(bounded.holding ?? []);
    return yield* this.#concludingWithin(bounded);
  }

  /** After the first levels, gives diagrams a short turn where they mostly end in it; `null` unless they have. */
  *#tryingDiagramsBriefly(): Generator<Progress, Decision | null> {
    const many = this.#manyStates;
    yield* this.#runningFirstTo(this.#scenario.nodes > 3 ? many : Math.min(many, statesOfFirstLevels));
    const { result, growing, progress } = this.#first;
    const way = chooseGlance(this.#model, this.#claims, this.#scenario, progress, this.#isCounting);
    if (result !== null || growing !== null || way === null || this.#patience <= 0) return null;
    const attempt = this.#begin(this.#model, way);
    try {
      yield* this.#forwardingProgress(attempt.running(() => attempt.milliseconds > (this.#choice.grace ?? 1_000)));
    } catch (error) {
      if (!isRefusal(error)) throw error;
    }
    if (attempt.result === null || !isFinished(attempt.result)) return null;
    this.#found.push(attempt.result);
    return way.rounds === true ? yield* this.#concluding() : attempt.result;
  }

  /** Goes on breadth first until there are many states; `null` if other searches are needed then. */
  *#searchingUntilMany(): Generator<Progress, Decision | null> {
    const first = this.#first;
    yield* this.#runningFirstTo(this.#manyStates);
    if (first.result !== null && !this.#isAtLimit) return yield* endAlone(first);
    yield* this.#lookingForGrowth();
    return null;
  }

  /** Tries the searches that may be faster than the first; `null` unless diagrams by levels have replaced it. */
  *#tryingOthersEarly(): Generator<Progress, Decision | null> {
    const first = this.#first;
    const { nodes, timing } = this.#scenario;
    // A first search with a low limit ends soon, and diagrams come after it anyway.
    const endsSoon = this.#isFirstAlive && this.#hasLowLimit;
    if (this.#hasRunsForSets && !this.#isCounting && !endsSoon) yield* this.#decidingRuns();
    // Open claims about infinite runs need the first search anyway.
    const needsFirst = this.#open.some(isLiveness) && first.growing === null;
    if (first.result !== null || needsFirst) return null;
    const suitsLevels = nodes > 3 ? this.#isCounting : timing === "asynchronous";
    if (first.growing === null && suitsLevels) {
      const found = yield* this.#counting();
      const isFurther = found !== null && found.stopped !== "interrupted" && found.states > usualMostStates;
      if (found !== null && (isFinished(found) || isFurther)) return found;
    }
    if (!this.#isCounting) yield* this.#tryingOthers(fewWalks, nodes > 3);
    return null;
  }

  /** Lets the first search go on while claims are open, until it ends or is hopeless. */
  *#continuingFirst(): Generator<Progress, void> {
    const first = this.#first;
    if (this.#isFirstOutdone) return;
    if (!this.#isOver) yield* first.running(() => this.#isHopeless(first) && !this.#isInterrupted);
    if (first.result !== null && !isFinished(first.result)) yield* this.#lookingForGrowth();
  }

  /** After a limit that only ends one search, no search is given up for what grows. It only needs a bound. */
  #lookingForGrowth(): Generator<Progress, void> {
    return this.#isAtLimit && isBrief(this.#choice) ? this.#first.lookForBound() : this.#first.lookForGrowth();
  }

  /**
   * Gives the slower searches their turn, since the first one has not ended.
   *
   * @param hadRival - whether the first search could still end when the others were tried early
   */
  *#tryingOthersLate(hadRival: boolean): Generator<Progress, void> {
    if (this.#isCounting) return;
    if (hadRival || !this.#hasRunsForSets) yield* this.#decidingRuns();
    const walks = (this.#first.growing === null ? 10 : 3) * fewWalks;
    yield* this.#tryingOthers(walks, true);
  }

  /** If something grows without end, searches within a bound on it. */
  *#searchingWithinGrowth(): Generator<Progress, WithinGrowth> {
    const growth = this.#first.growing?.growth ?? null;
    const { statesUntilFailover = 0 } = this.#choice;
    const mayEnd = growth !== null || statesUntilFailover > (this.#options.maxStates ?? usualMostStates);
    if (!mayEnd || this.#isOver || this.#options.toTheEnd === true) return { found: [] };
    // Bounds can only show a run, and rarely one that a whole graph with merged gaps has missed.
    const isInVain = isBrief(this.#choice) && this.#drift.wholeSize !== null && this.#open.every(isLiveness);
    if (isInVain) return { found: [] };
    const options = { ...(this.#isOnlyDriftLeft && { maxStates: mostStatesForAProbe }), ...this.#shared };
    // A claim holds within bounds only if its witness is reached within them, so it must be looked for again.
    const model = this.#select(this.#open, statesUntilFailover > 0);
    const search = searchWithinGrowth(model, this.#scenario, growth, options, this.#choice);
    const { holding = [], ...bounded } = yield* this.#forwardingProgress(search);
    this.#found.push(...bounded.found);
    const isSeenOnlyBeyond = ({ notTested }: Verdict): boolean =>
      notTested !== undefined && "witness" in notTested && this.#isSeen(notTested.witness);
    return { ...bounded, holding: holding.filter((verdict) => !isSeenOnlyBeyond(verdict)) };
  }

  /** The last search, for the claims about states and steps that would otherwise stay undecided. */
  *#refutingWithFewMessages(holding: readonly Verdict[]): Generator<Progress, void> {
    const open = this.#open
      .filter((claim) => !isLiveness(claim) && claim.kind !== "sometimes")
      .filter(({ name }) => !holding.some(({ claim }) => claim === name));
    if (!this.#mayRefute || open.length === 0) return;
    const search = refuteWithFewMessages(this.#selectWithoutWitnesses(open), this.#scenario, this.#shared);
    this.#found.push(...(yield* this.#forwardingProgress(search)));
  }

  /** Combines all verdicts. A claim that is still open gets the verdict that it has within bounds, if any. */
  *#concludingWithin({ covered, holding = [] }: WithinGrowth): Generator<Progress, Decision> {
    const decision = yield* this.#concluding();
    if (isFinished(decision) || covered === undefined) return decision;
    const verdicts = decision.verdicts.map((own) =>
      own.verdict === "undecided" ? (holding.find(({ claim }) => claim === own.claim) ?? own) : own,
    );
    return { ...decision, covered, verdicts: markAgain(this.#model, this.#claims, decision, verdicts) };
  }

  /** Runs the first search until it has so many states, or something grows without end. */
  #runningFirstTo(states: number): Generator<Progress, void> {
    const first = this.#first;
    return first.running(() => (first.progress.states >= states || first.growing !== null) && !this.#isInterrupted);
  }

  /** Whether there are claims about infinite runs that diagrams can decide. */
  get #hasRunsForSets(): boolean {
    const { timing, bounds } = this.#scenario;
    return timing === "timely" && this.#claims.some(isForSets) && !("inflight" in bounds);
  }

  /** The number of states from which other searches are tried. */
  get #manyStates(): number {
    return this.#choice.from ?? (this.#hasRunsForSets ? manyStatesInAGraph : countManyStates(this.#scenario));
  }

  /** Whether the number of all states is wanted, and not only the verdicts. */
  get #isCounting(): boolean {
    return this.#options.toTheEnd === true || this.#claims.length === 0;
  }

  /** Whether to give up a search because it has no end. A limit of the caller is the end instead. */
  #isHopeless({ growing, milliseconds }: Attempt): boolean {
    const { maxStates, toTheEnd } = this.#options;
    const isLimited = maxStates !== undefined && this.#choice.goesOnAtLimit !== true;
    // A graph that reaches its low limit is searched for loops, and one that is given up is not.
    const isGraph = this.#hasLowLimit && this.#open.some(isLiveness);
    const hasHadTime = milliseconds > (isGraph ? 3 : 1) * timeDespiteGrowth || this.#isOnlyDriftLeft;
    return growing !== null && hasHadTime && !isLimited && toTheEnd !== true;
  }

  /** Claims about infinite runs on diagrams. A graph has shorter traces and says how soon a leader stays, if it fits. */
  *#decidingRuns(): Generator<Progress, void> {
    const { maxStates = mostStatesForAProbe } = this.#options;
    // A small graph ends at once, also where epochs rise without a tick and no round would.
    const small = isBrief(this.#choice) ? maxStates : Math.min(maxStates, mostStatesForAProbe);
    if (!this.#isFirstAlive) yield* this.#buildingGraphs(small);
    if (this.#drifts && (this.#drift.wholeSize !== null || this.#model.epochs?.saturation === undefined)) return;
    const claims = this.#open.filter(isForSets);
    const effort = { ...this.#choice, patience: this.#patience, hasRival: this.#isFirstAlive };
    const found = yield* this.#forwardingProgress(
      decideInSets(this.#model, claims, this.#scenario, this.#shared, effort, this.#refusals),
    );
    const isLarge = found !== null && (found.states > mostGraphStates || found.saturation !== undefined);
    const isPlain = found?.verdicts.every(({ verdict }) => verdict === "holds") && this.#options.staysAfter !== true;
    if (found === null || !(isLarge || isPlain || this.#first.result !== null)) return;
    // Merged gaps leave a claim open that another search may refute.
    const verdicts = found.verdicts.filter(({ verdict }) => verdict !== "undecided" || found.saturation === undefined);
    this.#found.push({ ...found, verdicts });
    // Then there is likely a loop, which is worth a larger graph than a low limit allows.
    const { statesUntilFailover = 0 } = this.#choice;
    if (this.#hasLowLimit && verdicts.length < found.verdicts.length)
      yield* this.#mergingGaps(statesUntilFailover / 10);
  }

  /** Claims about infinite runs on graphs for all epochs: first with their differences, then with merged gaps. */
  *#buildingGraphs(maxStates: number): Generator<Progress, void> {
    if (maxStates > this.#limitOfGraph && !this.#drifts) {
      this.#limitOfGraph = maxStates;
      yield* this.#decidingInAllEpochs("relative epochs", this.#open.filter(isLiveness), { maxStates });
    }
    yield* this.#mergingGaps(Math.min(maxStates, this.#options.maxStates ?? mostStatesWithMergedGaps));
  }

  *#mergingGaps(maxStates: number): Generator<Progress, void> {
    if (this.#isOver || this.#patience <= 0) return;
    const merging = this.#drift.running(this.#open.filter(isLiveness), { ...this.#shared, maxStates });
    const found = yield* this.#forwardingProgress(merging);
    if (found !== null) this.#found.push(found);
  }

  /** Diagrams by levels for all claims; `null` if they are refused. */
  *#counting(): Generator<Progress, Exploration | null> {
    try {
      return yield* this.#trying(this.#model, { strategy: "diagrams" });
    } catch (error) {
      if (isRefusal(error)) return null;
      throw error;
    }
  }

  /** @param isLarge - whether to try diagrams and symmetry */
  *#tryingOthers(walks: number, isLarge: boolean): Generator<Progress, void> {
    const { nodes, bounds } = this.#scenario;
    const symmetry = asymmetryOf(this.#model, this.#scenario) === null;
    const orbit = symmetry ? Array.from({ length: nodes }, (_, i) => i + 1).reduce((all, i) => all * i) : 1;
    const { maxStates = 5_000_000 } = this.#options;
    yield* this.#walking(fewWalks);
    const rounds = bounds["inflight"] === undefined && bounds["depth"] === undefined;
    const inSets = {
      strategy: "diagrams",
      rounds,
      symmetry: symmetry && rounds && hazards(this.#scenario).length > 0,
    } as const;
    const finite = (): readonly Claim[] => this.#open.filter((claim) => !isLiveness(claim));
    const having = (name?: string): readonly Claim[] => finite().filter(({ history }) => history?.name === name);
    // A bound on epochs refuses these at once. Without one, no other search may end.
    if (!this.#hasTriedEpochs) {
      this.#hasTriedEpochs = true;
      if (nodes > 3 && rounds) yield* this.#decidingInAllEpochs("lowered rounds", having(), inSets, 1);
      yield* this.#decidingInAllEpochs("relative epochs", finite(), { symmetry, maxStates });
      yield* this.#buildingGraphs(maxStates);
    }
    if (walks > fewWalks) yield* this.#walking(walks - fewWalks);
    if (!isLarge || this.#first.growing !== null) return;
    if (nodes > 3 && rounds) yield* this.#refutingInLowestBounds(finite(), inSets);
    // Diagrams have a set for each value of the history variables, so each of these gets a search of its own.
    for (const name of new Set([undefined, ...finite().map(({ history }) => history?.name)])) {
      if (!this.#isKnownToExceedLimit(name)) yield* this.#deciding(having(name), inSets);
    }
    if (symmetry && !this.#isFirstOutdone) yield* this.#deciding(finite(), { symmetry, maxStates }, orbit);
  }

  *#refutingInLowestBounds(some: readonly Claim[], inSets: ExploreOptions): Generator<Progress, void> {
    if (this.#hasTriedLowestBounds || !this.#mayRefute) return;
    this.#hasTriedLowestBounds = true;
    const options = { ...this.#shared, ...inSets };
    const effort = { ...this.#choice, patience: this.#patience / 4 };
    const search = refuteInLowestBounds(this.#selectWithoutWitnesses(some), this.#scenario, options, effort);
    this.#found.push(...(yield* this.#forwardingProgress(search)));
  }

  *#walking(walks: number): Generator<Progress, void> {
    const open = (): readonly Claim[] => this.#open.filter((claim) => !isLiveness(claim));
    if (this.#isOver || open().length === 0 || this.#choice.hasWalks === false) return;
    const steps = countWalkSteps(this.#scenario);
    const options = { strategy: "walk", aimed: true, walks, steps, seed: ++this.#seed } as const;
    const attempt = this.#begin(this.#select(open()), options);
    yield* this.#forwardingProgress(attempt.running());
    const result = attempt.result!;
    this.#found.push(result);
    const trace = this.#seed === 1 ? this.#first.growing?.trace?.() : undefined;
    if (trace !== undefined)
      this.#found.push({ ...result, verdicts: replayRuns(this.#model, result, open(), [{ trace }]) });
  }

  /** Searches for those claims that allow a shortcut. One of its states may stand for infinitely many. */
  *#decidingInAllEpochs(
    shortcut: Shortcut,
    some: readonly Claim[],
    options: ExploreOptions,
    weight = Number.POSITIVE_INFINITY,
  ): Generator<Progress, void> {
    const allowed = allowShortcut(shortcut, this.#model, this.#scenario, some);
    if (allowed !== null) yield* this.#deciding(allowed.claims, { ...options, ...allowed.options }, weight);
  }

  /** Searches for some claims. What symmetry refuses goes on without that. */
  *#deciding(some: readonly Claim[], options: ExploreOptions, weight = 1): Generator<Progress, void> {
    const asymmetric: Claim[] = [];
    yield* this.#refusals.searching(
      some,
      (claims) => this.#trying(this.#select(claims), options, weight),
      ({ code }, refused) => asymmetric.push(...(code.startsWith("symmetry") ? refused : [])),
    );
    const isOtherSearch =
      options.symmetry === true && (options.relativeEpochs === true || options.strategy !== undefined);
    const open = this.#open.filter((claim) => asymmetric.includes(claim));
    if (isOtherSearch) yield* this.#deciding(open, { ...options, symmetry: false }, weight);
  }

  /**
   * Runs a search while it is worth it, with more and more walks in between.
   *
   * @param weight - the number of states that each of its states stands for
   * @returns null if it was not begun
   */
  *#trying(model: Model, options: ExploreOptions, weight = 1): Generator<Progress, Exploration | null> {
    if (this.#isOver || this.#patience <= 0) return null;
    const first = this.#first;
    const attempt = this.#begin(model, options);
    const rate = this.#isFirstAlive ? first.progress.states / Math.max(1, first.milliseconds) : 0;
    const isSelection = model !== this.#model;
    const isSlow = (): boolean => {
      const { milliseconds, progress } = attempt;
      const isBehind = progress.states * weight < Math.min(rate * milliseconds, usualMostStates);
      if (isBehind && milliseconds > (this.#choice.grace ?? 1_000)) return true;
      return isSelection && (milliseconds > this.#patience || this.#isHopeless(attempt));
    };
    const isWanted = (): boolean => !this.#isOver && model.claims.some(({ name }) => !this.#isDecided(name));
    try {
      for (let times = 1; attempt.result === null && !isSlow() && (!isSelection || isWanted()); times *= 4) {
        yield* this.#forwardingProgress(
          attempt.running(() => isSlow() || attempt.milliseconds > times * timeBeforeMoreWalks),
        );
        if (attempt.result === null && !isSlow() && isSelection) yield* this.#walking(2 * fewWalks);
      }
      this.#found.push(this.#refusals.dropWithheld(yield* this.#forwardingProgress(attempt.ending())));
      return attempt.result;
    } finally {
      this.#patience -= attempt.milliseconds;
    }
  }

  #begin(model: Model, options: ExploreOptions): Attempt {
    const { claims } = this.#options;
    const named = model === this.#model && claims !== undefined ? { claims } : {};
    return new Attempt(model, this.#scenario, { ...this.#shared, ...named, ...options }, this.#choice);
  }

  /** The options that every other search has. */
  get #shared(): ExploreOptions {
    const { crew: _, claims: __, ...shared } = this.#options;
    return shared;
  }

  /** The model with only these claims. A witness that was seen is left out: it may read what the search refuses. */
  #select(some: readonly Claim[], keepsWitnesses = false): Model {
    const claims = some.map((claim) => {
      const { witness, ...rest } = { ...claim, relativeEpochs: isMarked(claim, this.#claims) };
      return witness === undefined || (!keepsWitnesses && this.#isSeen(witness.name)) ? rest : { ...rest, witness };
    });
    return withOnly(this.#model, claims);
  }

  /** The same for a search that only looks for counterexamples. */
  #selectWithoutWitnesses(some: readonly Claim[]): Model {
    const claims = this.#select(some).claims.map(({ witness: _, ...claim }) => claim);
    return withOnly(this.#model, claims);
  }

  /** Yields the progress of another search with the violations and the growth of the first. */
  *#forwardingProgress<R>(search: Generator<Progress, R>): Generator<Progress, R> {
    const {
      progress: { violations },
      growing,
    } = this.#first;
    for (;;) {
      const next = search.next();
      if (next.done === true) return next.value;
      const { violations: _, endless: __, ...progress } = next.value;
      yield { ...progress, ...(violations && { violations }), ...(growing && { endless: growing.growth }) };
    }
  }

  *#concluding(): Generator<Progress, Decision> {
    const isOver = this.#isOver && !this.#isInterrupted;
    const isGivenUp = this.#first.result === null;
    const first = yield* this.#first.ending();
    if (isFinished(first)) return first;
    const verdicts = markAgain(this.#model, this.#claims, first, combineVerdicts(first, this.#found));
    const isHelped =
      verdicts.some(({ decidedBy = "breadth" }) => decidedBy !== "breadth") ||
      this.#found.some(({ exhaustive }) => exhaustive);
    const isLeaderless = this.#found.some(({ leaderless }) => leaderless);
    const combined = isHelped ? { verdicts, ...(isLeaderless && { leaderless: true as const }) } : {};
    const unfinished = { ...first, ...combined };
    if (this.#isInterrupted) {
      const furthest = this.#found.reduce((best, one) => (one.states > best.states ? one : best), first);
      const growth = this.#first.growing?.growth;
      return {
        ...furthest,
        ...(growth && { growth }),
        verdicts: unfinished.verdicts,
        stopped: "interrupted",
        exhaustive: false,
      };
    }
    const whole = this.#found.findLast(({ stopped }) => stopped === null);
    if (!isOver && (whole === undefined || this.#claims.length > 0)) {
      const growth = this.#first.growing?.growth;
      const stopped = isGivenUp ? "states" : first.stopped;
      return { ...unfinished, stopped, ...(growth && { growth }) };
    }
    if (this.#open.length > 0) return { ...unfinished, stopped: "violated" };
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

  #isSeen(witness: string): boolean {
    return this.#listVerdicts(witness).includes("holds");
  }

  #isDecided(name: string): boolean {
    return this.#listVerdicts(name).length > 0;
  }

  /** The claims of which further searches may learn more. */
  get #open(): readonly Claim[] {
    return this.#claims.filter(({ name }) => !this.#isDecided(name));
  }

  /** Whether searches within narrower bounds may look for counterexamples. */
  get #mayRefute(): boolean {
    return this.#choice.hasWalks !== false && !this.#isCounting && this.#patience > 0 && !this.#isOver;
  }

  /** Whether each search ends soon, so that none must be given up for what grows. */
  get #hasLowLimit(): boolean {
    return isBrief(this.#choice) && this.#options.maxStates !== undefined;
  }

  /** Whether a search with only this history variable has the states of the first, which exceed the caller's limit. */
  #isKnownToExceedLimit(history: string | undefined): boolean {
    // A few states cost nothing, and a round may see them all before it looks at the limit.
    if ((this.#options.maxStates ?? usualMostStates) < statesOfFirstLevels) return false;
    const isTooLarge =
      this.#isFirstOutdone || (this.#first.result !== null && this.#isAtGivenLimit(this.#first.result));
    return isTooLarge && this.#claims.every((claim) => claim.history === undefined || claim.history.name === history);
  }

  /**
   * Whether a search with relative epochs has reached the low limit for all open claims. The first search has more
   * states, so it would reach that limit, too, and see less.
   */
  get #isFirstOutdone(): boolean {
    const open = this.#open;
    const isFurther = (search: Exploration): boolean =>
      search.relativeEpochs &&
      search.strategy === "breadth" &&
      this.#isAtGivenLimit(search) &&
      open.every(({ name }) => search.verdicts.some(({ claim }) => claim === name));
    return this.#hasLowLimit && open.length > 0 && this.#found.some(isFurther);
  }

  #isAtGivenLimit({ stopped }: Exploration): boolean {
    if (stopped !== "states" && stopped !== "cells") return false;
    return this.#options[stopped === "states" ? "maxStates" : "maxCells"] !== undefined;
  }

  /** Whether epochs seem to drift apart. This only ends searches, and decides no claim. */
  get #drifts(): boolean {
    const { hasLoop, wholeSize } = this.#drift;
    if (hasLoop || wholeSize === null || !this.#hasLowLimit) return hasLoop;
    // With little effort, it is sign enough that most states differ only in wide gaps.
    return this.#found.some(
      ({ relativeEpochs, stopped, states }) => relativeEpochs && stopped && states > 2 * wholeSize,
    );
  }

  /** Whether only claims about infinite runs are open, and their graph has no end. */
  get #isOnlyDriftLeft(): boolean {
    return this.#drifts && this.#open.every(isLiveness);
  }

  /** Whether the first search may still end with all states. */
  get #isFirstAlive(): boolean {
    return this.#first.result === null && this.#first.growing === null && !this.#isFirstOutdone;
  }

  get #isInterrupted(): boolean {
    return this.#options.signal?.aborted === true;
  }

  /** Whether the first search has ended at a limit after which others are tried. */
  get #isAtLimit(): boolean {
    const { result } = this.#first;
    if (result?.stopped !== "states" && result?.stopped !== "cells") return false;
    return this.#choice.goesOnAtLimit === true || !this.#isAtGivenLimit(result);
  }

  /** Whether no search is needed any more. */
  get #isOver(): boolean {
    const isStopped = this.#found.some(({ stopped }) => stopped === "violated");
    const areAllDecided = this.#claims.length > 0 && this.#open.length === 0;
    return this.#isInterrupted || isStopped || (areAllDecided && this.#options.toTheEnd !== true);
  }
}
