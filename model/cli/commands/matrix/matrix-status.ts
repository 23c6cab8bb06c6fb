/** The exit status of a matrix: the worst that `judge` says about the promises of its rows. */
import { hasItsFault } from "../../../catalogue/entry.ts";
import { testsPromise } from "../../../checker/decide/index.ts";
import { judge } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isBrokenPromise } from "../../../matrix/marks.ts";
import type { ExitStatus } from "../../process/stage.ts";
import { exitStatuses } from "../../report/status.ts";
import type { Cell } from "./cells.ts";
import { findPromises, isUnfinished } from "./unfinished.ts";

/** Whether a claim that is made in the scenario is violated. */
export function isViolated({ exploration, own }: CellResult): boolean {
  return [exploration, own].some((result) => result !== undefined && judge(result).outcome === "failed");
}

/** Whether some row has tested a promise. */
function isAnyTested(all: readonly CellResult[]): boolean {
  return all.flatMap((found) => findPromises(found) ?? []).some(testsPromise);
}

/** @param count - the number of cells that were to be explored */
export function statusOf(all: readonly CellResult[], count: number): ExitStatus {
  if (all.some(isViolated)) return exitStatuses.failed;
  const isOpen = all.length < count || all.some(isUnfinished) || !isAnyTested(all);
  return isOpen ? exitStatuses.open : exitStatuses.passed;
}

/** What the rows with results do not say. */
interface Rest {
  /** The cells of the rows without results. */
  readonly refused: readonly Cell[];
  /** Whether a broken promise was announced. After an interruption, its row may be missing. */
  readonly isAnnounced: boolean;
  /** Whether the run was interrupted, or a promise is open in a row that has only a part of its faults. */
  readonly isOpen: boolean;
}

/** The status for one protocol. */
export function statusOfOne(all: readonly CellResult[], { refused, isAnnounced, isOpen }: Rest): ExitStatus {
  const status = statusOf(all, all.length);
  if (status === exitStatuses.failed || isAnnounced || refused.some(isBrokenPromise)) return exitStatuses.failed;
  const hasThrown = refused.some(({ entry }) => hasItsFault(entry));
  if (hasThrown) return 2;
  return isOpen ? exitStatuses.open : status;
}
