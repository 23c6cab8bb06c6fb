/** Why a row of a matrix is no pass. Only its promises count; its other cells inform. */
import { listReasonsOfRow, type Reason } from "../../../checker/decide/index.ts";
import type { Decision } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";

/** The search with the promises of a row. A recorded row has only one search, and a protocol without claims has none. */
export function findPromises({ entry, exploration, own }: CellResult): Decision | undefined {
  return entry.given === undefined ? exploration : own;
}

/** Why the promises of a row are no pass, if none of them is violated. */
export function listReasons(found: CellResult): readonly Reason[] {
  const promises = findPromises(found);
  return promises === undefined ? [] : listReasonsOfRow(promises);
}

/** Whether there is such a reason. */
export function isUnfinished(found: CellResult): boolean {
  return listReasons(found).length > 0;
}
