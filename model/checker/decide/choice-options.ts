/** When `choosing` tries other searches than breadth first. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";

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
}

/** The number of states at which other searches are tried. Up to three processes, breadth first mostly ends soon. */
export function countManyStates({ nodes }: Scenario): number {
  return nodes > 3 ? 200_000 : 1_500_000;
}

/** The same for claims about infinite runs, if diagrams can go in rounds. */
export const manyStatesInAGraph = 200_000;

/** The limit of a graph with merged gaps, unless the caller gives one. */
export const mostStatesWithMergedGaps = 1_000_000;

/** With up to three processes: the number of states at which the first levels may show that diagrams will be faster. */
export const statesOfFirstLevels = 20_000;

/** The commands give this as `statesUntilFailover`, unless the user has set a limit. */
export const usualStatesUntilFailover = 10_000_000;

/** The number of aimed walks that come first. */
export const fewWalks = 30;

/** The time after which another search leaves room for more walks. */
export const timeBeforeMoreWalks = 500;

/**
 * The search on diagrams that gets a short turn before all others, or `null`. With many processes it goes in rounds, if
 * no epochs can grow. With few and without time it goes by levels, if these still widen fast.
 */
export function chooseGlance(
  { epochs }: Model,
  claims: readonly Claim[],
  { nodes, timing, bounds }: Scenario,
  { frontier, states }: Progress,
  isCounting: boolean,
): ExploreOptions | null {
  if (claims.some(isLiveness) || ["inflight", "depth", "spread"].some((name) => name in bounds)) return null;
  if (nodes <= 3) return timing === "asynchronous" && frontier > states / 5 ? { strategy: "diagrams" } : null;
  const isPlain = epochs === undefined && claims.every(({ history }) => history === undefined);
  return isPlain && !isCounting ? { strategy: "diagrams", rounds: true } : null;
}

/** Whether the limit on states is so low that most models reach it, and then need a bound at once. */
export function isBrief({ goesOnAtLimit, statesUntilFailover }: ChoiceOptions): boolean {
  return goesOnAtLimit === true && statesUntilFailover !== undefined;
}

/** For each this many of the `statesUntilFailover`, diagrams get a millisecond. */
export const statesPerMillisecond = 1_000;
