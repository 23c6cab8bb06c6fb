/**
 * The question about safety that is the same for all algorithms: can two processes lead at the same
 * time, and if so, do epochs (fencing tokens) protect your data from one of them? These are its claims.
 * `matrix/cell.ts` turns their verdicts into an answer.
 */

import type { Claim, LivenessClaim } from "../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart, noOutdatedLeaderStays, noRefusedLeaderStays } from "../../spec/claims/fencing.ts";
import { oneLeadsAgainAndAgain } from "../../spec/claims/recovery.ts";
import { identify } from "../../spec/copies.ts";
import type { Model } from "../../spec/model.ts";
import type { Verdict } from "../checker/index.ts";
import { mostNodes } from "../checker/semantics/check-scenario.ts";

/** The claims about states that answer it. */
export function leadersClaims(): readonly Claim[] {
  return [atMostOneLeads([]), epochsTellLeadersApart([])];
}

/** The claim of these that implies another, or else that claim. Epochs tell leaders apart only if no epoch has two. */
export function nameImplying(claim: string): string {
  return claim === oneLeaderPerEpoch().name ? epochsTellLeadersApart().name : claim;
}

/**
 * The claims about infinite runs that answer it, for a number of processes.
 *
 * @param hasHistory - whether history variables are possible; they are not with saturation
 */
export function steppingDownClaims(nodes: number, hasHistory = true): readonly LivenessClaim[] {
  return Array.from({ length: nodes }, (_, position) =>
    hasHistory ? noRefusedLeaderStays(position, []) : noOutdatedLeaderStays(position, []),
  );
}

/** Whether a claim is one of {@link steppingDownClaims}. */
export function isSteppingDown(claim: string): boolean {
  return steppingDownNames.has(claim);
}

/** Of the claims about recovery, the long walks for “one leads for good” stand for the others. */
export function needsLongWalks(claim: string): boolean {
  return !isSteppingDown(claim) && claim !== oneLeadsAgainAndAgain().name;
}

const steppingDownNames: ReadonlySet<string> = new Set(
  [true, false].flatMap((hasHistory) => steppingDownClaims(mostNodes, hasHistory).map(({ name }) => name)),
);

/**
 * The claims of a model and `added`, except those of `added` whose names the model already has. An added claim takes
 * the model's witness of the same name. Its history variable gets another name, if the model has a different one of that name.
 */
export function withClaims({ claims }: Pick<Model, "claims">, added: readonly Claim[]): readonly Claim[] {
  const own = [...claims, ...claims.flatMap(({ witness }) => witness ?? [])];
  const ownOf = (name: string | undefined): Claim | undefined => own.find((claim) => claim.name === name);
  const shareWitness = (claim: Claim): Claim => {
    const { witness, ...rest } = claim;
    const known = ownOf(witness?.name);
    return known === undefined ? claim : known.kind === "sometimes" ? { ...rest, witness: known } : rest;
  };
  const renamed = new Map<string, NonNullable<Claim["history"]>>();
  const keepHistory = (claim: Claim): Claim => {
    const { history } = claim;
    const namesake = own.find((other) => other.history?.name === history?.name)?.history;
    if (history === undefined || namesake === undefined || identify(namesake) === identify(history)) return claim;
    if (!renamed.has(history.name)) renamed.set(history.name, { ...history, name: `${history.name} (built in)` });
    return { ...claim, history: renamed.get(history.name)! };
  };
  return [
    ...claims,
    ...added
      .filter(({ name }) => ownOf(name) === undefined)
      .map(shareWitness)
      .map(keepHistory),
  ];
}

/** Whether {@link steppingDownClaims} are worth a search: two can lead, and epochs may tell them apart. */
export function needsRuns(safety: readonly Pick<Verdict, "claim" | "verdict">[]): boolean {
  const isViolated = ({ name }: Claim): boolean => safety.find(({ claim }) => claim === name)?.verdict === "violated";
  return isViolated(atMostOneLeads()) && !isViolated(epochsTellLeadersApart());
}

/** The claims about how many lead, as questions. They promise nothing, not even that somebody leads. */
export function questionsOnLeaders(): readonly Claim[] {
  return leadersClaims().map((claim) =>
    claim.witness === undefined ? claim : { ...claim, witness: { ...claim.witness, under: [] } },
  );
}
