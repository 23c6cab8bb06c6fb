/**
 * `matrix --expect`: compares the table of one protocol with a file, as a snapshot test does, or writes that file.
 *
 * The comparison searches within the recorded bounds, and tests again that they have room for the faults and for a second
 * election. It also looks for violations beyond them, but its searches for recovery are shorter there.
 */

import { atMostOneLeads } from "../../../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../../../spec/claims/fencing.ts";
import { isFurther } from "../../../../catalogue/crises.ts";
import { type Entry, hasItsFault, type RecordedBounds } from "../../../../catalogue/entry.ts";
import { describeMissingFault } from "../../../../catalogue/missing-fault.ts";
import type { HeldWithin } from "../../../../checker/decide/index.ts";
import type { Scenario } from "../../../../checker/index.ts";
import type { CellResult } from "../../../../matrix/cell-result.ts";
import { isBrokenPromise, isFailure, isOpen } from "../../../../matrix/marks.ts";
import { wrapped } from "../../../../output/text/layout.ts";
import { reasonsInWords } from "../../../../output/text/reasons.ts";
import { capitalize, printable } from "../../../../output/text/words.ts";
import type { Page } from "../../../../output/trace/lines.ts";
import type { ExitStatus } from "../../../process/stage.ts";
import { describePause } from "../../../report/left-out.ts";
import { exitStatuses, labelResult } from "../../../report/status.ts";
import { warnOfBounds } from "../below-table.ts";
import { type Cell, listCells, type PlainCell } from "../cells.ts";
import { describeHarmlessFaults, listSearchesOfRow } from "../matrix-notes.ts";
import { listReasons } from "../unfinished.ts";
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
        const cause = wasInterrupted ? "the run was interrupted" : "the memory was full";
        const found = isUpdate ? [] : compareTables(stored, [...all.flatMap(listCells), ...refused], witnesses);
        const worse = found.filter(isCertainlyWorse);
        if (worse.length === 0) {
          const text = `${cause}, so ${printable(file.path)} was not ${isUpdate ? "written" : "compared"}.`;
          return { ...leaveUndecided(text, page), isCutShort: true };
        }
        const lines = [
          ...wrapped(`${capitalize(cause)}, so only a part of the table was compared.`, page.width),
          ...differenceLines(worse, { rows: all, cells: [], status: 1 }, file, page),
        ];
        return { status: 1, lines, differences: worse, isCutShort: true };
      }
      // A row without an answer can still break a promise, under the faults that are left.
      const broken = refused.filter((cell) => !isAnswered(cell) && isBrokenPromise(cell));
      const isWritten = (cell: PlainCell): boolean => broken.some(({ crisis }) => crisis === cell.crisis);
      const ofUnanswered = isUpdate ? refused.filter(isWritten) : broken;
      const cells = [...all.flatMap(listCells), ...refused.filter(isAnswered), ...ofUnanswered];
      if (isUpdate && cells.length === 0) {
        const text = `no row has an answer with these options, so ${printable(file.path)} was not written.`;
        return leaveUndecided(text, page);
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
      const isCompared = cells.some((now) => stored.some((before) => keyOf(before) === keyOf(now)));
      const obstacle = isCompared ? findNarrowBounds(all) : describeNoComparison(cells, file);
      const isUndecided = changes.includes("undecided") || obstacle !== undefined;
      const status = exitStatuses[changes.includes("worse") ? "failed" : isUndecided ? "open" : "passed"];
      const pauses = describePause(all.map(({ own, exploration }) => own ?? exploration));
      const sentences = [...warnOfBounds(all, refused), ...pauses, ...describeHarmlessFaults(all), ...notes];
      const leftOut = sentences.flatMap((sentence) => wrapped(sentence, page.width));
      return {
        status,
        lines: [...leftOut, ...differenceLines(differences, { rows: all, cells, status, obstacle }, file, page)],
        differences,
      };
    },
  };
}

function leaveUndecided(text: string, { paint, width }: Page): Comparison {
  const status = exitStatuses.open;
  return { status, lines: wrapped(`${labelResult(status, paint)} ${text}`, width), differences: [] };
}

/** A cell that is open or missing may only lack the rest of its search. */
function isCertainlyWorse({ change, now }: Difference<Cell>): boolean {
  return change === "worse" && now !== undefined && isFailure(now) && !isOpen(now);
}

function describeNoComparison(cells: readonly Cell[], file: TableFile): string {
  const cause = cells.length === 0 ? "no row has an answer with these options" : "it has none of these cells";
  const remedy = cells.length === 0 ? "Leave out the option that removes the fault." : "To add them, run --update.";
  return `nothing was compared with ${printable(file.path)}, since ${cause}. ${remedy}`;
}

/** A table has no place to record that the given bounds are too narrow, so it cannot accept them. */
function findNarrowBounds(all: readonly CellResult[]): string | undefined {
  const reason = all.flatMap(listReasons).find((one) => one === "no room" || one === "no failover");
  return reason && `${reasonsInWords[reason]}. Give a higher --bound.`;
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
