/**
 * The stages that search within bounds on what grows. These give a verdict only if a leader can be replaced within them,
 * and if a bound on messages has room for the faults. A violation counts within any bounds.
 */

import type { Claim } from "../../../../spec/claim.ts";
import { mostStatesInSets } from "../../explore/diagrams.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import type { Exploration } from "../../explore/result.ts";
import { nameBound } from "../../semantics/measures.ts";
import { calmScenario, type Scenario } from "../../semantics/scenario.ts";
import type { Growth } from "../../state-space/growth.ts";
import { type Progress, usualMostStates } from "../../state-space/limits.ts";
import { canonical } from "../../util/canonical-json.ts";
import { Attempt, unlessRefused, withOnly } from "../attempt.ts";
import { isBrief, isFirstCheck, statesPerMillisecond, withoutFarSearch } from "../choice-options.ts";
import { findPlainSize, hasMoreStates, type Size } from "../facts.ts";
import { mostStatesForAProbe, raiseBounds } from "../failover.ts";
import { hasLongQueues, suitsRounds } from "../in-sets.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { findReplacement, hasRoomFor, isReplacedWithin } from "../replacement.ts";
import { findMissingRoom } from "../room.ts";

type Bounds = Scenario["bounds"];

/** The most states and the most work of the rising bounds together, unless the caller gives a limit. */
const mostStates = 3_000_000;
const mostWork = 10_000;

/** After this many states, the bounds of a first check rise only to three times what a failover needs. */
const fewStates = 90_000;

/** The most things that are bounded. */
const mostBounds = 4;

/** The bounds are raised at most this often to let a leader be replaced. */
const mostRaises = 20;

/** A far search and the walks that test its bounds count as at least this many states. */
const leastCost = 200_000;

/** One more message in flight gives about this many times the states. A search that would not end is not begun. */
const growthPerMessage = 8;

/** Higher bounds mostly come from the rising ones. They have few states in many levels, which does not suit diagrams. */
const lowBound = 4;

const inRounds = { strategy: "diagrams", rounds: true } as const;

/** Begins with the lowest bounds, and raises them while that is quick. */
export const risingBounds: Stage = {
  applies: choosesBounds,
  *run(inquiry) {
    yield* chooseBounds(inquiry, needsVerdict(inquiry) && maySearchFar(inquiry));
    if (!hasBounds(inquiry)) return;
    const { scenario, options } = inquiry;
    // A graph within the widest bounds that are known to fit has the runs of all narrower ones.
    while (inquiry.finite.length === 0 && recall(inquiry, raise(inquiry.nextBounds))?.hasEnded)
      inquiry.nextBounds = raise(inquiry.nextBounds);
    const limit =
      options.maxStates ?? (inquiry.drifts && inquiry.finite.length === 0 ? mostStatesForAProbe : mostStates);
    const left = { states: limit, cells: options.maxCells ?? Number.POSITIVE_INFINITY, work: mostWork };
    let isInSets = scenario.nodes > 3 && options.maxStates === undefined && suitsDiagrams(inquiry);
    while (!inquiry.isOver && Object.values(left).every((amount) => amount > 0)) {
      const bounds = inquiry.nextBounds;
      if (isInVain(inquiry, bounds, left.states)) return;
      const way = isInSets ? inRounds : { maxStates: left.states };
      const attempt = inquiry.begin(inquiry.open, { ...way, findsGrowth: false }, bounds);
      const result: Exploration | null = yield* isInSets
        ? unlessRefused(attempt.spending(left.work))
        : attempt.spending(left.work);
      isInSets &&= result !== null;
      if (result === null) continue;
      inquiry.keep(result, bounds);
      if (result.stopped !== null || result.exhaustive) return;
      inquiry.nextBounds = raise(bounds);
      // The floor ends a long row of tiny searches.
      left.states -= Math.max(100, isInSets ? 0 : result.states);
      left.cells -= result.cells;
      left.work -= attempt.milliseconds;
      const isLongEnough = isFirstCheck(inquiry.claims, scenario, options) && limit - left.states > fewStates;
      if (isLongEnough && (yield* isAmple(inquiry, bounds))) return;
    }
  },
};

