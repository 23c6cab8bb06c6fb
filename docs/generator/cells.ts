/** Cells of the crisis matrix for the tables of the manual, from the pinned results. */

import { allCrises } from "../../model/catalogue/crises.ts";
import { catalogue } from "../../model/catalogue/index.ts";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../model/catalogue/pins.ts";
import { describeProved } from "../../model/cli/report/proved.ts";
import { type MapCell, mapOf } from "../../model/matrix/map.ts";
import { formatMark, toneOf } from "../../model/matrix/marks.ts";
import { describeAmounts } from "../../model/matrix/words.ts";
import { writeFolded, writeList, writeTable } from "../../model/output/pages/markdown.ts";
import { nameSecondPage } from "../../model/output/pages/second-page.ts";
import { vocabulary } from "../../model/output/text/vocabulary.ts";
import { plainName } from "../../model/output/text/words.ts";
import { findTitle } from "./invariants/subjects.ts";
import { rowsInOrder } from "./order.ts";
import { withPart } from "./parts.ts";

const map = mapOf(pinned, pinnedRecoveries, pinnedRequests);
const withoutRequests = mapOf(pinned, pinnedRecoveries);

/** The cell of a row under a crisis. */
export function findCell(row: string, crisis: string): MapCell {
  return map[row]![plainName(crisis)]!;
}

/** The same for the runs without requests, which the tables of claims are about. */
export function findCellWithoutRequests(row: string, crisis: string): MapCell {
  return withoutRequests[row]![plainName(crisis)]!;
}

/** Both answers of a cell; a bad one is bold. */
function showCell({ marks }: MapCell): string {
  return marks.map((mark) => (toneOf(mark) === "bad" ? `**${formatMark(mark)}**` : formatMark(mark))).join("<br>");
}

/** A table with more faults is too wide for a page. */
const faultsPerTable = 6;

/** The whole matrix as tables: a row for each algorithm, with a link to its invariants. */
function makeMatrixTables(): string {
  const tables = Array.from({ length: Math.ceil(allCrises.length / faultsPerTable) }, (_, i) => {
    const faults = allCrises.slice(i * faultsPerTable, (i + 1) * faultsPerTable).map(({ name }) => name);
    const lines = rowsInOrder.map(({ id, algorithm }) => [
      `[${findTitle({ id, algorithm })}](../invariants/${id === algorithm ? `${id}.md` : `${nameSecondPage(algorithm)}.md#${plainName(id)}`})`,
      ...faults.map((fault) => findCell(id, fault)).map((cell) => (cell ? showCell(cell) : "")),
    ]);
    return writeTable(["algorithm", ...faults], lines);
  });
  const cells = rowsInOrder.flatMap(({ id }) => Object.values(map[id]!));
  return [...tables, "The faults have these amounts:", writeList(describeAmounts(cells))].join("\n\n");
}

type Word = keyof typeof vocabulary;

/** The answers of almost every cell, which are all that a first reader needs. */
const mainWords: readonly Word[] = ["one", "fenced", "two", "recovers", "loops", "stuck"];

/** The main words, and all others in a fold. */
function makeLegend(): string {
  const explain = (words: readonly Word[]): string =>
    writeList(words.map((word) => `**${word}**: ${vocabulary[word]}.`));
  const others = (Object.keys(vocabulary) as Word[]).filter((word) => !mainWords.includes(word));
  return `${explain(mainWords)}\n\n${writeFolded("All other words and signs", explain(others))}\n`;
}

/** The page on the matrix, with its legend and its tables. */
export function withMatrix(page: string): string {
  const entries = rowsInOrder.flatMap(({ id }) => catalogue.filter(({ row }) => row === id));
  const withLists = withPart(withPart(page, "legend", makeLegend()), "proved", writeList(describeProved(entries)));
  return withPart(withLists, "matrix", `\n${makeMatrixTables()}\n`);
}
