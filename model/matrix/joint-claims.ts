/** One decision for the claims about leaders and a protocol's own, where both would search the same states. */
import { type Claim, isLiveness } from "../../spec/claim.ts";
import { identify } from "../../spec/copies.ts";
import type { Model } from "../../spec/model.ts";
import { changed } from "../catalogue/entry.ts";
import { withClaims } from "../catalogue/leaders.ts";
import { isFinished } from "../checker/decide/index.ts";
import { type ClaimResult, type Decision, withWitnesses } from "../checker/index.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { isSameClaim } from "../checker/semantics/same-claim.ts";

/** One search has room for little more than this many claims and witnesses. */
const mostClaims = 24;

/**
 * The model with the claims of both; `null` if the protocol's own could change what is found about leaders. They could
 * if they need more states or other searches, or use the same name for something else.
 */
export function joinClaims(leaders: Model, given: Model): Model | null {
  const own = checkModel(given, "matrix");
  const known = withWitnesses(leaders.claims);
  const histories = known.flatMap(({ history }) => (history === undefined ? [] : [identify(history)]));
  const fits = (claim: Claim): boolean => {
    const namesake = known.find(({ name }) => name === claim.name);
    if (namesake !== undefined) return isSameClaim(claim, namesake) && describe(claim) === describe(namesake);
    return !isLiveness(claim) && (claim.history === undefined || histories.includes(identify(claim.history)));
  };
  const all = withWitnesses(own.claims);
  return all.length <= mostClaims && all.every(fits) ? changed(own, { claims: withClaims(own, leaders.claims) }) : null;
}

/** What else a verdict depends on. */
function describe({ witness, needs, relativeEpochs, mayForget, withoutRequests }: Claim): string {
  return JSON.stringify([witness?.name, needs?.words, relativeEpochs, mayForget, withoutRequests]);
}

/** The part of a joint decision that is about the claims of one of the two models. */
export function takePart(both: Decision, model: Model): Decision {
  const claims = withWitnesses(checkModel(model, "matrix").claims);
  const verdicts = claims.flatMap(({ name, under }): readonly ClaimResult[] => {
    const found = both.verdicts.find(({ claim }) => claim === name);
    if (found === undefined) return [];
    const { witnessOf: _, ...result } = found;
    const witnessOf = claims.filter(({ witness }) => witness?.name === name).map((one) => one.name);
    // A namesake has the premises of the protocol, and the claims about leaders have none.
    const claimed = found.claimed && under.length > 0;
    return [{ ...result, under, claimed, ...(witnessOf.length > 0 && { witnessOf }) }];
  });
  const { unmarked: all = [], ...part } = { ...both, verdicts };
  const unmarked = all.filter((name) => claims.some((claim) => claim.name === name));
  const isDecided = verdicts.every(({ evidence: { shows } }) => shows === "run" || shows === "all");
  const { growth: _, covered: __, ...finished } = part;
  const isEnough = isDecided && !isFinished(both) && both.stopped !== "interrupted";
  return isEnough ? { ...finished, stopped: "decided" } : { ...part, ...(unmarked.length > 0 && { unmarked }) };
}
