/** `matrix --expect`: compares the table of one protocol with a file, as a snapshot test does, or writes that file. */

import { atMostOneLeads } from "../../../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../../../spec/claims/fencing.ts";
import { isFurther } from "../../../../catalogue/crises.ts";
import { type Entry, hasItsFault, type RecordedBounds } from "../../../../catalogue/entry.ts";
import { describeMissingFault } from "../../../../catalogue/missing-fault.ts";
import type { HeldWithin } from "../../../../checker/decide/index.ts";
import type { Scenario } from "../../../../checker/index.ts";
import type { CellResult } from "../../../../matrix/cell-result.ts";
import { isBrokenPromise } from "../../../../matrix/marks.ts";
import { wrapped } from "../../../../output/text/layout.ts";
import { printable } from "../../../../output/text/words.ts";
import type { Page } from "../../../../output/trace/lines.ts";
import type { ExitStatus } from "../../../process/stage.ts";
import { describePause } from "../../../report/left-out.ts";
import { warnOfBounds } from "../below-table.ts";
import { type Cell, listCells, type PlainCell } from "../cells.ts";
import { describeHarmlessFaults, listSearchesOfRow } from "../matrix-notes.ts";
import { compareTables, type Difference, keyOf } from "./compare.ts";
import {
  checkReplaceable,
  findOtherOptions,
  readTable,
  searches,
  type Table,
  type TableFile,
  writeTable,
} from "./file.ts";
import { acceptanceLines, differenceLines } from "./report.ts";

/** The end of a run with `--expect`. */
export interface Comparison {
  readonly status: ExitStatus;
  readonly lines: readonly string[];
  readonly differences: readonly Difference<Cell>[];
  /** Set if the run has ended before the table was known. */
  readonly isCutShort?: true;
}

/** An expected table during a run. */
export interface Expectation {
  /** By crisis: the bounds that are searched again. */
  readonly recorded: ReadonlyMap<string, RecordedBounds>;
  /** What the rows or the table lack. */
  readonly notes: readonly string[];
  /** Compares the rows with the file, or writes it. */
  conclude(all: readonly CellResult[], refused: readonly Cell[], page: Page, wasInterrupted: boolean): Comparison;
}

const fewerSearchesNote =
  "This table was written with fewer searches than today's, so a cell can differ although the protocol is the same. Read what they have found, and run --update to accept it.";

/**
 * Reads the file, or checks that it can be written.
 *
 * @throws InputError if that fails
 */
