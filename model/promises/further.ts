/**
 * What the usual questions leave untested. They have three processes, and the parameters of the model.
 *
 * **Example.** A candidate counts only its last voter. That is enough among three, but five never have a leader. The hunt
 * cannot tell that from a long series of split votes. So recovery becomes a question of its own for five processes.
 */
import { type Claim, isClaimed } from "../../spec/claim.ts";
import { somebodyLeads } from "../../spec/claims/election.ts";
import { changed } from "../catalogue/entry.ts";
import { recoveryClaims } from "../catalogue/recoveries.ts";
import { answering, type Facts } from "../checker/decide/index.ts";
import { StepError } from "../checker/explore/exception.ts";
import { calmScenario, circumstances, type Limits, type Progress, type Scenario } from "../checker/index.ts";
import { configurationsOf } from "../checker/semantics/check-model.ts";
import { InputError } from "../checker/util/errors.ts";
import { findProblem } from "../matrix/any-protocol.ts";
import { listSizes } from "./mixtures.ts";
import type { Question, Setting } from "./questions.ts";

/** The effort of a look for a first leader. Random runs mostly find one within a hundred moves. */
const maxStates = 1_000;

/** A question about recovery for the first larger cluster in which no leader is seen, if there is one. Yields progress. */
export function* listLeaderless(
  setting: Setting,
  options: Pick<Limits, "signal"> & { readonly facts: Facts },
): Generator<Progress, readonly Question[]> {
  const { model, bounds, requests = 0 } = setting;
  const names = recoveryClaims().map(({ name }) => name);
  for (const nodes of listSizes(setting).slice(1)) {
    const scenario = { ...calmScenario, nodes, bounds, requests };
    const claims = model.claims
      .filter((claim) => names.includes(claim.name) && isClaimed(claim, circumstances(scenario, model)))
      .map((claim) => ({ ...claim, witness: somebodyLeads }));
    if (claims.length === 0 || findProblem(model, scenario) !== null) continue;
    if (yield* lacksLeader(setting, scenario, options))
      return [{ crisis: `${nodes} processes`, scenario, fault: undefined, claims }];
  }
  return [];
}

function* lacksLeader(
  { model, parameters }: Setting,
  scenario: Scenario,
  { signal, facts }: Pick<Limits, "signal"> & { readonly facts: Facts },
): Generator<Progress, boolean> {
  const manner = { effort: "hunt", triesRequests: false, findsDeadEnd: false, findsGrowth: false } as const;
  try {
    const options = { ...manner, ...(signal && { signal }), parameters, maxStates };
    const { verdicts } = yield* answering(changed(model, { claims: [somebodyLeads] }), scenario, options);
    return verdicts[0]!.verdict !== "holds";
  } catch (error) {
    // The model may refuse this number of processes, but no step may throw.
    if (!(error instanceof InputError) || error instanceof StepError) throw error;
    facts.refusals.set(scenario.nodes, error.message);
    return false;
  }
}

/** The setting in which a claim has what it needs, if the claim names one and the user's lacks that. */
export function findNeededSetting(setting: Setting, { needs }: Claim): Setting | undefined {
  const { model, parameters, nodes = calmScenario.nodes } = setting;
  if (needs?.parameters === undefined || nodes < calmScenario.nodes) return undefined;
  const faults = circumstances(calmScenario);
  const isMet = configurationsOf(model, nodes, parameters).some((one) => needs.isMet(one, faults, () => true));
  return isMet ? undefined : { ...setting, nodes, parameters: { ...Object(parameters), ...needs.parameters } };
}
