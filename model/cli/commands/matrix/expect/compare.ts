/** How the cells of this run differ from those of an expected table. */

import { canonical } from "../../../../checker/index.ts";
import { failingGrade, isFailure, isOpen, meanings } from "../../../../matrix/marks.ts";
import type { CellScope, PlainCell } from "../cells.ts";

/** `worse` gives status 1, and `undecided` status 3. The other two are only mentioned. */
export type Change = "worse" | "undecided" | "better" | "changed";

/** A cell of an expected table. */
export interface ExpectedCell extends PlainCell {
  /** Set if its promise may have gone although the premises of its claim are the same. */
  readonly mayLapse?: true;
}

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
 * @param isEarlier - whether version 0.4.0 has written the table, which took no long walks for the protocol's claims
 */
export function compareTables<C extends PlainCell>(
  expected: readonly ExpectedCell[],
  cells: readonly C[],
  witnesses: readonly string[] = [],
  isEarlier = false,
): readonly Difference<C>[] {
  const left = new Map(expected.map((cell) => [keyOf(cell), cell]));
  const differences: Difference<C>[] = [];
  for (const now of cells) {
    const before = left.get(keyOf(now));
    left.delete(keyOf(now));
    const change = before === undefined ? rateNew(now) : compareCells(before, now, isEarlier);
    if (change !== null) differences.push({ change, now, ...(before && { before }) });
  }
  for (const before of left.values())
    differences.push({ change: witnesses.includes(before.claim!) ? "better" : "worse", before });
  return differences;
}

/** Nobody has accepted the failure of a new cell. */
function rateNew(now: PlainCell): Change {
  return isFailure(now) && !isOpen(now) && isPromise(now) ? "worse" : "changed";
}

function compareCells(before: ExpectedCell, now: PlainCell, isEarlier: boolean): Change | null {
  const [bestBefore, worstBefore] = meanings[before.word].grades;
  const [best, worst] = meanings[now.word].grades;
  // A claim has also gone from a row if its premises no longer cover that, or if it says nothing any more.
  if (isPromise(before) && !isPromise(now) && before.mayLapse !== true) return "worse";
  if (now.word === "not tested" && worstBefore < failingGrade) return "worse";
  if (now.word === "not tested" && before.mayLapse === true && isPromise(before) && !isPromise(now)) return "changed";
  // Knowing more is not getting worse.
  const isConfirmed = before.word === "may loop" && (now.word === "loops" || now.word === "violated");
  const isFirstWalk = isEarlier && now.column === "claim" && before.word === "undecided" && now.word === "may loop";
  if (loopsOnlyBeyond(before, now)) return "changed";
  if (isFirstWalk || (isConfirmed && isPromise(before) === isPromise(now))) return "changed";
  if (best > worstBefore || (best > bestBefore && isFailure(now))) return "worse";
  if (isFailure(now) && isPromise(now) && !isPromise(before)) return "worse";
  // A failure may have gone only because its fault is shorter now.
  if (worst < worstBefore) return isFaultSmaller(before, now) ? "changed" : "better";
  if (worst > worstBefore || (bestBefore === worstBefore && best < worst)) return "undecided";
  if (!now.isWithinBounds && before.isWithinBounds) return "better";
  if (isCutOnlyBeyond(before, now)) return "changed";
  const isNarrower = Object.entries(now.bounds).some(([name, most]) => !(most >= before.bounds[name]!));
  if (now.isWithinBounds && now.word === before.word && (!before.isWithinBounds || isNarrower)) return "undecided";
  const describe = ({ word, isPromised, isWithinBounds, faults, bounds }: PlainCell): string =>
    canonical([word, isPromised, isWithinBounds, faults, bounds]);
  return describe(before) === describe(now) ? null : "changed";
}

/**
 * Whether a cell has got its ≤ only for runs with more requests than the table covers. Such a cell names no bound, since
 * none cuts off a run with its `faults`.
 */
function isCutOnlyBeyond(before: PlainCell, now: PlainCell): boolean {
  const isNewlyCut = now.column !== "recovery" && now.isWithinBounds && !before.isWithinBounds;
  const keepsRequests = (now.faults["requests"] ?? 0) >= (before.faults["requests"] ?? 0);
  return isNewlyCut && keepsRequests && Object.keys(now.bounds).length === 0;
}

/**
 * Whether a claim may loop only with requests, and the table has it without any. A cell with ≤ is no such case: its
 * walks with requests have met the claim.
 */
function loopsOnlyBeyond(before: PlainCell, now: PlainCell): boolean {
  const wasWithoutRequests = before.word === "holds" && !before.isWithinBounds && !before.faults["requests"];
  return wasWithoutRequests && now.needsRequest === true;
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
