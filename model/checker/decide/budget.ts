/**
 * The share of each step. It follows from the caller's effort and limit alone, and never from what another step has seen.
 *
 * Work is counted from transitions, new cells and operations on diagrams, in about the milliseconds that they take. So a
 * result is the same on a busy machine.
 */
import { mostStatesInSets } from "../explore/diagrams.ts";
import { type Limits, usualMostStates } from "../state-space/limits.ts";

/**
 * - `check`: a single question. `maxStates` limits every search
 * - `promise`: one of the questions of a plain `check`, which must end soon even if it stays open. `maxStates` as above
 * - `mixed`, `further mixed` and `long mixed`: only a hunt under the `mixtures`, and a short search for a shorter run
 * - `cell`: one of the many questions of a table. `maxStates` scales every share, and some searches go far beyond it
 * - `glance`: the same, but no search goes beyond it
 * - `early`: only the hunt and a few seconds breadth first, to report a common bug before a table is begun
 * - `hunt`: only the first levels and the hunt, for a question that searches hardly ever answer
 * - `page`: only the fitted search of a built-in algorithm, and the tests of its bounds
 */
export type Effort =
  | "check"
  | "promise"
  | "mixed"
  | "further mixed"
  | "long mixed"
  | "cell"
  | "glance"
  | "early"
  | "hunt"
  | "page";

export interface Budget {
  /** The states of the first search, and of one in a scenario that no verdict needs. */
  readonly first: number;
  /** The states of the second search with the real epochs. */
  readonly plain: number;
  /** The states of any other search that may have no end. */
  readonly further: number;
  /** A lower limit for one that seldom ends: with few messages in flight, or with relative epochs that may drift apart. */
  readonly brief: number;
  /** The work of a search that may have no end, once something is seen to grow. A long counter may still have an end. */
  readonly workDespiteGrowth: number;
  /** The states of a search that seems to have an end. */
  readonly whole: number;
  /** The states of a graph: one for all terms, or one for infinite runs within bounds. */
  readonly graph: number;
  /** The work of the search for one term, where no other search can say yes. */
  readonly oneTerm: number;
  /** The states of a search on diagrams. */
  readonly inSets: number;
  /** The work of a far search within bounds; 0 if there is none. */
  readonly work: number;
  /** The work of diagrams without further bounds; 0 if they are not used. */
  readonly patience: number;
  /** The moves of the first hunt, for each scenario. */
  readonly moves: number;
  /** The moves of the long hunt, for all scenarios together. */
  readonly longMoves: number;
}

/** The default of `--max-states` in `matrix` and `docs`. */
export const usualStatesOfACell = 100_000;

/** Under a low limit, a hunt gets this many moves for each state, and a quarter in a check. A fair run takes thousands. */
const movesForAState = 20;

const ofCheck: Budget = {
  first: 30_000,
  plain: 1_500_000,
  further: 1_500_000,
  brief: 200_000,
  workDespiteGrowth: 2_500,
  whole: usualMostStates,
  graph: 2_000_000,
  oneTerm: 60_000,
  inSets: mostStatesInSets,
  work: 10_000,
  patience: 180_000,
  moves: 20_000,
  longMoves: 1_000_000,
};

const ofPromise: Budget = {
  first: 3_000,
  plain: 300_000,
  further: 100_000,
  brief: 50_000,
  workDespiteGrowth: 400,
  whole: 3_000_000,
  graph: 1_500_000,
  oneTerm: 10_000,
  inSets: mostStatesInSets,
  work: 0,
  patience: 1_500,
  moves: 2_000,
  longMoves: 30_000,
};

const ofMixtures: Budget = { ...ofPromise, moves: 120_000, longMoves: 900_000 };

/** With five processes, a miscounted vote shows once in about 25,000 moves. */
const ofFurtherMixtures: Budget = { ...ofMixtures, longMoves: 160_000 };

/** How many times the usual work of a cell is wanted. Below 1, no search goes beyond the limit on states. */
export function measureEffort({ maxStates = usualStatesOfACell }: Limits): number {
  return maxStates / usualStatesOfACell;
}

