/** Asks the search in all epochs directly, without the planner. */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { searchAllEpochs } from "../../all-epochs/index.ts";
import type { Outcome, SearchOptions } from "../../all-epochs/search.ts";
import type { Scenario } from "../../index.ts";
import { fairnessIn } from "../naive/liveness.ts";

/** Searches for all claims of a model, and gives each the fairness that applies in the scenario. */
export function searchGraph<V extends Vocabulary>(
  typed: Model<V>,
  scenario: Scenario,
  maxStates = 20_000,
  more: Partial<SearchOptions> = {},
): Outcome {
  const model = typed as unknown as Model;
  const fit = (claim: Claim): Claim =>
    isLiveness(claim) ? { ...claim, fairness: fairnessIn(scenario, claim.fairness) } : claim;
  const options = { parameters: model.parameters ?? null, maxStates, ...more };
  const search = searchAllEpochs(model, scenario, model.claims.map(fit), options);
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value;
  }
}

/** The names of the claims that have got a yes. */
export function listYeses(outcome: Outcome): readonly string[] {
  return typeof outcome === "string" ? [] : [...outcome.kept.keys()].map(({ name }) => name);
}
