/** The commands that show the counterexamples of a cell of the crisis matrix. */

import type { Entry } from "../../catalogue/entry.ts";
import type { Verdict } from "../../checker/index.ts";
import { asExplored, withBoundsOf } from "../../matrix/answer.ts";
import { type CellResult, type RecoveryResult, recoveryOf, shownOf } from "../../matrix/cell-result.ts";
import { checkCommand, recoveryCommand, selectClaim } from "./check-command.ts";

/** The command that shows a counterexample. If its trace is from a FIFO network, `check` also shows that one. */
export function commandOf(found: CellResult, claim: string): string {
  const { entry, verdict } = shownOf(found, claim);
  return `${checkCommand(withBoundsOf(entry, verdict))} ${selectClaim(found.entry, claim)}`;
}

/** The command that shows why a cell does not recover; `undefined` if there is none. */
export function breachCommandOf(found: RecoveryResult): string | undefined {
  const { word, because } = recoveryOf(found);
  if (because === null) return undefined;
  const { entry, exploration } = found.recovery;
  // No search of this row may be able to find a loop in which epochs rise. The row that has found it has a command.
  const { decidedBy, trace } = exploration.verdicts.find(({ claim }) => claim === because) ?? {};
  if (decidedBy === "replay" && (trace?.epochsRise ?? trace?.saturation) !== undefined) return undefined;
  if (word !== "refused") {
    const verdict = exploration.verdicts.find(({ claim }) => claim === because)!;
    return commandForRun(entry, verdict, recoveryCommand);
  }
  const search = [exploration, ...(found.trial?.runs ?? [])].find(({ verdicts }) =>
    verdicts.some(({ claim, verdict }) => claim === because && verdict === "violated"),
  );
  const verdict = search!.verdicts.find(({ claim }) => claim === because)!;
  return `${commandForRun(asExplored(entry, search!), verdict)} ${selectClaim(entry, because)}`;
}

/**
 * The command that finds the run of a verdict again. If `decide` has found an infinite run in a graph, the command
 * builds the same graph and no more of it: the whole one may have no end.
 *
 * @param write - writes the command for an entry
 */
export function commandForRun(entry: Entry, verdict: Verdict, write: (entry: Entry) => string = checkCommand): string {
  const { decidedBy, liveness, trace } = verdict;
  if (liveness === undefined || decidedBy === undefined || decidedBy === "replay" || decidedBy === "walks")
    return write(withBoundsOf(entry, verdict));
  const saturation = trace?.saturation;
  const relativeEpochs = decidedBy === "representatives";
  const command = write(withBoundsOf({ ...entry, relativeEpochs }, verdict));
  if (decidedBy === "rounds" || decidedBy === "diagrams") return command;
  const merged = saturation === undefined ? "" : ` --saturation ${saturation}`;
  return `${command}${merged} --max-states ${Math.ceil(liveness.states / 10_000) * 20_000}`;
}
