/** Which failures of a table a reader should see first. */

import { atMostOneLeads, oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import { usualPremises } from "../../../../spec/claims/recovery.ts";
import { storeCrash } from "../../../../spec/crisis.ts";
import { namedCrises } from "../../../catalogue/crises.ts";
import { isPromisedIn } from "../../../catalogue/promised.ts";
import { registry } from "../../../catalogue/registry.ts";
import { hazards } from "../../../checker/semantics/scenario.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { isBrokenPromise, isFailure, meanings } from "../../../matrix/marks.ts";
import { type Cell, listCells } from "./cells.ts";

/** Whether a cell says *two* or *stuck*. */
function isGrave({ word }: Cell): boolean {
  return word === "two" || word === "stuck";
}

/** Whether a user's own protocol has such a cell. The user must see it, even if it breaks no promise. */
export function isAlarming(cell: Cell): boolean {
  return isGrave(cell) && !Object.hasOwn(registry, cell.entry.algorithm);
}

/**
 * The failures that {@link isExcused} accepts come last. Of the others, broken promises come first, and then *two* and *stuck*.
 * Within each group the mildest fault comes first: the one with the fewest hazards, and then the earliest row. Under the
 * same fault, the most serious answer comes first, then a claim about two leaders, and then the shortest run.
 */
export function sortFailures(all: readonly CellResult[]): readonly Cell[] {
  const findGroup = (cell: Cell): number => (isBrokenPromise(cell) ? 0 : isGrave(cell) ? 1 : 2);
  const countHazards = ({ entry }: Cell): number => hazards(entry.scenario).length;
  const findRow = ({ crisis }: Cell): number => namedCrises.findIndex(({ name }) => name === crisis);
  const countSteps = ({ reason }: Cell): number =>
    (reason?.command === undefined ? undefined : reason.trace?.steps.length) ?? Number.MAX_SAFE_INTEGER;
  return all
    .flatMap(listCells)
    .filter(isFailure)
    .toSorted(
      (a, b) =>
        Number(isExcused(a)) - Number(isExcused(b)) ||
        findGroup(a) - findGroup(b) ||
        Number(lacksStore(a)) - Number(lacksStore(b)) ||
        countHazards(a) - countHazards(b) ||
        findRow(a) - findRow(b) ||
        meanings[a.word].seriousness! - meanings[b.word].seriousness! ||
        Number(isAboutLeaders(b)) - Number(isAboutLeaders(a)) ||
        countSteps(a) - countSteps(b),
    );
}

function isAboutLeaders({ claim }: Cell): boolean {
  return claim === atMostOneLeads().name || claim === oneLeaderPerEpoch().name;
}

/** Only a claim can promise something for a disk that forgets. Without time or its store, no election is sure to end. */
function isExcused(cell: Cell): boolean {
  const { entry, column, word, isPromised } = cell;
  if (column === "claim") return !isPromised || (word !== "violated" && entry.scenario.timing !== "timely");
  if (lacksStore(cell)) return true;
  const { amnesia, lostWrites = 0, timing } = entry.scenario;
  return amnesia + lostWrites > 0 || (timing !== "timely" && (word === "loops" || word === "may loop"));
}

function lacksStore({ column, crisis }: Cell): boolean {
  return column === "recovery" && crisis === storeCrash.name;
}

/** Whether a protocol can be expected to avoid this failure. */
export function isWithinPremises(cell: Cell): boolean {
  const { entry, column } = cell;
  if (isExcused(cell)) return false;
  return column === "claim" || isPromisedIn(entry) || usualPremises.some(({ name }) => name === entry.crisis);
}
