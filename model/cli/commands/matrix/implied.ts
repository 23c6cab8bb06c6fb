/**
 * The implied promises in the matrix of a user's election. Its cells have answered them already: the leaders without
 * faults, and the recovery of each row. So no search is added. An answer that is no yes becomes a verdict of the row's own.
 */
import { type Claim, isClaimed, isLiveness } from "../../../../spec/claim.ts";
import { changed } from "../../../catalogue/entry.ts";
import { withClaims } from "../../../catalogue/leaders.ts";
import { assumeRestart, recoveryClaims } from "../../../catalogue/recoveries.ts";
import { isRefuted } from "../../../checker/decide/index.ts";
import { type ClaimResult, circumstances, type Decision } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isOpenIn, readResult } from "../../../promises/summary.ts";

/** The row with a verdict for each implied promise that is broken or open in it. */
export function addImplied(found: CellResult, implied: readonly Claim[]): CellResult {
  const { entry, exploration, own } = found;
  const promised = implied.filter((claim) => isPromisedIn(found, claim));
  const lacking = promised.flatMap((claim) => findLack(found, claim) ?? []);
  if (lacking.length === 0) return found;
  const model = entry.own ?? changed(entry.model, { claims: [] });
  const claims = withClaims(changed(model, { claims: withClaims(model, promised) }), recoveryClaims());
  return {
    ...found,
    entry: { ...entry, own: changed(model, { claims }) },
    own: { ...(own ?? exploration), verdicts: [...(own?.verdicts ?? []), ...lacking] },
  };
}

/** Whether a row breaks an implied promise. */
export function breaksImplied(found: CellResult, claim: Claim): boolean {
  const lack = isPromisedIn(found, claim) ? findLack(found, claim) : undefined;
  return lack !== undefined && isRefuted(lack);
}

function isPromisedIn({ entry }: CellResult, claim: Claim): boolean {
  return isClaimed(assumeRestart(claim, entry), circumstances(entry.scenario, entry.model));
}

/** The verdict on a promise, unless it holds or was not asked. */
function findLack({ exploration, recovery }: CellResult, claim: Claim): ClaimResult | undefined {
  const search = isLiveness(claim) ? recovery?.exploration : exploration;
  if (search === undefined) return undefined;
  // A search for recovery ends at its worst finding, and each of them breaks the promise.
  const names = [claim, ...(isLiveness(claim) ? recoveryClaims() : [])].map(({ name }) => name);
  const verdicts = names
    .flatMap((name) => search.verdicts.find((one) => one.claim === name) ?? [])
    .map((one) => ({ ...one, claimed: true, under: claim.under }));
  const promise: Decision = { ...search, verdicts };
  return verdicts.find(isRefuted) ?? (isOpenIn(promise, claim.name) ? readResult(promise, claim.name) : undefined);
}
