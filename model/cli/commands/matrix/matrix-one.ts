/** Runs `matrix` for one protocol, and reports. */

import { resolve } from "node:path";
import { isLiveness } from "../../../../spec/claim.ts";
import { type CellResult, foundIn } from "../../../matrix/cell-result.ts";
import { wrapped } from "../../../output/text/layout.ts";
import type { Context } from "../../options/command.ts";
import type { ExitStatus } from "../../process/stage.ts";
import { noticingInterruption, swept } from "../../sweep/sweep.ts";
import { explainCells } from "./below-table.ts";
import { type BrokenPromise, type Cell, toRecord } from "./cells.ts";
import { translateParts } from "./earlier-parts.ts";
import type { Comparison, Expectation } from "./expect/expect.ts";
import { announce } from "./first-violation.ts";
import { addImplied } from "./implied.ts";
import { readCall } from "./matrix-call.ts";
import { asJson, rowsFor } from "./matrix-json.ts";
import { writeMatrixJunit } from "./matrix-junit.ts";
import { listNotes, listWarnings } from "./matrix-notes.ts";
import { protocolFrom } from "./matrix-of.ts";
import type { GivenToMatrix } from "./matrix-options.ts";
import { explainTable } from "./matrix-report.ts";
import { describeTable } from "./matrix-result.ts";
import { type Gathered, sweepOf } from "./matrix-runs.ts";
import { statusOfOne } from "./matrix-status.ts";
import { GrowingTable } from "./matrix-table.ts";
import { adviseNextStep } from "./next-step.ts";
import { listRefusedCells } from "./refused-rows.ts";

/** One protocol under every crisis. */
export async function runOne(
  argument: string,
  given: GivenToMatrix,
  command: readonly string[],
  context: Context,
): Promise<ExitStatus> {
  const { noticed: terminal, wasInterrupted } = noticingInterruption(context.terminal);
  const protocol = await protocolFrom(argument, given, { ...context, terminal }, true);
  const { subject, question, entries, implied = [], ...rest } = protocol;
  const call = readCall(argument, given);
  let expectation: Expectation | undefined;
  if (given.expect !== undefined) {
    const { openExpectation } = await import("./expect/expect.ts");
    const file = { path: given.expect, absolute: resolve(terminal.directory, given.expect), call };
    expectation = await terminal.interruptible(
      async () => openExpectation(file, entries, given.update),
      rest.mostSeconds,
    );
  }
  const merging = translateParts(entries, context);
  const job = { ...rest, entries: merging.entries };
  const wanted = { trace: given.trace, notes: given.notes || merging.hasNotes === true };
  const hasTable = !given.json && (expectation === undefined || given.update || given.notes);
  const table = new GrowingTable(subject, job.entries, question.recovery, terminal, wanted.notes);
  const isGrowing = hasTable && given.shard === undefined;
  const onFound = (found: Gathered): void => (isGrowing ? table.add(found) : undefined);
  let announced: BrokenPromise | undefined;
  const onBroken = (broken: BrokenPromise, isEarly = false): void => {
    if (announced !== undefined) return;
    announced = broken;
    if (!given.json && expectation === undefined && given.shard === undefined) announce(broken, isEarly, terminal);
  };
  let reported: readonly Gathered[] | undefined;
  let all: readonly CellResult[] = [];
  let refused: readonly Cell[] = [];
  const report = (gathered: readonly Gathered[], seconds: number): ExitStatus => {
    for (const { entry, answer } of gathered)
      if (answer.early) onBroken({ ...answer.early, crisis: entry.crisis! }, true);
    // An expected table compares the cells that answer the implied promises.
    all = foundIn(gathered).map((found) => (expectation === undefined ? addImplied(found, implied) : found));
    refused = listRefusedCells(gathered);
    reported = gathered;
    if (hasTable) table.end(gathered);
    const comparison = expectation?.conclude(all, refused, { ...terminal, isShort: !given.trace }, wasInterrupted());
    const notes = [...listWarnings(all), ...listNotes(all), ...(expectation?.notes ?? [])];
    if (hasTable) {
      const names = explainCells(all, refused, terminal);
      const below = all.length === 0 ? [] : explainTable(all, wanted, terminal);
      terminal.out([...names, ...below, ...(comparison ? [""] : [])].join("\n"));
    }
    if (given.json) {
      const json = {
        ...asJson(all, seconds, rowsFor(subject, all)),
        ...(refused.length > 0 && { refused: refused.map((cell) => ({ ...toRecord(cell), ...cell.reason })) }),
        notes,
        differences: comparison && listDifferences(comparison),
      };
      terminal.out(JSON.stringify(json, null, 2));
    } else if (comparison !== undefined) terminal.out(comparison.lines.join("\n"));
    const differences = comparison?.differences;
    const isCutShort = wasInterrupted() || comparison?.isCutShort === true;
    writeMatrixJunit(given.junit, terminal.directory, { all, refused, seconds, notes, differences, isCutShort });
    if (comparison !== undefined) return comparison.status;
    const lacksRows = gathered.length < job.entries.length;
    const isOpen = isCutShort || lacksRows || hasOpenRest(gathered);
    return statusOfOne(all, { refused, isAnnounced: announced !== undefined, isOpen });
  };
  const sweep = sweepOf({ ...question, ...job, onFound, onBroken, recorded: expectation?.recorded }, report);
  const status = await swept(sweep, given, command, { ...merging.context, terminal: table.terminal });
  if (given.json || expectation !== undefined || reported === undefined) return status;
  const isCutShort = wasInterrupted() || reported.length < job.entries.length;
  const outcome = {
    all,
    refused,
    status,
    isCutShort,
    isRestOpen: hasOpenRest(reported),
    omitsRecovery: given.safe && implied.some(isLiveness),
    announced,
    rows: job.entries.length,
  };
  const result = describeTable(outcome, terminal.paint);
  const next = given.trace ? [] : adviseNextStep(outcome, call, terminal.width);
  terminal.out(["", ...result.flatMap((sentence) => wrapped(sentence, terminal.width)), ...next].join("\n"));
  return status;
}

function hasOpenRest(rows: readonly Gathered[]): boolean {
  return rows.some(({ answer }) => answer.isRestOpen);
}

function listDifferences({ differences }: Comparison): readonly unknown[] {
  return differences.map(({ change, before, now }) => ({
    change,
    before: before && toRecord(before),
    now: now && toRecord(now),
    reason: now?.reason,
  }));
}
