/**
 * A missing link may lie between any two processes, and these need not be alike. So each claim without a violation is
 * decided again for the other pairs, and the worst answer counts. A `sometimes` needs only one run, and is left alone.
 */
import type { Model } from "../../../spec/model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { type Decision, isRefutable } from "./decision.ts";
import { isFinished } from "./judge.ts";
import type { DecideOptions } from "./options.ts";
import { findResult, intersectBounds, joinResults, selectPart, sortParts, takeResult } from "./parts.ts";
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
  let isOver = isCutShort(given);
  for (const links of others) {
    // A yes is never reported for only some pairs, even if nothing else is wanted any more.
    const asked = decision.verdicts.filter((one) => isRefutable(one) && !(isOver && one.verdict === "undecided"));
    const claims = model.claims.filter(({ name }) => asked.some(({ claim }) => claim === name));
    if (claims.length === 0) break;
    const part = yield* decidePart(withOnly(model, claims), { ...given.scenario, links });
    const taken = claims.reduce((known, { name }) => takeWorse(known, part, name), decision);
    const { covered: _, ...uncovered } = taken;
    decision = { ...uncovered, ...joinExtents(decision, part) };
    isOver ||= isCutShort(part);
  }
  return others.length === 0 ? given : { ...decision, coversAllLinks: true };
}

function isCutShort({ stopped }: Decision): boolean {
  return stopped === "violated" || stopped === "interrupted";
}

/** How far the searches for two pairs have come together. */
function joinExtents(decision: Decision, part: Decision): Partial<Decision> {
  const open = [decision, part].filter((one) => !isFinished(one)).map(({ covered }) => covered);
  const [first, second] = open;
  const isCovered = first !== undefined && !open.includes(undefined);
  return {
    ...(isCovered && { covered: { ...first, bounds: intersectBounds(first.bounds, second?.bounds ?? {}) } }),
    ...(part.cut > 0 && { cut: decision.cut + part.cut, exhaustive: false }),
    ...(part.stopped === "interrupted" && { stopped: part.stopped }),
  };
}

/** One pair is enough to put a claim to the test. */
function takeWorse(decision: Decision, part: Decision, name: string): Decision {
  const { claimed, notTested } = findResult(decision, name)!;
  const [worse, other] = sortParts([selectPart(decision, name), selectPart(part, name)]);
  const { notTested: _, ...joined } = joinResults(worse.verdicts[0], other!.verdicts[0]);
  const isUntested = notTested !== undefined && findResult(part, name)!.notTested !== undefined;
  return takeResult(decision, worse, { ...joined, claimed, ...(isUntested && { notTested }) });
}
