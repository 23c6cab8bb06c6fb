/** Chooses how decision diagrams decide claims about infinite runs. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { mostGraphStates } from "../liveness/state-graph.ts";
import { isMarked } from "../reduction/epochs/claim-shifts.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { ClaimRefusal } from "../util/errors.ts";
import { Attempt, type Clock, isRefusal, withOnly } from "./attempt.ts";

/** How long the searches may take, in milliseconds. */
export interface SetEffort {
  readonly now?: Clock;
  /** For each search; three minutes by default. */
  readonly patience?: number | undefined;
  /** Whether a graph is being built, too. Then diagrams get little time, unless they find more states than it can hold. */
  readonly hasRival?: boolean;
}

/** Ends a round in which processes reach ever new states. */
const maxCells = 200_000;

/** The time for diagrams beside a graph. */
const timeBesideRival = 1_500;

/** The time that a search gets although something grows without end: a long counter may still have an end. */
export const timeDespiteGrowth = 5_000;

/** Whether diagrams can decide a claim about infinite runs. */
export function isForSets(claim: Claim): boolean {
  return isLiveness(claim) && claim.kind !== "eventually" && claim.kind !== "leadsTo";
}

/**
 * Tries relative epochs with and without merged gaps, or else the epochs as they are. Yields progress.
 *
 * @param some - claims for which {@link isForSets} is true
 * @returns the search that has seen all states and decided most of these claims; `null` if none has ended
 */
export function* decideInSets(
  model: Model,
  some: readonly Claim[],
  scenario: Scenario,
  options: ExploreOptions,
  { now, patience = 180_000, hasRival = false }: SetEffort,
): Generator<Progress, Exploration | null> {
  const { claims: _, crew: __, symmetry: ___, ...shared } = options;
  let claims = some.map((claim): Claim => ({ ...claim, relativeEpochs: isMarked(claim, model.claims) }));
  let best: Exploration | null = null;
  let isTooLarge = false;
  /** Returns whether the search was possible. */
  function* trying(way: ExploreOptions): Generator<Progress, boolean> {
    const isDone = claims.length === 0 || countDecided(best) === claims.length;
    if (isDone || isTooLarge || options.signal?.aborted === true) return true;
    const attempt = new Attempt(
      withOnly(model, claims),
      scenario,
      { maxCells, ...shared, ...way, strategy: "diagrams" },
      now,
    );
    try {
      yield* attempt.running(() => {
        const { milliseconds, progress, growing } = attempt;
        if (hasRival && progress.states <= mostGraphStates && milliseconds > timeBesideRival) return true;
        return milliseconds > (growing === null ? patience : timeDespiteGrowth);
      });
      const found = yield* attempt.ending();
      isTooLarge = found.stopped !== null && attempt.growing === null;
      if (found.stopped === null && countDecided(found) > countDecided(best)) best = found;
      return true;
    } catch (error) {
      if (!isRefusal(error)) throw error;
      const isNamed = error instanceof ClaimRefusal && claims.some(({ name }) => name === error.claim);
      if (!isNamed || error.code !== "diagrams-inbox") return false;
      claims = claims.filter(({ name }) => name !== error.claim);
      return yield* trying(way);
    }
  }
  const relative = { relativeEpochs: true, needsMark: true };
  const merged = { ...relative, saturation: 2 };
  // A process that is down or cut off keeps its epoch while the others go on.
  const mayDrift = scenario.restarts + scenario.partitions > 0;
  let isRelative = false;
  const ways = model.epochs === undefined || scenario.timing !== "timely" ? [] : [relative, merged];
  for (const way of mayDrift ? ways.reverse() : ways) isRelative = (yield* trying(way)) || isRelative;
  if (!isRelative) yield* trying({});
  return best;
}

/** The number of claims about infinite runs that a search has decided; -1 without one. */
function countDecided(found: Exploration | null): number {
  return (
    found?.verdicts.filter(({ verdict, liveness }) => liveness !== undefined && verdict !== "undecided").length ?? -1
  );
}
