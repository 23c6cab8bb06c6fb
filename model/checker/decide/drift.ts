/** Looks for infinite runs in which epochs drift apart, whether or not the model allows to merge the gaps. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { suitsShortcut } from "../reduction/epochs/allowed.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { withOnly } from "./attempt.ts";
import { Refusals } from "./refusals.ts";

/** The width that is tried if the model declares none. The advice on declarations names it, too. */
const usualSaturation = 2;

/**
 * Builds a graph with merged gaps. Yields progress.
 *
 * @remarks
 * Without the declaration `saturation`, a loop might end at some width of a gap that no test has tried. Then nothing is
 * decided, and `refusals` gets the run to show.
 *
 * @param some - claims about infinite runs
 * @returns the search with only the claims that it has decided; `null` if it was not possible
 */
export function* searchWithMergedGaps(
  model: Model,
  some: readonly Claim[],
  scenario: Scenario,
  options: ExploreOptions,
  refusals: Refusals,
): Generator<Progress, Exploration | null> {
  const declared = model.epochs?.saturation;
  const merged = { relativeEpochs: true, needsMark: true, saturation: declared ?? usualSaturation, findsGrowth: false };
  // What nobody has declared cannot fail its test.
  const found = yield* (declared === undefined ? new Refusals() : refusals).searching(
    some.filter((claim) => suitsShortcut("merged gaps", model, scenario, claim)),
    (claims) => exploring(withOnly(model, claims), scenario, { ...options, ...merged }),
  );
  if (found === null) return null;
  const verdicts = found.verdicts.filter(({ verdict, liveness }) => verdict !== "undecided" && liveness !== undefined);
  if (declared !== undefined) return { ...found, verdicts };
  for (const { claim, trace } of verdicts) {
    refusals.noteMissing(claim, "epochs.saturation");
    if (trace?.repeatsFrom !== undefined) refusals.longRuns.set(claim, trace);
  }
  return { ...found, verdicts: [] };
}
