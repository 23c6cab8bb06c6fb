import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Scenario, Verdict } from "../../index.ts";
import { judgeNaively, type NaiveJudgement } from "../naive/liveness.ts";

/**
 * How many states the naive implementation explores beyond the bounds, from each state that cannot recover
 * within them.
 */
const pastBounds = 100;

/**
 * The naive verdicts within the bounds. If the engine has another verdict on a claim, the naive one beyond
 * the bounds is used for that claim.
 *
 * @remarks
 * If the engine finds a way to recover beyond the bounds, the naive implementation must not find that there
 * is none.
 */
export function judgedBeside<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  { within, verdicts }: { readonly within: readonly NaiveJudgement[]; readonly verdicts: readonly Verdict[] },
): readonly NaiveJudgement[] {
  const differs = ({ verdict }: NaiveJudgement, i: number): boolean => verdict !== verdicts[i]?.verdict;
  if (!within.some(differs)) return within;
  const beyond = judgeNaively(model, scenario, { limit: Number.POSITIVE_INFINITY, pastBounds })!;
  return within.map((check, i) => (differs(check, i) ? beyond[i]! : check));
}