/** If no leader is replaced within those bounds, searches the narrowest ones in which one is, with far more work. */
export const failoverBounds: Stage = {
  applies: needsVerdict,
  *run(inquiry) {
    if (!hasBounds(inquiry)) {
      if (maySearchFar(inquiry)) yield* searchFar(inquiry, inquiry.choice.statesUntilFailover!);
      return;
    }
    const covered = inquiry.coverage?.bounds;
    inquiry.isCoverageEnough = covered !== undefined && (yield* isEnoughForVerdicts(inquiry, covered));
    if (inquiry.isCoverageEnough || !maySearchFar(inquiry)) return;
    if (!(yield* widen(inquiry))) return;
    yield* searchFar(inquiry, inquiry.choice.statesUntilFailover!);
    if (inquiry.isCoverageEnough || inquiry.isOver || covered === undefined) return;
    inquiry.isCoverageEnough = yield* isEnoughForVerdicts(inquiry, covered, mostStates);
  },
};

/**
 * The last resort: a bound on the messages in flight. It rises from the lowest one that lets a leader be replaced, for
 * as long as the searches end. Those that have no room for the faults can only find violations.
 */
export const boundedMessages: Stage = {
  applies(inquiry) {
    const { scenario, nextBounds, coverage } = inquiry;
    // If messages pile up without end, they have a bound already. It rises only if the search within it has ended.
    const mayBound = "inflight" in nextBounds ? coverage?.bounds === nextBounds : !("inflight" in scenario.bounds);
    return needsVerdict(inquiry) && maySearchFar(inquiry) && hasBounds(inquiry) && mayBound;
  },
  *run(inquiry) {
    const isEndless = "inflight" in inquiry.nextBounds;
    if (isEndless) inquiry.nextBounds = raise(inquiry.nextBounds, ["inflight"]);
    else if (!(yield* addBoundOnMessages(inquiry))) return;
    for (let states = inquiry.choice.statesUntilFailover!; !inquiry.isOver; ) {
      const cost = yield* searchFar(inquiry, states);
      states -= cost;
      // A pile without end would let the bound rise to thousands of messages, which say nothing new.
      if (cost * growthPerMessage > states || (isEndless && inquiry.isCoverageEnough)) return;
      inquiry.nextBounds = raise(inquiry.nextBounds, ["inflight"]);
    }
  },
};

/** Searches the bounds within which claims have held before. They must still let a leader be replaced, and have room. */
export const recordedBounds: Stage = {
  applies(inquiry) {
    const { asked, finite, coverage, isCoverageEnough } = inquiry;
    if (!finite.some(({ name }) => asked.recorded?.claims.includes(name))) return false;
    return !isCoverageEnough || canonical(coverage!.bounds) !== canonical(asked.recorded!.bounds);
  },
  *run(inquiry) {
    const { asked, options, choice } = inquiry;
    const { bounds } = asked.recorded!;
    inquiry.nextBounds = bounds;
    inquiry.coverage = null;
    const hasRisen = Object.entries(bounds).some(([name, most]) => name !== "inflight" && most > lowBound);
    if (hasRisen || choice.statesUntilFailover === options.maxStates)
      inquiry.keep(yield* inquiry.begin(inquiry.finite, { findsGrowth: false }, bounds).spending(mostWork), bounds);
    if (inquiry.coverage === null && !inquiry.isOver) yield* searchFar(inquiry, choice.statesUntilFailover!, true);
    inquiry.isCoverageEnough = inquiry.coverage !== null && (yield* isEnoughForVerdicts(inquiry, bounds, mostStates));
  },
};

