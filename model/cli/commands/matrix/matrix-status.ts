import type { Entry } from "../../../catalogue/entry.ts";
import { isFinished } from "../../../checker/decide/judge.ts";
import { judge } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isBrokenPromise } from "../../../matrix/marks.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Cell } from "./cells.ts";
import { findWeight } from "./further-rows.ts";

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
 * @param entries - the rows that were to be explored
 * @param refused - the cells of the rows whose searches have ended with an error
 */
export function statusOfOne(
  all: readonly CellResult[],
  entries: readonly Entry[],
  refused: readonly Cell[],
): ExitStatus {
  const isRequired = (entry: Entry): boolean => findWeight(entry, entries) === "everything";
  const violated = [...all.filter(isViolated), ...refused.filter(isBrokenPromise)];
  if (violated.some(({ entry }) => findWeight(entry, entries) !== "nothing")) return 1;
  if (refused.some(({ entry }) => isRequired(entry))) return 2;
  return statusOf(
    all.filter(({ entry }) => isRequired(entry)),
    entries.filter(isRequired).length,
  );
}

/** Whether a required exploration is unfinished. A recovery with bounds may stop at its limit of states. */
export function isUnfinished({ exploration, recovery, own }: CellResult): boolean {
  const stopped = recovery?.exploration.stopped;
  if (own !== undefined && judge(own).outcome === "open") return true;
  return !isFinished(exploration) || stopped === "interrupted" || stopped === "memory";
}
