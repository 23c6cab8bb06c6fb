/**
 * A missing link may lie between any two processes, and these need not be alike. So each yes is decided again for the
 * other pairs, and the worst answer counts.
 */
import type { Model } from "../../../spec/model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { type Decision, isOpenClaim, isRefutable } from "./decision.ts";
import type { DecideOptions } from "./options.ts";
import { findResult, joinResults, selectPart, sortParts, takeResult } from "./parts.ts";
import { listOtherLinks } from "./questions.ts";
import { withOnly } from "./search.ts";

/** Decides all claims of a model in a scenario. */
type DecidePart = (model: Model, scenario: Scenario) => Generator<Progress, Decision>;

/** A decision in which each yes covers all places of the missing link. Yields progress. */
export function* decideOtherLinks(
  model: Model,
  given: Decision,
  options: DecideOptions,
  decidePart: DecidePart,
): Generator<Progress, Decision> {
  const others = listOtherLinks(given.scenario, options);
  let decision = given;
  for (const links of others) {
    const holding = decision.verdicts.filter((one) => isRefutable(one) && !isOpenClaim(one));
    const claims = model.claims.filter(({ name }) => holding.some(({ claim }) => claim === name));
    if (claims.length === 0) break;
    const part = yield* decidePart(withOnly(model, claims), { ...given.scenario, links });
    for (const { name } of claims) decision = takeWorse(decision, part, name);
    if (part.stopped === "interrupted") decision = { ...decision, stopped: "interrupted" };
  }
  return others.length === 0 ? given : { ...decision, coversAllLinks: true };
}

/** Whether a claim counts, and whether it was put to the test, is still that of the given scenario, like its witness. */
function takeWorse(decision: Decision, part: Decision, name: string): Decision {
  const { claimed, notTested } = findResult(decision, name)!;
  const [worse, other] = sortParts([selectPart(decision, name), selectPart(part, name)]);
  const { notTested: _, ...joined } = joinResults(worse.verdicts[0], other!.verdicts[0]);
  const isUntested = notTested !== undefined && joined.verdict.startsWith("holds");
  return takeResult(decision, worse, { ...joined, claimed, ...(isUntested && { notTested }) });
}
