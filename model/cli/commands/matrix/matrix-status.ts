import { isFinished } from "../../../checker/decide/judge.ts";
import { judge } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import type { ExitStatus } from "../../process/stage.ts";

/** Whether a claim that is made in the scenario is violated. */
export function isViolated({ exploration, own }: CellResult): boolean {
  return [exploration, own].some((result) => result !== undefined && judge(result).outcome === "failed");
}

/** @param count - the number of cells that were to be explored */
export function statusOf(all: readonly CellResult[], count: number): ExitStatus {
  if (all.length < count || all.some(isUnfinished)) return 3;
  return all.some(isViolated) ? 1 : 0;
}

/** Whether a required exploration is unfinished. A recovery with bounds may stop at its limit of states. */
function isUnfinished({ exploration, recovery, own }: CellResult): boolean {
  const stopped = recovery?.exploration.stopped;
  if (own !== undefined && judge(own).outcome === "open") return true;
  return !isFinished(exploration) || stopped === "interrupted" || stopped === "memory";
}
