/** What `--expect` prints: the cells that differ, or those that `--update` accepts. */

import type { Verdict } from "../../../../checker/index.ts";
import type { CellResult } from "../../../../matrix/cell-result.ts";
import { formatMark, isBlank, isFailure } from "../../../../matrix/marks.ts";
import { describeObstacles } from "../../../../output/text/declarations.ts";
import { hanging, wrapped } from "../../../../output/text/layout.ts";
import { counted, listed, printable } from "../../../../output/text/words.ts";
import type { Page } from "../../../../output/trace/lines.ts";
import type { ExitStatus } from "../../../process/stage.ts";
import { describeBounds } from "../../../report/left-out.ts";
import { labelResult } from "../../../report/status.ts";
import { type Cell, type CellScope, nameCell, reasonLines } from "../cells.ts";
import { listSearchesOfRow } from "../matrix-notes.ts";
import { type Change, type Difference, isFaultSmaller } from "./compare.ts";
import { type TableFile, writeUpdateCommand } from "./file.ts";

/** The heading of each kind of change. The most serious comes last, where a log of CI ends. */
const headings: Readonly<Record<Change, string>> = {
  better: "Better",
  changed: "Changed",
  undecided: "No longer decided",
  worse: "Worse",
};

/** How a cell has changed, such as `was recovers, is now stuck`. */
export function describeDifference({ before, now, change }: Difference): string {
  if (before === undefined) return `is new: ${formatMark(now!)}`;
  const was = formatMark(before);
  if (now === undefined) return `was ${was}, ${change === "better" ? "and now happens" : "and has gone"}`;
  const is = formatMark(now);
  const isSame = before.word === now.word && before.isWithinBounds === now.isWithinBounds;
  if (change === "worse" && isSame && before.isPromised && !now.isPromised) return "is no longer promised";
  if (was !== is && !isFaultSmaller(before, now)) return `was ${was}, is now ${is}`;
  return `was ${was} with ${describeScope(before)}, is now ${is} with ${describeScope(now)}`;
}

function describeScope({ faults, bounds }: CellScope): string {
  return describeBounds({ ...faults, ...bounds }) || "no faults";
}

/** What this run has found. */
interface Compared {
  readonly rows: readonly CellResult[];
  readonly cells: readonly Cell[];
  readonly status: ExitStatus;
  /** Set if the comparison is no pass although no cell is worse: why, with the remedy. */
  readonly obstacle?: string | undefined;
}

/** The runs of the worse cells, then a line for each cell that differs, and what to do. */
export function differenceLines(
  all: readonly Difference<Cell>[],
  compared: Compared,
  file: TableFile,
  page: Page,
): readonly string[] {
  const { width, paint } = page;
  const path = printable(file.path);
  const result = wrapped(`${labelResult(compared.status, paint)} ${describeComparison(all, compared, path)}`, width);
  if (all.length === 0) return result;
  const lists = Object.entries(headings).flatMap(([kind, heading]) => {
    const some = all.filter(({ change }) => change === kind);
    const lines = some.flatMap((one) =>
      hanging("  ", `${nameCell((one.now ?? one.before)!)}: ${describeDifference(one)}`, width),
    );
    return some.length === 0 ? [] : [paint("bold", `${heading}: ${counted(some.length, "cell")}`), ...lines];
  });
  return [
    ...runLines(all, page),
    ...lists,
    "",
    ...result,
    ...explainUndecided(all, compared.rows).flatMap((sentence) => wrapped(sentence, width)),
    ...wrapped(`If you accept these changes, update ${path}:`, width),
    writeUpdateCommand(file),
  ];
}

const usualCauses =
  "A cell is no longer decided if it has too many states now, or if its recorded bounds are too narrow for a failover or for its faults. An update chooses the bounds again.";

/** Why cells are no longer decided. The tracker can only be the cause for a cell that was decided for all terms. */
function explainUndecided(all: readonly Difference<Cell>[], rows: readonly CellResult[]): readonly string[] {
  const listHindered = ({ before, now }: Difference<Cell>): readonly Verdict[] => {
    const searches = rows.filter(({ entry }) => entry === now?.entry).flatMap(listSearchesOfRow);
    const verdicts = searches.flatMap((search) => search.verdicts).filter(({ obstacle }) => obstacle !== undefined);
    return before?.isWithinBounds ? [] : verdicts;
  };
  const byCell = all.filter(({ change, now }) => change === "undecided" && now !== undefined).map(listHindered);
  const isExplained = byCell.every((verdicts) => verdicts.length > 0);
  return [...describeObstacles(byCell.flat(), true), ...(isExplained ? [] : [usualCauses])];
}

function countAccepted(cells: readonly Cell[]): string {
  const counts = { failure: cells.filter(isFailure).length, "open cell": cells.filter(isBlank).length };
  const parts = Object.entries(counts).flatMap(([noun, count]) => (count === 0 ? [] : counted(count, noun)));
  return parts.length === 0 ? "" : ` It accepts ${listed(parts)}.`;
}

function describeComparison(all: readonly Difference<Cell>[], compared: Compared, path: string): string {
  const { cells, status, obstacle } = compared;
  if (status === 1) return `the table is worse than ${path}.`;
  if (obstacle !== undefined) return obstacle;
  if (all.length > 0) return `no cell is known to be worse than in ${path}.`;
  return `as expected in ${counted(cells.length, "cell")} of ${path}.${countAccepted(cells)}`;
}

/** One bug mostly makes several cells worse by the same run, which is printed once. */
function runLines(all: readonly Difference<Cell>[], page: Page): readonly string[] {
  const shown = new Map<string, Cell>();
  return all.flatMap((difference) => {
    const { change, now } = difference;
    if (change !== "worse" || now?.reason === undefined) return [];
    const { words, trace, command } = now.reason;
    const key = JSON.stringify(trace?.steps.map(({ action }) => action));
    const earlier = trace && shown.get(key);
    shown.set(key, earlier ?? now);
    const reason = earlier ? { words: `${words} The run is that of ${nameCell(earlier)}.`, command } : now.reason;
    const head = `${nameCell(now)}: ${describeDifference(difference)}`;
    return [...hanging(`${page.paint("red", "✗")} `, head, page.width), ...reasonLines({ ...now, reason }, page), ""];
  });
}

/** The failures and the open cells of a table that was just written. */
export function acceptanceLines(cells: readonly Cell[], file: TableFile, { width }: Page): readonly string[] {
  const list = (heading: string, some: readonly Cell[]): readonly string[] => {
    const rows = new Map<string, readonly string[]>();
    for (const cell of some) {
      const { crisis, column, claim } = cell;
      const what = `${claim === undefined ? column : `“${printable(claim)}”`}: ${formatMark(cell)}`;
      rows.set(what, [...(rows.get(what) ?? []), crisis]);
    }
    const lines = [...rows].flatMap(([what, crises]) => hanging("- ", `${what} under ${crises.join(", ")}`, width));
    return some.length === 0 ? [] : [heading, ...lines];
  };
  return [
    ...wrapped(`Wrote ${counted(cells.length, "cell")} to ${printable(file.path)}.`, width),
    ...list("It accepts these failures:", cells.filter(isFailure)),
    ...list("It accepts these open cells:", cells.filter(isBlank)),
  ];
}
