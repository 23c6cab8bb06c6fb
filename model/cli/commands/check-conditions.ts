/** Says *not tested* where a page of invariants does: for a claim whose condition does not occur. */
import { findCondition } from "../../catalogue/conditions/index.ts";
import { listUnmet } from "../../catalogue/conditions/search.ts";
import { asWidest, findWithOtherBounds } from "../../checker/decide/index.ts";
import { unmetNeedOf } from "../../checker/explore/tested.ts";
import { type ClaimResult, configurationsOf, type Decision, type Limits, type Verdict } from "../../checker/index.ts";
import type { Subject } from "../load/subject.ts";
import { isUnchanged } from "../load/unchanged.ts";

/** The search for a condition gets the states of the decision, within these limits. */
const states = { least: 20_000, most: 300_000 } as const;

/** The decision with a reason on each such claim. Neither its verdict nor the exit status changes. */
export function markUnmet(subject: Subject, decision: Decision, limits: Pick<Limits, "signal">): Decision {
  const isTicked = ({ kind, verdict, notTested }: Verdict): boolean =>
    kind !== "sometimes" && verdict.startsWith("holds") && notTested === undefined;
  const ticked = decision.verdicts.filter(isTicked);
  const unmet = isUnchanged(subject) ? searchConditions(subject, decision, ticked, limits) : new Map<string, string>();
  if (limits.signal?.aborted === true) return decision;
  const verdicts = decision.verdicts.map((verdict): ClaimResult => {
    const needs = unmet.get(verdict.claim);
    return needs === undefined ? verdict : { ...verdict, notTested: { needs, isCondition: true } };
  });
  return { ...decision, verdicts };
}

/** By the name of a built-in claim: its condition in words, if that was not seen. */
function searchConditions(
  { name: algorithm, model }: Subject,
  decision: Decision,
  ticked: readonly Verdict[],
  limits: Pick<Limits, "signal">,
): ReadonlyMap<string, string> {
  const whole = findWithOtherBounds(decision, "all") ?? asWidest(decision);
  const { scenario, parameters, relativeEpochs } = whole;
  const explored = { scenario, configurations: configurationsOf(model, scenario.nodes, parameters) };
  const claims = model.claims.filter(({ name }) => ticked.some(({ claim, liveness }) => claim === name && !liveness));
  const possible = claims.filter((claim) => unmetNeedOf(claim, explored) === undefined);
  const maxStates = Math.min(states.most, Math.max(states.least, whole.states));
  const unseen = listUnmet({ algorithm, model, scenario, parameters, relativeEpochs }, possible, {
    ...limits,
    maxStates,
  });
  const unmet = claims.filter((claim) => !possible.includes(claim) || unseen.includes(claim.name));
  return new Map(unmet.map((claim) => [claim.name, findCondition(algorithm, claim)!.words]));
}
