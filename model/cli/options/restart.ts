/** Resumes a search whose checkpoint was written before its algorithm or its claims changed. */

import { SubjectDifference } from "../../checker/explicit/checkpoint/subject.ts";
import { type Decision, type ExploreOptions, InputError, type Progress, type Scenario } from "../../checker/index.ts";

export type Search = (scenario: Scenario, options: ExploreOptions) => Generator<Progress, Decision>;

/** The parts of a checkpoint's subject that come from the model, and not from the command line. */
const ofTheModel: readonly string[] = ["timers", "possible requests", "claims"];

/**
 * What has changed in the model, if that is why a checkpoint was refused; otherwise `null`.
 *
 * @param hasNamedClaims - whether `--claim` was given. Then only the witnesses come from the model
 */
export function explainChange(error: unknown, hasNamedClaims: boolean): string | null {
  if (error instanceof SubjectDifference) {
    const { aspects, there, here } = error;
    const named = (claims: unknown): string =>
      String(Array.isArray(claims) && claims.filter((claim) => !String(claim).includes("(sometimes")));
    if (hasNamedClaims && named(there["claims"]) !== named(here["claims"])) return null;
    return aspects.every((aspect) => ofTheModel.includes(aspect)) ? `its ${aspects.join(" and ")} differ` : null;
  }
  if (!(error instanceof InputError)) return null;
  if (error.code === "checkpoint-protocol") return "its steps differ";
  if (error.code === "checkpoint-claims") return "its claims differ";
  return error.code === "checkpoint-bounds" ? "its bounds differ" : null;
}

/**
 * Runs a search, from its checkpoint if that is possible.
 *
 * @param mayRestart - whether to search again without a checkpoint that was refused
 */
export function* resumeOrRestart(
  search: Search,
  scenario: Scenario,
  options: ExploreOptions,
  mayRestart: (error: unknown) => boolean,
): Generator<Progress, Decision> {
  const { resume, ...afresh } = options;
  try {
    return yield* search(scenario, options);
  } catch (error) {
    if (resume === undefined || !mayRestart(error)) throw error;
  }
  return yield* search(scenario, afresh);
}
