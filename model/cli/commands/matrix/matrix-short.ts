/** `interregnum` alone: the best-known algorithms, with a line for each crisis as soon as it is decided. */

import { crises, slowNetwork } from "../../../../spec/crisis.ts";
import type { Entry } from "../../../catalogue/index.ts";
import { type CellResult, foundIn } from "../../../matrix/cell-result.ts";
import { enlargeEntry } from "../../../matrix/more-processes.ts";
import { countTicks, tickWords } from "../../../matrix/words.ts";
import { padded, wrapped } from "../../../output/text/layout.ts";
import type { Terminal } from "../../process/terminal.ts";
import { cellOf } from "../../report/found.ts";
import { entriesOfTheMatrix, type Gathered, gathered } from "./matrix-runs.ts";

/** The rows of the matrix that are shown as columns, each with its name and its width. */
const shown = [
  { row: "token-ring", name: "token ring", width: 16 },
  { row: "bully", name: "Bully", width: 14 },
  { row: "raft", name: "Raft", width: 16 },
  { row: "paxos", name: "Paxos", width: 14 },
] as const;

const labelWidth = 20;

/** The entries of each line. A slow network comes last, since its answers depend on the crises that it includes. */
const lines: readonly (readonly Entry[])[] = [...crises.filter((crisis) => crisis !== slowNetwork), slowNetwork].map(
  ({ name }) => shown.map(({ row }) => entriesOfTheMatrix.find((entry) => entry.row === row && entry.crisis === name)!),
);

/** Short, so that everything fits on one screen with the prompt. */
const legend =
  "fenced: two for a while, but a store that compares epochs refuses one. two N: epochs do not help (N steps). returns: no leader stays. loops: elections can fail forever. stuck: never one again. ≤ within bounds, ? undecided.";

const legendForMore =
  "fenced: two for a while, but a store that compares epochs refuses one. fenced ?: two can lead; undecided whether epochs always help. two N: epochs do not help (N steps; there may be fewer). ≤ within bounds, ? undecided.";

const next = "More: npx interregnum --all | matrix ./my-protocol.ts | check bully | --help";

/**
 * Prints the short matrix.
 *
 * @param nodes - the number of processes, if more than three. Recovery is left out then
 * @returns the results, and the number of cells
 */
export async function shortMatrix(
  terminal: Terminal,
  nodes?: number,
): Promise<{ readonly all: readonly CellResult[]; readonly count: number }> {
  const { paint, width } = terminal;
  const sofar: Gathered[] = [];
  let printed = 0;
  const tell = (text: readonly string[]): void => {
    terminal.progress?.(null);
    terminal.out(text.join("\n"));
  };
  const head = joinCells(
    "",
    shown.map(({ name }) => name),
  );
  tell([
    ...wrapped(
      `${nodes ?? 3} processes, one fault: how many can lead at once?${nodes ? "" : " After /: no sure recovery."}`,
      width,
    ),
    paint("bold", head),
  ]);
  const onFound = (one: Gathered): void => {
    sofar.push(one);
    const all = foundIn(sofar);
    for (; printed < lines.length; printed++) {
      const line = lines[printed]!.flatMap(({ id }) => all.find(({ entry }) => entry.id === id) ?? []);
      if (line.length < shown.length) return;
      tell([lineOf(line, paint)]);
    }
  };
  const entries = lines.flat();
  const question = { safety: true, recovery: true, isBrief: true, isTimed: false, ...(nodes && { nodes }) };
  const all = foundIn(await gathered({ ...question, entries, onFound }, terminal));
  const end = printed < lines.length ? [`Interrupted after ${printed} of ${lines.length} faults.`] : [];
  tell([
    ...end,
    ...[describeTicks(nodes), ...(nodes ? [legendForMore, suggestCheck(nodes)] : [legend, next])].flatMap((text) =>
      wrapped(text, width),
    ),
  ]);
  return { all, count: entries.length };
}

function suggestCheck(nodes: number): string {
  return `To see a run: npx interregnum check raft --nodes ${nodes} --crisis partition --claim at-most-one-leads`;
}

/** How long the faults last that are measured in ticks, for each column. */
function describeTicks(nodes: number | undefined): string {
  const timed = lines
    .filter(([first]) => first!.crisis! in tickWords)
    .map((line) => line.map((entry) => (nodes === undefined ? entry : enlargeEntry(entry, nodes))));
  const parts = timed.map((line) => {
    return `${line[0]!.crisis!.split(" ")[0]} ${line.map(({ scenario }) => countTicks(scenario)).join("/")}`;
  });
  return `Most ticks, by column: ${parts.join(", ")}.`;
}

/** A line of the matrix. It shows the recovery only if a leader does not always stay, or if this is undecided. */
function lineOf(line: readonly CellResult[], paint: Terminal["paint"]): string {
  const cells = line.map((one) => {
    const [leaders, recovery] = cellOf(one, paint);
    return one.recovery === undefined || recovery.includes("stays")
      ? leaders
      : `${leaders}/${recovery.replace(" ≤", "")}`;
  });
  return joinCells(line[0]!.entry.crisis!, cells);
}

function joinCells(label: string, cells: readonly string[]): string {
  return (padded(label, labelWidth) + cells.map((cell, i) => padded(`${cell}  `, shown[i]!.width)).join("")).trimEnd();
}
