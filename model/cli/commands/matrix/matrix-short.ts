/** `interregnum matrix`: the best-known algorithms, with a line for each crisis as soon as it is decided. */

import { crises, slowNetwork } from "../../../../spec/crisis.ts";
import { rows } from "../../../catalogue/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import type { Mark } from "../../../matrix/marks.ts";
import { electsInMinority } from "../../../matrix/minority.ts";
import { lateStartNote, showLateStart } from "../../../matrix/staggered.ts";
import { padded, wrapped } from "../../../output/text/layout.ts";
import { listed } from "../../../output/text/words.ts";
import type { Paint, Terminal } from "../../process/terminal.ts";
import { marksOf, paintMark } from "../../report/answers.ts";
import { isProvedThroughout } from "../../report/proved.ts";
import { type ExploredLines, printFaultLines } from "./fault-lines.ts";

/** The rows of the matrix that are shown as columns, with their widths in the left and in the right half. */
const shown = [
  { row: "token-ring", name: "ring", widths: [8, 6] },
  { row: "bully", name: "Bully", widths: [7, 6] },
  { row: "raft", name: "Raft", widths: [7, 6] },
  { row: "paxos", name: "Paxos", widths: [10, 6] },
] as const;

const labelWidth = 21;

/** Without the right half, there is room for every answer. */
const wideCell = 15;

/** The faults whose names alone say too little. */
const labels: Readonly<Record<string, string>> = {
  calm: "calm: no fault",
  amnesia: "amnesia: disk wiped",
  "torn step": "torn step: half sent",
  "lost write": "lost write to disk",
  "missing link": "missing link: 2 to 3",
};

/** A slow network comes last, since its answers depend on the crises that it includes. */
const faults = [...crises.filter((crisis) => crisis !== slowNetwork), slowNetwork].map(({ name }) => name);

const safetyLegend = [
  "fenced: two may lead, each in its own epoch (the number of an election). Safe if",
  "each writes its epoch to your data before reading, and lower epochs are refused.",
  "two: not safe. ( ): not promised; more faults may break it. ≤: limited search.",
];

const recoveryLegend = "✓: one leader stays. loops: may elect forever. stuck: never one leader again.";

const slowNetworkNote =
  "slow network: unlimited delay, so every timeout can depose a working leader. For a delay that ends, see late messages.";

const next = "More: npx interregnum --all | matrix ./my-protocol.ts | check bully | --help";

/**
 * Prints the short matrix.
 *
 * @param nodes - the number of processes, if more than three. Recovery is left out then.
 */
export async function shortMatrix(terminal: Terminal, nodes?: number): Promise<ExploredLines> {
  const { paint, width } = terminal;
  const tell = (text: readonly string[]): void => terminal.out(text.join("\n"));
  const isWide = nodes !== undefined;
  const names = shown.map(({ name }) => name);
  const half = labelWidth + shown.reduce((sum, { widths }) => sum + widths[0], 0);
  const questions =
    padded(`${" ".repeat(labelWidth)}Safety: how many lead at once?`, half) +
    (isWide ? "" : "Liveness: does it recover?");
  tell([
    ...wrapped(`Four algorithms. ${nodes ?? 3} processes start together, with one fault and no requests:`, width),
    paint("bold", questions.trimEnd()),
    paint("bold", joinCells("", isWide ? [names] : [names, names])),
  ]);
  const writeLine = (fault: string, cells: readonly CellResult[]): string =>
    lineOf(labels[fault] ?? fault, cells.map(marksOf), paint);
  const algorithms = shown.map(({ row }) => row);
  const { all, count } = await printFaultLines({ faults, algorithms, nodes, writeLine }, terminal);
  if (all.length === count && !isWide) tell([describeStaggeredStart(paint), ...describeMinorities(width)]);
  const notes = [
    ...safetyLegend,
    ...(isWide ? [] : [recoveryLegend]),
    ...(all.flatMap(marksOf).some((mark) => mark?.word === "undecided") ? ["undecided: not known."] : []),
    ...(isWide ? [] : [slowNetworkNote, `late start: ${lateStartNote}`]),
    ...describeProved(all),
  ];
  const wrap = (texts: readonly string[]): readonly string[] => texts.flatMap((text) => wrapped(text, width));
  const steps = wrap([isWide ? suggestCheck(nodes) : next]);
  tell(["", ...wrap(notes), ...steps.map((line) => paint("bold", line))]);
  return { all, count };
}

/** The line for processes that do not start together, and meet no fault. */
function describeStaggeredStart(paint: Paint): string {
  const marks = shown.map(({ row }) => showLateStart(row));
  return lineOf("no fault, late start", marks, paint);
}

/** The line on whether a process that is cut off can be elected, and what the last two lines mean. */
function describeMinorities(width: number): readonly string[] {
  const answers = shown.map(({ row }) => electsInMinority(rows.find(({ id }) => id === row)!));
  const names = listed(shown.filter((_, i) => answers[i] === "yes").map(({ name }) => name));
  return [
    joinCells("A minority elects?", [answers, []]),
    ...wrapped(
      `The ring does not beat Raft: a late start alone gives it two leaders. And the ${names} need no majority, so a process that is cut off can elect itself.`,
      width,
    ),
  ];
}

function suggestCheck(nodes: number): string {
  return `To see a run: npx interregnum check raft --nodes ${nodes} --crisis partition --claim at-most-one-leads`;
}

/** The columns with a proof, as a sentence. */
function describeProved(all: readonly CellResult[]): readonly string[] {
  const proved = shown.filter(({ row }) => isProvedThroughout(row, all));
  return proved.length === 0
    ? []
    : [`For ${listed(proved.map(({ name }) => name))}, one leader per epoch is proved if disks lose nothing.`];
}

/** A line of the matrix. The legend says what is proved, and a sign stands for *recovers*: there is no room for more. */
function lineOf(label: string, cells: readonly (readonly [Mark, Mark?] | null)[], paint: Paint): string {
  const absent = paint("yellow", "–");
  const paintRecovery = (mark: Mark | undefined): string =>
    mark?.word === "recovers" ? paint("green", mark.isWithinBounds ? "✓ ≤" : "✓") : paintMark(mark, paint);
  const left = cells.map((marks) => (marks === null ? absent : paintMark(marks[0], paint)));
  const right = cells.map((marks) => (marks === null ? absent : paintRecovery(marks[1])));
  return joinCells(label, right.every((mark) => mark === "") ? [left] : [left, right]);
}

function joinCells(label: string, halves: readonly (readonly string[])[]): string {
  const cells = halves.flatMap((half, side) =>
    half.map((cell, i) => padded(`${cell} `, halves.length === 1 ? wideCell : shown[i]!.widths[side]!)),
  );
  return (padded(label, labelWidth) + cells.join("")).trimEnd();
}
