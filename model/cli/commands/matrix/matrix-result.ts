/** The result of one protocol's matrix in words: what is broken, what is open, and which exit status follows. */

import { type Entry, hasItsFault, hasPartOfItsFault, isSearched, isVariant } from "../../../catalogue/entry.ts";
import type { Reason } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { type Column, isBrokenPromise, isFailure, isOpen, type Mark, type Word } from "../../../matrix/marks.ts";
import { describeNeededFaults } from "../../../output/text/needed-faults.ts";
import { reasonsInWords } from "../../../output/text/reasons.ts";
import { capitalize, counted, listed } from "../../../output/text/words.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Paint } from "../../process/terminal.ts";
import { labelResult } from "../../report/status.ts";
import { groupFindings, listBroken, listEntries, nameRows } from "./below-table.ts";
import { type BrokenPromise, type Cell, listCells, nameFaults } from "./cells.ts";
import { isAlarming, sortFailures } from "./failures.ts";
import { describeCoverage } from "./matrix-coverage.ts";
import { checkOneRow } from "./matrix-notes.ts";
import { isLeaderless } from "./matrix-table.ts";
import { writeBoundedCheck } from "./no-failover.ts";
import { findPromises, isUnfinished, listReasons } from "./unfinished.ts";

/** The end of a run without `--expect`. */
export interface Outcome {
  readonly all: readonly CellResult[];
  readonly refused: readonly Cell[];
  readonly status: ExitStatus;
  /** Whether the user has interrupted the run. */
  readonly isCutShort: boolean;
  /** Whether a promise is open in a row that has only a part of its faults. */
  readonly isRestOpen: boolean;
  /** Whether `--safe` has left out an implied promise of recovery. */
  readonly omitsRecovery: boolean;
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
  const [cause, ...details] = explainStatus(table);
  const result = [labelResult(outcome.status, paint), joinResult(cause, describeAlarms(table), table), ...details];
  return [
    result.join(" "),
    ...(outcome.status === 0 ? [describeCoverage(all)] : []),
    ...(outcome.status === 0 && outcome.omitsRecovery ? ["Its promise to recover was left out by --safe."] : []),
    ...describeUncounted(table),
    ...describeOpen(table),
    ...describeMissingFaults(table),
  ];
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

/** The sentence that gives the cause of the status, and any further ones. */
function explainStatus(table: Table): readonly [cause: string, ...details: string[]] {
  const { entries, status, isCutShort } = table;
  if (status === 1) return [describeBroken(table), ...describeFirstRun(table), ...describeInterruption(table)];
  if (status === 2) return describeError(table);
  if (status === 0) return ["no promise is broken."];
  if (isCutShort) return ["so far, no promise is broken.", ...describeInterruption(table)];
  if (!entries.some(isSearched)) return ["the options remove the fault of every row."];
  return ["no broken promise was found.", ...explainUndecided(table)];
}

function describeBroken(table: Table): string {
  const { all, refused, announced } = table;
  const found = listBroken(all, refused);
  if (found.length === 0) return `a promise is broken ${nameFaults(announced!)}.`;
  const promises = groupFindings(found).size;
  const rows = [...new Set(found.map(([, entry]) => entry))];
  // Several promises may fail in different rows, which the lines below the table name.
  return promises === 1 ? `1 promise is broken ${locate(rows, table)}.` : `${promises} promises are broken.`;
}

/** Which faults the first broken promise needs, if they are fewer than those of its mildest row. */
function describeFirstRun({ all }: Table): readonly string[] {
  const first = sortFailures(all).find(isBrokenPromise);
  return first === undefined ? [] : describeNeededFaults(first.reason?.trace, first.entry.scenario);
}

function describeError(table: Table): readonly [cause: string, ...details: string[]] {
  const rows = [...new Set(table.refused.map(({ entry }) => entry))].filter(hasItsFault);
  const mayNeedThree = rows.every(({ scenario, given }) => scenario.nodes > 3 && given?.includes("nodes") !== true);
  return [
    `the protocol throws, or refuses the scenario, ${locate(rows, table)}.`,
    ...(mayNeedThree ? ["If it is written for three processes, add --nodes 3."] : []),
  ];
}

function describeInterruption({ entries, rows, isCutShort }: Table): readonly string[] {
  if (!isCutShort) return [];
  const missing = `, so the table lacks ${rows - entries.length} of ${counted(rows, "row")}`;
  return [`The run was interrupted${rows === entries.length ? "" : missing}.`];
}

/** A sentence for each reason that keeps the table from a pass, each followed by the option that helps. */
function explainUndecided(table: Table): readonly string[] {
  const { all, entries } = table;
  const open = all.filter(isUnfinished);
  if (open.length === 0 && table.isRestOpen)
    return [`The search under the faults that the options leave is unfinished. ${checkOneRow}`];
  if (open.length === 0)
    return entries.some(hasPartOfItsFault) && all.length === 0
      ? ["No row was tested, since the options remove a part of its faults. To search the rest, run check."]
      : ["No claim is both promised and tested in these rows. Add a claim, or choose another --crisis."];
  return [...new Set(open.map(findMainReason))].map((reason) => {
    const rows = open.filter((found) => findMainReason(found) === reason);
    const place = locate(
      rows.map(({ entry }) => entry),
      table,
    );
    return explainReason(reason, rows, place);
  });
}

function findMainReason(found: CellResult): Reason {
  return listReasons(found)[0]!;
}

/** @param place - where the rows are, such as `under calm` */
function explainReason(reason: Reason, rows: readonly CellResult[], place: string): string {
  if (rows.some((found) => findPromises(found)!.stopped === "memory"))
    return `The memory was used up ${place}. Set a --bound.`;
  const cause = `${capitalize(reasonsInWords[reason])} ${place}.`;
  switch (reason) {
    case "interrupted":
      return `A search ran out of time ${place}. To allow more, raise --max-states.`;
    case "may loop":
      return `A livelock is suspected ${place}. To accept that, record the table with --expect FILE --update.`;
    case "chosen bounds":
      return `${cause} To accept them, record the table with --expect FILE --update.`;
    case "no room":
    case "no failover":
      return `${cause} Give a higher --bound.`;
    case "requests":
      return `${cause} To leave them out, add --requests 0.`;
    default:
      return rows.every((found) => writeBoundedCheck(found) !== undefined)
        ? `Since no leader was seen to be replaced ${place}, the bounds do not count here. The command check accepts bounds that you give.`
        : `Some searches are unfinished. ${checkOneRow} Or raise --max-states.`;
  }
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
  return open.length === 0 ? [] : [`Not decided: ${open.join("; ")}.`];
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