/** The shares of all steps. */
export function chooseBudget(effort: Effort, { maxStates }: Limits): Budget {
  if (effort === "check") return maxStates === undefined ? ofCheck : limitCheck(maxStates);
  if (effort === "promise") return maxStates === undefined ? ofPromise : limitPromise(maxStates);
  if (effort === "mixed" || effort === "long mixed") return limitMixtures(ofMixtures, maxStates);
  if (effort === "further mixed") return limitMixtures(ofFurtherMixtures, maxStates);
  const states = maxStates ?? usualStatesOfACell;
  const times = states / usualStatesOfACell;
  const glance: Budget = {
    first: Math.min(ofCheck.first, states),
    plain: states,
    further: states,
    brief: states,
    workDespiteGrowth: 2_500 * Math.max(1, times),
    whole: states,
    graph: states,
    oneTerm: 30_000 * times,
    inSets: states,
    work: 0,
    patience: 0,
    moves: Math.min(10_000, movesForAState * states),
    longMoves: Math.max(states, Math.min(usualStatesOfACell, movesForAState * states)),
  };
  // That plan has only one hunt.
  if (effort === "page") return { ...glance, moves: glance.longMoves / 2 };
  if (effort === "early" && times >= 1) return { ...glance, plain: ofCheck.plain, workDespiteGrowth: 1_250 };
  if (effort !== "cell" || times < 1) return glance;
  const work = 10_000 * times;
  const whole = Math.min(usualMostStates, 100 * states);
  return { ...glance, whole, graph: 20 * states, inSets: mostStatesInSets, work, patience: work };
}

/**
 * The work of diagrams on the runs with a request that the caller has not asked for. They must not turn a check of seconds
 * into one of many minutes. With `--requests 1` or `--max-states`, they get the whole share.
 */
export function choosePatienceWithRequests({ patience, work }: Budget, { maxStates }: Limits): number {
  return maxStates === undefined && work > 0 ? Math.min(patience, work) : patience;
}

/** The same for the whole search breadth first. It has room for about ten million states. */
export function chooseShareWithRequests({ work }: Budget, { maxStates }: Limits): { readonly work?: number } {
  return maxStates === undefined && work > 0 ? { work: 3 * work } : {};
}

/** The searches get the caller's limit. The hunts under several faults have had their turn already. */
function limitPromise(states: number): Budget {
  const limited = limitCheck(states);
  return { ...limited, first: Math.min(ofPromise.first, states), moves: Math.min(ofPromise.moves, limited.moves) };
}

/** Only a low limit on states shortens these hunts. */
function limitMixtures(usual: Budget, states: number = Number.POSITIVE_INFINITY): Budget {
  const { first, further, moves, longMoves } = usual;
  return {
    ...usual,
    first: Math.min(first, states),
    further: Math.min(further, states),
    moves: Math.min(moves, movesForAState * states),
    longMoves: Math.min(longMoves, movesForAState * states),
  };
}

/** The caller's limit ends a search, so work hardly does. */
function limitCheck(states: number): Budget {
  return {
    first: Math.min(ofCheck.first, states),
    plain: Math.min(ofCheck.plain, states),
    further: Math.min(ofCheck.further, states),
    brief: ofCheck.brief,
    workDespiteGrowth: Math.max(ofCheck.workDespiteGrowth, states / 100),
    whole: states,
    graph: states,
    oneTerm: Math.min(states, Math.max(ofCheck.oneTerm, states / 100)),
    inSets: states,
    work: Math.max(ofCheck.work, states / 1_000),
    // Diagrams read the limit only after a whole round, so they would ignore a low one.
    patience: states < ofCheck.first ? 0 : Number.POSITIVE_INFINITY,
    moves: Math.min(ofCheck.moves, (movesForAState / 4) * states),
    longMoves: Math.min(ofCheck.longMoves, Math.max(states, ofCheck.moves), (movesForAState / 4) * states),
  };
}
