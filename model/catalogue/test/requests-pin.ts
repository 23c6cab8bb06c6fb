/** What is recorded about the runs of a cell with requests. */
import { type Answer, asAnyEntry, recoveryEvidenceIn } from "../../matrix/answer.ts";
import { readVerdict } from "../../matrix/cell.ts";
import { recoveryOf } from "../../matrix/cell-result.ts";
import type { Entry } from "../entry.ts";
import { leadersClaims } from "../leaders.ts";
import type { RequestsPin } from "../pins.ts";

/** @param answer - that of the cell with requests */
export function requestsPinOf(cell: Entry, answer: Answer): RequestsPin {
  const found = answer.safety!.exploration.verdicts;
  const verdicts = leadersClaims().map(({ name }) => [name, readVerdict({ isUnearned: false }, found, name)]);
  const recovery = recoveryEvidenceIn(answer, asAnyEntry(cell));
  return {
    verdicts: Object.fromEntries(verdicts),
    ...(recovery && { recovery: recoveryOf({ ...answer, recovery }) }),
  };
}
