/**
 * The two answers of the matrix and nothing else: how many can lead at the same time, and whether one leads again.
 *
 * @remarks
 * Other claims, traces and numbers of states are left out, and the answers are the same. This takes half of the time.
 */

import type { Claim } from "../../spec/claim.ts";
import type { Entry, Evidence } from "../catalogue/entry.ts";
import { exploringOnFifo, optionsOf } from "../catalogue/explore-entry.ts";
import { leadersClaims } from "../catalogue/leaders.ts";
import { areEnoughForSafety, modelOf, type RecoveryEvidence, recovering } from "../catalogue/recoveries.ts";
import { type ExploreOptions, exploring, type Progress } from "../checker/index.ts";
import { asymmetryOf } from "../checker/reduction/symmetry/asymmetry.ts";
import { safetyIn } from "./cell.ts";

type Limits = Pick<ExploreOptions, "signal" | "memory" | "maxStates">;

/**
 * Whether the states of an entry are explored only once for both answers.
 *
 * @remarks
 * A bound on the depth always cuts runs off. One pass would lift it, and give another answer than the recorded one.
 *
 * @param liftsBounds - whether that is wanted
 */
export function isOnePass(entry: Entry, liftsBounds = false): boolean {
  const keepsDepth = "depth" in entry.scenario.bounds && !liftsBounds;
  return !keepsDepth && areEnoughForSafety(entry) && asymmetryOf(entry.model, entry.scenario) !== null;
}

/** Decides both in one pass. Yields progress. */
export function* decidingBoth(
  entry: Entry,
  limits: Limits,
  isTimed: boolean,
): Generator<Progress, { readonly safety: Evidence; readonly recovery: RecoveryEvidence }> {
  const claims = [...claimsOf(entry), ...modelOf(entry).claims];
  const recovery = yield* recovering(entry, limits, { claims, isShown: false, isTimed });
  return { safety: { entry, exploration: recovery.exploration, onFifo: null }, recovery };
}

/**
 * Decides how many processes can lead at the same time. Yields progress.
 *
 * @remarks
 * It ends as soon as this is known, and states that differ only by the names of processes count as one.
 */
export function* countingLeaders(entry: Entry, limits: Limits): Generator<Progress, Evidence> {
  const { model, scenario } = entry;
  const symmetry = asymmetryOf(model, scenario) === null;
  const options: ExploreOptions = { ...limits, ...optionsOf(entry), symmetry, traces: false };
  const claims = claimsOf(entry).map(({ name }) => name);
  const exploration = yield* exploring(model, scenario, { ...options, claims });
  const { word, because } = safetyIn(exploration.verdicts);
  // Only the counterexample to epochs is shown, by its length.
  const shown = exploration.verdicts.filter(({ claim }) => word === "two" && claim === because);
  const easier = exploringOnFifo(model, { ...exploration, verdicts: shown }, options);
  return { entry, exploration, onFifo: easier === null ? null : yield* easier };
}

/** The claims of an entry that say how many can lead. */
function claimsOf({ model }: Entry): readonly Claim[] {
  const names = new Set(leadersClaims().map(({ name }) => name));
  return model.claims.filter(({ name }) => names.has(name));
}
