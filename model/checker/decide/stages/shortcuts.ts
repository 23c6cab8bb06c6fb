/** The stages that may see all states with less work than the first search: by diagrams, relative epochs or symmetry. */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import { allowShortcut, type Shortcut } from "../../reduction/epochs/allowed.ts";
import { asymmetryOf } from "../../reduction/symmetry/asymmetry.ts";
import { type Progress, usualMostStates } from "../../state-space/limits.ts";
import { Attempt, unlessRefused } from "../attempt.ts";
import { fewWalks, mostRepresentatives, statesOfFirstLevels, usualGrace } from "../choice-options.ts";
import { chooseDiagrams, suitsRounds } from "../in-sets.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { isHopeless } from "./breadth.ts";
import { hasTurn, walk } from "./runs.ts";

/** The work after which a shortcut leaves room for more walks. It does so again after four times as much. */
const workBeforeWalks = 500;

/**
 * A short turn for diagrams, where they mostly end in it. With many processes they go in rounds, if no epochs can grow.
 * With few and without time they go by levels, if these still widen fast.
 */
export const glance: Stage = {
  applies(inquiry) {
    const { model, claims, scenario, first } = inquiry;
    if (!mayReplaceFirst(inquiry) || claims.some(isLiveness)) return false;
    if (!suitsRounds(scenario) || "spread" in scenario.bounds) return false;
    const { frontier, states } = first.progress;
    if (scenario.nodes <= 3) return scenario.timing === "asynchronous" && frontier > states / 5;
    return model.epochs === undefined && claims.every(({ history }) => history === undefined) && !inquiry.isCounting;
  },
  *run(inquiry) {
    const isInRounds = inquiry.scenario.nodes > 3;
    const attempt = beginOnDiagrams(inquiry, isInRounds ? { rounds: true } : {});
    yield* unlessRefused(attempt.running(() => attempt.milliseconds > (inquiry.choice.grace ?? usualGrace)));
    if (attempt.result === null || !isFinished(attempt.result)) return;
    if (isInRounds) inquiry.keep(attempt.result);
    else inquiry.decision = attempt.result;
  },
};

/** Diagrams by levels have the counts and the shortest traces of the first search, so they can take its place. */
export const levels: Stage = {
  applies(inquiry) {
    const { nodes, timing } = inquiry.scenario;
    const suits = nodes > 3 ? inquiry.isCounting : timing === "asynchronous";
    return suits && mayReplaceFirst(inquiry) && inquiry.infinite.length === 0;
  },
  *run(inquiry) {
    const attempt = beginOnDiagrams(inquiry, {});
    const isBehind = compareWithFirst(inquiry, attempt, 1);
    const found = yield* unlessRefused(attempt.spending(Number.POSITIVE_INFINITY, isBehind));
    inquiry.patience -= attempt.milliseconds;
    if (found === null) return;
    inquiry.keep(found);
    const isFurther = found.stopped !== "interrupted" && found.states > usualMostStates;
    if (isFinished(found) || isFurther) inquiry.decision = found;
  },
};

/** A bound on epochs refuses these searches at once. Without one, no other search may end. */
export const allEpochs: Stage = {
  applies: hasTurn,
  *run(inquiry) {
    const { model, scenario } = inquiry;
    if (scenario.nodes > 3 && suitsRounds(scenario))
      yield* raceInAllEpochs(inquiry, "lowered rounds", listHaving(inquiry), chooseDiagrams(model, scenario), 1);
    const { maxStates = mostRepresentatives } = inquiry.options;
    const way = { symmetry: asymmetryOf(model, scenario) === null, maxStates };
    yield* raceInAllEpochs(inquiry, "relative epochs", inquiry.finite, way);
  },
};

/** Diagrams have a set for each value of the history variables, so each variable gets a search of its own. */
export const rounds: Stage = {
  applies: isLargeAndFinite,
  *run(inquiry) {
    for (const name of new Set([undefined, ...inquiry.finite.map(({ history }) => history?.name)])) {
      if (hasStatesOfFirst(inquiry, name)) continue;
      yield* race(inquiry, listHaving(inquiry, name), chooseDiagrams(inquiry.model, inquiry.scenario), 1);
    }
  },
  comesAgain: ({ isFirstOver }) => !isFirstOver,
};

/** One of its states stands for every order of the processes. */
export const symmetry: Stage = {
  applies: (inquiry) =>
    isLargeAndFinite(inquiry) && !inquiry.isFirstOutdone && asymmetryOf(inquiry.model, inquiry.scenario) === null,
  run(inquiry) {
    const { maxStates = mostRepresentatives } = inquiry.options;
    const orders = Array.from({ length: inquiry.scenario.nodes }, (_, i) => i + 1).reduce((all, i) => all * i);
    return race(inquiry, inquiry.finite, { symmetry: true, maxStates }, orders);
  },
  comesAgain: ({ isFirstOver }) => !isFirstOver,
};

