/** How the cells of this run differ from those of an expected table. */

import { canonical } from "../../../../checker/index.ts";
import { failingGrade, isFailure, isOpen, meanings } from "../../../../matrix/marks.ts";
import type { CellScope, PlainCell } from "../cells.ts";

/** `worse` gives status 1, and `undecided` status 3. The other two are only mentioned. */
export type Change = "worse" | "undecided" | "better" | "changed";

/** A cell that differs. One of the two is missing if the cell is new or has gone. */
export interface Difference<C extends PlainCell = PlainCell> {
  readonly change: Change;
  readonly before?: PlainCell;
  readonly now?: C;
}

/** The same text for the same cell of two tables. */
export function keyOf({ crisis, column, claim }: CellScope): string {
  return JSON.stringify([crisis, column, claim]);
}

/**
 * The cells that differ, in the order of this run, and then those that have gone.
 *
 * @param witnesses - the names of the protocol's witnesses. They have a cell only while they fail
 */
export function compareTables<C extends PlainCell>(
  expected: readonly PlainCell[],
  cells: readonly C[],
  witnesses: readonly string[] = [],
): readonly Difference<C>[] {
  const left = new Map(expected.map((cell) => [keyOf(cell), cell]));
  const rows = new Set(expected.map(({ crisis }) => crisis));
  const differences: Difference<C>[] = [];
  for (const now of cells) {
    const before = left.get(keyOf(now));
    left.delete(keyOf(now));
    const change = before === undefined ? rateNew(now, rows.has(now.crisis)) : compareCells(before, now);
    if (change !== null) differences.push({ change, now, ...(before && { before }) });
  }
  for (const before of left.values())
    differences.push({ change: witnesses.includes(before.claim!) ? "better" : "worse", before });
  return differences;
}

/** Nobody has accepted the failure of a new cell. A whole new row counts as without a table: only its claims can fail. */
function rateNew(now: PlainCell, isRowKnown: boolean): Change {
  if (!isRowKnown && now.column !== "claim") return "changed";
  return isFailure(now) && !isOpen(now) && isPromise(now) ? "worse" : "changed";
}

function compareCells(before: PlainCell, now: PlainCell): Change | null {
  const [bestBefore, worstBefore] = meanings[before.word].grades;
  const [best, worst] = meanings[now.word].grades;
  // A claim has also gone from a row if its premises no longer cover that, or if it says nothing any more.
  if (isPromise(before) && !isPromise(now)) return "worse";
  if (now.word === "not tested" && worstBefore < failingGrade) return "worse";
  // Knowing more is not getting worse.
  const isConfirmed = before.word === "may loop" && (now.word === "loops" || now.word === "violated");
  if (isConfirmed && isPromise(before) === isPromise(now)) return "changed";
  if (best > worstBefore || (best > bestBefore && isFailure(now))) return "worse";
  if (isFailure(now) && isPromise(now) && !isPromise(before)) return "worse";
  // A failure may have gone only because its fault is shorter now.
  if (worst < worstBefore) return isFaultSmaller(before, now) ? "changed" : "better";
  if (worst > worstBefore || (bestBefore === worstBefore && best < worst)) return "undecided";
  if (!now.isWithinBounds && before.isWithinBounds) return "better";
  const isNarrower = Object.entries(now.bounds).some(([name, most]) => !(most >= before.bounds[name]!));
  if (now.isWithinBounds && now.word === before.word && (!before.isWithinBounds || isNarrower)) return "undecided";
  const describe = ({ word, isPromised, isWithinBounds, faults, bounds }: PlainCell): string =>
    canonical([word, isPromised, isWithinBounds, faults, bounds]);
  return describe(before) === describe(now) ? null : "changed";
}

/** Whether the answer now stands for less of some fault. */
export function isFaultSmaller(before: PlainCell, now: PlainCell): boolean {
  return Object.entries(before.faults).some(
    ([name, amount]) => name !== "requests" && (now.faults[name] ?? 0) < amount,
  );
}

/** The brackets of the other columns follow from those of the claims. */
function isPromise(cell: PlainCell): boolean {
  return cell.column !== "claim" || cell.isPromised;
}
