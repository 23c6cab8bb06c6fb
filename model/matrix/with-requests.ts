/**
 * The runs with requests of a built-in cell. Its own searches make none, since their bounds and reductions were fitted
 * without them. So the cell is also asked as that of a user's protocol, and has the worse of both answers.
 */
import { type Entry, leavesOutRequests } from "../catalogue/entry.ts";
import { createFacts, usualStatesOfACell } from "../checker/decide/index.ts";
import type { Limits, Progress } from "../checker/index.ts";
import { type Answer, asAnyEntry, recoveryEvidenceIn } from "./answer.ts";
import { decideAnyEntry } from "./any-entry.ts";
import type { RecoveryAnswer, SafetyAnswer } from "./cell.ts";
import { recoveryOf } from "./cell-result.ts";

/** The answers of a cell without requests, as far as they are wanted. */
export interface PlainAnswers {
  readonly safety?: SafetyAnswer["word"] | undefined;
  readonly recovery?: RecoveryAnswer["word"] | undefined;
}

/**
 * Answers a cell with requests. *Two* and a failure to recover stay as they are. Yields progress.
 *
 * @returns `undefined` if nothing is left to ask. The answer has no recovery if the cell recovers in both ways
 */
export function* decideWithRequests(
  cell: Entry,
  plain: PlainAnswers,
  limits: Limits,
): Generator<Progress, Answer | undefined> {
  const asksRecovery = plain.recovery === "recovers" || plain.recovery === "undecided";
  if (!leavesOutRequests(cell) || (!asksRecovery && (plain.safety ?? "two") === "two")) return undefined;
  // As with an expected table, no clock ends a search: the answer is published, and must not depend on the machine.
  const entry = { ...asAnyEntry(cell), facts: createFacts(), recorded: {} };
  const answer = yield* decideAnyEntry(entry, asksRecovery, { maxStates: usualStatesOfACell, ...limits });
  const recovery = recoveryEvidenceIn(answer, entry);
  const { recovery: _, ...safety } = answer;
  const recovers = recovery !== undefined && recoveryOf({ ...answer, recovery }).word === "recovers";
  return recovers && plain.recovery === "recovers" ? safety : answer;
}
