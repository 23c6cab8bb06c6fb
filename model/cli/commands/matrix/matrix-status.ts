import { type Entry, hasItsFault, isSearched } from "../../../catalogue/entry.ts";
import { isPromisedIn } from "../../../catalogue/promised.ts";
import { isFinished } from "../../../checker/decide/index.ts";
import { type Exploration, judge } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isBrokenPromise } from "../../../matrix/marks.ts";
import type { ExitStatus } from "../../process/stage.ts";
import { holdsWithinChosenBounds } from "../../report/left-out.ts";
import type { Cell } from "./cells.ts";
import { findWeight } from "./further-rows.ts";
import type { Gathered } from "./matrix-runs.ts";

/** Whether a claim that is made in the scenario is violated. */
export function isViolated({ exploration, own }: CellResult): boolean {
  return [exploration, own].some((result) => result !== undefined && judge(result).outcome === "failed");
}

/** @param count - the number of cells that were to be explored */
export function statusOf(all: readonly CellResult[], count: number): ExitStatus {
  if (all.length < count || all.some(isUnfinished)) return 3;
  return all.some(isViolated) ? 1 : 0;
}

/**
 * The status for one protocol. A violation is certain, even if other cells are unfinished because it is too large.
 *
 * @param rows - the rows that were to be explored
 * @param refused - the cells of the rows without results
 */
export function statusOfOne(
  all: readonly CellResult[],
  rows: readonly Gathered[],
  refused: readonly Cell[],
): ExitStatus {
  const entries = rows.map(({ entry }) => entry);
  const violated = [...all.filter(isViolated), ...refused.filter(isBrokenPromise)];
  if (violated.some(({ entry }) => findWeight(entry, entries) !== "nothing")) return 1;
  if (!entries.some(isSearched)) return 3;
  const isRequired = ({ entry }: { readonly entry: Entry }): boolean => findWeight(entry, entries) === "everything";
  if (refused.filter(isRequired).some(({ entry }) => hasItsFault(entry))) return 2;
  const required = rows.filter(isRequired);
  if (required.some(({ answer }) => answer.isRestOpen)) return 3;
  return statusOf(all.filter(isRequired), required.filter(({ entry }) => hasItsFault(entry)).length);
}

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
