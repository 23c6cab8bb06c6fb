/** The one command that ends the report of a matrix. */

import { usualPremises } from "../../../../spec/claims/recovery.ts";
import { storeCrash } from "../../../../spec/crisis.ts";
import { isPromisedIn } from "../../../catalogue/promised.ts";
import { usualStatesOfACell } from "../../../checker/decide/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isBrokenPromise, isFailure, meanings } from "../../../matrix/marks.ts";
import { nameAmong } from "../../../output/text/claims.ts";
import { wrapped } from "../../../output/text/layout.ts";
import { plainName, printable } from "../../../output/text/words.ts";
import { type Cell, listCells } from "./cells.ts";
import { findWeight } from "./further-rows.ts";
import { type MatrixCall, nameExpectedTable, writeCommand } from "./matrix-call.ts";
import type { Outcome } from "./matrix-result.ts";
import { isUnfinished } from "./matrix-status.ts";
import { writeBoundedCheck } from "./no-failover.ts";

/** The run of the most serious failure within the premises. Without one, how to finish the table, or to keep it. */
export function adviseNextStep(outcome: Outcome, call: MatrixCall, width: number): readonly string[] {
  const [purpose, command] = chooseNextStep(outcome, call);
  return ["", ...wrapped(`Next, ${purpose}:`, width), command];
}

type Step = readonly [purpose: string, command: string];

function chooseNextStep(outcome: Outcome, call: MatrixCall): Step {
  const { all, refused, announced, isCutShort } = outcome;
  const isNamed = call.options.some(([name]) => name === "crisis");
  const cell = sortFailures(all).find((one) => isNamed || isWithinPremises(one));
  const isBroken = cell !== undefined && isBrokenPromise(cell);
  const entries = all.map(({ entry }) => entry);
  const thrown = refused.find(({ entry }) => findWeight(entry, entries) !== "nothing");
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
  const entries = all.map(({ entry }) => entry);
  const unfinished = all.filter((found) => findWeight(found.entry, entries) === "everything" && isUnfinished(found));
  const isUndecided = unfinished
    .filter((found) => writeBoundedCheck(found) === undefined)
    .flatMap(listCells)
    .some(({ column, word, isPromised }) => column !== "recovery" && word === "undecided" && isPromised);
  // A user who has already raised the limit may have to accept the open cells.
  if (status === 3 && isUndecided && limit <= usualStatesOfACell) {
    const options = call.options.filter(([name]) => name !== "max-states");
    const more = Math.max(4 * limit, usualStatesOfACell);
    return ["give the undecided cells more effort", writeCommand({ ...call, options }, "--max-states", `${more}`)];
  }
  const idle = unfinished.find((found) => writeBoundedCheck(found) !== undefined);
  if (status === 3 && idle !== undefined)
    return [`decide ${idle.entry.crisis} within bounds`, writeBoundedCheck(idle)!];
  return ["record this table for your CI", writeCommand(call, "--expect", nameExpectedTable(call.subject), "--update")];
}

function nameRun({ entry, claim, column, word }: Cell): string {
  if (claim === undefined) return column === "leaders" ? "the run with two leaders" : `the run behind “${word}”`;
  return `the run that ${word === "violated" ? "violates" : "seems to violate"} “${printable(nameAmong(claim, entry.own?.claims ?? []))}”`;
}

/** The failures within the premises come first, and then the most serious. Of the same answer, the shortest run does. */
export function sortFailures(all: readonly CellResult[]): readonly Cell[] {
  const countSteps = ({ reason }: Cell): number =>
    (reason?.command === undefined ? undefined : reason.trace?.steps.length) ?? Number.MAX_SAFE_INTEGER;
  return all
    .flatMap(listCells)
    .filter(isFailure)
    .toSorted(
      (a, b) =>
        Number(isWithinPremises(b)) - Number(isWithinPremises(a)) ||
        Number(b.isPromised) - Number(a.isPromised) ||
        meanings[a.word].seriousness! - meanings[b.word].seriousness! ||
        countSteps(a) - countSteps(b),
    );
}

/** Only a claim can promise something for a disk that forgets. Without time or its store, no election is sure to end. */
function isWithinPremises({ entry, column, word, isPromised }: Cell): boolean {
  if (column === "claim") return isPromised && (word === "violated" || entry.scenario.timing === "timely");
  if (column === "recovery" && entry.crisis === storeCrash.name) return false;
  const { amnesia, lostWrites = 0, timing } = entry.scenario;
  if (amnesia + lostWrites > 0 || (timing !== "timely" && (word === "loops" || word === "may loop"))) return false;
  return isPromisedIn(entry) || usualPremises.some(({ name }) => name === entry.crisis);
}