/** Tries the lowest epochs with all messages, and then adds the bound. Returns whether a leader is replaced within it. */
function* addBoundOnMessages(inquiry: Inquiry): Generator<Progress, boolean> {
  const { nodes, network, timing } = inquiry.scenario;
  const work = inquiry.choice.statesUntilFailover! / statesPerMillisecond;
  const isTimely = timing === "timely";
  const way = { ...inRounds, rounds: isTimely, maxStates: mostStatesInSets };
  // Without ticks, diagrams go by levels. They then end soon, or fill the memory.
  if (inquiry.coverage === null && mayUseDiagrams(inquiry))
    yield* searchLowest(inquiry, inquiry.finite, way, isTimely ? work : work / 4);
  if (inquiry.isOver || !needsVerdict(inquiry)) return false;
  const known = yield* findReplacement(inquiry, inquiry.scenario);
  // A run on another network says nothing about the number of messages that this one needs.
  if (known?.scenario.network !== network || known.scenario.timing !== timing) return false;
  if (!(yield* isWideEnough(inquiry, inquiry.nextBounds))) return false;
  inquiry.nextBounds = { ...inquiry.nextBounds, inflight: nodes };
  return yield* widen(inquiry, ["inflight"]);
}

/**
 * Searches on diagrams with the chosen bounds, or else those of the scenario, lowered to 1. Many bugs show in the first election, and that has a
 * small part of the states of two. Yields progress.
 */
export function* searchLowest(
  inquiry: Inquiry,
  claims: readonly Claim[],
  way: ExploreOptions,
  work: number,
): Generator<Progress, void> {
  const high = hasBounds(inquiry) ? inquiry.nextBounds : inquiry.scenario.bounds;
  const lowered = Object.keys(high).filter((name) => high[name]! > 1);
  if (lowered.length === 0 || claims.length === 0) return;
  const bounds = { ...inquiry.nextBounds, ...Object.fromEntries(lowered.map((name) => [name, 1])) };
  const attempt = inquiry.begin(claims, { ...way, findsGrowth: false }, bounds);
  const result = yield* unlessRefused(attempt.spending(work));
  if (result !== null) inquiry.keep(result, bounds);
}

/** Whether bounds must be chosen, since an open claim has no recorded ones. */
function choosesBounds(inquiry: Inquiry): boolean {
  const { recorded } = inquiry.asked;
  const hasBounds = ({ name, kind }: Claim): boolean => kind === "sometimes" || recorded!.claims.includes(name);
  return needsBounds(inquiry) && (recorded === undefined || !inquiry.open.every(hasBounds));
}

/** Whether searches within bounds follow the others. */
export function needsBounds({ first, options, choice, hasWholeGraph, finite }: Inquiry): boolean {
  const mayEnd = first.growing !== null || (choice.statesUntilFailover ?? 0) > (options.maxStates ?? 0);
  // For infinite runs, bounds can only show a run, and rarely one that a whole graph with merged gaps has missed.
  const isSeen = isBrief(choice) && hasWholeGraph && finite.length === 0;
  return mayEnd && options.toTheEnd !== true && !isSeen;
}

/** Whether the caller wants verdicts within bounds, and a claim lacks one. */
function needsVerdict(inquiry: Inquiry): boolean {
  const isWanted = (inquiry.choice.statesUntilFailover ?? 0) > 0 && !inquiry.isCoverageEnough;
  return isWanted && choosesBounds(inquiry) && inquiry.finite.some(({ kind }) => kind !== "sometimes");
}

function maySearchFar({ choice }: Inquiry): boolean {
  return choice.statesUntilFailover! > withoutFarSearch;
}

function hasBounds({ nextBounds }: Inquiry): boolean {
  return Object.keys(nextBounds).length > 0;
}

function suitsDiagrams(inquiry: Inquiry): boolean {
  const scenario = inquiry.narrow(inquiry.nextBounds);
  return suitsRounds(scenario) && !("spread" in scenario.bounds);
}

/** Diagrams have no limit on states, so they are used only if the caller allows more than its own limit. */
function mayUseDiagrams(inquiry: Inquiry): boolean {
  return inquiry.choice.statesUntilFailover! > (inquiry.options.maxStates ?? 0) && suitsDiagrams(inquiry);
}

