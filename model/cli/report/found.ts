/** The commands that show the counterexamples of a cell of the crisis matrix. */
import type { Entry } from "../../catalogue/entry.ts";
import type { Verdict } from "../../checker/index.ts";
import { asExplored, withBoundsOf } from "../../matrix/answer.ts";
import { type CellResult, type RecoveryResult, recoveryOf, shownOf } from "../../matrix/cell-result.ts";
import { plainName } from "../../output/text/words.ts";
import { checkCommand, recoveryCommand } from "./check-command.ts";

/** The command that shows a counterexample. If its trace is from a FIFO network, `check` also shows that one. */
export function commandOf(found: CellResult, claim: string): string {
  const { entry, verdict } = shownOf(found, claim);
  return `${checkCommand(withBoundsOf(entry, verdict))} --claim ${plainName(claim)}`;
}

/** The command that shows why a cell does not recover; `undefined` if no such run is known. */
export function breachCommandOf(found: RecoveryResult): string | undefined {
  const { word, because } = recoveryOf(found);
  if (because === null) return undefined;
  const { entry, exploration } = found.recovery;
  if (word !== "refused") {
    const verdict = exploration.verdicts.find(({ claim }) => claim === because)!;
    return recoveryCommand(asFoundBy(entry, verdict));
  }
  const search = [exploration, ...(found.trial?.runs ?? [])].find(({ verdicts }) =>
    verdicts.some(({ claim, verdict }) => claim === because && verdict === "violated"),
  );
  const verdict = search!.verdicts.find(({ claim }) => claim === because)!;
  return `${checkCommand(asFoundBy(asExplored(entry, search!), verdict))} --claim ${plainName(because)}`;
}

/** The command that shows a run which only lacks a declaration to be a counterexample; `undefined` without one. */
export function longRunCommandOf(found: RecoveryResult): string | undefined {
  const { entry, exploration } = found.recovery;
  const isSuspected = recoveryOf(found).word === "undecided" && exploration.verdicts.some(({ longRun }) => longRun);
  return isSuspected ? recoveryCommand({ ...entry, relativeEpochs: false }) : undefined;
}

/** An entry for the run of a verdict. If several searches were combined, `check` must be free to choose them again. */
function asFoundBy(entry: Entry, verdict: Verdict): Entry {
  return withBoundsOf(verdict.decidedBy === undefined ? entry : { ...entry, relativeEpochs: false }, verdict);
}
