/** How the cells of this run differ from those of an expected table. */
import { canonical } from "../../../../checker/index.ts";
import type { CellRecord } from "../cells.ts";

/** `worse` gives status 1, and `undecided` status 3. The other two are only mentioned. */
export type Change = "worse" | "undecided" | "better" | "changed";

/** A cell that differs. One of the two is missing if the cell is new or has gone. */
export interface Difference<C extends CellRecord = CellRecord> {
  readonly change: Change;
  readonly before?: CellRecord;
  readonly now?: C;
}

/** An answer lies between a best and a worst case. From this grade on, it is a failure. */
const failing = 2;

type Range = readonly [best: number, worst: number];

/** By column, and by the answer without its signs. */
const ranges: Readonly<Record<CellRecord["column"], ReadonlyMap<string, Range>>> = {
  leaders: new Map([
    ["one", [0, 0]],
    ["fenced", [1, 1]],
    ["two", [2, 2]],
    ["one or fenced", [0, 1]],
    ["fenced or two", [1, 2]],
    ["undecided", [0, 2]],
    ["not tested", [0, 2]],
  ]),
  recovery: new Map([
    ["recovers", [0, 0]],
    ["can recover", [0, 1]],
    ["may loop", [2, 5]],
    ["loops", [3, 3]],
    ["refused", [4, 4]],
    ["stuck", [5, 5]],
    ["undecided", [0, 5]],
  ]),
  claim: new Map([
    ["holds", [0, 0]],
    ["can recover", [0, 1]],
    ["may loop", [2, 3]],
    ["violated", [3, 3]],
    ["undecided", [0, 3]],
    ["not tested", [0, 3]],
  ]),
};

/** The answer without its brackets and its ≤. */
export function wordOf({ answer }: Pick<CellRecord, "answer">): string {
  return answer.replace(/^\((.*)\)$/, "$1").replace(/ ≤$/, "");
}

/** Whether a column can have this answer. */
export function isAnswer(cell: Pick<CellRecord, "column" | "answer">): boolean {
  return ranges[cell.column].has(wordOf(cell));
}

/** The same text for the same cell of two tables. */
export function keyOf({ crisis, column, claim }: CellRecord): string {
  return JSON.stringify([crisis, column, claim]);
}

/**
 * The cells that differ, in the order of this run, and then those that have gone.
 *
 * @param witnesses - the names of the protocol's witnesses. They have a cell only while they fail
 * @param isEarlier - whether version 0.4.0 has written the table, which took no long walks for the protocol's claims
 */
export function compareTables<C extends CellRecord>(
  expected: readonly CellRecord[],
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
function rateNew(now: CellRecord): Change {
  return rangeOf(now)[0] >= failing && wordOf(now) !== "may loop" && isPromised(now) ? "worse" : "changed";
}

function compareCells(before: CellRecord, now: CellRecord, isEarlier: boolean): Change | null {
  const [bestBefore, worstBefore] = rangeOf(before);
  const [best, worst] = rangeOf(now);
  // A claim has also gone from a row if its premises no longer cover that, or if it says nothing any more.
  if (isPromised(before) && !isPromised(now)) return "worse";
  if (wordOf(now) === "not tested" && worstBefore < failing) return "worse";
  // Knowing more is not getting worse.
  const isConfirmed = wordOf(before) === "may loop" && ["loops", "violated"].includes(wordOf(now));
  const isFirstWalk =
    isEarlier && now.column === "claim" && wordOf(before) === "undecided" && wordOf(now) === "may loop";
  if (isFirstWalk || (isConfirmed && isPromised(before) === isPromised(now))) return "changed";
  if (best > worstBefore || (best > bestBefore && best >= failing)) return "worse";
  if (best >= failing && isPromised(now) && !isPromised(before)) return "worse";
  // A failure may have gone only because its fault is shorter now.
  if (worst < worstBefore) return isFaultSmaller(before, now) ? "changed" : "better";
  if (worst > worstBefore || (bestBefore === worstBefore && best < worst)) return "undecided";
  const wasBounded = before.answer.includes("≤");
  if (!now.answer.includes("≤") && wasBounded) return "better";
  const isNarrower = Object.entries(now.bounds).some(([name, most]) => !(most >= before.bounds[name]!));
  if (now.answer.includes("≤") && wordOf(now) === wordOf(before) && (!wasBounded || isNarrower)) return "undecided";
  const describe = ({ answer, faults, bounds }: CellRecord): string => canonical([answer, faults, bounds]);
  return describe(before) === describe(now) ? null : "changed";
}

/** Whether the answer now stands for less of some fault. */
export function isFaultSmaller(before: CellRecord, now: CellRecord): boolean {
  return Object.entries(before.faults).some(
    ([name, amount]) => name !== "requests" && (now.faults[name] ?? 0) < amount,
  );
}

function rangeOf(cell: CellRecord): Range {
  return ranges[cell.column].get(wordOf(cell))!;
}

/** The brackets of the other columns follow from those of the claims. */
function isPromised({ column, answer }: CellRecord): boolean {
  return column !== "claim" || !answer.startsWith("(");
}
