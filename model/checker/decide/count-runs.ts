/** A counterexample counts for every claim that it violates, wherever it was found. */
import { type Claim, isClaimed } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Verdict } from "../explore/result.ts";
import { circumstances, type Scenario } from "../semantics/scenario.ts";
import { withWitnesses } from "../state-space/claims.ts";
import { canonical } from "../util/canonical-json.ts";
import { type Decision, isRefutable, replaceResults } from "./decision.ts";
import { addEvidence } from "./evidence.ts";
import { fitBounds } from "./fit-bounds.ts";
import { listCounterexamples, replayRuns } from "./replay.ts";

/**
 * Takes the counterexamples of some verdicts again, for the claims of a decision that are not violated.
 *
 * @param scenario - where the runs are taken. Its bounds rise as far as they need
 */
export function countRuns(
  model: Model,
  decision: Decision,
  found: readonly Verdict[],
  scenario: Scenario = decision.scenario,
): Decision {
  const isSame = canonical(scenario) === canonical(decision.scenario);
  const open = decision.verdicts
    .filter((one) => isRefutable(one) && !(isSame && one.verdict === "holds"))
    .map(({ claim }) => claim);
  const runs = listCounterexamples(found);
  if (open.length === 0 || runs.length === 0) return decision;
  // A run outside the premises of a promise must not take the place of its verdict.
  const keepsPremises = (claim: Claim): boolean =>
    isClaimed(claim, circumstances(scenario, model)) || !isClaimed(claim, circumstances(decision.scenario, model));
  const addsRequests = scenario.requests > decision.scenario.requests;
  const claims = withWitnesses(model.claims)
    .filter(({ name, withoutRequests }) => open.includes(name) && !(addsRequests && withoutRequests === true))
    .filter(keepsPremises);
  const replayed = replayRuns(model, { ...decision, scenario }, claims, runs).map((verdict) =>
    addEvidence(verdict, { ...decision, scenario: fitBounds(model, scenario, verdict.trace!) }),
  );
  return replaceResults(decision, replayed);
}