function raise(bounds: Bounds, names?: readonly string[]): Bounds {
  return raiseBounds({ ...calmScenario, bounds }, names).bounds;
}

/**
 * Sets the lowest bound on each thing that grows. If nothing is seen to, it takes the measures that the model declares.
 *
 * @param isFarAhead - whether a search with far more work may follow
 */
export function* chooseBounds(inquiry: Inquiry, isFarAhead: boolean): Generator<Progress, void> {
  const { model, scenario, first, choice } = inquiry;
  const { nodes, bounds } = scenario;
  const add = (name: string): boolean => {
    const chosen = inquiry.nextBounds;
    if (name in bounds || name in chosen || Object.keys(chosen).length === mostBounds) return false;
    inquiry.nextBounds = { ...chosen, [name]: name === "inflight" ? nodes : 1 };
    return true;
  };
  function* findGrowth(where: Scenario, isBrief?: boolean): Generator<Progress, Growth | undefined> {
    const attempt = new Attempt(
      withOnly(model, inquiry.hasLowLimit ? inquiry.finite : inquiry.open),
      where,
      inquiry.shared,
      choice,
    );
    yield* attempt.lookForGrowth(isBrief);
    return attempt.growing?.growth;
  }
  // Walks can miss a rise that needs rare timing. On a slow network, elections fail again and again.
  const slow: Scenario = {
    ...calmScenario,
    nodes,
    bounds: { inflight: 2 * nodes * nodes, ...bounds },
    timing: "asynchronous",
  };
  // The history variable of a claim that is decided needs no bound.
  const isGone = first.growing?.growth.of === "history" && inquiry.open.every(({ history }) => history === undefined);
  let growth = (isGone ? yield* findGrowth(scenario) : first.growing?.growth) ?? (yield* findGrowth(slow));
  // Under a low limit those were only short walks, which an epoch that rarely rises escapes.
  if (inquiry.hasLowLimit && model.bounds === undefined) growth ??= yield* findGrowth(scenario, false);
  while (growth !== undefined && add(growth.bound ?? nameBound(growth.field!))) {
    if (!isFarAhead && isInVain(inquiry, inquiry.nextBounds, inquiry.options.maxStates ?? mostStates)) return;
    growth = yield* findGrowth(inquiry.narrow(inquiry.nextBounds));
  }
  if (!hasBounds(inquiry)) for (const name of Object.keys(model.bounds ?? {})) add(name);
}

function recall(inquiry: Inquiry, bounds: Bounds): Size | undefined {
  return findPlainSize(inquiry.choice.facts, inquiry.narrow(bounds));
}

/**
 * Whether a search within bounds would neither give a verdict nor get deeper than the first search has. Where its depth
 * is not known, it is left out if it is known not to end.
 */
function isInVain(inquiry: Inquiry, bounds: Bounds, maxStates: number): boolean {
  const within = recall(inquiry, bounds);
  const without = recall(inquiry, {});
  if (within === undefined || without === undefined)
    return inquiry.hasLowLimit && hasMoreStates(inquiry.choice.facts, inquiry.narrow(bounds), maxStates);
  const givesVerdicts = within.hasEnded && inquiry.finite.length > 0;
  return !givesVerdicts && within.depth <= without.depth;
}

/** Whether a leader is replaced within a third of these bounds. */
function* isAmple(inquiry: Inquiry, bounds: Bounds): Generator<Progress, boolean> {
  const thirds = Object.entries(bounds).map(([name, most]) => [name, Math.floor(most / 3)] as const);
  return thirds.every(([, most]) => most > 1) && (yield* isWideEnough(inquiry, Object.fromEntries(thirds)));
}

function isWideEnough(inquiry: Inquiry, bounds: Bounds, maxStates?: number): Generator<Progress, boolean> {
  return isReplacedWithin(inquiry, inquiry.narrow(bounds), maxStates);
}