export function openExpectation(file: TableFile, entries: readonly Entry[], isUpdate: boolean): Expectation {
  if (isUpdate) checkReplaceable(file);
  const table = isUpdate ? undefined : readTable(file, entries.filter(hasItsFault));
  // `--nodes 3` is the same option as none, but leaves out a row.
  const isAsked = (cell: PlainCell): boolean =>
    !isFurther(cell) || entries.some(({ crisis }) => crisis === cell.crisis);
  const unanswered = entries.filter((entry) => !hasItsFault(entry));
  const isAnswered = (cell: PlainCell): boolean => !unanswered.some(({ crisis }) => crisis === cell.crisis);
  const stored = (table?.cells ?? []).filter(isAsked);
  const expected = stored.filter(isAnswered);
  const witnesses = (entries[0]!.own?.claims ?? []).flatMap(({ witness }) => witness?.name ?? []);
  const notes = [
    ...unanswered.map(
      ({ crisis, missingFault }) =>
        `The row ${crisis} has no answer, so only a broken promise in it can count: ${describeMissingFault(missingFault!)}.`,
    ),
    ...(table === undefined ? [] : describeAge(table, entries)),
  ];
  return {
    notes,
    recorded: new Map(entries.map((entry) => [entry.crisis!, readBounds(entry, expected)])),
    conclude(all, refused, page, wasInterrupted) {
      if (wasInterrupted || all.flatMap(listSearchesOfRow).some(({ stopped }) => stopped === "memory")) {
        const cause = wasInterrupted ? "The run was interrupted" : "The memory was full";
        const text = `${cause}, so ${printable(file.path)} was not ${isUpdate ? "written" : "compared"}.`;
        return { status: 3, lines: wrapped(text, page.width), differences: [], isCutShort: true };
      }
      // A row without an answer can still break a promise, under the faults that are left.
      const broken = refused.filter((cell) => !isAnswered(cell) && isBrokenPromise(cell));
      const isWritten = (cell: PlainCell): boolean => broken.some(({ crisis }) => crisis === cell.crisis);
      const ofUnanswered = isUpdate ? refused.filter(isWritten) : broken;
      const cells = [...all.flatMap(listCells), ...refused.filter(isAnswered), ...ofUnanswered];
      if (isUpdate && cells.length === 0) {
        const text = `No row has an answer with these options, so ${printable(file.path)} was not written.`;
        return { status: 3, lines: wrapped(text, page.width), differences: [] };
      }
      if (isUpdate) {
        const other = findOtherOptions(file);
        writeTable(file, cells);
        const replaced =
          other === undefined
            ? []
            : wrapped(`It replaces all cells of a table that was written with ${other}.`, page.width);
        return { status: 0, lines: [...acceptanceLines(cells, file, page), ...replaced], differences: [] };
      }
      const ofBroken = stored.filter((cell) => broken.some((now) => keyOf(now) === keyOf(cell)));
      const lost = listLostAnswers(stored.filter((cell) => !isAnswered(cell)));
      const differences = [...compareTables([...expected, ...ofBroken], cells, witnesses), ...lost];
      const changes = differences.map(({ change }) => change);
      const status = changes.includes("worse") ? 1 : changes.includes("undecided") ? 3 : 0;
      const pauses = describePause(all.map(({ own, exploration }) => own ?? exploration));
      const sentences = [...warnOfBounds(all, refused), ...pauses, ...describeHarmlessFaults(all), ...notes];
      const leftOut = sentences.flatMap((sentence) => wrapped(sentence, page.width));
      return {
        status,
        lines: [...leftOut, ...differenceLines(differences, { rows: all, cells, status }, file, page)],
        differences,
      };
    },
  };
}

/** What a table lacks that an update would add. */
function describeAge(table: Table, entries: readonly Entry[]): readonly string[] {
  const rows = entries.filter(hasItsFault).map(({ crisis }) => crisis!);
  const lacking = rows.filter((row) => !table.cells.some(({ crisis }) => crisis === row));
  const aboutRows = `The table lacks these rows, so only a broken promise in them can count: ${lacking.join(", ")}. --update adds them.`;
  return [...(table.searches < searches ? [fewerSearchesNote] : []), ...(lacking.length > 0 ? [aboutRows] : [])];
}

/**
 * Nothing guards the answers that a table has for a row which has none now. So the comparison must not pass.
 *
 * @param stored - the cells of such rows
 */
function listLostAnswers(stored: readonly PlainCell[]): readonly Difference<Cell>[] {
  const answers = stored.filter(({ column, word }) => column === "leaders" && word !== "not tested");
  return answers.map((before) => ({ change: "undecided", before }));
}

/** The bounds that the checker has chosen for a row. Those that the user has given are among the options. */
function readBounds({ crisis, scenario }: Entry, expected: readonly PlainCell[]): RecordedBounds {
  const row = expected.filter((cell) => cell.crisis === crisis && cell.isWithinBounds);
  const chosenIn = ({ bounds }: PlainCell): Scenario["bounds"] =>
    Object.fromEntries(Object.entries(bounds).filter(([name]) => !Object.hasOwn(scenario.bounds, name)));
  const findHeld = (column: PlainCell["column"]): HeldWithin | undefined => {
    const cells = row.filter(
      (cell) => cell.column === column && cell.word !== "can recover" && Object.keys(chosenIn(cell)).length > 0,
    );
    return cells[0] && { claims: cells.flatMap(listHoldingClaims), bounds: chosenIn(cells[0]) };
  };
  const recovery = row.find((cell) => cell.column === "recovery" && cell.word === "can recover");
  const faults = expected.find((cell) => cell.crisis === crisis && cell.column === "leaders")?.faults;
  return {
    faults,
    leaders: findHeld("leaders"),
    own: findHeld("claim"),
    recovery: recovery && chosenIn(recovery),
  };
}

function listHoldingClaims(cell: PlainCell): readonly string[] {
  if (cell.claim !== undefined) return [cell.claim];
  return [epochsTellLeadersApart().name, ...(cell.word === "one" ? [atMostOneLeads().name] : [])];
}
