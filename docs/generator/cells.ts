/** Cells of the crisis matrix for the tables of the manual, from the pinned results. */
import { allCrises } from "../../model/catalogue/crises.ts";
import { catalogue, rows } from "../../model/catalogue/index.ts";
import { pinned, pinnedRecoveries } from "../../model/catalogue/pins.ts";
import { describeProved } from "../../model/cli/report/proved.ts";
import { type MapCell, mapOf } from "../../model/matrix/map.ts";
import { electsInMinority } from "../../model/matrix/minority.ts";
import { lateStartNote, showLateStart } from "../../model/matrix/staggered.ts";
import { describeAmounts, rateMark, withoutProof } from "../../model/matrix/words.ts";
import { writeList, writeTable } from "../../model/output/pages/markdown.ts";
import { explainWords, vocabulary } from "../../model/output/text/vocabulary.ts";
import { plainName } from "../../model/output/text/words.ts";
import { findTitle } from "./invariants/subjects.ts";
import { rowsInOrder } from "./order.ts";
import { withPart } from "./parts.ts";

const map = mapOf(pinned, pinnedRecoveries);

/** The cell of a row under a crisis. */
export function findCell(row: string, crisis: string): MapCell {
  return map[row]![plainName(crisis)]!;
}

/** Both answers of a cell; a bad one is bold. */
function showCell({ marks }: Pick<MapCell, "marks">): string {
  return marks.map((mark) => (rateMark(mark) === "bad" ? `**${mark}**` : withoutProof(mark))).join("<br>");
}

/** The columns of the README's table. The hosts run the first two. */
const readmeColumns = {
  "record-lease": "lease over a record",
  "raft-production": "Raft with options",
  raft: "plain Raft",
  paxos: "Paxos",
  "token-ring": "token ring",
  bully: "Bully",
};

/** The table of the README. Its last two lines are not pinned, and take some seconds to explore. */
export function makeReadmeTable(): string {
  const ids = Object.keys(readmeColumns);
  const faults = ["leader crash", "crash and return", "partition", "missing link", "paused process", "lost write"];
  const lines = [
    ...faults.map((fault) => ({
      label: fault.replace("lost write", "lost write to disk"),
      cells: ids.map((id) => findCell(id, fault)),
    })),
    { label: "no fault, late start", cells: ids.map((id) => ({ marks: showLateStart(id) })) },
  ];
  const minorities = ids.map((id) => electsInMinority(rows.find((row) => row.id === id)!).replace("yes", "**yes**"));
  const shown = writeTable(
    ["fault", ...Object.values(readmeColumns)],
    [
      ...lines.map(({ label, cells }) => [label, ...cells.map(showCell)]),
      ["Can a cut-off process win?", ...minorities],
    ],
  );
  const legend = explainWords(lines.flatMap(({ cells }) => cells.flatMap(({ marks }) => marks.map(withoutProof))));
  const meanings = legend.map(([word, meaning]) => `**${word}**: ${meaning}.`);
  return [shown, writeList([...meanings, `**late start**: ${lateStartNote}`])].join("\n\n");
}

/** A table with more faults is too wide for a page. */
const faultsPerTable = 6;

/** The whole matrix as tables: a row for each algorithm, with a link to its invariants. */
function makeMatrixTables(): string {
  const tables = Array.from({ length: Math.ceil(allCrises.length / faultsPerTable) }, (_, i) => {
    const faults = allCrises.slice(i * faultsPerTable, (i + 1) * faultsPerTable).map(({ name }) => name);
    const lines = rowsInOrder.map(({ id, algorithm }) => [
      `[${findTitle({ id, algorithm })}](../invariants/${algorithm}.md${id === algorithm ? "" : `#${plainName(id)}`})`,
      ...faults.map((fault) => findCell(id, fault)).map((cell) => (cell ? showCell(cell) : "")),
    ]);
    return writeTable(["algorithm", ...faults], lines);
  });
  const cells = rowsInOrder.flatMap(({ id }) => Object.values(map[id]!));
  return [...tables, "The faults have these amounts:", writeList(describeAmounts(cells))].join("\n\n");
}

/** The page on the matrix, with its legend and its tables. */
export function withMatrix(page: string): string {
  const legend = writeList(Object.entries(vocabulary).map(([word, meaning]) => `**${word}**: ${meaning}.`));
  const entries = rowsInOrder.flatMap(({ id }) => catalogue.filter(({ row }) => row === id));
  const withLists = withPart(withPart(page, "legend", legend), "proved", writeList(describeProved(entries)));
  return withPart(withLists, "matrix", `\n${makeMatrixTables()}\n`);
}
