/** One question to the planner, and what its searches have found so far. */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { exploreKeys } from "../explore/input.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { isMarked } from "../reduction/epochs/allowed.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { selectedClaims, type VerdictName } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { Attempt, withOnly } from "./attempt.ts";
import {
  type ChoiceOptions,
  type DecideOptions,
  hasLowLimit,
  usualPatience,
  usualStatesOfACell,
} from "./choice-options.ts";
import type { Decision } from "./decision.ts";
import { createFacts, type Facts, hasMoreStates } from "./facts.ts";
import { type OpenFault, openFault } from "./harder.ts";
import { isFinished } from "./judge.ts";
import { Refusals } from "./refusals.ts";

type Bounds = Scenario["bounds"];

/** What the searches of a stage may conclude: only what a run shows, also that a claim holds within bounds, or anything. */
export type Conclusion = "runs" | "bounds" | "anything";

/** Runs the searches of the plan for another question, and of its guards only that of `testsBounds`. Yields progress. */
export type Ask = (
  model: Model,
  scenario: Scenario,
  options: DecideOptions,
  choice: ChoiceOptions,
) => Generator<Progress, Decision>;

/** One step of the plan. */
export interface Stage {
  applies(inquiry: Inquiry): boolean;
  run(inquiry: Inquiry): Iterable<Progress>;
  /** Whether it gets another turn if the plan lists it again. By default it has only one. */
  comesAgain?(inquiry: Inquiry): boolean;
}

/** The widest bounds of the checker's choice within which a search has ended, and what holds within them. */
interface Coverage {
  readonly bounds: Bounds;
  readonly states: number;
  readonly holding: readonly Verdict[];
}

/** The state that the stages of one decision share. */
export class Inquiry {
  /** It is replaced if a test refutes its declaration of epochs. */
  model: Model;
  readonly scenario: Scenario;
  readonly asked: DecideOptions;
  /** The options of the first search. */
  readonly options: ExploreOptions;
  readonly choice: ChoiceOptions & { readonly facts: Facts };
  readonly claims: readonly Claim[];
  readonly ask: Ask;
  /** The search for all claims, which other searches interrupt. */
  readonly first: Attempt;
  /** The results of the other searches. */
  readonly found: Exploration[] = [];
  readonly refusals: Refusals = new Refusals();
  /** The names of the claims that the graph in all epochs has decided. */
  readonly decidedInAllEpochs: Set<string> = new Set();
  /** Set once the searches are over. Guards then change it. */
  decision: Decision | null = null;
  mayConclude: Conclusion = "anything";
  /** The work that is left for shortcuts. */
  patience: number;
  isFirstGivenUp = false;
  /** Set once a graph with merged gaps has shown that epochs drift apart. This only ends searches, and decides no claim. */
  drifts = false;
  /** Set once such a graph has all its states. */
  hasWholeGraph = false;
  /** The bounds of the next search within bounds, beside those of the scenario. */
  nextBounds: Bounds = {};
  coverage: Coverage | null = null;
  /** Whether a leader can be replaced within the bounds of the coverage. Only then does it give verdicts. */
  isCoverageEnough = false;

  constructor(model: Model, scenario: Scenario, asked: DecideOptions, ask: Ask) {
    this.model = model;
    this.scenario = scenario;
    this.asked = asked;
    // The searches would report an unknown option again, as one of `explore`.
    const { testsBounds: _, triesRequests: __, triesLongPause: ___, choice = {}, ...rest } = asked;
    this.options = Object.fromEntries(Object.entries(rest).filter(([key]) => exploreKeys.includes(key)));
    this.choice = { ...choice, facts: choice.facts ?? createFacts() };
    this.claims = selectedClaims(model, asked.claims);
    this.ask = ask;
    this.first = new Attempt(model, scenario, this.options, this.choice);
    this.patience = choice.patience ?? (asked.maxStates === undefined ? usualPatience : Number.POSITIVE_INFINITY);
  }

