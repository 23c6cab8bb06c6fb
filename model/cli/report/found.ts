/** How a cell of the crisis matrix is shown. */
import { type CellResult, countStepsToTwo, leadersOf, shownOf } from "../../matrix/cell-result.ts";
import { plainName } from "../../output/text/words.ts";
import type { Terminal } from "../process/terminal.ts";
import { leadersMark, recoveryMark } from "./answers.ts";
import { checkCommand } from "./check-command.ts";

/** The text of a cell: safety on the first line, recovery on the second. */
export function cellOf(found: CellResult | undefined, paint: Terminal["paint"]): readonly [string, string] {
  if (found === undefined) return [paint("yellow", "–"), ""];
  const { recovery } = found;
  return [leadersMark(leadersOf(found), countStepsToTwo(found), paint), recovery ? recoveryMark(recovery, paint) : ""];
}

/** The command that shows a counterexample. If its trace is from a FIFO network, `check` also shows that one. */
export function commandOf(found: CellResult, claim: string): string {
  return `${checkCommand(shownOf(found, claim).entry)} --claim ${plainName(claim)}`;
}
