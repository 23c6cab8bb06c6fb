/** The tables of breaking points on the page of an algorithm, from the record of the catalogue. */

import { catalogue, type Row, rows } from "../../model/catalogue/index.ts";
import { answerLeaders, type Line, listLines } from "../../model/cli/report/breaking-points.ts";
import { chooseLimit, readPoints } from "../../model/matrix/breaking/recorded.ts";
import { type BreakingPoints, usualMostStates } from "../../model/matrix/breaking/search.ts";
import { writeFolded, writeList, writeTable } from "../../model/output/pages/markdown.ts";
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
  const limit = chooseLimit(algorithm);
  const host = hosts[algorithm];
  const own = rows.filter((row) => row.algorithm === algorithm);
  const parts = [
    `How many of three processes can lead at once, [by the amount of a fault](../start/matrix.md#breaking-points)? \`npx interregnum matrix ${algorithm} --breaking-points${limit === usualMostStates ? "" : ` --max-states ${limit}`}\` repeats the search, and gives a command for each run.`,
    ...own.filter(({ id }) => id === algorithm).map((row) => writeRow(row, recorded[row.id]!)),
    ...(host === undefined
      ? []
      : [
          `In ${host.link}, a tick is ${grouped(host.tickMs)} ms by default. The model knows only whole ticks, and its processes do not look at the time after a pause.`,
        ]),
    ...own
      .filter(({ id }) => id !== algorithm)
      .map((row) => writeFolded(`The variant ${row.id}`, writeRow(row, recorded[row.id]!))),
  ];
  return { markdown: parts.join("\n\n") };
}

function writeRow(row: Row, points: BreakingPoints): string {
  const lines = listLines(points, answerLeaders(catalogue.filter((entry) => entry.row === row.id)));
  const table = writeTable(
    ["fault", "leaders"],
    lines.faults.map(({ name, answer }) => [name, answer]),
  );
  const worse = [
    ...groupLines(lines.pairs, "under"),
    ...groupLines(lines.oneMoreProcess, "with four processes, under"),
  ];
  const open = points.pairs.unfinished.length + points.oneMoreProcess.unfinished.length;
  const rest = open === 0 ? [] : [`Undecided in ${open} other cases with two faults or with four processes.`];
  return [table, ...(worse.length + rest.length === 0 ? [] : [writeList([...worse, ...rest])])].join("\n\n");
}

function groupLines(lines: readonly Line[], where: string): readonly string[] {
  return [...new Set(lines.map(({ answer }) => answer))].map((answer) => {
    const names = lines.filter((line) => line.answer === answer).map(({ name }) => name);
    return `**${answer}** ${where} ${names.join("; ")}.`;
  });
}
