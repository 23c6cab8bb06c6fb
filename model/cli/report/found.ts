/** The commands that show the counterexamples of a cell of the crisis matrix. */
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
  if (word !== "refused") return recoveryCommand(entry);
  const search = [exploration, ...(found.trial?.runs ?? [])].find(({ verdicts }) =>
    verdicts.some(({ claim, verdict }) => claim === because && verdict === "violated"),
  );
  return `${checkCommand(asExplored(entry, search!))} --claim ${plainName(because)}`;
}
