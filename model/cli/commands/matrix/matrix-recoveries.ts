/** `interregnum --recovers`: whether every algorithm recovers from every crisis. */

import { type Entry, rows } from "../../../catalogue/index.ts";
import type { RecoveryEvidence } from "../../../catalogue/recoveries.ts";
import { recoveryEvidenceIn } from "../../../matrix/answer.ts";
import { type RecoveryResult, recoveryOf } from "../../../matrix/cell-result.ts";
import { formatMark, markOf, markRecovery } from "../../../matrix/marks.ts";
import { nameVerdict } from "../../../output/text/claims.ts";
import { hanging, wrapped } from "../../../output/text/layout.ts";
import { grouped } from "../../../output/text/words.ts";
import { foldedLines } from "../../../output/trace/fold/folded-lines.ts";
import { breachInWords, fairnessInWords } from "../../options/fairness.ts";
import type { Terminal } from "../../process/terminal.ts";
import { amountsLegend } from "../../report/amounts.ts";
import { describeTicks, legendOf, paintMark } from "../../report/answers.ts";
import { breachCommandOf } from "../../report/found.ts";
import { grid } from "../../report/grid.ts";
import type { Sweep } from "../../sweep/sweep.ts";
import { type RowResult, sweepOf } from "./matrix-runs.ts";

/**
 * Explores, as a sweep, whether each entry of the matrix recovers.
 *
 * @remarks
 * The exit status is 0, or 3 after an interruption. It is never 1, because recovery is reported and not claimed.
 */
export function recoveries(
  entries: readonly Entry[],
  { json, trace }: { readonly json: boolean; readonly trace: boolean },
  terminal: Terminal,
): Sweep<RowResult> {
  return sweepOf({ entries, safety: false, recovery: true }, (gathered, seconds) => {
    const all = gathered.flatMap(({ entry, answer }) => {
      const recovery = recoveryEvidenceIn(answer, entry);
      return recovery === undefined ? [] : { ...answer, recovery };
    });
    terminal.out(json ? JSON.stringify(asJson(all, seconds), null, 2) : asText(all, { seconds, trace }, terminal));
    const isInterrupted = all.some(({ recovery }) => recovery.exploration.stopped === "interrupted");
    return isInterrupted || all.length < entries.length ? 3 : 0;
  });
}

function asJson(all: readonly RecoveryResult[], seconds: number): unknown {
  const cell = (found: RecoveryResult): unknown => ({
    crisis: found.recovery.entry.crisis,
    answers: { recovery: recoveryOf(found) },
    ...recoveryAsJson(found.recovery),
  });
  const found = rows.map(({ id, algorithm, title }) => {
    return { id, algorithm, title, cells: all.filter(({ recovery }) => recovery.entry.row === id).map(cell) };
  });
  return { rows: found, seconds };
}

/** The search for a recovery, as JSON. */
export function recoveryAsJson({ exploration }: RecoveryEvidence): Readonly<Record<string, unknown>> {
  const { algorithm, scenario, states, cut, stopped, verdicts } = exploration;
  return { model: algorithm, scenario, states, cut, stopped, verdicts };
}

function asText(
  results: readonly RecoveryResult[],
  { seconds, trace }: { readonly seconds: number; readonly trace: boolean },
  terminal: Terminal,
): string {
  const { width, paint } = terminal;
  const all = results.map(({ recovery }) => recovery);
  const marks = results.map((found) => markRecovery(recoveryOf(found)));
  const states = all.reduce((sum, { exploration }) => sum + exploration.states, 0);
  const cell = (row: string, crisis: string): readonly [string, string] => {
    const i = all.findIndex(({ entry }) => entry.row === row && entry.crisis === crisis);
    const mark = marks[i] ?? markOf("undecided");
    return [paintMark(mark, paint), mark.word === "recovers" ? describeTicks(all[i]!) : ""];
  };
  return [
    ...wrapped("3 processes under every fault. Does it recover? Below: in how many ticks after the last fault?", width),
    "",
    ...grid(cell, terminal),
    "",
    ...legendOf(marks.map(formatMark), terminal),
    ...amountsLegend(
      [],
      all.map(({ entry }) => entry),
      terminal,
    ),
    "",
    ...premises(all, width),
    "",
    ...recoveryBreaches(results, terminal),
    ...(trace ? [...all.flatMap((evidence) => breachLines(evidence, terminal)), ""] : []),
    ...wrapped(`${grouped(states)} states in ${seconds.toFixed(1)} s of processor time.`, width),
  ].join("\n");
}

/** The commands that show runs without recovery, one for each that was found. */
export function recoveryBreaches(all: readonly RecoveryResult[], { width, paint }: Terminal): readonly string[] {
  const commands = all.flatMap((found) => breachCommandOf(found) ?? []);
  if (commands.length === 0) return [];
  return [
    ...wrapped(paint("bold", "No recovery, and the commands that show how"), width),
    ...commands.map((command) => `    ${command}`),
    "",
  ];
}

/** The fairness assumptions of the explored runs, and the simplifications of the model. */
export function premises(all: readonly RecoveryEvidence[], width: number): readonly string[] {
  const owed = new Set(
    all
      .flatMap(({ exploration: { verdicts } }) => verdicts.flatMap(({ liveness }) => liveness?.fairness ?? []))
      .map(fairnessInWords),
  );
  return [
    ...[...owed].flatMap((words) => hanging("In a fair run: ", `${words}.`, width)),
    ...wrapped("Only the differences between epochs count, so elections without end have finitely many states.", width),
    ...wrapped(
      "For recovery, a slow network delivers messages at any time and in any order, but neither loses nor repeats them.",
      width,
    ),
  ];
}

/** The counterexamples to a recovery: a run that never recovers, or a trace to a state without a way back. */
export function breachLines({ entry, exploration }: RecoveryEvidence, { width, paint }: Terminal): readonly string[] {
  return exploration.verdicts.flatMap((verdict) => {
    if (verdict.liveness === undefined || verdict.trace === undefined) return [];
    const head = `${nameOf(entry)}: “${nameVerdict(verdict)}” is ${breachInWords(verdict)}`;
    const lines = foldedLines(verdict.trace, { width, paint }, { whole: "For every step, add --json." });
    return ["", ...hanging(`${paint("red", "✗")} `, head, width), "", ...lines];
  });
}

function nameOf({ row, crisis }: Entry): string {
  return `${row}, ${crisis}`;
}
