/**
 * The rows that stay undecided because no leader is replaced, however many states are explored.
 *
 * @remarks
 * The matrix accepts bounds only if a leader can be replaced within them. Some faults cannot cause that, such as a crash
 * among two processes that need a majority. `check` accepts the bounds that a user gives, so it can decide such a row.
 */

import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { listPromises } from "../../../catalogue/promised.ts";
import { isAboutRuns, isFinished } from "../../../checker/decide/index.ts";
import type { Decision, Scenario } from "../../../checker/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isOpen } from "../../../matrix/marks.ts";
import { quoted } from "../../../output/text/shell.ts";
import { checkCommand, selectClaim } from "../../report/check-command.ts";
import { listCells } from "./cells.ts";

/** A change of leader needs one or two further epochs. If this many have none, a few more will hardly bring one. */
const ampleBound = 5;

/** The command that decides a row within bounds; `undefined` unless only a change of leader is missing in that row. */
export function writeBoundedCheck(found: CellResult): string | undefined {
  const { entry, own, exploration } = found;
  const isUndecided = listCells(found).some((cell) => cell.column !== "recovery" && cell.isPromised && isOpen(cell));
  const bounds = [own, exploration].map((search) => search && findIdleBounds(search)).find(Boolean);
  if (!isUndecided || bounds === undefined) return undefined;
  const command = checkCommand({ ...entry, scenario: { ...entry.scenario, bounds } });
  // The default bounds of an algorithm must be named, too, or `check` would test them.
  const named = Object.entries(bounds).map(([name, most]) => `--bound ${quoted(`${name}=${most}`)}`);
  const claims = listPromises(entry).length > 0 ? "--claimed" : selectClaim(entry, atMostOneLeads().name);
  return [command, ...named.filter((option) => !command.includes(option)), claims].join(" ");
}

/** Bounds within which all states were explored in vain, if wider ones promise no more. */
function findIdleBounds(decision: Decision): Scenario["bounds"] | undefined {
  const { boundsWithoutFailover, covered, growth, scenario, verdicts } = decision;
  if (!verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict === "undecided")) return undefined;
  if (isFinished(decision)) {
    // `check` gives no pass either if higher bounds have a change of leader, or if bounds cut off an infinite run.
    const isOpenInCheck =
      boundsWithoutFailover !== undefined || verdicts.some((one) => one.verdict === "undecided" && isAboutRuns(one));
    return isOpenInCheck || Object.keys(scenario.bounds).length === 0 ? undefined : scenario.bounds;
  }
  if (covered === undefined || growth === undefined || verdicts.some(({ bounds }) => bounds !== undefined))
    return undefined;
  const chosen = Object.entries(covered.bounds).filter(([name]) => !(name in scenario.bounds));
  const areAmple = chosen.length > 0 && chosen.every(([name, most]) => name !== "inflight" && most >= ampleBound);
  return areAmple ? { ...scenario.bounds, ...covered.bounds } : undefined;
}