  /** A further search for some claims. It runs only when it is asked to. */
  begin(claims: readonly Claim[], way: ExploreOptions, bounds: Bounds = {}): Attempt {
    // The counts of a search within further bounds are reported only if these have cut nothing.
    const countsAll = Object.keys(bounds).length === 0;
    return new Attempt(this.#select(claims), this.narrow(bounds), { ...this.shared, ...way, countsAll }, this.choice);
  }

  /**
   * Keeps as much of a result as the running stage may conclude.
   *
   * @param bounds - those that the search had beside the bounds of the scenario
   */
  keep(result: Exploration, bounds: Bounds = {}): void {
    const { scenario, mayConclude } = this;
    const isNarrow = Object.keys(bounds).length > 0;
    const isWhole = mayConclude !== "runs" && (result.exhaustive || !isNarrow);
    const source: Partial<Verdict> = isNarrow || mayConclude === "bounds" ? { decidedBy: "bounded" } : {};
    const verdicts = result.verdicts.map((one) => ({ ...one, ...source, ...(isNarrow && !isWhole && { bounds }) }));
    if (isWhole) {
      this.found.push({ ...result, scenario, verdicts });
      return;
    }
    const stopped = result.stopped === "violated" ? "violated" : "states";
    this.found.push({ ...result, scenario, verdicts: verdicts.filter(isReached), stopped, exhaustive: false });
    if (mayConclude === "runs" || result.stopped !== null) return;
    // Bounds cannot show that something holds in all infinite runs.
    const holding = verdicts.filter(({ verdict, liveness }) => verdict === "holds within bounds" && !liveness);
    this.coverage = { bounds, states: result.states, holding };
  }

  /** The scenario with further bounds. */
  narrow(bounds: Bounds): Scenario {
    return { ...this.scenario, bounds: { ...this.scenario.bounds, ...bounds } };
  }

  /** The options that every further search has. */
  get shared(): ExploreOptions {
    const { crew: _, claims: __, ...shared } = this.options;
    return shared;
  }

  /** The claims of which further searches may learn more. */
  get open(): readonly Claim[] {
    return this.claims.filter(({ name }) => this.#listVerdicts(name).length === 0);
  }

  /** The open claims about states and steps. */
  get finite(): readonly Claim[] {
    return this.open.filter((claim) => !isLiveness(claim));
  }

  /** The open claims about infinite runs. */
  get infinite(): readonly Claim[] {
    return this.open.filter(isLiveness);
  }

  /** What is known now. Until the searches are over, an open claim has no verdict. */
  get verdictsSoFar(): readonly Verdict[] {
    if (this.decision !== null) return this.decision.verdicts;
    const found = [this.first.result, ...this.found].flatMap((search) => search?.verdicts ?? []);
    const earned = (this.isCoverageEnough && this.coverage?.holding) || [];
    const known = [...found, ...earned].filter(({ verdict }) => verdict !== "undecided");
    return this.claims.flatMap(({ name }) => known.find(({ claim }) => claim === name) ?? []);
  }

  isSeen(witness: string): boolean {
    return this.#listVerdicts(witness).includes("holds");
  }

  /** Whether the number of all states is wanted, and not only the verdicts. */
  get isCounting(): boolean {
    return this.options.toTheEnd === true || this.claims.length === 0;
  }

  get hasLowLimit(): boolean {
    return hasLowLimit(this.options, this.choice);
  }

  /** Whether the first search may still end with all states. */
  get isFirstAlive(): boolean {
    return !this.isFirstOver && this.first.growing === null && !this.isFirstOutdone;
  }

  /** Whether the first search is known to reach its low limit. */
  get isFirstTooLarge(): boolean {
    return this.hasLowLimit && hasMoreStates(this.choice.facts, this.scenario, this.options.maxStates!);
  }

  get isFirstOver(): boolean {
    return this.first.result !== null || this.isFirstGivenUp;
  }

  /**
   * Whether a search with relative epochs has reached the low limit for all open claims. The first search has more
   * states, so it would reach that limit, too, and see less.
   */
  get isFirstOutdone(): boolean {
    const { open } = this;
    const isFurther = (search: Exploration): boolean =>
      search.relativeEpochs &&
      search.strategy === "breadth" &&
      this.isAtGivenLimit(search) &&
      open.every(({ name }) => search.verdicts.some(({ claim }) => claim === name));
    return this.hasLowLimit && open.length > 0 && this.found.some(isFurther);
  }

  isAtGivenLimit({ stopped }: Exploration): boolean {
    if (stopped !== "states" && stopped !== "cells") return false;
    return this.options[stopped === "states" ? "maxStates" : "maxCells"] !== undefined;
  }

  /** Whether a limit of the caller has ended all searches. */
  isAtOwnLimit(decision: Decision): boolean {
    return !isFinished(decision) && this.options.maxStates !== undefined && this.choice.goesOnAtLimit !== true;
  }

  /** The limit of a search in another scenario: that of a cell of the matrix, in every command. */
  get statesOfAFurtherSearch(): number {
    const { maxStates = usualStatesOfACell } = this.options;
    return this.choice.goesOnAtLimit === true ? maxStates : Math.min(maxStates, usualStatesOfACell);
  }

  /** The fault whose other lengths are tried. */
  get fault(): OpenFault | undefined {
    const { missedTicks } = this.scenario;
    const { fault, triesLongPause } = this.asked;
    return triesLongPause === true && missedTicks > 0 ? openFault("missedTicks", missedTicks) : fault;
  }

  get isInterrupted(): boolean {
    return this.options.signal?.aborted === true;
  }

  get hasWorstAnswer(): boolean {
    const { worst } = this.asked;
    if (worst === undefined) return false;
    const merged = this.decision?.verdicts.find(({ claim }) => claim === worst)?.verdict;
    return merged === "violated" || this.#listVerdicts(worst).includes("violated");
  }

  /** Whether no search is needed any more. */
  get isOver(): boolean {
    const isStopped = this.found.some(({ stopped }) => stopped === "violated");
    return this.isInterrupted || isStopped || this.hasWorstAnswer || (!this.isCounting && this.open.length === 0);
  }

  /**
   * The model with only these claims. A witness that was seen is left out, since it may read what the search refuses.
   * But a claim holds within bounds only if its witness is reached within them.
   */
  #select(some: readonly Claim[]): Model {
    const keepsWitnesses = this.mayConclude === "bounds" && (this.choice.statesUntilFailover ?? 0) > 0;
    const claims = some.map((claim) => {
      const { witness, ...rest } = { ...claim, relativeEpochs: isMarked(claim, this.claims) };
      return witness === undefined || (!keepsWitnesses && this.isSeen(witness.name)) ? rest : { ...rest, witness };
    });
    return withOnly(this.model, claims);
  }

  /** The verdicts on a claim that no further search can change. */
  #listVerdicts(name: string): readonly VerdictName[] {
    const { result, progress } = this.first;
    if (progress.violations?.some(({ claim }) => claim === name)) return ["violated"];
    return [...this.found, ...(result === null ? [] : [result])].flatMap(({ verdicts, stopped }) =>
      verdicts.flatMap(({ claim, verdict }) =>
        claim === name && (verdict !== "undecided" || !stopped) ? verdict : [],
      ),
    );
  }
}

/** Whether a verdict rests on a run, which no bound can take back. */
function isReached({ kind, verdict }: Verdict): boolean {
  return verdict === (kind === "sometimes" ? "holds" : "violated");
}
