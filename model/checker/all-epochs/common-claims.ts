/** The claims of this package that apply to every protocol. */
import type { Claim } from "../../../spec/claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../../spec/claims/election.ts";
import { noOutdatedLeaderStays, noRefusedLeaderStays } from "../../../spec/claims/fencing.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { identify } from "../../../spec/copies.ts";
import { isSameClaim } from "../semantics/same-claim.ts";
import { latestLeaders } from "./latest-leaders.ts";

/**
 * Whether a claim is one of these, or a stand-in. They read only leaderships, and only compare the order of their
 * epochs. A forgotten epoch is below that of every leader, so your data refuses nobody for it. So their marks need no
 * test in each search.
 */
export function isCommon(claim: Claim, nodes: number): boolean {
  const positions = Array.from({ length: nodes }, (_, position) => position);
  const ofStores = positions.flatMap((position) => [noRefusedLeaderStays(position), noOutdatedLeaderStays(position)]);
  const isStandIn = claim.history !== undefined && identify(claim.history) === identify(latestLeaders);
  return isStandIn || readsNoEpoch(claim) || ofStores.some((known) => isSameClaim(known, claim));
}

/** Whether it is one of those that only count the leaders. */
export function readsNoEpoch(claim: Claim): boolean {
  const counting = [somebodyLeads, atMostOneLeads(), oneLeadsForGood(), oneLeadsAgainAndAgain(), oneCanLeadAgain()];
  return counting.some((known) => isSameClaim(known, claim));
}
