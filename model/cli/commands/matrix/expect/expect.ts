/** `matrix --expect`: compares the table of one protocol with a file, as a snapshot test does, or writes that file. */

import { isClaimed } from "../../../../../spec/claim.ts";
import { atMostOneLeads } from "../../../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../../../spec/claims/fencing.ts";
import { isFurther } from "../../../../catalogue/crises.ts";
import { type Entry, hasItsFault, hasPartOfItsFault, type RecordedBounds } from "../../../../catalogue/entry.ts";
import { describeMissingFault } from "../../../../catalogue/missing-fault.ts";
import type { HeldWithin } from "../../../../checker/decide/index.ts";
import { circumstances, type Scenario, withWitnesses } from "../../../../checker/index.ts";
import { checkModel } from "../../../../checker/semantics/check-model.ts";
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
import { compareTables, type Difference, type ExpectedCell, keyOf } from "./compare.ts";
import { checkReplaceable, findOtherOptions, readTable, selectRows, type TableFile, writeTable } from "./file.ts";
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
  /** The rows to explore. */
  readonly entries: readonly Entry[];
  /** By crisis: the bounds that are searched again. */
  readonly recorded: ReadonlyMap<string, RecordedBounds>;
  /** What only a new table would have. */
  readonly notes: readonly string[];
  /** Compares the rows with the file, or writes it. */
  conclude(all: readonly CellResult[], refused: readonly Cell[], page: Page, wasInterrupted: boolean): Comparison;
}

const earlierNote =
  "This table is from version 0.4.0, so only what that version searched can fail. --update adds longer faults, and more searches for claims about infinite runs.";

/**
 * Reads the file, or checks that it can be written.
 *
 * @throws InputError if that fails
 */
export function openExpectation(file: TableFile, asked: readonly Entry[], isUpdate: boolean): Expectation {
  if (isUpdate) checkReplaceable(file);
  const table = isUpdate ? undefined : readTable(file, asked.filter(hasItsFault));
  const partial = asked.filter((entry) => hasPartOfItsFault(entry) && hasAnswer(entry, table?.cells ?? []));
  const entries = asked.map((entry) => (partial.includes(entry) ? { ...entry, missingFault: undefined } : entry));
  const compared = table === undefined ? entries : selectRows(file, table.cells, entries);
  const lacking = entries
    .filter((entry) => hasItsFault(entry) && !compared.includes(entry))
    .map(({ crisis }) => crisis!);
  // `--nodes 3` is the same option as none, but leaves out a row.
  const isAsked = (cell: PlainCell): boolean =>
    !isFurther(cell) || entries.some(({ crisis }) => crisis === cell.crisis);
  const unanswered = entries.filter((entry) => !hasItsFault(entry));
  const isAnswered = (cell: PlainCell): boolean => !unanswered.some(({ crisis }) => crisis === cell.crisis);
  const stored = (table?.cells ?? []).filter(isAsked).map((cell) => markLapsed(cell, entries));
  const expected = stored.filter(isAnswered);
  const isEarlier = table !== undefined && table.searches === undefined;
  const witnesses = (entries[0]!.own?.claims ?? []).flatMap(({ witness }) => witness?.name ?? []);
  const notes = [
    ...(isEarlier ? [earlierNote] : []),
    ...partial.map(
      ({ crisis, missingFault }) =>
        `The row ${crisis} is compared only under the faults that are left: ${describeMissingFault(missingFault!)}. --update removes its answers.`,
    ),
    ...unanswered.map(
      ({ crisis, missingFault }) =>
        `The row ${crisis} has no answer, so only a broken promise in it can count: ${describeMissingFault(missingFault!)}.`,
    ),
    ...(lacking.length === 0
      ? []
      : [`The table lacks these rows, so they were not explored: ${lacking.join(", ")}. --update adds them.`]),
  ];
  return {
    entries: compared,
    notes,
    recorded: new Map(entries.map((entry) => [entry.crisis!, { ...readBounds(entry, expected), isEarlier }])),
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
      const differences = compareTables([...expected, ...ofBroken], cells, witnesses, isEarlier);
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

/** Up to version 0.5.0, a row with only a part of its faults had answers. Such a table still guards them. */
function hasAnswer({ crisis }: Entry, cells: readonly PlainCell[]): boolean {
  return cells.some((cell) => cell.crisis === crisis && cell.column === "leaders" && cell.word !== "not tested");
}

/** Up to version 0.5.0, premises did not tell the crash of the store from that of another process. */
function markLapsed(cell: PlainCell, entries: readonly Entry[]): ExpectedCell {
  const { own, scenario } = entries.find(({ crisis }) => crisis === cell.crisis) ?? {};
  if (own?.store === undefined) return cell;
  const claim = withWitnesses(checkModel(own, "matrix").claims).find(({ name }) => name === cell.claim);
  return claim !== undefined && isClaimed(claim, circumstances(scenario!)) ? { ...cell, mayLapse: true } : cell;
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
  const recovers = expected.some((cell) => cell.crisis === crisis && cell.word === "recovers");
  return {
    faults,
    recovers,
    leaders: findHeld("leaders"),
    own: findHeld("claim"),
    recovery: recovery && chosenIn(recovery),
    hasOwnWayBack: row.some((cell) => cell.column === "claim" && cell.word === "can recover"),
  };
}

function listHoldingClaims(cell: PlainCell): readonly string[] {
  if (cell.claim !== undefined) return [cell.claim];
  return [epochsTellLeadersApart().name, ...(cell.word === "one" ? [atMostOneLeads().name] : [])];
}
