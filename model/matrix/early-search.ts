/** The search of a few seconds that `matrix` and a plain `check` give to a combination of faults. It only says no. */
import { type Claim, isLiveness } from "../../spec/claim.ts";
import type { Model } from "../../spec/model.ts";
import { changed } from "../catalogue/entry.ts";
import { answering, type DecideOptions } from "../checker/decide/index.ts";
import type { Decision, Progress, Scenario } from "../checker/index.ts";

/**
 * Looks breadth first for a violation of those promises that are about states and steps. Yields progress.
 *
 * @returns `null` if there is no such promise
 */
export function* searchEarly(
  model: Model,
  promises: readonly Claim[],
  scenario: Scenario,
  options: DecideOptions,
): Generator<Progress, Decision | null> {
  const claims = promises.filter((claim) => !isLiveness(claim));
  if (claims.length === 0) return null;
  const manner = { effort: "early", endAtViolation: true, findsGrowth: false, findsDeadEnd: false } as const;
  return yield* answering(changed(model, { claims }), scenario, { ...options, ...manner });
}
