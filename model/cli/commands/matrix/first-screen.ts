/** What `interregnum` shows without any argument. It fits a screen of 80 by 24 with the prompt. */

import {
  crashAndReturn,
  leaderCrash,
  lostMessage,
  missingLink,
  partition,
  pausedProcess,
} from "../../../../spec/crisis.ts";
import { rows } from "../../../catalogue/index.ts";
import { judge } from "../../../checker/index.ts";
import { type CellResult, hasRecovery, recoveryOf, searchedSafetyOf } from "../../../matrix/cell-result.ts";
import { electsInMinority } from "../../../matrix/minority.ts";
import { hanging, padded, wrapped } from "../../../output/text/layout.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Paint, Terminal } from "../../process/terminal.ts";
import { commandOf } from "../../report/found.ts";
import { locatePage } from "../../report/manual.ts";
import { nameOf } from "../../report/verdicts.ts";
import { printFaultLines } from "./fault-lines.ts";
import { isViolated, statusOf } from "./matrix-status.ts";
import { findWorstOutcome, type Outcome, type WorstOutcome } from "./worst-outcome.ts";

/**
 * The titles of the columns, by the rows of the matrix. Commands accept each title as the name of its algorithm.
 *
 * @remarks
 * Raft is the plain one. With PreVote and CheckQuorum, its cell for a partition alone has millions of states.
 */
export const titles: Readonly<Record<string, string>> = {
  bully: "Bully",
  "token-ring": "token ring",
  paxos: "Paxos",
  raft: "Raft",
  "record-lease": "record lease",
};

/**
 * A pause stands for the faults of timing, since it outlasts the longest timer of each algorithm. Late messages have
 * another delay for each algorithm, and the lease survives its short one by luck.
 */
const faults = [leaderCrash, crashAndReturn, lostMessage, missingLink, partition, pausedProcess].map(
  ({ name }) => name,
);

const widths = { label: 18, cells: [13, 12, 12, 12, 12], legend: 13, step: 21 } as const;

interface Look {
  readonly colour: Parameters<Paint>[0];
  readonly meaning: string;
}

/** In the order of the legend. The last three need an edited reducer or Ctrl-C. */
const looks: Readonly<Record<Outcome, Look>> = {
  ok: { colour: "green", meaning: "Never two leaders at once, and in the end one leader stays." },
  overlap: { colour: "yellow", meaning: "Two leaders for a while, in different terms. Use a fencing token." },
  "BOTH SIDES": { colour: "red", meaning: "Each side elects a leader. The minority may fence out the majority." },
  livelock: { colour: "red", meaning: "Elections can go on forever, and leaders may overlap." },
  "SPLIT BRAIN": { colour: "red", meaning: "Two leaders, and no term (election number) tells them apart." },
  stale: { colour: "red", meaning: "A leader can stay although its term is outdated." },
  stuck: { colour: "red", meaning: "It may never have exactly one leader again." },
  undecided: { colour: "yellow", meaning: "The search gave no answer." },
};

const boundsMeaning = "Checked only within bounds, so something worse is not ruled out.";

const head =
  "interregnum: leader election in TypeScript. Its model checker tries every order of events: 3 nodes, one fault, no client requests. Each cell is the worst case.";

const advice =
  "Use the record lease if you have a database. Nobody leads while that is down. Otherwise use raft-production. It cures the livelock of the plain Raft above, but can overlap after a restart. This Bully is the simple one from textbooks.";

/** Explores every cell, and prints it. */
export async function showFirstScreen(terminal: Terminal): Promise<ExitStatus> {
  const { paint, width } = terminal;
  terminal.out([...wrapped(head, width), paint("bold", joinCells("", Object.values(titles)))].join("\n"));
  const shown: WorstOutcome[] = [];
  const writeLine = (fault: string, cells: readonly CellResult[]): string => {
    const outcomes = cells.map(readCell);
    shown.push(...outcomes);
    return joinCells(
      fault,
      outcomes.map((outcome) => writeCell(outcome, paint)),
    );
  };
  // The cells are small, and each further thread would compile the checker again. Two took a fifth more processor time.
  const inOneThread = { ...terminal, processors: 1 };
  const table = { faults, algorithms: Object.keys(titles), writeLine, liftsBounds: true, triesWholeFault: false };
  const { all, count } = await printFaultLines(table, inOneThread);
  const broken = all.find(isViolated);
  const ending =
    broken === undefined
      ? [...wrapped(advice, width), ...writeNextSteps(terminal)]
      : writeBrokenPromise(broken, terminal);
  terminal.out(["", ...writeLegend(shown, terminal), "", ...ending].join("\n"));
  return statusOf(all, count);
}

function readCell(cell: CellResult): WorstOutcome {
  const row = rows.find(({ id }) => id === cell.entry.row)!;
  return findWorstOutcome({
    safety: searchedSafetyOf(cell),
    recovery: hasRecovery(cell) ? recoveryOf(cell) : { word: "undecided", isWithinBounds: false },
    askMinority: cell.entry.crisis === partition.name ? () => electsInMinority(row) : undefined,
  });
}

function writeCell({ outcome, isWithinBounds }: WorstOutcome, paint: Paint): string {
  return paint(looks[outcome].colour, isWithinBounds ? `${outcome}*` : outcome);
}

function joinCells(label: string, cells: readonly string[]): string {
  const columns = cells.map((cell, i) => padded(cell, widths.cells[i]!));
  return [padded(label, widths.label), ...columns].join("").trimEnd();
}

/** Explains only what the grid has. */
function writeLegend(shown: readonly WorstOutcome[], { paint, width }: Terminal): readonly string[] {
  const explain = (sign: string, meaning: string): readonly string[] =>
    hanging(padded(sign, widths.legend), meaning, width);
  const words = Object.entries(looks)
    .filter(([word]) => shown.some(({ outcome }) => outcome === word))
    .flatMap(([word, { colour, meaning }]) => explain(paint(colour, word), meaning));
  const hasStar = shown.some(({ isWithinBounds }) => isWithinBounds);
  return hasStar ? [...words, ...explain("*", boundsMeaning)] : words;
}

/** Only an edited reducer gets here. Its bad cells look like those that Bully is known to have. */
function writeBrokenPromise(cell: CellResult, { paint, width }: Terminal): readonly string[] {
  const { row, crisis } = cell.entry;
  const broken = judge(cell.exploration).failed[0]!;
  const text = `${titles[row!]} breaks its promise “${nameOf(broken)}” in the line “${crisis}”, so the exit status is 1. See how:`;
  return [...hanging(`${paint("red", "✗")} `, text, width), commandOf(cell, broken.claim)];
}

/** One step for each use of the kit. These lines are not wrapped, so that they can be copied. */
function writeNextSteps({ paint, directory }: Terminal): readonly string[] {
  const steps = [
    ["Run the checker", "npx interregnum check bully --crisis partition"],
    ["Elect in your code", locatePage("guides/keep-a-leader.md", directory)],
    ["Read the invariants", locatePage("invariants/README.md", directory)],
  ] as const;
  return steps.map(([use, step]) => padded(paint("bold", use), widths.step) + step);
}
