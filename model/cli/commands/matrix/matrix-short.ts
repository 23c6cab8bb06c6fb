/** `interregnum matrix`: the best-known algorithms, with a line for each crisis as soon as it is decided. */

import { crises, slowNetwork } from "../../../../spec/crisis.ts";
import { rows } from "../../../catalogue/index.ts";
import { findProvedClaim } from "../../../catalogue/proved.ts";
import { type CellResult, foundIn, safetyOf } from "../../../matrix/cell-result.ts";
import { electsInMinority } from "../../../matrix/minority.ts";
import { markStaggeredStart } from "../../../matrix/staggered.ts";
import { rateMark } from "../../../matrix/words.ts";
import { padded, wrapped } from "../../../output/text/layout.ts";
import { listed } from "../../../output/text/words.ts";
import type { Paint, Terminal } from "../../process/terminal.ts";
import { marksOf, paintMark } from "../../report/answers.ts";
import { entriesOfTheMatrix, type Gathered, gathered } from "./matrix-runs.ts";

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
const allFaults = [...crises.filter((crisis) => crisis !== slowNetwork), slowNetwork].map(({ name }) => name);

/** What the short matrix shows. */
export interface Selection {
  /** The names of the crises; all by default. */
  readonly faults?: readonly string[];
  /** The number of processes, if more than three. Recovery is left out then. */
  readonly nodes?: number;
  /** The last lines, which say what to do next. */
  readonly ending?: readonly string[];
}

const safetyLegend = [
  "fenced: two may lead, each in its own epoch (the number of an election). Safe if",
  "each writes its epoch to your data before reading, and lower epochs are refused.",
  "two: not safe. ( ): luck, and more faults may break it. ≤: limited search.",
];

const recoveryLegend = "✓: one leads for good. loops: may elect forever. stuck: never one leader again.";

const slowNetworkNote =
  "slow network: unlimited delay, so every timeout can depose a working leader. For a delay that ends, see late messages.";

const next = "More: npx interregnum --all | matrix ./my-protocol.ts | check bully | --help";

/**
 * Prints the short matrix.
 *
 * @returns the results, and the number of cells
 */
export async function shortMatrix(
  terminal: Terminal,
  { faults = allFaults, nodes, ending = [next] }: Selection,
): Promise<{ readonly all: readonly CellResult[]; readonly count: number }> {
  const { paint, width } = terminal;
  const lines = faults.map((name) =>
    shown.map(({ row }) => entriesOfTheMatrix.find((entry) => entry.row === row && entry.crisis === name)!),
  );
  const sofar: Gathered[] = [];
  let printed = 0;
  const tell = (text: readonly string[]): void => {
    terminal.progress?.(null);
    terminal.out(text.join("\n"));
  };
  const isWide = nodes !== undefined;
  const names = shown.map(({ name }) => name);
  const half = labelWidth + shown.reduce((sum, { widths }) => sum + widths[0], 0);
  const questions =
    padded(`${" ".repeat(labelWidth)}Safety: how many lead at once?`, half) +
    (isWide ? "" : "Liveness: does it recover?");
  tell([
    ...wrapped(`A token ring, Bully, Raft and Paxos. ${nodes ?? 3} processes start together, with one fault:`, width),
    paint("bold", questions.trimEnd()),
    paint("bold", joinCells("", isWide ? [names] : [names, names])),
  ]);
  const onFound = (one: Gathered): void => {
    sofar.push(one);
    const all = foundIn(sofar);
    for (; printed < lines.length; printed++) {
      const line = lines[printed]!.flatMap(({ id }) => all.find(({ entry }) => entry.id === id) ?? []);
      if (line.length < shown.length) return;
      const crisis = faults[printed]!;
      tell([lineOf(labels[crisis] ?? crisis, line.map(marksOf), paint)]);
    }
  };
  const entries = lines.flat();
  const question = { safety: true, recovery: true, isBrief: true, isTimed: false, ...(nodes && { nodes }) };
  const all = foundIn(await gathered({ ...question, entries, onFound }, terminal));
  if (printed < lines.length) tell([`Interrupted after ${printed} of ${lines.length} faults.`]);
  else if (!isWide) tell([describeStaggeredStart(paint), ...describeMinorities(width)]);
  const notes = [
    ...safetyLegend,
    ...(isWide ? [] : [recoveryLegend]),
    ...(all.flatMap(marksOf).includes("undecided") ? ["undecided: not known."] : []),
    ...(!isWide && faults.includes(slowNetwork.name) ? [slowNetworkNote] : []),
    ...describeProved(all),
  ];
  const wrap = (texts: readonly string[]): readonly string[] => texts.flatMap((text) => wrapped(text, width));
  const steps = wrap(isWide ? [suggestCheck(nodes)] : ending);
  tell(["", ...wrap(notes), ...steps.map((line) => paint("bold", line))]);
  return { all, count: entries.length };
}

/** The line for processes that do not start together, and meet no fault. */
function describeStaggeredStart(paint: Paint): string {
  const marks = shown.map(({ row }) => markStaggeredStart(row));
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

/** The columns with a proof in every cell that is not luck, as a sentence. Only faults of a disk are left then. */
function describeProved(all: readonly CellResult[]): readonly string[] {
  const proved = shown.filter(({ row }) => {
    const cells = all.filter((found) => found.entry.row === row && safetyOf(found).word !== "two");
    return cells.length > 0 && cells.every((one) => safetyOf(one).isLuck || findProvedClaim(one.entry) !== undefined);
  });
  return proved.length === 0
    ? []
    : [`For ${listed(proved.map(({ name }) => name))}, one leader per epoch is proved if disks lose nothing.`];
}

/** A line of the matrix. The legend says what is proved, and a sign stands for *recovers*: there is no room for more. */
function lineOf(label: string, marks: readonly (readonly [string, string])[], paint: Paint): string {
  const left = marks.map(([mark]) => paintMark(mark, paint));
  const right = marks.map(([, mark]) =>
    rateMark(mark) === "good" ? paint("green", mark.replace("recovers", "✓")) : paintMark(mark, paint),
  );
  return joinCells(label, right.every((mark) => mark === "") ? [left] : [left, right]);
}

function joinCells(label: string, halves: readonly (readonly string[])[]): string {
  const cells = halves.flatMap((half, side) =>
    half.map((cell, i) => padded(`${cell} `, halves.length === 1 ? wideCell : shown[i]!.widths[side]!)),
  );
  return (padded(label, labelWidth) + cells.join("")).trimEnd();
}
