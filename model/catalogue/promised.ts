/** Whether a protocol promises one leader, or safe writes, under some faults, or at best has luck there. */

import { type Claim, isClaimed, isLiveness } from "../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { circumstances } from "../checker/index.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import type { Entry } from "./entry.ts";
import { rows } from "./rows.ts";

const aboutOne = atMostOneLeads().name;
const aboutEpochs = [oneLeaderPerEpoch().name, epochsTellLeadersApart().name];

/**
 * Whether the faults of an entry lie within the premises of its claims about leaders.
 *
 * @remarks
 * An algorithm with epochs rests on them. That it also claims one leader after a single wiped disk is no promise. If a
 * model has no claim about leaders, any of its claims about safety counts; one without claims has no premises to leave.
 */
export function isPromisedIn({ row, crisis, scenario, model, own = model }: Entry): boolean {
  const claims = own.claims.filter(
    (claim) => claim.kind !== "sometimes" && !isLiveness(claim) && claim.under.length > 0,
  );
  const fencing = claims.filter(({ name }) => aboutEpochs.includes(name));
  const alone = claims.filter(({ name }) => name === aboutOne);
  const faults = circumstances(scenario, model);
  if (alone.some((claim) => isClaimed(claim, { ...faults, times: Number.POSITIVE_INFINITY }))) return true;
  if (rows.find(({ id }) => id === row)?.luckUnder?.includes(crisis!) === true) return false;
  const deciding = [fencing, alone, claims].find((some) => some.length > 0);
  return deciding?.some((claim) => isClaimed(claim, faults)) ?? true;
}

/**
 * Whether the faults of an entry lie within the premises of *at most one leads*, if the model has that claim, and
 * within those of safe writes.
 */
export function isOnePromisedIn(entry: Entry): boolean {
  // The matrix adds the claim, without premises, to a model that lacks it.
  const claims = entry.own?.claims ?? entry.model.claims.filter(({ under }) => under.length > 0);
  const alone = claims.find(({ name }) => name === aboutOne);
  return isPromisedIn(entry) && (alone === undefined || isClaimed(alone, circumstances(entry.scenario, entry.model)));
}

/** Whether the matrix has a good result for this claim in brackets. A page of invariants then has them, too. */
export function isLuckIn(entry: Entry, claim: string): boolean {
  return entry.crisis !== null && claim === aboutOne && !isOnePromisedIn(entry);
}

/** The protocol's own claims that it makes under the faults of an entry, and that a run can violate. They lack their witnesses. */
export function listPromises({ own, scenario }: Entry): readonly Claim[] {
  const claims = own === undefined ? [] : checkModel(own, "matrix").claims;
  return claims
    .filter((claim) => claim.kind !== "sometimes" && isClaimed(claim, circumstances(scenario, own)))
    .map(({ witness: _, ...claim }) => claim);
}