/** Searches for those claims that allow a shortcut. One of its states may stand for infinitely many. Yields progress. */
export function* raceInAllEpochs(
  inquiry: Inquiry,
  shortcut: Shortcut,
  some: readonly Claim[],
  way: ExploreOptions,
  weight: number = Number.POSITIVE_INFINITY,
): Generator<Progress, void> {
  const allowed = allowShortcut(shortcut, inquiry.model, inquiry.scenario, some);
  if (allowed !== null) yield* race(inquiry, allowed.claims, { ...way, ...allowed.options }, weight);
}

/**
 * Searches for some claims while that is as fast as the first search. What symmetry refuses goes on without it.
 *
 * @param weight - the number of states that each of its states stands for
 */
function* race(
  inquiry: Inquiry,
  some: readonly Claim[],
  way: ExploreOptions,
  weight: number,
): Generator<Progress, void> {
  const asymmetric: Claim[] = [];
  yield* inquiry.refusals.searching(
    some,
    (claims) => raceOnce(inquiry, claims, way, weight),
    ({ code }, refused) => asymmetric.push(...(code.startsWith("symmetry") ? refused : [])),
  );
  const isOtherSearch = way.symmetry === true && (way.relativeEpochs === true || way.strategy !== undefined);
  const open = inquiry.open.filter((claim) => asymmetric.includes(claim));
  if (isOtherSearch) yield* race(inquiry, open, { ...way, symmetry: false }, weight);
}

function* raceOnce(
  inquiry: Inquiry,
  claims: readonly Claim[],
  way: ExploreOptions,
  weight: number,
): Generator<Progress, void> {
  const attempt = inquiry.begin(claims, way);
  // Even a part of a graph can have a loop, and no walk can find that.
  const isInVain = !claims.some(isLiveness) && attempt.isTooLargeFor(inquiry.patience);
  if (inquiry.isOver || inquiry.patience <= 0 || isInVain) return;
  const isBehind = compareWithFirst(inquiry, attempt, weight);
  const isSlow = (): boolean => isBehind() || attempt.milliseconds > inquiry.patience || isHopeless(inquiry, attempt);
  const isWanted = (): boolean => !inquiry.isOver && inquiry.open.some((claim) => claims.includes(claim));
  try {
    for (let pause = workBeforeWalks; isWanted(); pause *= 4) {
      yield* attempt.running(() => isSlow() || attempt.milliseconds > pause);
      if (attempt.result !== null || isSlow()) break;
      yield* walk(inquiry, 2 * fewWalks);
    }
    inquiry.keep(inquiry.refusals.dropWithheld(yield* attempt.ending()));
  } finally {
    inquiry.patience -= attempt.milliseconds;
  }
}

/** Returns a test of whether a search finds states more slowly than the first search did, if that may still end. */
function compareWithFirst({ first, choice, isFirstAlive }: Inquiry, attempt: Attempt, weight: number): () => boolean {
  const rate = isFirstAlive ? first.progress.states / Math.max(1, first.milliseconds) : 0;
  return () => {
    const { milliseconds, progress } = attempt;
    const isBehind = progress.states * weight < Math.min(rate * milliseconds, usualMostStates);
    return isBehind && milliseconds > (choice.grace ?? usualGrace);
  };
}

/** Under a low limit the first search ends soon, and diagrams with that limit would see no more. */
function mayReplaceFirst({ isFirstAlive, hasLowLimit, patience }: Inquiry): boolean {
  return isFirstAlive && !hasLowLimit && patience > 0;
}

/** A search for all claims, as the first one. */
function beginOnDiagrams({ model, scenario, options, choice }: Inquiry, way: ExploreOptions): Attempt {
  const { crew: _, ...alone } = options;
  return new Attempt(model, scenario, { ...alone, ...way, strategy: "diagrams" }, choice);
}

/** With up to three processes, the first search mostly ends soon. */
function isLargeAndFinite(inquiry: Inquiry): boolean {
  return hasTurn(inquiry) && inquiry.first.growing === null && (inquiry.scenario.nodes > 3 || inquiry.isFirstOver);
}

/** The open claims about states and steps that have this history variable, or none. */
function listHaving({ finite }: Inquiry, name?: string): readonly Claim[] {
  return finite.filter(({ history }) => history?.name === name);
}

/** Whether a search with only this history variable has the states of the first, which exceed the caller's limit. */
function hasStatesOfFirst(inquiry: Inquiry, history: string | undefined): boolean {
  const { options, claims, first } = inquiry;
  // A few states cost nothing, and a round may see them all before it looks at the limit.
  if ((options.maxStates ?? usualMostStates) < statesOfFirstLevels) return false;
  const isTooLarge = inquiry.isFirstOutdone || (first.result !== null && inquiry.isAtGivenLimit(first.result));
  return isTooLarge && claims.every((claim) => claim.history === undefined || claim.history.name === history);
}
