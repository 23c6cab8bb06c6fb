/** Adds to a decision what the runs of other searches show. */
import type { Model } from "../../../spec/model.ts";
import type { Exploration } from "../explore/result.ts";
import { withWitnesses } from "../state-space/claims.ts";
import { canonical } from "../util/canonical-json.ts";
import { addRefutations, type Decision, isRefutable } from "./decision.ts";
import { fitBounds } from "./refute.ts";
import { listCounterexamples, replayRuns } from "./replay.ts";

/**
 * Counts the counterexamples of other searches for every claim of a decision that they violate.
 *
 * @param where - the search in whose scenario the runs are taken again
 */
export function countRuns(
  model: Model,
  decision: Decision,
  searches: readonly Exploration[],
  where: Exploration,
): Decision {
  const isSame = canonical(where.scenario) === canonical(decision.scenario);
  const open = decision.verdicts
    .filter((one) => isRefutable(one) && !(isSame && one.verdict === "holds"))
    .map(({ claim }) => claim);
  const runs = searches.flatMap(listCounterexamples);
  if (open.length === 0 || runs.length === 0) return decision;
  const claims = withWitnesses(model.claims).filter(({ name }) => open.includes(name));
  const { trial: _, ...search }: Decision = where;
  const found = replayRuns(model, where, claims, runs).map((verdict) => ({ ...search, verdicts: [verdict] }));
  return addRefutations(
    decision,
    found.map((one) => fitBounds(model, one)),
  );
}
