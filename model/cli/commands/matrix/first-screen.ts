/** What `interregnum` shows without any argument. It fits a screen of 80 by 24 with the prompt. */

import { rows } from "../../../catalogue/index.ts";
import { judge } from "../../../checker/index.ts";
import { type CellResult, hasRecovery, recoveryOf, safetyOf } from "../../../matrix/cell-result.ts";
import { electsInMinority } from "../../../matrix/minority.ts";
import { hanging, padded, wrapped } from "../../../output/text/layout.ts";
import { listed } from "../../../output/text/words.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Paint, Terminal } from "../../process/terminal.ts";
import { commandOf } from "../../report/found.ts";
import { locatePage } from "../../report/manual.ts";
import { isProvedThroughout } from "../../report/proved.ts";
import { printFaultLines } from "./fault-lines.ts";
import { isViolated, statusOf } from "./matrix-status.ts";

/** The titles of the columns, by the rows of the matrix. */
const titles: Readonly<Record<string, string>> = { raft: "Raft", paxos: "Paxos", "token-ring": "ring", bully: "Bully" };

/** The labels of the lines, by the names of the crises. */
const labels: Readonly<Record<string, string>> = {
  "leader crash": "leader crash",
  "crash and return": "crash, restart",
  "lost message": "lost message",
  "late messages": "late messages",
  "missing link": "one link down",
  partition: "partition",
};

const widths = { label: 17, safety: 10, recovery: 6, legend: 10, step: 21 } as const;

/** The text of a cell, and the line of the legend that explains it. */
interface Mark {
  readonly text: string;
  readonly colour: Parameters<Paint>[0];
  readonly meaning?: string;
}

/** By the words of the matrix, which a newcomer does not know yet. The last two need an edited reducer or Ctrl-C. */
const marks: Readonly<Record<string, Mark>> = {
  one: { text: "1", colour: "green" },
  fenced: {
    text: "2 fenced",
    colour: "yellow",
    meaning: "Split brain, but in different terms: a fencing token can protect data.",
  },
  two: { text: "2 UNSAFE", colour: "red", meaning: "Split brain, and no term (election number) tells the two apart." },
  recovers: { text: "yes", colour: "green" },
  loops: {
    text: "loops",
    colour: "yellow",
    meaning: "Elections can go on forever. Raft's remedy is PreVote and CheckQuorum.",
  },
  stuck: { text: "stuck", colour: "red", meaning: "It may never have exactly one leader again." },
  refused: { text: "stale", colour: "red", meaning: "A leader can stay although its term is outdated." },
  undecided: { text: "?", colour: "yellow", meaning: "Undecided: the search gave no answer." },
};

/** An answer on safety or on recovery. */
interface Answer {
  readonly word: string;
  readonly isWithinBounds: boolean;
}

/** Explores every cell, and prints it. */
export async function showFirstScreen(terminal: Terminal): Promise<ExitStatus> {
  const { paint } = terminal;
  terminal.out(writeHead(terminal).join("\n"));
  const writeLine = (fault: string, cells: readonly CellResult[]): string =>
    joinCells(
      labels[fault]!,
      cells.map((cell) => writeAnswer(safetyOf(cell), paint)),
      cells.map((cell) => writeAnswer(readRecovery(cell), paint)),
    );
  const table = { faults: Object.keys(labels), algorithms: Object.keys(titles), writeLine };
  const { all, count } = await printFaultLines(table, terminal);
  if (all.length === count) terminal.out(writeMinorities(paint));
  const broken = all.find(isViolated);
  const ending = broken === undefined ? writeNextSteps(terminal) : writeBrokenPromise(broken, terminal);
  terminal.out(["", ...writeLegend(all, terminal), "", ...ending].join("\n"));
  return statusOf(all, count);
}

function writeHead({ paint, width }: Terminal): readonly string[] {
  const names = Object.values(titles);
  const safety = padded("Most leaders at once (safety)", names.length * widths.safety);
  return [
    ...wrapped("interregnum: leader election in TypeScript. Its model checker now tries every", width),
    ...wrapped("order of events in four algorithms, with 3 nodes and one fault at a time.", width),
    ...wrapped("The nodes start together. A partition heals, but a link stays down.", width),
    paint("bold", `${padded("", widths.label)}${safety}Recovers? (liveness)`),
    paint("bold", joinCells("", names, names)),
  ];
}

function readRecovery(cell: CellResult): Answer {
  return hasRecovery(cell) ? recoveryOf(cell) : { word: "undecided", isWithinBounds: false };
}

function findMark({ word }: Answer): Mark {
  return marks[word] ?? marks["undecided"]!;
}

function writeAnswer(answer: Answer, paint: Paint): string {
  const { text, colour } = findMark(answer);
  return paint(colour, answer.isWithinBounds ? `${text}*` : text);
}

/** Without this line, the ring would look better than Raft. */
function writeMinorities(paint: Paint): string {
  const cells = Object.keys(titles).map((id) => {
    const answer = electsInMinority(rows.find((row) => row.id === id)!);
    if (answer === "undecided") return paint("yellow", answer);
    return answer === "yes" ? paint("red", "YES") : paint("green", answer.replace(" ≤", "*"));
  });
  return joinCells("minority elects?", cells, ["(YES: needs no quorum)"]);
}

function joinCells(label: string, safety: readonly string[], recovery: readonly string[]): string {
  const left = safety.map((cell) => padded(cell, widths.safety));
  const right = recovery.map((cell) => padded(cell, widths.recovery));
  return [padded(label, widths.label), ...left, ...right].join("").trimEnd();
}

function writeLegend(all: readonly CellResult[], { paint, width }: Terminal): readonly string[] {
  const shown = new Set(all.flatMap((cell) => [safetyOf(cell), readRecovery(cell)]).map(findMark));
  const explain = (sign: string, meaning: string): readonly string[] =>
    hanging(padded(sign, widths.legend), meaning, width);
  const proved = Object.entries(titles).flatMap(([id, title]) => (isProvedThroughout(id, all) ? title : []));
  return [
    ...Object.values(marks)
      .filter((mark) => shown.has(mark))
      .flatMap(({ text, colour, meaning }) => (meaning === undefined ? [] : explain(paint(colour, text), meaning))),
    ...explain("*", "Checked only up to a limit on terms or on the delay of messages."),
    ...(proved.length === 0
      ? []
      : wrapped(`${listed(proved)}: one leader per term has a proof, if disks lose nothing.`, width)),
  ];
}

/** Only an edited reducer gets here. Its bad cells look like those that Bully is known to have. */
function writeBrokenPromise(cell: CellResult, { paint, width }: Terminal): readonly string[] {
  const { row, crisis } = cell.entry;
  const { claim } = judge(cell.exploration).failed[0]!;
  const text = `${titles[row!]} breaks its promise “${claim}” in the line “${labels[crisis!]}”, so the exit status is 1. See how:`;
  return [...hanging(`${paint("red", "✗")} `, text, width), commandOf(cell, claim)];
}

/** One step for each use of the kit. These lines are not wrapped, so that they can be copied. */
function writeNextSteps({ paint, directory }: Terminal): readonly string[] {
  const steps = [
    ["Run the checker", "npx interregnum check bully --crisis lost-message"],
    ["Elect in your code", locatePage("guides/keep-a-leader.md", directory)],
    ["Read the invariants", locatePage("invariants/README.md", directory)],
  ] as const;
  return steps.map(([use, step]) => padded(paint("bold", use), widths.step) + step);
}
