/** The one command that ends the report of a matrix. */

import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { hasItsFault, isVariant } from "../../../catalogue/entry.ts";
import { usualStatesOfACell } from "../../../checker/decide/index.ts";
import { isBrokenPromise } from "../../../matrix/marks.ts";
import { nameAmong } from "../../../output/text/claims.ts";
import { wrapped } from "../../../output/text/layout.ts";
import { plainName, printable } from "../../../output/text/words.ts";
import { checkCommand, selectClaim } from "../../report/check-command.ts";
import { type Cell, listCells } from "./cells.ts";
import { isAlarming, isWithinPremises, sortFailures } from "./failures.ts";
import { type MatrixCall, nameExpectedTable, writeCommand } from "./matrix-call.ts";
import type { Outcome } from "./matrix-result.ts";
import { writeBoundedCheck } from "./no-failover.ts";
import { isUnfinished } from "./unfinished.ts";

/**
 * The run of the first failure that lies within the premises, or in which a user's protocol is stuck or has two leaders.
 * Without one, how to finish the table, or to keep it.
 */
export function adviseNextStep(outcome: Outcome, call: MatrixCall, width: number): readonly string[] {
  const [purpose, command] = chooseNextStep(outcome, call);
  return ["", ...wrapped(`Next, ${purpose}:`, width), command];
}

type Step = readonly [purpose: string, command: string];

function chooseNextStep(outcome: Outcome, call: MatrixCall): Step {
  const { all, refused, announced, isCutShort } = outcome;
  const isNamed = call.options.some(([name]) => name === "crisis");
  const failures = sortFailures(all).filter((one) => !isVariant(one.entry) || isBrokenPromise(one));
  const cell = failures.find((one) => isNamed || isWithinPremises(one) || isAlarming(one));
  const isBroken = cell !== undefined && isBrokenPromise(cell);
  const partly = refused.find((one) => !hasItsFault(one.entry) && isBrokenPromise(one));
  if (partly !== undefined && !isBroken)
    return [`see ${nameRun(partly)} under ${partly.crisis}`, partly.reason!.command!];
  const thrown = refused.find(({ entry }) => hasItsFault(entry));
  if (thrown !== undefined && !isBroken) {
    return [`see the run in which the protocol throws under ${thrown.crisis}`, thrown.reason!.command!];
  }
  if (isCutShort && !isBroken) {
    if (announced === undefined) return ["let it finish", writeCommand(call)];
    return [
      `see the run that violates “${printable(announced.title ?? announced.claim)}”`,
      printable(announced.command),
    ];
  }
  if (cell === undefined) return chooseStepWithoutFailure(outcome, call);
  if (isBroken && cell.reason!.trace === undefined)
    return [`see which events never come under ${cell.crisis}`, `${cell.reason!.command} --profile`];
  // The run may be that of a milder row.
  const row = all.find(({ entry }) => entry === cell.entry)!;
  const sources = (row.milder ?? []).filter((one) =>
    listCells(one).some(
      ({ column, word, isPromised }) => column === cell.column && word === cell.word && isPromised === cell.isPromised,
    ),
  );
  const crises = [...sources.slice(0, 1), row].flatMap(({ entry }) => ["--crisis", plainName(entry.crisis!)]);
  const command = cell.reason?.command ?? writeCommand(call, ...(isNamed ? [] : crises), "--trace");
  return [`see ${nameRun(cell)} under ${cell.crisis}`, command];
}

function chooseStepWithoutFailure({ all, refused, status }: Outcome, call: MatrixCall): Step {
  const removing = refused.flatMap(({ entry }) => entry.missingFault?.option ?? []);
  if (all.length === 0 && removing.length > 0) {
    const options = call.options.filter(([name]) => !removing.includes(`--${name}`));
    return ["try it with the fault", writeCommand({ ...call, options })];
  }
  if (all.some(({ entry }) => entry.given === undefined))
    return ["find the smallest faults that break it", writeCommand({ ...call, options: [] }, "--breaking-points")];
  const limit = Number(call.options.find(([name]) => name === "max-states")?.[1] ?? usualStatesOfACell);
  const unfinished = all.filter(isUnfinished);
  const undecided = unfinished
    .filter((found) => writeBoundedCheck(found) === undefined)
    .flatMap(listCells)
    .find(({ column, word, isPromised }) => column === "claim" && word === "undecided" && isPromised);
  // A user who has already raised the limit may have to accept the open cells.
  if (status === 3 && undecided !== undefined && limit <= usualStatesOfACell) {
    if (limit === usualStatesOfACell) return [`search further under ${undecided.crisis}`, writeCheck(undecided)];
    const options = call.options.filter(([name]) => name !== "max-states");
    const more = Math.max(4 * limit, usualStatesOfACell);
    return ["give the undecided cells more effort", writeCommand({ ...call, options }, "--max-states", `${more}`)];
  }
  const idle = unfinished.find((found) => writeBoundedCheck(found) !== undefined);
  if (status === 3 && idle !== undefined)
    return [`decide ${idle.entry.crisis} within bounds`, writeBoundedCheck(idle)!];
  return ["record this table for your CI", writeCommand(call, "--expect", nameExpectedTable(call.subject), "--update")];
}

/** The command that decides an open cell with the effort of `check`, which is far greater than that of a row. */
function writeCheck({ entry, claim = atMostOneLeads().name }: Cell): string {
  return `${checkCommand({ ...entry, relativeEpochs: false, symmetry: false })} ${selectClaim(entry, claim)}`;
}

function nameRun({ entry, claim, column, word }: Cell): string {
  if (claim === undefined) return column === "leaders" ? "the run with two leaders" : `the run behind “${word}”`;
  return `the run that ${word === "violated" ? "violates" : "seems to violate"} “${printable(nameAmong(claim, entry.own?.claims ?? []))}”`;
}
