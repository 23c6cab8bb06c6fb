/** The tables of breaking points on the page of an algorithm, from the record of the catalogue. */

import { type Row, rows } from "../../model/catalogue/index.ts";
import {
  describeOthers,
  describePoints,
  explainWords,
  type Line,
  leadersAnswers,
  listLines,
  writeCommand,
} from "../../model/cli/report/breaking-points.ts";
import { isInTicks } from "../../model/matrix/breaking/faults.ts";
import { chooseLimit, readPoints } from "../../model/matrix/breaking/recorded.ts";
import { type BreakingPoints, usualMostStates } from "../../model/matrix/breaking/search.ts";
import { writeFolded, writeTable } from "../../model/output/pages/markdown.ts";
import { grouped } from "../../model/output/text/words.ts";
import type { Shown } from "./algorithms.ts";

/** A host, with its default tick and the folder that sets it. */
interface Host {
  readonly link: string;
  readonly tickMs: number;
  readonly folder: string;
}

/** The hosts, by the row of their default algorithm. */
export const hosts: Readonly<Record<string, Host>> = {
  "raft-production": {
    link: "[the host for processes](../elect/processes.md)",
    tickMs: 250,
    folder: "impl/hosts/portable",
  },
  "record-lease": { link: "[the host for stores](../elect/store.md)", tickMs: 350, folder: "impl/hosts/store" },
  lease: { link: "[the host for tabs](../elect/tabs.md)", tickMs: 20_000, folder: "impl/hosts/browser" },
};

/** The breaking points of an algorithm. Those of its variants are folded. */
export function writeBreakingPoints(algorithm: string): Shown {
  const recorded = readPoints();
  const own = rows.filter((row) => row.algorithm === algorithm && row.id in recorded);
  const limit = chooseLimit(algorithm);
  const commands: string[] = [];
  const writeRow = (row: Row): string => {
    const note = chooseLimit(row.id) === limit ? "" : `Searched with \`--max-states ${chooseLimit(row.id)}\`.\n\n`;
    return note + writeTables(row, recorded[row.id]!, commands);
  };
  const tables = [
    ...own.filter(({ id }) => id === algorithm).map(writeRow),
    ...own.filter(({ id }) => id !== algorithm).map((row) => writeFolded(`The variant ${row.id}`, writeRow(row))),
  ].join("\n\n");
  const words = explainWords(tables, limit).map(([word, meaning]) => `- **${word}**: ${meaning}.`);
  const numbered = commands.map((command, i) => `${i + 1}. \`${command}\``);
  const parts = [
    `How many of three processes can lead at the same time, [by the amount of a fault](../start/matrix.md#breaking-points)? \`npx interregnum matrix ${algorithm} --breaking-points${limit === usualMostStates ? "" : ` --max-states ${limit}`}\` ${algorithm in recorded ? "repeats the search" : "searches for it. No result is recorded here"}.`,
    tables,
    words.join("\n"),
    commands.length === 0 ? "" : writeFolded("The commands that show the runs, by their numbers", numbered.join("\n")),
  ];
  return { markdown: parts.filter((part) => part !== "").join("\n\n") };
}

/** @param commands - gets the commands that the tables refer to */
function writeTables(row: Row, points: BreakingPoints, commands: string[]): string {
  const lines = listLines(points, leadersAnswers);
  const writeCells = ({ name, answer, runs }: Line): readonly string[] => {
    const numbers = runs
      .map((run) => writeCommand(row, run))
      .map((command) => commands.indexOf(command) + 1 || commands.push(command));
    return [name, answer, numbers.join(", ")];
  };
  const writeLines = (head: string, all: readonly Line[]): string =>
    all.length === 0 ? "" : writeTable([head, "leaders", "run"], all.map(writeCells));
  const parts = [
    writeLines("fault", lines.faults),
    writeMilliseconds(hosts[row.id], points),
    writeLines("worse together than alone", lines.pairs),
    describeOthers(points.pairs, "pair"),
    writeLines("worse with four processes", lines.oneMoreProcess),
    `Four processes. ${describeOthers(points.oneMoreProcess, "fault")}`,
  ];
  return parts.filter((part) => part !== "").join("\n\n");
}

function writeMilliseconds(host: Host | undefined, { faults }: BreakingPoints): string {
  if (host === undefined) return "";
  const { link, tickMs } = host;
  const cells = faults
    .filter(isInTicks)
    .map((points) => [points.fault, describePoints(points, leadersAnswers, tickMs)]);
  return `In ${link}, a tick is ${grouped(tickMs)} ms by default. The model knows only whole ticks, and its processes do not look at the time after a pause.

${writeTable(["fault", "leaders"], cells)}`;
}
