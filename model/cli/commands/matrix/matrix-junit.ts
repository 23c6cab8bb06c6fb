/** `matrix --junit`: a test for each cell. A test fails only if its cell makes the command fail. */

import { accessSync, constants, existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { hasItsFault } from "../../../catalogue/entry.ts";
import { listReasonsOfRow } from "../../../checker/decide/index.ts";
import { InputError, judge } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { formatMark, isBlank, isBrokenPromise, isFailure, isOpen } from "../../../matrix/marks.ts";
import { reasonsInWords } from "../../../output/text/reasons.ts";
import { reason } from "../../input/read-bytes.ts";
import { readAs } from "../../options/every-crisis.ts";
import { junitPage, type Test, writeJunit } from "../../report/ci.ts";
import { describeBounds } from "../../report/left-out.ts";
import { writeTrace } from "../../report/trace-output.ts";
import { warnOfBounds } from "./below-table.ts";
import { type Cell, listCells, nameCell, reasonLines } from "./cells.ts";
import { type Difference, keyOf } from "./expect/compare.ts";
import { describeDifference } from "./expect/report.ts";
import type { GivenToMatrix } from "./matrix-options.ts";

/** The result of a run of `matrix`. */
interface Outcome {
  readonly all: readonly CellResult[];
  readonly refused?: readonly Cell[];
  readonly seconds: number;
  /** Whether rows or answers are missing. */
  readonly isCutShort: boolean;
  /** Set with `--expect`. */
  readonly differences?: readonly Difference<Cell>[] | undefined;
  readonly notes?: readonly string[];
}

/** @throws InputError before the searches if the file cannot be written, or is the expected table */
export function checkJunitPath({ junit, expect }: GivenToMatrix, directory: string): void {
  if (junit === undefined) return;
  const file = resolve(directory, junit);
  try {
    if (expect !== undefined && resolve(directory, expect) === file) throw new Error("it is the expected table");
    accessSync(existsSync(file) ? file : dirname(file), constants.W_OK);
  } catch (error) {
    throw new InputError(
      "trace-out",
      `matrix: --junit ${junit} cannot be written: ${reason(error)}\nGive the path of a writable file.`,
    );
  }
}

/**
 * Writes the file, if one was named.
 *
 * @throws InputError if it cannot be written
 */
export function writeMatrixJunit(path: string | undefined, directory: string, outcome: Outcome): void {
  if (path === undefined) return;
  const { all, refused = [], seconds, isCutShort, differences, notes = [] } = outcome;
  const cells = [...all.flatMap(listCells), ...refused];
  const classname = cells[0]?.entry.row ?? "matrix";
  const tests = cells.map((cell): Test => {
    const result = rateMissing(cell) ?? (differences === undefined ? rate(cell, all) : rateExpected(cell, differences));
    const lines = result.failed === undefined ? [] : reasonLines(cell, junitPage, true);
    return { classname: cell.entry.row!, name: nameCell(cell), lines, ...result };
  });
  for (const gone of differences?.filter(({ now, change }) => now === undefined && change !== "better") ?? [])
    tests.push({ classname, name: nameCell(gone.before!), failed: describeDifference(gone) });
  // The claims of a recorded row have no cells.
  for (const { entry, exploration } of all.filter(({ own }) => own === undefined))
    for (const { claim } of judge(exploration).failed)
      tests.push({ classname: entry.row!, name: `${entry.crisis}, “${claim}”`, failed: "violated" });
  const written = isCutShort ? [{ classname, name: "all rows", failed: "the run was not finished" }] : tests;
  const xml = writeJunit("matrix", written, [...warnOfBounds(all, refused), ...notes], seconds);
  readAs("matrix", () => writeTrace(xml, { path, file: resolve(directory, path) }, "--junit"));
}

type Result = Pick<Test, "failed" | "skipped">;

function rateMissing({ entry, column, word, reason }: Cell): Result | undefined {
  return hasItsFault(entry) || column === "claim" ? undefined : { skipped: `${word}: ${reason!.words}` };
}

function rate(cell: Cell, all: readonly CellResult[]): Result {
  const { bounds, entry } = cell;
  const answer = formatMark(cell);
  if (isBrokenPromise(cell)) return { failed: cell.reason!.words };
  const hasThrown = cell.column === "leaders" && !all.some((found) => found.entry === entry);
  if (hasThrown) return { failed: cell.reason!.words };
  if (isFailure(cell)) return { skipped: `${answer}, which counts only with --expect` };
  if (isOpen(cell) || isBlank(cell)) return { skipped: answer };
  const areChosen = Object.keys(bounds).some((name) => !(name in entry.scenario.bounds));
  if (areChosen) return { skipped: `undecided beyond ${describeBounds(bounds)}` };
  const own = all.find((found) => found.entry === entry)?.own;
  const verdicts = own?.verdicts.filter(({ claim }) => claim === cell.claim) ?? [];
  const [open] = own === undefined ? [] : listReasonsOfRow({ ...own, verdicts });
  return open === undefined ? {} : { skipped: `undecided: ${reasonsInWords[open]}` };
}

function rateExpected(cell: Cell, differences: readonly Difference<Cell>[]): Result {
  const difference = differences.find(({ now }) => now !== undefined && keyOf(now) === keyOf(cell));
  if (difference?.change === "worse" || difference?.change === "undecided")
    return { failed: describeDifference(difference) };
  return isFailure(cell) || isBlank(cell) ? { skipped: `${formatMark(cell)}, which is accepted` } : {};
}
