/** Adds to a decision what the runs of other searches show. */
import { type Claim, isClaimed } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Exploration } from "../explore/result.ts";
import { circumstances } from "../semantics/scenario.ts";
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
  // A run outside the premises of a promise must not take the place of its verdict.
  const keepsPremises = (claim: Claim): boolean =>
    isClaimed(claim, circumstances(where.scenario, model)) ||
    !isClaimed(claim, circumstances(decision.scenario, model));
  const addsRequests = where.scenario.requests > decision.scenario.requests;
  const claims = withWitnesses(model.claims)
    .filter(({ name, withoutRequests }) => open.includes(name) && !(addsRequests && withoutRequests === true))
    .filter(keepsPremises);
  const { trial: _, ...search }: Decision = where;
  const found = replayRuns(model, where, claims, runs).map((verdict) => ({ ...search, verdicts: [verdict] }));
  return addRefutations(
    decision,
    found.map((one) => fitBounds(model, one)),
  );
}
