/** One search of the pipeline, within its share of work. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { StepError } from "../explore/exception.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { InputError } from "../util/errors.ts";

/** When a search is given up, beside its limits on states. */
export interface Share {
  /** In counted milliseconds; no limit by default. */
  readonly work?: number;
  readonly isHopeless?: (progress: Progress, work: number) => boolean;
  readonly lastResort?: (() => number) | undefined;
  /** Whether its progress has its violations. Only a shortest run in the given scenario is certain to be reported. */
  readonly isAnnounced?: boolean;
  /** Gets the work that the search has taken. */
  readonly onEnd?: (work: number) => void;
}

/** The clock of the last resort counts only if a search takes this many times as long as its counted work. */
const mostSlowdown = 5;

/** Once diagrams have all states, the claims and the counts get this many times the work, in all. */
const workWithAllStates = 3;

/** Explores. A search that is given up ends as at a limit on states. Yields progress. */
export function* searchWithin(
  model: Model,
  scenario: Scenario,
  options: ExploreOptions,
  { work: most = Number.POSITIVE_INFINITY, isHopeless, lastResort = () => 0, isAnnounced, onEnd }: Share = {},
): Generator<Progress, Exploration> {
  let isGivenUp = false;
  const signal = {
    get aborted(): boolean {
      return isGivenUp || options.signal?.aborted === true;
    },
  };
  const isInSets = options.strategy === "diagrams";
  const search = exploring(model, scenario, { findsGrowth: false, ...options, signal });
  let before: Progress = { states: 0, transitions: 0, depth: 0, frontier: 0 };
  let counted = 0;
  let timed = 0;
  for (;;) {
    const begun = lastResort();
    const next = search.next();
    timed += lastResort() - begun;
    if (next.done === true) {
      onEnd?.(counted);
      const isAtLimit = next.value.stopped === "interrupted" && options.signal?.aborted !== true;
      return isAtLimit ? { ...next.value, stopped: "states" } : next.value;
    }
    const progress = next.value;
    counted += estimateWork(before, progress, isInSets);
    before = { ...progress, work: progress.work ?? before.work ?? 0 };
    const work = Math.max(counted, timed / mostSlowdown);
    const hasAllStates = isInSets && progress.depth > 0 && progress.frontier === 0;
    isGivenUp ||= hasAllStates ? work > workWithAllStates * most : work > most || isHopeless?.(progress, work) === true;
    const { violations: _, ...counts } = progress;
    yield isAnnounced === true ? progress : counts;
  }
}

/** The work between two reports of progress, in about the milliseconds that it takes. */
function estimateWork(before: Progress, after: Progress, isInSets: boolean): number {
  const learning = Math.max(0, (after.work ?? 0) - (before.work ?? 0));
  if (isInSets) return 2 + learning;
  return 0.3 + learning + Math.max(0, after.transitions - before.transitions) / 2_000;
}

/** The model with only these claims. */
export function withOnly(model: Model, claims: readonly Claim[]): Model {
  return copyWith(model, { claims });
}

/**
 * Whether an error of a search that nobody asked for only says that it does not suit the model. A run to an exception
 * is a result.
 */
export function isRefusal(error: unknown): error is InputError {
  return error instanceof InputError && !(error instanceof StepError);
}

/** What a search returns; `null` if it does not suit the model. Yields progress. */
export function* unlessRefused<R>(search: Generator<Progress, R>): Generator<Progress, R | null> {
  try {
    return yield* search;
  } catch (error) {
    if (isRefusal(error)) return null;
    throw error;
  }
}
