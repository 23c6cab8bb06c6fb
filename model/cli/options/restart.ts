/** Resumes a search whose checkpoint was written before its crisis, its algorithm or its claims changed. */

import { isDeepStrictEqual } from "node:util";
import type { EarlierMeaning } from "../../catalogue/crises.ts";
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
 * The scenario that a crisis had in an earlier release, if the checkpoint was refused because it has that one;
 * otherwise `null`.
 *
 * @param scenario - with the ticks that follow from the timers alone, which a fault also had for a while
 */
export function findEarlierScenario(
  error: unknown,
  scenario: Scenario,
  meanings: readonly EarlierMeaning[],
): Scenario | null {
  if (!(error instanceof SubjectDifference)) return null;
  const { aspects, there } = error;
  const isStored = ({ field, value }: EarlierMeaning): boolean =>
    aspects.includes(field) && [value, scenario[field]].some((each) => isDeepStrictEqual(each, there[field]));
  const field = meanings.find(isStored)?.field;
  if (field === undefined) return null;
  const { [field]: _, ...rest } = scenario;
  return (field in there ? { ...rest, [field]: there[field] } : rest) as Scenario;
}

/** What is done if a checkpoint is refused. */
export interface Fallbacks {
  /** The scenario in which to resume it instead, if there is one. */
  findEarlier(error: unknown): Scenario | null;
  /** Whether to search again without it. */
  mayRestart(error: unknown): boolean;
}

/** Runs a search, from its checkpoint if that is possible. */
export function* resumeOrRestart(
  search: Search,
  scenario: Scenario,
  options: ExploreOptions,
  { findEarlier, mayRestart }: Fallbacks,
): Generator<Progress, Decision> {
  const { resume, ...afresh } = options;
  try {
    return yield* search(scenario, options);
  } catch (error) {
    const earlier = resume === undefined ? null : findEarlier(error);
    if (earlier !== null)
      return yield* resumeOrRestart(search, earlier, options, { findEarlier: () => null, mayRestart });
    if (resume === undefined || !mayRestart(error)) throw error;
  }
  return yield* search(scenario, afresh);
}
