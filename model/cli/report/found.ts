/** The commands that show the counterexamples of a cell of the crisis matrix. */

import type { Entry } from "../../catalogue/entry.ts";
import type { ClaimResult } from "../../checker/index.ts";
import { asFound } from "../../matrix/answer.ts";
import { type CellResult, type RecoveryResult, recoveryOf, shownOf } from "../../matrix/cell-result.ts";
import { checkCommand, recoveryCommand, selectClaim } from "./check-command.ts";

/** The command that shows a counterexample. If its trace is from a FIFO network, `check` also shows that one. */
export function commandOf(found: CellResult, claim: string): string {
  return `${checkCommand(shownOf(found, claim).entry)} ${selectClaim(found.entry, claim)}`;
}

/** The command that shows why a cell does not recover; `undefined` if there is none. */
export function breachCommandOf(found: RecoveryResult): string | undefined {
  const { word, because } = recoveryOf(found);
  if (because === null) return undefined;
  const { entry, exploration } = found.recovery;
  const result = [exploration, ...(found.stepping ?? [])]
    .flatMap(({ verdicts }) => verdicts)
    .find(({ claim, verdict }) => claim === because && verdict === "violated")!;
  // No search of this row may be able to find a loop in which epochs rise. The row that has found it has a command.
  const { evidence, trace } = result;
  if (evidence.method === "replay" && (trace?.epochsRise ?? trace?.saturation) !== undefined) return undefined;
  if (word !== "refused") return commandForRun(entry, result, recoveryCommand);
  return `${commandForRun(entry, result)} ${selectClaim(entry, because)}`;
}

/**
 * The command that finds the run of a result again. If the pipeline has found an infinite run in a graph, the command
 * builds the same graph and no more of it: the whole one may have no end.
 *
 * @param write - writes the command for an entry
 */
export function commandForRun(
  entry: Entry,
  result: ClaimResult,
  write: (entry: Entry) => string = checkCommand,
): string {
  const { evidence, liveness, trace } = result;
  const command = write(asFound(entry, result));
  if (liveness === undefined || evidence.method !== "representatives" || evidence.isFitted) return command;
  const merged = trace?.saturation === undefined ? "" : ` --saturation ${trace.saturation}`;
  return `${command}${merged} --max-states ${Math.ceil(liveness.states / 10_000) * 20_000}`;
}
