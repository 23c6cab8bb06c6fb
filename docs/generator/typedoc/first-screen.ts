/** The grid of the README as a table. As plain text it is 80 columns wide, so a phone would show only its first half. */
import { titles } from "../../../model/cli/commands/matrix/first-screen.ts";
import type { MapCell } from "../../../model/matrix/map.ts";
import { plainName } from "../../../model/output/text/words.ts";
import { findCell, findCellWithoutRequests } from "../cells.ts";

/** Gives the address of a page in `docs`. */
type Locate = (file: string) => string;

/** The block that `docs/test/readme.test.ts` copies from the output of the command. */
const block = /<!-- first screen: .*?<code class="text">(.*?)<\/code>.*?<!-- end of first screen -->/s;

/** The colour of a cell. All other outcomes are failures. */
const tones: Readonly<Record<string, string>> = { ok: "holds", overlap: "fenced" };

/**
 * The README as HTML, with a table and a legend instead of that block.
 *
 * @throws Error if the block is missing, or has another shape
 */
export function withFirstScreenAsTable(readme: string, locate: Locate): string {
  const text = block.exec(readme)?.[1] ?? "";
  const [top = [], legend = [], end] = text.split("\n\n").map((part) => part.trimEnd().split("\n"));
  const gridStart = top.findIndex(hasColumns);
  if (gridStart < 0 || end === undefined) throw new Error("the README has no first screen with a grid and a legend");
  const parts = [
    writeParagraph(top.slice(0, gridStart)),
    writeGrid(top.slice(gridStart).map(splitColumns), locate),
    `<dl class="outcomes">${legend.map(splitColumns).map(writeMeaning).join("")}</dl>`,
    writeParagraph(end.filter((line) => !hasColumns(line))),
    `<ul>${end
      .filter(hasColumns)
      .map((line) => writeNextStep(splitColumns(line), locate))
      .join("")}</ul>`,
  ];
  return readme.replace(block, () => `<div class="first-screen">\n${parts.join("\n")}\n</div>`);
}

function splitColumns(line: string): readonly string[] {
  return line.split(/ {2,}/);
}

function hasColumns(line: string): boolean {
  return splitColumns(line).length > 1;
}

function writeParagraph(lines: readonly string[]): string {
  return `<p>${lines.join(" ")}</p>`;
}

function writeGrid([heads = [], ...rows]: readonly (readonly string[])[], locate: Locate): string {
  const algorithms = heads.slice(1).map(findAlgorithm);
  const columns = algorithms.map(
    (id) => `<th scope="col"><a href="${locate(`algorithms/${id}.md`)}">${titles[id]}</a></th>`,
  );
  const lines = rows.map(([fault = "", ...outcomes]) => {
    if (outcomes.length !== columns.length) throw new Error(`the line “${fault}” of the first screen lacks a cell`);
    const cells = outcomes.map(
      (outcome, i) => `<td><a href="${locateCell(algorithms[i]!, fault, locate)}">${writeOutcome(outcome)}</a></td>`,
    );
    return `<tr><th scope="row">${fault}</th>${cells.join("")}</tr>`;
  });
  const head = `<thead><tr><th scope="col">fault</th>${columns.join("")}</tr></thead>`;
  return `<table class="grid">${head}<tbody>${lines.join("")}</tbody></table>`;
}

function findAlgorithm(title: string): string {
  const id = Object.keys(titles).find((one) => titles[one] === title);
  if (id === undefined) throw new Error(`the column “${title}” of the first screen is no algorithm`);
  return id;
}

/**
 * A cell leads to its run in the explorer's map. But the map includes requests, and the grid does not. If they change
 * the answer, that run would contradict the cell, which then leads to the table of results without requests.
 */
function locateCell(algorithm: string, fault: string, locate: Locate): string {
  const readWords = ({ marks }: MapCell): string => marks.map(({ word }) => word).join();
  const isSame = readWords(findCell(algorithm, fault)) === readWords(findCellWithoutRequests(algorithm, fault));
  return isSame
    ? `explore/index.html#map/${algorithm}/${plainName(fault)}`
    : `${locate(`invariants/${algorithm}.md`)}#results`;
}

function writeOutcome(outcome: string): string {
  const word = outcome.replace("*", "");
  return word === "" ? outcome : `<span class="verdict ${tones[word] ?? "refuted"}">${outcome}</span>`;
}

function writeMeaning([outcome = "", meaning]: readonly string[]): string {
  return `<dt>${writeOutcome(outcome)}</dt><dd>${meaning}</dd>`;
}

/** A step is a command, or the path of a page. */
function writeNextStep([title, step = ""]: readonly string[], locate: Locate): string {
  const file = /^docs\/(.*\.md)$/.exec(step)?.[1];
  return `<li>${file === undefined ? `${title}: <code>${step}</code>` : `<a href="${locate(file)}">${title}</a>`}</li>`;
}
