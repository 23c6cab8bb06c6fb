/** Runs `matrix` for one protocol, and reports. */
import { resolve } from "node:path";
import { type CellResult, foundIn, hasRecovery } from "../../../matrix/cell-result.ts";
import type { Context } from "../../options/command.ts";
import type { ExitStatus } from "../../process/stage.ts";
import { build } from "../../process/version.ts";
import { noticingInterruption, swept } from "../../sweep/sweep.ts";
import { adviseEpochs, listShownSearches } from "../epochs/advise.ts";
import { toRecord } from "./cells.ts";
import type { Comparison, Expectation } from "./expect/expect.ts";
import { readCall } from "./matrix-call.ts";
import { asJson, rowsFor } from "./matrix-json.ts";
import { writeMatrixJunit } from "./matrix-junit.ts";
import { listNotes, listWarnings } from "./matrix-notes.ts";
import { protocolFrom } from "./matrix-of.ts";
import type { GivenToMatrix } from "./matrix-options.ts";
import { adviseNextStep, explainTable } from "./matrix-report.ts";
import { type Gathered, sweepOf } from "./matrix-runs.ts";
import { isViolated, statusOf } from "./matrix-status.ts";
import { drawTable, GrowingTable } from "./matrix-table.ts";

/** One protocol under every crisis. */
export async function runOne(
  argument: string,
  given: GivenToMatrix,
  command: readonly string[],
  context: Context,
): Promise<ExitStatus> {
  const { noticed: terminal, wasInterrupted } = noticingInterruption(context.terminal);
  const { subject, question, ...job } = await protocolFrom(argument, given, { ...context, terminal }, true);
  const call = readCall(argument, given);
  let expectation: Expectation | undefined;
  if (given.expect !== undefined) {
    const { openExpectation } = await import("./expect/expect.ts");
    const file = { path: given.expect, absolute: resolve(terminal.directory, given.expect), call };
    expectation = await terminal.interruptible(
      async () => openExpectation(file, job.entries, given.update),
      job.mostSeconds,
    );
  }
  // Parts of an earlier version could not ask for the notes, which were always printed then.
  const isOfOtherVersion = context.merged !== undefined && context.merged.interregnum !== build();
  const wanted = { trace: given.trace, notes: given.notes || isOfOtherVersion };
  const hasTable = !given.json && (expectation === undefined || given.update || given.notes);
  const table = new GrowingTable(subject, job.entries, question.recovery, terminal, wanted.notes);
  // Recorded rows may be those of several variants. And only the end shows that a protocol has no leaders.
  const hasKnownColumns = job.entries.every(({ given, own }) => given !== undefined && (question.recovery || !own));
  const isGrowing = hasTable && hasKnownColumns && job.entries.length > 1 && given.shard === undefined;
  const onFound = (found: Gathered): void => (isGrowing ? table.add(found) : undefined);
  let all: readonly CellResult[] = [];
  const sweep = sweepOf({ ...question, ...job, onFound, recorded: expectation?.recorded }, (gathered, seconds) => {
    all = foundIn(gathered);
    if (table.isBegun) table.end(all);
    const comparison = expectation?.conclude(all, { ...terminal, isShort: !given.trace }, wasInterrupted());
    const notes = [...listWarnings(all), ...listNotes(all)];
    if (hasTable) {
      const rows = table.isBegun ? [] : drawTable(subject, all, terminal, wanted.notes);
      terminal.out([...rows, ...explainTable(all, wanted, terminal), ...(comparison ? [""] : [])].join("\n"));
    }
    if (given.json) {
      const json = {
        ...asJson(all, seconds, rowsFor(subject, all)),
        notes,
        differences: comparison && listDifferences(comparison),
      };
      terminal.out(JSON.stringify(json, null, 2));
    } else if (comparison !== undefined) terminal.out(comparison.lines.join("\n"));
    const differences = comparison?.differences;
    const isCutShort = wasInterrupted() || (comparison?.status === 3 && differences!.length === 0);
    writeMatrixJunit(given.junit, terminal.directory, { all, seconds, notes, differences, isCutShort });
    // A violation is certain, even if other cells are unfinished because the protocol is too large.
    const count = context.merged === undefined ? job.entries.length : all.length;
    return comparison?.status ?? (all.length === count && all.some(isViolated) ? 1 : statusOf(all, count));
  });
  const status = await swept(sweep, given, command, { ...context, terminal });
  if (given.json || expectation !== undefined || all.length === 0) return status;
  const isWhole = all.length === job.entries.length && (!question.recovery || all.every(hasRecovery));
  if (isWhole && !wasInterrupted()) await adviseEpochs(subject, all.flatMap(listShownSearches), terminal);
  if (!given.trace) terminal.out(adviseNextStep(all, call, terminal).join("\n"));
  return status;
}

function listDifferences({ differences }: Comparison): readonly unknown[] {
  return differences.map(({ change, before, now }) => ({
    change,
    before,
    now: now && toRecord(now),
    reason: now?.reason,
  }));
}
