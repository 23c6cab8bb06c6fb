/** What is recorded about the recovery of a cell, and which test compares it. */

import { isElsewhere } from "../../checker/decide/index.ts";
import type { Verdict } from "../../checker/index.ts";
import { type CellResult, countStepsToTwo, verdictsOf } from "../../matrix/cell-result.ts";
import { isOnePass } from "../../matrix/recorded.ts";
import type { Entry } from "../entry.ts";
import { pinnedRecoveries, type RecoveryPin } from "../pins.ts";
import type { RecoveryEvidence } from "../recoveries.ts";

/** A search with at most this many states is so short that it may be made twice. */
const fewStates = 2_500;

/**
 * Whether `interregnum --all` makes the search that was recorded for the recovery of a cell. Then
 * `docs/test/matrix.test.ts` compares the command's result with the record, and `catalogue.test.ts` leaves it out.
 */
export function isLeftToCommand(entry: Entry): boolean {
  const { states, verdicts } = pinnedRecoveries[entry.id]!;
  const { isOneGraph = false, inSets } = entry.lookForRecovery ?? {};
  const hasShortcut = isOnePass(entry) || isOneGraph || inSets === "if brief";
  // The command looks for no counterexamples to recovery, and the record has their lengths.
  const hasCounterexample = Object.values(verdicts).some((verdict) => verdict.includes("stem of"));
  return states > fewStates && !hasShortcut && !hasCounterexample;
}

/** The record of a cell whose recovery was explored. */
export function recoveryPinOf(found: CellResult, { recovery, exploration }: RecoveryEvidence): RecoveryPin {
  const { states, cut, verdicts } = exploration;
  const { isWhole, isUnearned } = verdictsOf(found);
  const beyond = found.exploration.verdicts.filter((one) => isElsewhere(one, found.exploration.scenario));
  const tried = [...beyond, ...(found.stepping ?? []).flatMap((one) => one.verdicts)];
  const stepsToTwo = countStepsToTwo(found);
  return {
    ...{ recovery, states, cut, verdicts: Object.fromEntries(verdicts.map(describeVerdict)) },
    ...(tried.length > 0 && { trial: Object.fromEntries(tried.map(({ claim, verdict }) => [claim, verdict])) }),
    ...(isUnearned && { isUnearned }),
    ...(!isWhole && { isCutShort: true }),
    ...(stepsToTwo !== undefined && { stepsToTwo }),
  };
}

function describeVerdict({ claim, verdict, steps, trace, liveness }: Verdict): readonly [string, string] {
  const stem = trace?.repeatsFrom ?? steps;
  const surely = liveness?.almostSurely === true ? " almost surely" : "";
  return [claim, `${verdict}${surely}${stem === undefined ? "" : `, stem of ${stem}`}`];
}
