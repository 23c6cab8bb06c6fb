/** The options of the planner, and the budgets that several stages share. All work is in counted milliseconds. */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { ExploreOptions } from "../explore/options.ts";
import { hazards, type Scenario } from "../semantics/scenario.ts";
import type { Limits } from "../state-space/limits.ts";
import type { EpochGraphs } from "./epoch-graphs.ts";
import type { Facts } from "./facts.ts";
import type { OpenFault } from "./harder.ts";

/** The options of {@link decide}. Those that name a search, such as `strategy` or `symmetry`, turn the choice off. */
export interface DecideOptions extends ExploreOptions {
  /** Whether what holds within the bounds is also tried beyond them; `false` by default. */
  readonly testsBounds?: boolean;
  /** Whether requests are tried if the model declares some and the scenario has none; `true` by default. */
  readonly triesRequests?: boolean;
  /** Whether a pause is also tried at several times its length; `false` by default. */
  readonly triesLongPause?: boolean;
  /**
   * Whether a dead end, and a failover within the given bounds, are looked for; `true` by default.
   *
   * @internal
   */
  readonly findsDeadEnd?: boolean;
  /**
   * What has held in an earlier decision. These claims get the same bounds again.
   *
   * @internal
   */
  readonly recorded?: HeldWithin | undefined;
  /**
   * The fault whose other lengths are tried, too.
   *
   * @internal
   */
  readonly fault?: OpenFault | undefined;
  /**
   * Whether the claims are those of recovery, which counts only if it is decided with a request.
   *
   * @internal
   */
  readonly isRecovery?: boolean;
  /**
   * The claim whose violation is the worst answer. No further search begins after it.
   *
   * @internal
   */
  readonly worst?: string | undefined;
  /**
   * The graphs in all epochs that this decision shares with others about the same protocol. By default it has its own.
   *
   * @internal
   */
  readonly graphs?: EpochGraphs | undefined;
  /** When other searches are tried. */
  readonly choice?: ChoiceOptions;
}

/** The names of some claims, and the bounds of the checker's choice within which they have held. */
export interface HeldWithin {
  readonly claims: readonly string[];
  readonly bounds: Scenario["bounds"];
}

/** When other searches are tried, and for how long. Times are in milliseconds. */
export interface ChoiceOptions {
  /** Reads a clock, at best one of processor time. By default work is counted instead, so that every run is the same. */
  readonly now?: (() => number) | undefined;
  /**
   * Reads a clock that counts only if a search takes several times as long as its counted work, as with a very slow
   * reducer. Without it, such a search would get far more time than it is meant to.
   *
   * @internal
   */
  readonly lastResort?: (() => number) | undefined;
  /** The number of states at which other searches are tried: by default 200,000, or 1.5 million with up to three processes and no claim about infinite runs. */
  readonly from?: number | undefined;
  /** The time that a search gets before it must be as fast as breadth first; a second by default. */
  readonly grace?: number | undefined;
  /** The time for all other searches together. By default three minutes, and no limit with `maxStates`. */
  readonly patience?: number | undefined;
  /** Whether `maxStates` and `maxCells` end only one search, so that the next begins. By default they end all. */
  readonly goesOnAtLimit?: boolean | undefined;
  /**
   * If this is set, a claim can hold within bounds that the checker has chosen. They must let a leader be replaced, and
   * until they do, the searches within them may do the work of this many states together. The decision stays
   * unfinished, so {@link judge} gives no pass.
   */
  readonly statesUntilFailover?: number | undefined;
  /**
   * Whether walks, and searches within narrower bounds, look for counterexamples; `true` by default. Tests turn
   * them off, since they hide faults of the others.
   */
  readonly hasWalks?: boolean | undefined;
  /**
   * What earlier decisions have learned about this protocol with these parameters. This decision adds to it.
   *
   * @internal
   */
  readonly facts?: Facts | undefined;
}

/** The number of states at which other searches are tried. Up to three processes, breadth first mostly ends soon. */
export function countManyStates({ nodes }: Scenario): number {
  return nodes > 3 ? 200_000 : 1_500_000;
}

/** The same for claims about infinite runs, if diagrams can go in rounds. */
export const manyStatesInAGraph = 200_000;

/** The limit of a search with relative epochs or symmetry, unless the caller gives one. */
export const mostRepresentatives = 5_000_000;

/** With up to three processes: the number of states at which the first levels may show that diagrams will be faster. */
export const statesOfFirstLevels = 20_000;

/** The commands give this as `statesUntilFailover`, unless the user has set a limit. */
export const usualStatesUntilFailover = 10_000_000;

/** With this as `statesUntilFailover`, what holds within the rising bounds counts, but no far search is made for it. */
export const withoutFarSearch = 1;

/** The number of aimed walks that come first. */
export const fewWalks = 30;

/** The default of `grace`. */
export const usualGrace = 1_000;

/** The default of `patience`. */
export const usualPatience = 180_000;

/** The work that a search gets although something grows without end: a long counter may still have an end. */
export const workDespiteGrowth = 5_000;

/** Whether the limit on states is so low that most models reach it, and then need a bound at once. */
export function isBrief({ goesOnAtLimit, statesUntilFailover }: ChoiceOptions): boolean {
  return goesOnAtLimit === true && statesUntilFailover !== undefined;
}

/**
 * Whether it is the check that people run after each edit: without faults, a limit or claims about infinite runs. If it
 * has no end, it stops after a few elections. Any other question gets as many as its work allows.
 */
export function isFirstCheck(claims: readonly Claim[], scenario: Scenario, { maxStates }: ExploreOptions): boolean {
  return (
    maxStates === undefined && hazards(scenario).length === 0 && scenario.requests === 0 && !claims.some(isLiveness)
  );
}

/** Whether each search ends soon, so that none must be given up for what grows. */
export function hasLowLimit({ maxStates }: ExploreOptions, choice: ChoiceOptions): boolean {
  return isBrief(choice) && maxStates !== undefined;
}

/** For each this many of the `statesUntilFailover`, diagrams get a millisecond. */
export const statesPerMillisecond = 1_000;

/** The default of `--max-states` in `matrix` and `docs`. */
export const usualStatesOfACell = 100_000;

/** How many times the usual work is wanted. Below 1, no search goes beyond the limit on states. */
export function measureEffort({ maxStates = usualStatesOfACell }: Limits): number {
  return maxStates / usualStatesOfACell;
}

/** How `decide` spends the effort. With `keepsLimit`, no search goes beyond the limit on states. */
export function chooseEffort(limits: Limits, keepsLimit = false): ChoiceOptions {
  const effort = measureEffort(limits);
  const statesUntilFailover = effort < 1 || keepsLimit ? limits.maxStates : effort * usualStatesUntilFailover;
  return { goesOnAtLimit: true, statesUntilFailover };
}

/** The limits of a search that is not expected to end, such as one in a longer pause. */
export function shorten<L extends Limits>(limits: L): L {
  return { ...limits, maxStates: Math.ceil((limits.maxStates ?? usualStatesOfACell) / 5) };
}
