/** The result of one protocol's matrix in words: what is broken, what is open, and which exit status follows. */

import { type Entry, hasItsFault, hasPartOfItsFault, isSearched, isVariant } from "../../../catalogue/entry.ts";
import { registry } from "../../../catalogue/registry.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { type Column, isFailure, isOpen, type Mark, type Word } from "../../../matrix/marks.ts";
import { capitalize, counted, listed } from "../../../output/text/words.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Paint } from "../../process/terminal.ts";
import { labelResult, passedWithWarnings } from "../../report/result.ts";
import { groupFindings, listBroken, listEntries, nameRows } from "./below-table.ts";
import { type BrokenPromise, type Cell, listCells } from "./cells.ts";
import { findWeight } from "./further-rows.ts";
import { checkOneRow, listSearchesOfRow } from "./matrix-notes.ts";
import { isLeaderless } from "./matrix-table.ts";
import { writeBoundedCheck } from "./no-failover.ts";
import { isUnfinished } from "./unfinished.ts";

/** The end of a run without `--expect`. */
export interface Outcome {
  readonly all: readonly CellResult[];
  readonly refused: readonly Cell[];
  readonly status: ExitStatus;
  /** Whether the user has interrupted the run. */
  readonly isCutShort: boolean;
  /** The number of rows that were to be explored. */
  readonly rows: number;
  /** The first violation that was reported. After an interruption, its row may be missing. */
  readonly announced: BrokenPromise | undefined;
}

/** The outcome, with its rows and the cells that the table shows. */
interface Table extends Outcome {
  readonly entries: readonly Entry[];
  readonly cells: readonly Cell[];
}

/** The status with its cause, the failures that do not count for it, what is open, and the rows without their faults. */
export function describeTable(outcome: Outcome, paint: Paint): readonly string[] {
  const { all, refused } = outcome;
  const cells = all.flatMap(listCells).filter(({ column }) => column !== "leaders" || !isLeaderless(all));
  const table = { ...outcome, cells, entries: listEntries(all, refused) };
  const [word, cause] = explainStatus(table);
  const alarms = describeAlarms(table);
  const label = labelResult(word === "Passed" && alarms !== "" ? passedWithWarnings : word, outcome.status, paint);
  return [
    `${label} ${joinResult(cause, alarms, table)}`,
    ...describeUncounted(table),
    ...describeOpen(table),
    ...describeMissingFaults(table),
  ];
}

/** Whether a cell says *two* or *stuck*. */
export function isGrave({ word }: Cell): boolean {
  return word === "two" || word === "stuck";
}

/** Whether a user's own protocol has such a cell. The user must see it, even if it breaks no promise. */
export function isAlarming(cell: Cell): boolean {
  return isGrave(cell) && !Object.hasOwn(registry, cell.entry.algorithm);
}

/** These cells in words; empty if there is none. */
function describeAlarms({ cells, entries }: Table): string {
  const describe = (word: Word, finding: string): readonly string[] => {
    const rows = cells.filter((cell) => cell.word === word && isAlarming(cell)).map(({ entry }) => entry);
    return rows.length === 0 ? [] : [`${finding} ${nameRows(rows, entries)}`];
  };
  return [...describe("stuck", "it can get stuck"), ...describe("two", twoLeaders)].join("; ");
}

const twoLeaders = "two leaders can damage your data";

/** The alarms are part of the first sentence. Only the cause of a failure, or what holds for all terms, stands before them. */
function joinResult(cause: string, alarms: string, table: Table): string {
  if (table.status === 1 || table.status === 2) return alarms === "" ? cause : cause.replace(/\.$/, `; ${alarms}.`);
  const first = [describeAllTerms(table), alarms].filter((part) => part !== "").join(", but ");
  return first === "" ? cause : `${first}. ${capitalize(cause)}`;
}

/** In how many rows the protocol's claims hold for all terms; empty if they do in none. */
function describeAllTerms({ all, entries, isCutShort }: Table): string {
  const holding = all.filter(({ own }) => {
    const verdicts = own?.verdicts.filter(({ kind }) => kind !== "sometimes") ?? [];
    const isTested = verdicts.some(({ trackedFields, notTested }) => trackedFields && !notTested);
    return isTested && verdicts.every(({ verdict }) => verdict === "holds");
  });
  if (holding.length === 0 || isCutShort) return "";
  return `the claims of ${holding.length} of ${counted(entries.length, "row")} hold for all terms`;
}

