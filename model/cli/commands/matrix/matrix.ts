/** `interregnum matrix`: algorithms under every crisis. */

import { InputError } from "../../../checker/index.ts";
import { type CellResult, foundIn, hasRecovery, safetyOf, shownOf } from "../../../matrix/cell-result.ts";
import { isOpen, markOf } from "../../../matrix/marks.ts";
import { mostProcesses } from "../../../matrix/more-processes.ts";
import { isOnePass } from "../../../matrix/recorded.ts";
import { nameVerdict } from "../../../output/text/claims.ts";
import { hanging, wrapped } from "../../../output/text/layout.ts";
import { counted, grouped, listed } from "../../../output/text/words.ts";
import { traceLines } from "../../../output/trace/lines.ts";
import type { Command, Context } from "../../options/command.ts";
import { parsed } from "../../options/options.ts";
import { readProcessorTime } from "../../process/pace.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Terminal } from "../../process/terminal.ts";
import { amountsLegend } from "../../report/amounts.ts";
import { formatMarksOf, legendOf, marksOf, paintMark } from "../../report/answers.ts";
import { commandOf } from "../../report/found.ts";
import { grid, gridWidth } from "../../report/grid.ts";
import { listProved } from "../../report/proved.ts";
import { labelResult } from "../../report/status.ts";
import { swept } from "../../sweep/sweep.ts";
import { translateParts } from "./earlier-parts.ts";
import { showBreakingPoints } from "./matrix-breaking.ts";
import { asJson } from "./matrix-json.ts";
import { checkJunitPath, writeMatrixJunit } from "./matrix-junit.ts";
import { runOne } from "./matrix-one.ts";
import { checkOptions, matrixOptions, options, protocolOptions, reportOptions } from "./matrix-options.ts";
import { breachLines, premises, recoveries, recoveryBreaches } from "./matrix-recoveries.ts";
import { entriesOfTheMatrix, sweepOf } from "./matrix-runs.ts";
import { shortMatrix } from "./matrix-short.ts";
import { isViolated, statusOf } from "./matrix-status.ts";
import { isUnfinished } from "./unfinished.ts";

