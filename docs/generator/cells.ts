/** Cells of the crisis matrix for the tables of the manual, from the pinned results. */
import { allCrises } from "../../model/catalogue/crises.ts";
import { catalogue } from "../../model/catalogue/index.ts";
import { pinned, pinnedRecoveries } from "../../model/catalogue/pins.ts";
import { describeProved } from "../../model/cli/report/proved.ts";
import { type MapCell, mapOf } from "../../model/matrix/map.ts";
import {
  describeAmounts,
  type LeadersWord,
  leadersWords,
  provedWords,
  withinBoundsWords,
} from "../../model/matrix/words.ts";
import { writeFolded, writeTable } from "../../model/output/pages/markdown.ts";
import { plainName } from "../../model/output/text/words.ts";
import { rowsInOrder } from "./order.ts";
import { withPart } from "./parts.ts";

const map = mapOf(pinned, pinnedRecoveries);

/** The cell of a row under a crisis. */
export function findCell(row: string, crisis: string): MapCell {
  return map[row]![plainName(crisis)]!;
}

/** The answer of a cell; the worst one is bold. */
export function showCell({ word, mark }: MapCell): string {
  return word === "two" ? `**${mark}**` : mark;
}

/** What stands under a table of these cells: how much of each fault was explored, and what the answers mean. */
export function explainCells(cells: readonly MapCell[]): string {
  const met = (Object.keys(leadersWords) as LeadersWord[]).filter((word) => cells.some((cell) => cell.word === word));
  const lines = [...met.map((word) => `- **${word}**: ${leadersWords[word]}.`), `- **≤**: ${withinBoundsWords}.`];
  if (cells.some(({ mark }) => mark.endsWith("proved"))) lines.push(`- **proved**: ${provedWords}.`);
  return `${describeAmounts(cells).join(" ")}\n\n${lines.join("\n")}`;
}

/** The table of the README. */
export function makeReadmeTable(): string {
  const rows = { "token-ring": "token ring", bully: "Bully", raft: "Raft", paxos: "Paxos" };
  const faults = ["leader crash", "crash and return", "lost message", "partition", "amnesia", "late messages"];
  const lines = faults.map((fault) => Object.entries(rows).map(([id, row]) => ({ ...findCell(id, fault), row })));
  const shown = writeTable(
    ["fault", ...Object.values(rows)],
    lines.map((cells, i) => [faults[i]!, ...cells.map(showCell)]),
  );
  return `${shown}\n\n${explainCells(lines.flat())}`;
}

/** A table with more faults is too wide for a page. */
const faultsPerTable = 6;

/** The whole matrix as tables: a row for each algorithm, with a link to its invariants. */
function makeMatrixTables(): string {
  const tables = Array.from({ length: Math.ceil(allCrises.length / faultsPerTable) }, (_, i) => {
    const faults = allCrises.slice(i * faultsPerTable, (i + 1) * faultsPerTable).map(({ name }) => name);
    const lines = rowsInOrder.map(({ id }) => [
      `[${id}](../invariants/${plainName(id)}.md)`,
      ...faults
        .map((fault) => findCell(id, fault))
        .map((cell) => (cell ? `${showCell(cell)}<br>${cell.recovery}` : "")),
    ]);
    return writeTable(["algorithm", ...faults], lines);
  });
  return tables.join("\n\n");
}

/** The page on the matrix, with the claims that are proved. */
export function withProved(page: string): string {
  const sentences = describeProved(catalogue.filter(({ row }) => row !== null));
  return withPart(page, "proved", sentences.map((sentence) => `- ${sentence}`).join("\n"));
}

/** The page on the matrix, with the legend of the upper lines and with what `interregnum --all` has printed. */
export function withMatrix(page: string, printed: string): string {
  // Between the first paragraph and the legend, in parts as wide as a page.
  const matrix = /\n\n([\s\S]*?)\n\n {2}(?:nobody|fenced) {4}/.exec(printed)![1]!;
  const parts = matrix.split("\n\n\n").map((part) => `\`\`\`text\n${part}\n\`\`\``);
  const [once, ...timed] = / {2}Each crash[\s\S]*?(?=\n\n)/
    .exec(printed)![0]
    .split(/\n {2}(?=[a-z ]+: the most)/)
    .map((text) => text.trim().replaceAll(/\s+/g, " "));
  const amounts = `${once}\n\n${timed.map((text) => `- ${text}.`).join("\n")}`;
  const folded = writeFolded("As the terminal shows it, with the ticks until a leader stays", parts.join("\n\n"));
  const legend = writeTable(
    ["upper line", "meaning"],
    [...Object.entries(leadersWords), ["… ≤", withinBoundsWords], ["one proved", provedWords]],
  );
  return withPart(withPart(page, "matrix", `\n${makeMatrixTables()}\n\n${amounts}\n\n${folded}\n`), "legend", legend);
}
