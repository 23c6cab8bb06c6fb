/** The stages of the first search. It goes breadth first, and so finds shortest counterexamples. */
import { isTracked } from "../../all-epochs/index.ts";
import type { Progress } from "../../state-space/limits.ts";
import { type Attempt, endAlone } from "../attempt.ts";
import { countManyStates, manyStatesInAGraph, statesOfFirstLevels, workDespiteGrowth } from "../choice-options.ts";
import { hasRunsForSets } from "../in-sets.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { combine } from "./combine.ts";

/** Options that choose a search or store its states turn all other searches off. */
export const namedSearch: Stage = {
  applies({ options }) {
    const { strategy, symmetry, relativeEpochs, reduction, profile, checkpoints, resume, disk } = options;
    const isReduced = [symmetry, relativeEpochs, reduction, profile].some(Boolean);
    return isReduced || (strategy ?? checkpoints ?? resume ?? disk) !== undefined;
  },
  *run(inquiry) {
    yield* inquiry.first.running();
    inquiry.decision = yield* endAlone(inquiry.first);
  },
};

/** Most questions end here. */
export const firstLevels: Stage = {
  applies: () => true,
  run: (inquiry) => runFirstTo(inquiry, inquiry.scenario.nodes > 3 ? Number.POSITIVE_INFINITY : statesOfFirstLevels),
};

/** The same for a model with a tracker. It stops before the long walks that look for growth: the graph needs only short ones. */
export const firstLevelsBeforeGraph: Stage = {
  applies: ({ model, scenario }) => isTracked(model) && scenario.nodes <= 3,
  run: (inquiry) => runFirstTo(inquiry, statesOfFirstLevels, false),
};

/** Goes on until other searches are worth trying, and then asks whether something grows without end. */
export const manyStates: Stage = {
  applies: () => true,
  *run(inquiry) {
    yield* runFirstTo(inquiry, Number.POSITIVE_INFINITY);
    if (inquiry.decision === null) yield* inquiry.first.lookForGrowth();
  },
};

/** Goes on until the search ends or is hopeless. */
export const restOfBreadth: Stage = {
  applies: ({ first }) => first.result === null,
  *run(inquiry) {
    const { first } = inquiry;
    if (!inquiry.isFirstOutdone) yield* first.running(() => isHopeless(inquiry, first) && !inquiry.isInterrupted);
    inquiry.isFirstGivenUp = first.result === null;
    if (first.result !== null && !isFinished(first.result)) yield* first.lookForGrowth();
    if (endsAllSearches(inquiry)) inquiry.decision = yield* combine(inquiry);
  },
};

/** Whether to give up a search because it has no end. A limit of the caller is the end instead. */
export function isHopeless(inquiry: Inquiry, { growing, milliseconds, isDeep }: Attempt): boolean {
  const { maxStates, toTheEnd } = inquiry.options;
  const isLimited = maxStates !== undefined && inquiry.choice.goesOnAtLimit !== true;
  if (growing === null || isLimited || toTheEnd === true) return false;
  if (inquiry.drifts && inquiry.finite.length === 0) return true;
  if (!inquiry.hasLowLimit) return (isDeep && !growing.isSlow) || milliseconds > workDespiteGrowth;
  // A graph that reaches its low limit is searched for loops, and one that is given up is not.
  return milliseconds > (inquiry.infinite.length > 0 ? 3 : 1) * workDespiteGrowth;
}

/** Runs the first search until it has so many states, or something grows without end. */
function* runFirstTo(inquiry: Inquiry, most: number, mayLook = true): Generator<Progress, void> {
  const { first, choice, claims, scenario } = inquiry;
  // A graph for all epochs comes first then, and mostly makes this one needless.
  if (inquiry.isFirstTooLarge && claims.length > 0 && inquiry.finite.length === 0) return;
  const many = choice.from ?? (hasRunsForSets(claims, scenario) ? manyStatesInAGraph : countManyStates(scenario));
  const isEnough = (): boolean => first.progress.states >= Math.min(many, most) || first.growing !== null;
  yield* first.running(() => isEnough() && !inquiry.isOver, mayLook);
  if (endsAllSearches(inquiry)) inquiry.decision = yield* endAlone(first);
}

/** Whether the first search has ended, and not at a limit after which others are tried. */
function endsAllSearches(inquiry: Inquiry): boolean {
  const { result } = inquiry.first;
  if (result?.stopped !== "states" && result?.stopped !== "cells") return result !== null;
  return inquiry.choice.goesOnAtLimit !== true && inquiry.isAtGivenLimit(result);
}