/** The command `matrix`, which also takes options that are given without a command. */
export const matrix: Command = {
  name: "matrix",
  summary: "Show which faults each algorithm survives",
  usage: "[matrix] [algorithm | ./file.ts] [options]",
  takesAlgorithm: true,
  description: [
    "Answers two questions under every kind of fault. How many processes can lead at once? Is there a stable leader after the last fault, in an epoch that your data accepts?",
    "A result within bounds counts only if a leader can be replaced within them, and searches beyond them find nothing worse.",
    "With --json or --trace it decides every claim, which takes about twice as long. In the JSON, `answers` has both answers; `leaders` joins them, and also says “two” for a refused leader. With --safe no search looks for one, so `leaders` says “undecided” in place of “fenced”.",
    "Exit status: 0 passed; 1 a promise is broken in some row; 2 bad input, or the protocol throws in some row; 3 a promise is undecided, or none was tested. The columns on leaders and recovery count only with --expect, which compares every cell with a file.",
  ],
  options: [
    ["Options", matrixOptions],
    ["For one protocol: the report", reportOptions],
    ["For one protocol: changes to every crisis", protocolOptions],
  ],
  examples: [
    ["interregnum matrix", "Four algorithms under every crisis."],
    ["interregnum --nodes 4", "The same with four processes: how many can lead?"],
    ["interregnum --all", "Every algorithm under every crisis."],
    ["interregnum matrix ./my-protocol.ts", "Your own protocol under every crisis."],
    [
      "interregnum matrix ./my.ts --expect my.matrix.json",
      "Fail if a cell has become worse. Add --update to write the file.",
    ],
    ["interregnum matrix lease --breaking-points", "How much of each fault the lease survives."],
    ["interregnum matrix --trace", "Every algorithm, with every counterexample."],
    ["interregnum --json", "Every algorithm, as JSON."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("matrix", options, 1, args);
  const { terminal } = context;
  checkOptions(given);
  checkJunitPath(given, terminal.directory);
  const [argument] = positionals;
  const command = ["matrix", ...args];
  if (given["breaking-points"]) return showBreakingPoints(argument, given, context);
  if (argument !== undefined) return runOne(argument, given, command, context);
  const isShort = !(given.all || given.safe || given.recovers || given.trace || given.json);
  const { nodes = 3 } = given;
  const hasMore = nodes > 3 && nodes <= mostProcesses && isShort;
  if (nodes !== 3 && !hasMore) {
    throw new InputError(
      "matrix-protocol",
      `matrix: without a protocol, --nodes takes 3 to ${mostProcesses}, and no --all, --safe, --recovers, --trace or --json\nName an algorithm or a file: interregnum matrix ./my-protocol.ts --nodes ${nodes}`,
    );
  }
  for (const name of Object.keys({ ...protocolOptions, ...reportOptions }) as (keyof typeof given)[]) {
    const value = given[name];
    if (
      name === "nodes" ||
      value === undefined ||
      value === false ||
      (typeof value === "object" && Object.keys(value).length === 0)
    )
      continue;
    throw new InputError(
      "matrix-protocol",
      `matrix: --${name} works only for one protocol\nName an algorithm or a file: interregnum matrix ./my-protocol.ts --${name} …`,
    );
  }
  if (given.recovers && given.junit !== undefined)
    throw new InputError(
      "option-conflict",
      "matrix: --junit and --recovers do not work together\nLeave out --recovers.",
    );
  if (isShort) {
    if (given.shard !== undefined || given.queue !== undefined || context.merged !== undefined) {
      throw new InputError(
        "matrix-short",
        "matrix: the short matrix is too small for --shard and --queue\nAdd --all for the whole matrix, or name a protocol.",
      );
    }
    const { all, count } = await shortMatrix(terminal, hasMore ? nodes : undefined);
    writeMatrixJunit(given.junit, terminal.directory, {
      all,
      seconds: readProcessorTime() / 1000,
      isCutShort: all.length < count,
    });
    if (!hasMore || all.some(isViolated)) return statusOf(all, count);
    // With more processes, it is enough to know whether a second leader is possible.
    const isUnknown = (found: CellResult): boolean =>
      (isOpen(safetyOf(found)) && safetyOf(found).because === null) || found.exploration.stopped === "interrupted";
    return all.length < count || all.some(isUnknown) ? 3 : 0;
  }
  const { entries, context: merging } = translateParts(entriesOfTheMatrix, context);
  if (given.recovers) return swept(recoveries(entries, given, terminal), given, command, merging);
  const isBrief = !(given.json || given.trace);
  const question = { entries, safety: true, recovery: !given.safe, isBrief, isTimed: given.json };
  const sweep = sweepOf(question, (gathered, seconds) => {
    const all = foundIn(gathered);
    terminal.out(
      given.json
        ? JSON.stringify(asJson(all, seconds), null, 2)
        : asText(all, { seconds, traces: given.trace }, terminal),
    );
    const count = entries.length;
    writeMatrixJunit(given.junit, terminal.directory, { all, seconds, isCutShort: all.length < count });
    return statusOf(all, count);
  });
  return swept(sweep, given, command, merging);
}

function asText(
  all: readonly CellResult[],
  { seconds, traces }: { readonly seconds: number; readonly traces: boolean },
  terminal: Terminal,
): string {
  const width = gridWidth(terminal);
  const recoveries = all.flatMap(({ recovery }) => recovery ?? []);
  const explored = all.flatMap(({ entry, exploration, recovery }) => {
    const isOnce = recovery === undefined || (!traces && isOnePass(entry));
    return isOnce ? exploration : [exploration, recovery.exploration];
  });
  const states = explored.reduce((sum, exploration) => sum + exploration.states, 0);
  const marks = new Map(all.map((found) => [found.entry.id, marksOf(found)]));
  const asWide: Terminal = { ...terminal, width };
  const how = recoveries.length > 0 ? "Below: does it recover?" : "";
  return [
    ...wrapped(`3 processes under every fault. How many can lead at once? ${how}`.trimEnd(), width),
    "",
    ...grid((row, crisis) => {
      const [upper, lower] = marks.get(`${row}, ${crisis}`) ?? [markOf("undecided")];
      return [paintMark(upper, terminal.paint), paintMark(lower, terminal.paint)];
    }, terminal),
    "",
    ...legendOf([...all.flatMap(formatMarksOf), "proved"], asWide),
    "",
    ...amountsLegend(
      all.map(({ entry }) => entry),
      recoveries.map(({ entry }) => entry),
      asWide,
    ),
    ...(recoveries.length > 0 ? ["", ...premises(recoveries, width)] : []),
    "",
    ...listProved(
      all.map(({ entry }) => entry),
      width,
    ),
    ...violationLines(all, traces, width, terminal),
    ...recoveryBreaches(all.filter(hasRecovery), asWide),
    ...(traces ? [...recoveries.flatMap((evidence) => breachLines(evidence, asWide)), ""] : []),
    ...wrapped(`${grouped(states)} states in ${seconds.toFixed(1)} s of processor time.`, width),
    ...describeOpenPromises(all, terminal).flatMap((sentence) => wrapped(sentence, width)),
  ].join("\n");
}

/** Why the status is 3, if no promise is broken and some are open. */
function describeOpenPromises(all: readonly CellResult[], { paint }: Terminal): readonly string[] {
  const open = all.filter(isUnfinished).map(({ entry }) => `${entry.row} under ${entry.crisis}`);
  if (open.length === 0 || all.some(isViolated)) return [];
  return [`${labelResult(3, paint)} no broken promise was found, but one is undecided for ${listed(open)}.`];
}

/** Why a store is not protected: the counterexamples, each with a command on one line so that it can be copied. */
function violationLines(
  all: readonly CellResult[],
  traces: boolean,
  width: number,
  { paint }: Terminal,
): readonly string[] {
  const lines = all.flatMap((found) => {
    const { word, because } = safetyOf(found);
    if (word !== "two") return [];
    const { verdict } = shownOf(found, because!);
    const length = verdict.steps === undefined ? "" : ` in ${counted(verdict.steps, "step")}`;
    const where = `${found.entry.row}, ${found.entry.crisis}: “${nameVerdict(verdict)}” is violated${length}`;
    const trace = traces && verdict.trace !== undefined ? ["", ...traceLines(verdict.trace, { width, paint }), ""] : [];
    return [...hanging(`${paint("red", "✗")} `, where, width), `    ${commandOf(found, because!)}`, ...trace];
  });
  if (lines.length === 0) return [];
  return [paint("bold", "Two leaders, and the commands that show how"), ...lines, ""];
}
