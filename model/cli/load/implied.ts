/** The promises that an election makes without writing them down. */
import type { Claim } from "../../../spec/claim.ts";
import { listImplied, listRecordedPremises } from "../../promises/implied.ts";
import { nameOriginals } from "./imported-claims.ts";
import type { Subject } from "./subject.ts";

/** A built-in algorithm has none: its page says from which faults it recovers. A copy promises what that page says. */
export function listImpliedOf({ isBuiltIn, model }: Subject): readonly Claim[] {
  if (isBuiltIn) return [];
  const originals = nameOriginals(model);
  return listImplied(model, originals.length === 0 ? undefined : listRecordedPremises(originals));
}