function explainStatus(table: Table): readonly [word: string, cause: string] {
  const { all, refused, entries, status, isCutShort } = table;
  const found = listBroken(all, refused);
  const rows = [...new Set(found.map(([, entry]) => entry))];
  const promises = groupFindings(found).size;
  // Several promises may fail in different rows, which the lines below the table name.
  const some = promises === 1 ? `1 promise is broken ${locate(rows, table)}` : `${promises} promises are broken`;
  const broken = promises === 0 ? "no promise is broken" : some;
  if (isCutShort) return ["Interrupted", describeInterruption(table, found.length > 0 ? broken : undefined)];
  if (status === 1) return ["Failed", `${broken}.`];
  if (!entries.some(isSearched)) return ["Undecided", "the options remove the fault of every row."];
  if (status === 2) return ["Failed", "the protocol throws, or refuses the scenario."];
  const counting =
    found.length === 0
      ? broken
      : `${counted(promises, "promise is", "promises are")} broken ${locate(rows, table)}, which does not count`;
  if (status === 0) {
    const isRecorded = entries.some(({ given }) => given === undefined);
    if (found.length > 0) return ["Passed with three processes", `${counting}.`];
    if (all.length === 0) return ["No row tested", "no promise is broken under the faults that the options leave."];
    if (findRows(table, "claim", isPromisedAnd("may loop")).length > 0)
      return ["Open", "no broken promise was found, but one may loop."];
    if (isRecorded || findRows(table, "claim", isPromisedAnd("holds")).length > 0) return ["Passed", `${broken}.`];
    return ["No promise tested", "no claim is both promised and tested in these rows."];
  }
  const unfinished = all.filter((one) => findWeight(one.entry, entries) === "everything" && isUnfinished(one));
  const stops = unfinished.flatMap(listSearchesOfRow).map(({ stopped }) => stopped);
  const known = found.length === 0 ? "no broken promise was found" : counting;
  if (unfinished.length === 0 && entries.some(hasPartOfItsFault))
    return [
      "Undecided",
      `${known}, but the search under the faults that the options leave is unfinished. ${checkOneRow}`,
    ];
  if (stops.includes("memory")) return ["Undecided", `${known}, but the memory was used up. Set a --bound.`];
  if (stops.includes("interrupted"))
    return ["Undecided", `${known}, but a search ran out of time. To allow more, raise --max-states.`];
  const undecided = listUndecided(table);
  const lacksOnlyBounds = (one: CellResult): boolean =>
    !undecided.includes(one.entry) && listCells(one).some(({ isWithinBounds }) => isWithinBounds);
  const undecidedRows = unfinished.filter((one) => !lacksOnlyBounds(one));
  if (undecidedRows.length > 0 && undecidedRows.every((one) => writeBoundedCheck(one) !== undefined)) {
    const place = locate(
      undecidedRows.map(({ entry }) => entry),
      table,
    );
    return [
      "Undecided",
      `${known}, but no leader was seen to be replaced ${place}, so the bounds do not count here. The command check accepts bounds that you give.`,
    ];
  }
  if (undecidedRows.length > 0)
    return ["Undecided", `${known}, but some searches are unfinished. ${checkOneRow} Or raise --max-states.`];
  return [
    found.length === 0 ? "Within bounds only" : "Undecided",
    `${counting}, but the checker chose the bounds. ${checkOneRow} To accept the bounds, record the table with --expect FILE --update.`,
  ];
}

function describeInterruption({ entries, rows, announced }: Table, broken: string | undefined): string {
  const early = announced && `a promise is broken under ${announced.crisis}`;
  const missing =
    rows === entries.length ? "" : ` The table lacks ${rows - entries.length} of ${counted(rows, "row")}.`;
  return `so far, ${broken ?? early ?? "no promise is broken"}.${missing}`;
}

/** The failures that break no promise, except for the alarms and those of variants, and what makes them all count. */
function describeUncounted(whole: Table): readonly string[] {
  const { all, refused } = whole;
  const entries = whole.entries.filter((entry) => !isVariant(entry));
  const table = { ...whole, entries, cells: whole.cells.filter(({ entry }) => !isVariant(entry)) };
  const broken = listBroken(all, refused).map(([, entry]) => entry);
  const split = findRows(table, "leaders", (cell) => isFailure(cell) && !isAlarming(cell));
  const lost = findRows(table, "recovery", (cell) => isFailure(cell) && !isOpen(cell) && !isAlarming(cell));
  const failures = [
    ...(split.every((entry) => broken.includes(entry)) ? [] : [`${twoLeaders} ${nameRows(split, entries)}`]),
    ...(lost.length === 0 ? [] : [`it can fail to recover ${nameRows(lost, entries)}`]),
  ];
  const counting = "Only promises count for the status; with --expect, any cell that gets worse does.";
  if (failures.length > 0) return [`Warning: ${failures.join("; ")}. ${counting}`];
  return table.cells.some((cell) => isAlarming(cell) && !broken.includes(cell.entry)) ? [counting] : [];
}

function describeOpen(table: Table): readonly string[] {
  const thrown = table.refused
    .filter(({ claim, entry }) => claim === undefined && hasItsFault(entry))
    .map(({ entry }) => entry);
  const questions = [
    ["a promise", findRows(table, "claim", isOpenPromise)],
    ["the number of leaders", findRows(table, "leaders", isOpen)],
    ["recovery", findRows(table, "recovery", isOpen)],
    ["all that follows the error", thrown],
  ] as const;
  const places = new Map<string, readonly string[]>();
  for (const [what, rows] of questions.filter(([, some]) => some.length > 0)) {
    const place = locate(rows, table);
    places.set(place, [...(places.get(place) ?? []), what]);
  }
  const open = [...places].map(([place, whats]) => `${listed(whats)} ${place}`);
  return open.length === 0 ? [] : [`Still open: ${open.join("; ")}.`];
}

function describeMissingFaults({ entries }: Table): readonly string[] {
  const names = entries.filter((entry) => !hasItsFault(entry)).map(({ crisis }) => crisis);
  return names.length === 0 || names.length === entries.length
    ? []
    : [`Not tested with these options: ${names.join(", ")}.`];
}

function isOpenPromise(mark: Mark): boolean {
  return mark.isPromised && isOpen(mark);
}

function isPromisedAnd(word: Word): (mark: Mark) => boolean {
  return (mark) => mark.isPromised && mark.word === word;
}

function listUndecided(table: Table): readonly Entry[] {
  return [...findRows(table, "claim", isOpenPromise), ...findRows(table, "leaders", isOpen)];
}

function findRows({ cells }: Table, column: Column, isWanted: (cell: Cell) => boolean): readonly Entry[] {
  const some = cells.filter((cell) => cell.column === column && isWanted(cell));
  return [...new Set(some.map(({ entry }) => entry))];
}

/** Names a few rows, and counts more. */
function locate(rows: readonly Entry[], { entries }: Table): string {
  return rows.length <= 2 || rows.length === entries.length
    ? nameRows(rows, entries)
    : `in ${rows.length} of ${entries.length} rows`;
}
