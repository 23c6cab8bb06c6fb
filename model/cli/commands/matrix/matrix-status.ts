import { type Entry, hasItsFault, isSearched } from "../../../catalogue/entry.ts";
import { judge } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isBrokenPromise } from "../../../matrix/marks.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Cell } from "./cells.ts";
import { findWeight } from "./further-rows.ts";
import type { Gathered } from "./matrix-runs.ts";
import { isUnfinished } from "./unfinished.ts";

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