/** Whether chosen bounds have room for the faults. A bound that is given is kept, and only gets a note. */
function hasRoom(inquiry: Inquiry, bounds: Bounds): boolean {
  const { model, options } = inquiry;
  if (!("inflight" in bounds)) return true;
  return findMissingRoom(model, inquiry.narrow(bounds), options.parameters) === null;
}

function* isEnoughForVerdicts(inquiry: Inquiry, bounds: Bounds, maxStates?: number): Generator<Progress, boolean> {
  return hasRoom(inquiry, bounds) && (yield* isWideEnough(inquiry, bounds, maxStates));
}

/** Raises the next bounds, or the named ones, until a leader is replaced within them. Returns whether one is. */
export function* widen(inquiry: Inquiry, names?: readonly string[]): Generator<Progress, boolean> {
  const known = yield* findReplacement(inquiry, inquiry.scenario);
  if (known === null) return false;
  for (let raises = 0; raises < mostRaises && !inquiry.isInterrupted; raises++) {
    if (yield* isWideEnough(inquiry, inquiry.nextBounds)) return true;
    // Then another bound is too low, such as one of the user.
    const rising = Object.entries(inquiry.nextBounds).filter(([name]) => names?.includes(name) ?? true);
    if (hasRoomFor(inquiry.model, known, Object.fromEntries(rising))) return false;
    inquiry.nextBounds = raise(inquiry.nextBounds, names);
  }
  return false;
}

/**
 * Searches within the next bounds, which must be wide enough, with the work of this many states.
 *
 * @param isLast - whether no search with a bound on messages can follow
 * @returns the work that it took, in states; all of it if the search did not end
 */
function* searchFar(inquiry: Inquiry, states: number, isLast = !hasBounds(inquiry)): Generator<Progress, number> {
  const { scenario, options, nextBounds: bounds } = inquiry;
  const keep = (result: Exploration, cost: number): number => {
    inquiry.keep(result, bounds);
    inquiry.isCoverageEnough ||= inquiry.coverage?.bounds === bounds && hasRoom(inquiry, bounds);
    return result.stopped === null ? Math.max(leastCost, cost) : states;
  };
  // A new state of a single process takes about as long as fifty global states.
  const { maxCells = Math.max(leastCost, states) / 50 } = options;
  const limits = { maxStates: Math.min(Math.ceil(states), usualMostStates), maxCells, findsGrowth: false };
  // It must not matter who has chosen the bounds, or a user who accepts ours would lose the verdict.
  const isBounded = Object.keys(inquiry.narrow(bounds).bounds).length > 0;
  if (isBounded && mayUseDiagrams(inquiry)) {
    // Without ticks all states are in one round, so diagrams go by levels. They then end soon, or fill the memory.
    const rounds = scenario.timing === "timely";
    const way = { ...limits, ...inRounds, rounds, maxStates: mostStatesInSets };
    const attempt = inquiry.begin(inquiry.finite, way, bounds);
    const work = states / statesPerMillisecond / (rounds && (isLast || !hasLongQueues(scenario)) ? 1 : 4);
    // Within a user's bounds, the transitions are counted at the end. That must not cost the verdict.
    const hasAllStates = (): boolean => attempt.progress.depth > 0 && attempt.progress.frontier === 0;
    const isEnough = (): boolean => attempt.milliseconds > work && !hasAllStates();
    const result = yield* unlessRefused(attempt.spending(Number.POSITIVE_INFINITY, isEnough));
    const cost = result && keep(result, attempt.milliseconds * statesPerMillisecond);
    // Breadth first gets its turn only if it may still end within its limit.
    if (result !== null && (isFinished(result) || result.states >= limits.maxStates)) return cost!;
  }
  const attempt = inquiry.begin(inquiry.finite, limits, bounds);
  const repeatsFirst = !hasBounds(inquiry) && inquiry.first.progress.states >= limits.maxStates;
  if (inquiry.isOver || inquiry.finite.length === 0 || repeatsFirst) return states;
  const result = yield* attempt.spending();
  return keep(result, result.states);
}
