/** Chooses how decision diagrams search, above all for claims about infinite runs. */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { mostGraphStates } from "../liveness/state-graph.ts";
import { allowShortcut, type Shortcut, suitsShortcut } from "../reduction/epochs/allowed.ts";
import { asymmetryOf } from "../reduction/symmetry/asymmetry.ts";
import { hazards, type Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { Attempt, withOnly } from "./attempt.ts";
import {
  type ChoiceOptions,
  isBrief,
  statesPerMillisecond,
  usualPatience,
  workDespiteGrowth,
} from "./choice-options.ts";
import { isPartOf, type Size } from "./facts.ts";
import { Refusals } from "./refusals.ts";

/** How long the searches may take. Each gets the whole `patience`. */
export interface SetEffort extends ChoiceOptions {
  /** Whether a graph is being built, too. Then diagrams get little time, unless they find more states than it can hold. */
  readonly hasRival?: boolean;
  /** Whether walks with the real epochs have seen nothing grow. Then these are unlikely to drift apart. */
  readonly seemsFinite?: boolean;
}

/** Ends a round in which processes reach ever new states. */
const maxCells = 200_000;

/** The time for diagrams beside a graph. */
const timeBesideRival = 1_500;

/** Whether diagrams can decide a claim about infinite runs. */
export function isForSets(claim: Claim): boolean {
  return isLiveness(claim) && claim.kind !== "eventually" && claim.kind !== "leadsTo";
}

/** Whether some of these claims are about infinite runs that diagrams can decide in rounds. */
export function hasRunsForSets(claims: readonly Claim[], { timing, bounds }: Scenario): boolean {
  return timing === "timely" && claims.some(isForSets) && !("inflight" in bounds);
}

/** Whether the bounds of a scenario allow rounds. */
export function suitsRounds({ bounds }: Scenario): boolean {
  return bounds["inflight"] === undefined && bounds["depth"] === undefined;
}

/** Whether heartbeats can pile up for many ticks. Diagrams then end soon or not at all, and their steps get slow. */
export function hasLongQueues({ lateTicks = 0 }: Scenario): boolean {
  return lateTicks > 3;
}

/** The options of diagrams for claims about states and steps. */
export function chooseDiagrams(model: Model, scenario: Scenario): ExploreOptions {
  const rounds = suitsRounds(scenario);
  const symmetry = rounds && hazards(scenario).length > 0 && asymmetryOf(model, scenario) === null;
  return { strategy: "diagrams", rounds, symmetry };
}

/** Whether epochs are likely to drift apart: a process that is down or cut off keeps its epoch while the others go on. */
export function mayDrift({ restarts, partitions }: Scenario): boolean {
  return restarts + partitions > 0;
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
  effort: SetEffort,
  refusals: Refusals = new Refusals(),
): Generator<Progress, Exploration | null> {
  // Without ticks, all states are in one round, which can fill the memory before any limit is read.
  if (isBrief(effort) && scenario.timing !== "timely") return null;
  const { claims: _, crew: __, symmetry: ___, maxStates, ...shared } = options;
  const { hasRival = false, statesUntilFailover: states = 0 } = effort;
  // A low limit on states would make diagrams useless. If the caller allows more work, each gets that.
  const isByWork = isBrief(effort) && states > (maxStates ?? 0);
  const patience = isByWork
    ? states / statesPerMillisecond / (hasLongQueues(scenario) ? 4 : 1)
    : (effort.patience ?? usualPatience);
  const limit = isByWork || maxStates === undefined ? {} : { maxStates };
  let best: Exploration | null = null;
  // If rounds have not got through the first elections with this work, they will not get through all.
  const exceeds = ({ way, work, scenario: part }: Size): boolean =>
    way === "diagrams rounds" && work >= patience && isPartOf(part, scenario);
  let isTooLarge = !mayDrift(scenario) && effort.facts?.sizes.some(exceeds) === true;
  let hasNoEnd = false;
  /** Returns `true`: the search was possible. */
  function* trying(claims: readonly Claim[], way: ExploreOptions): Generator<Progress, true> {
    if (countDecided(best) >= claims.length || isTooLarge || options.signal?.aborted === true) return true;
    const inSets = { maxCells, ...shared, ...limit, ...way, strategy: "diagrams" } as const;
    const attempt = new Attempt(withOnly(model, claims), scenario, inSets, effort);
    isTooLarge = attempt.isTooLargeFor(patience);
    if (isTooLarge) return true;
    if (isBrief(effort) && way.saturation === undefined) {
      // There is no time for a search that is unlikely to end.
      const drifts = way.relativeEpochs === true && mayDrift(scenario) && effort.seemsFinite !== true;
      if (!drifts) yield* attempt.lookForGrowth(true);
      hasNoEnd ||= drifts || attempt.growing !== null;
      if (hasNoEnd) return true;
    }
    yield* attempt.running(() => {
      const { milliseconds, progress, growing } = attempt;
      if (hasRival && progress.states <= mostGraphStates && milliseconds > timeBesideRival) return true;
      return milliseconds > (growing === null ? patience : workDespiteGrowth);
    });
    const found = refusals.dropWithheld(yield* attempt.ending());
    isTooLarge = found.stopped !== null && attempt.growing === null;
    // Walks can miss the growth: they restart a crashed process long before the others are far ahead.
    const mayGrow = attempt.growing !== null || (way.relativeEpochs === true && mayDrift(scenario));
    hasNoEnd ||= found.stopped !== null && mayGrow;
    if (found.stopped === null && countDecided(found) > countDecided(best)) best = found;
    return true;
  }
  const shortcuts: Shortcut[] = ["lowered rounds", "merged gaps"];
  let isRelative = false;
  for (const shortcut of mayDrift(scenario) ? shortcuts.reverse() : shortcuts) {
    const allowed = allowShortcut(shortcut, model, scenario, some);
    const isPossible = allowed && (yield* refusals.searching(allowed.claims, (left) => trying(left, allowed.options)));
    isRelative ||= isPossible === true;
  }
  if (!isRelative) yield* refusals.searching(some, (left) => trying(left, {}));
  if (hasNoEnd && model.epochs?.saturation === undefined) {
    const waiting = some.filter((claim) => suitsShortcut("merged gaps", model, scenario, claim));
    for (const { name } of waiting) refusals.noteMissing(name, "epochs.saturation");
  }
  return best;
}

/** The number of claims about infinite runs that a search has decided; -1 without one. */
function countDecided(found: Exploration | null): number {
  return (
    found?.verdicts.filter(({ verdict, liveness }) => liveness !== undefined && verdict !== "undecided").length ?? -1
  );
}
