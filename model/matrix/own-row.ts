/** The row of the explorer's map for a user's protocol, as plain data. Its cells are those of `interregnum matrix`. */
import type { Entry } from "../catalogue/entry.ts";
import type { Limits, Scenario, Trace } from "../checker/index.ts";
import type { Answer } from "./answer.ts";
import { decideAnyEntry } from "./any-entry.ts";
import { type AnyProtocol, entriesFor } from "./any-protocol.ts";
import { type CellResult, foundIn, recoveryOf, safetyOf, shownOf } from "./cell-result.ts";
import { isFailure, type Mark, markRecovery, markSafety } from "./marks.ts";

/** The cells that are done. */
export interface OwnRow {
  readonly cells: readonly OwnCell[];
  readonly isDone: boolean;
  /** The error that has ended the work, if there was one. */
  readonly problem?: string;
  /** The options with which `matrix` gives this row, if it needs any. */
  readonly options?: string;
}

export interface OwnCell {
  readonly crisis: string;
  readonly marks: readonly [safety: Mark, recovery: Mark];
  readonly run: CellRun;
}

/** The counterexample for the worse line of a cell. It may be from a milder crisis. If both are good, it has no trace. */
export interface CellRun {
  readonly crisis: string;
  readonly scenario: Scenario;
  readonly parameters: unknown;
  readonly claim: string | null;
  readonly trace: Trace | undefined;
}

/** Decides the cells one after the other, and yields the row after each. */
export function* decideRow(protocol: AnyProtocol, limits: Limits): Generator<OwnRow> {
  const entries = entriesFor(protocol);
  const done: { readonly entry: Entry; readonly answer: Answer }[] = [];
  for (const entry of entries) {
    // The map shows no claims of the protocol.
    const { own: _, ...asked } = entry;
    const search = decideAnyEntry(asked, true, limits);
    let step = search.next();
    while (step.done !== true) step = search.next();
    done.push({ entry, answer: step.value });
    // This cell may be a milder one, and add a counterexample to an earlier cell.
    yield { cells: foundIn(done).map(describeCell), isDone: done.length === entries.length };
  }
}

function describeCell(cell: CellResult): OwnCell {
  const safety = safetyOf(cell);
  const recovery = recoveryOf({ ...cell, recovery: cell.recovery! });
  const marks = [markSafety(safety), markRecovery(recovery)] as const;
  const claim = isFailure(marks[0]) ? safety.because : (recovery.because ?? safety.because);
  const shown = claim === null ? undefined : shownOf(cell, claim);
  const { crisis } = shown?.entry ?? cell.entry;
  const { scenario } = shown?.verdict.evidence ?? cell.exploration;
  return {
    crisis: cell.entry.crisis!,
    marks,
    run: { crisis: crisis!, scenario, parameters: cell.entry.parameters, claim, trace: shown?.verdict.trace },
  };
}
