import { isPromisedIn } from "../../../catalogue/promised.ts";
import { isFinished } from "../../../checker/decide/index.ts";
import { type Exploration, judge } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { holdsWithinChosenBounds } from "../../report/left-out.ts";

/**
 * Whether a promise lacks a verdict, or a search was cut short. An open question outside the premises counts as little
 * as a violation there. A recovery with bounds may stop at its limit of states.
 */
export function isUnfinished({ entry, exploration, recovery, own }: CellResult): boolean {
  const stops = [exploration, recovery?.exploration, own].map((search) => search?.stopped);
  if (stops.includes("interrupted") || stops.includes("memory")) return true;
  if (own !== undefined && hasOpenPromise(own)) return true;
  const areLeadersPromised = entry.given === undefined || isPromisedIn(entry);
  return areLeadersPromised && !isFinished(exploration);
}

function hasOpenPromise(own: Exploration): boolean {
  const { outcome, open } = judge(own);
  if (outcome !== "open") return false;
  return open.length > 0 || own.verdicts.some((one) => one.claimed && holdsWithinChosenBounds(one));
}
