/** Searches a model that has too many states within bounds on what grows, and raises them while that is quick. */

import { isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { mostStatesInSets } from "../explore/diagrams.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { nameBound } from "../semantics/measures.ts";
import { calmScenario, type Scenario } from "../semantics/scenario.ts";
import type { Growth } from "../state-space/growth.ts";
import { type Progress, usualMostStates } from "../state-space/limits.ts";
import { canonical } from "../util/canonical-json.ts";
import { Attempt, isRefusal, withOnly } from "./attempt.ts";
import { type ChoiceOptions, isBrief, statesPerMillisecond } from "./choice-options.ts";
import type { Decision } from "./decision.ts";
import { raiseBounds } from "./failover.ts";
import { isFinished } from "./judge.ts";
import { findReplacement, isReplacedWithin } from "./replacement.ts";

/** The states for all these searches together, unless the caller gives a limit. */
const usualStates = 3_000_000;

/** The milliseconds for all these searches together. */
const mostTime = 10_000;

/** The most things that are bounded. */
const mostBounds = 4;

/** A new state of a single process takes about as long as this many global states. */
const statesPerCell = 50;

/** A search and the walks that test its bounds count as at least this many states. */
const leastCost = 200_000;

/** The limit of the first search for a replaced leader. */
const fewStatesForAFailover = 400_000;

/** The bounds are raised at most this often to let a leader be replaced. */
const mostRaises = 20;

/** One more message in flight gives about this many times the states. A search that would not end is not begun. */
const growthPerMessage = 8;

const inRounds = { strategy: "diagrams", rounds: true } as const;

/** What the searches have found. */
export interface WithinGrowth extends Pick<Decision, "covered"> {
  /** Searches with only the verdicts that are true without the bounds. One that these have not cut is whole. */
  readonly found: readonly Exploration[];
  /** The verdicts on states and steps that hold within the covered bounds, if a leader can be replaced within them. */
  readonly holding?: readonly Verdict[];
}

/**
 * Searches with bounds that rise, until the claims are decided or the effort is spent. Yields progress.
 *
 * @param growth - what is known to grow; `null` if there are only too many states
 */
export function searchWithinGrowth(
  model: Model,
  scenario: Scenario,
  growth: Growth | null,
  options: ExploreOptions,
  choice: ChoiceOptions,
): Generator<Progress, WithinGrowth> {
  return new RisingBounds(model, scenario, options, choice).running(growth);
}

class RisingBounds {
  /** The model with the claims that are still open. */
  #model: Model;
  readonly #scenario: Scenario;
  readonly #options: ExploreOptions;
  readonly #choice: ChoiceOptions;
  readonly #found: Exploration[] = [];
  /** The bounds of the next search, beside those of the scenario. */
  #bounds: Scenario["bounds"] = {};
  #covered: Decision["covered"];
  #holding: readonly Verdict[] = [];
  /** Whether no further search is needed. */
  #isOver = false;

  constructor(model: Model, scenario: Scenario, options: ExploreOptions, choice: ChoiceOptions) {
    this.#model = model;
    this.#scenario = scenario;
    this.#options = options;
    this.#choice = choice;
  }

  *running(growth: Growth | null): Generator<Progress, WithinGrowth> {
    let next = growth ?? (yield* this.#findGrowth(this.#onSlowNetwork));
    // Something else may grow as well.
    while (next !== null && this.#addBound(next)) next = yield* this.#findGrowth();
    if (!this.#hasBounds)
      for (const bound of Object.keys(this.#model.bounds ?? {})) this.#addBound({ field: "", bound });
    if (this.#hasBounds) yield* this.#raisingWhileQuick();
    const isWideEnough = yield* this.#raisingUntilFailover();
    return {
      found: this.#found,
      ...(this.#covered && { covered: this.#covered }),
      ...(isWideEnough && { holding: this.#holding }),
    };
  }

  *#raisingWhileQuick(): Generator<Progress, void> {
    let mayUseSets = this.#scenario.nodes > 3 && this.#options.maxStates === undefined && this.#suitsRounds;
    let states = this.#options.maxStates ?? usualStates;
    let cells = this.#options.maxCells ?? Number.POSITIVE_INFINITY;
    let time = mostTime;
    while (!this.#isOver && states > 0 && cells > 0 && time > 0) {
      const attempt = yield* this.#searching(mayUseSets ? inRounds : { maxStates: states }, time);
      if (attempt === null) mayUseSets = false;
      else if (attempt.result!.stopped !== null) return;
      else {
        // The floor ends a long row of tiny searches.
        states -= Math.max(100, mayUseSets ? 0 : attempt.result!.states);
        cells -= attempt.result!.cells;
        time -= attempt.milliseconds;
      }
    }
  }

  /** Goes on with a far higher limit. Returns whether a leader can be replaced within the covered bounds. */
  *#raisingUntilFailover(): Generator<Progress, boolean> {
    let states = this.#choice.statesUntilFailover ?? 0;
    // Bounds cannot show that something holds in all infinite runs, and their graph would be too large.
    const finite = this.#model.claims.filter((claim) => !isLiveness(claim));
    if (states === 0 || this.#isOver || finite.every(({ kind }) => kind === "sometimes")) return false;
    this.#model = withOnly(this.#model, finite);
    const { parameters, signal, memory } = this.#options;
    const limits = { parameters, ...(signal && { signal }), ...(memory && { memory }) };
    const known = this.#hasBounds ? yield* findReplacement(this.#model, this.#scenario, limits) : null;
    if (this.#hasBounds && known === null) return false;
    const quick = { ...limits, maxStates: fewStatesForAFailover };
    if (yield* this.#isWideEnough(known, this.#covered?.bounds, quick)) return true;
    // The narrowest bounds that are known to be enough come first: a search within narrower ones may say nothing.
    const narrow = this.#bounds;
    const wide = yield* this.#widen(known, narrow, quick);
    if (wide !== null) {
      this.#bounds = wide;
      if ((yield* this.#searchingFar(states)) !== null) return this.#covered?.bounds === wide;
      this.#bounds = narrow;
      states /= 4;
    }
    const isTried = (): boolean => canonical(this.#bounds) === canonical(wide);
    while (!this.#isOver && states > 0 && !isTried()) states -= (yield* this.#searchingFar(states)) ?? states;
    if (this.#isOver) return false;
    if (yield* this.#isWideEnough(known, this.#covered?.bounds, { ...limits, maxStates: usualStates })) return true;
    return known !== null && wide !== null && (yield* this.#boundingMessages(known, wide, quick));
  }

  /**
   * The last resort, if bounds that let a leader be replaced leave too many states: a bound on the messages in flight is
   * added. It must let a leader be replaced, too. Returns whether such a search has ended.
   */
  *#boundingMessages(
    known: Exploration,
    wide: Scenario["bounds"],
    quick: ExploreOptions,
  ): Generator<Progress, boolean> {
    const { nodes, network, timing, bounds: given } = this.#scenario;
    // A run on another network says nothing about the number of messages that this one needs.
    const isComparable = known.scenario.network === network && known.scenario.timing === timing;
    if (!isComparable || "inflight" in given || "inflight" in wide) return false;
    let bounds = yield* this.#widen(known, { ...wide, inflight: nodes }, quick, ["inflight"]);
    let states = this.#choice.statesUntilFailover!;
    let hasEnded = false;
    while (bounds !== null && !this.#isOver) {
      this.#bounds = bounds;
      const cost = yield* this.#searchingFar(states);
      if (cost === null) break;
      hasEnded = true;
      states -= cost;
      if (cost * growthPerMessage > states) break;
      bounds = raiseBounds({ ...this.#scenario, bounds }, ["inflight"]).bounds;
    }
    return hasEnded;
  }

  /**
   * The first bounds, from these on, within which a leader is replaced; `null` if none are found.
   *
   * @param names - the bounds that may rise; all by default
   */
  *#widen(
    known: Exploration | null,
    least: Scenario["bounds"],
    options: ExploreOptions,
    names: readonly string[] = Object.keys(least),
  ): Generator<Progress, Scenario["bounds"] | null> {
    let bounds = least;
    for (let raises = 0; raises < mostRaises && this.#options.signal?.aborted !== true; raises++) {
      if (yield* this.#isWideEnough(known, bounds, options)) return bounds;
      bounds = raiseBounds({ ...this.#scenario, bounds }, names).bounds;
    }
    return null;
  }

  /** Whether a leader is replaced within these bounds, beside those of the scenario. */
  *#isWideEnough(
    known: Exploration | null,
    bounds: Scenario["bounds"] | undefined,
    options: ExploreOptions,
  ): Generator<Progress, boolean> {
    if (known === null || bounds === undefined) return false;
    return yield* isReplacedWithin(this.#model, known, { ...this.#scenario.bounds, ...bounds }, options);
  }

  /** One search with the work of this many states. Returns the work that it took; `null` if it did not end. */
  *#searchingFar(states: number): Generator<Progress, number | null> {
    // Diagrams have no limit on states, so they are used only if the caller allows more than its own limit.
    const isAllowed = this.#choice.statesUntilFailover! > (this.#options.maxStates ?? 0);
    // It must not matter who has chosen the bounds, or a user who accepts ours would lose the verdict.
    const isBounded = Object.keys(this.#narrow.bounds).length > 0;
    // Without ticks, all states are in one round, which can take minutes.
    const mayUseSets = isAllowed && isBounded && this.#suitsRounds && this.#scenario.timing === "timely";
    const maxCells = this.#options.maxCells ?? Math.max(leastCost, states) / statesPerCell;
    const maxStates = Math.min(Math.ceil(states), usualMostStates);
    const onDiagrams = { ...inRounds, maxStates: mostStatesInSets, maxCells };
    const inSets = mayUseSets ? yield* this.#searching(onDiagrams, states / statesPerMillisecond) : null;
    if (inSets !== null) {
      const result = inSets.result!;
      if (result.stopped === null) return Math.max(leastCost, inSets.milliseconds * statesPerMillisecond);
      // Breadth first gets its turn only if it may still end within its limit.
      if (isFinished(result) || result.states >= maxStates) return null;
    }
    const { result } = (yield* this.#searching({ maxStates, maxCells }))!;
    return result!.stopped === null ? Math.max(leastCost, result!.states) : null;
  }

  /** Searches within the bounds, keeps the results, and raises the bounds if it has ended; `null` if diagrams refuse it. */
  *#searching(way: ExploreOptions, time = Number.POSITIVE_INFINITY): Generator<Progress, Attempt | null> {
    const options = { ...this.#options, ...way, findsGrowth: false };
    const attempt = new Attempt(this.#model, this.#narrow, options, this.#choice);
    try {
      yield* attempt.running(() => attempt.milliseconds > time);
    } catch (error) {
      if (way.strategy === "diagrams" && isRefusal(error)) return null;
      throw error;
    }
    this.#keep(yield* attempt.ending());
    return attempt;
  }

  #keep(result: Exploration): void {
    const { stopped, states, exhaustive } = result;
    const scenario = this.#scenario;
    const bounds = this.#bounds;
    if (exhaustive || !this.#hasBounds) {
      this.#found.push({
        ...result,
        scenario,
        verdicts: result.verdicts.map((one) => ({ ...one, decidedBy: "bounded" })),
      });
      this.#isOver = true;
      return;
    }
    const verdicts = result.verdicts.map((verdict): Verdict => ({ ...verdict, decidedBy: "bounded", bounds }));
    const reached = verdicts.filter(isReached);
    this.#found.push({ ...result, scenario, verdicts: reached, stopped: stopped === "violated" ? stopped : "states" });
    const open = this.#model.claims.filter(({ name }) => !reached.some(({ claim }) => claim === name));
    this.#isOver = stopped === "violated" || stopped === "decided" || this.#options.signal?.aborted === true;
    if (open.length > 0) this.#model = withOnly(this.#model, open);
    if (stopped !== null) return;
    this.#covered = { bounds, states };
    this.#holding = verdicts.filter(
      ({ verdict, liveness }) => verdict === "holds within bounds" && liveness === undefined,
    );
    this.#bounds = raiseBounds({ ...scenario, bounds }).bounds;
  }

  /** What grows within the bounds so far. */
  *#findGrowth(scenario: Scenario = this.#narrow): Generator<Progress, Growth | null> {
    const attempt = new Attempt(this.#model, scenario, this.#options, this.#choice);
    yield* isBrief(this.#choice) ? attempt.lookForBound() : attempt.lookForGrowth();
    return attempt.growing?.growth ?? null;
  }

  /** @returns whether the bound is new */
  #addBound({ field, bound }: Pick<Growth, "field" | "bound">): boolean {
    const name = bound ?? nameBound(field!);
    if (name in this.#narrow.bounds || Object.keys(this.#bounds).length === mostBounds) return false;
    this.#bounds = { ...this.#bounds, [name]: field === null ? this.#scenario.nodes : 1 };
    return true;
  }

  get #narrow(): Scenario {
    return { ...this.#scenario, bounds: { ...this.#scenario.bounds, ...this.#bounds } };
  }

  /** Walks can miss a rise that needs rare timing. On this network, elections fail again and again. */
  get #onSlowNetwork(): Scenario {
    const { nodes, bounds } = this.#scenario;
    return { ...calmScenario, nodes, bounds: { inflight: 2 * nodes * nodes, ...bounds }, timing: "asynchronous" };
  }

  get #hasBounds(): boolean {
    return Object.keys(this.#bounds).length > 0;
  }

  get #suitsRounds(): boolean {
    return ["inflight", "depth", "spread"].every((name) => !(name in this.#narrow.bounds));
  }
}

/** Whether a verdict rests on a run, which no bound can take back. */
function isReached({ kind, verdict }: Verdict): boolean {
  return verdict === (kind === "sometimes" ? "holds" : "violated");
}
