/** The results for the claims of a user's own protocol, in a cell of its matrix. */

import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { isOpenClaim, isUntested } from "../../checker/decide/index.ts";
import { type Exploration, judge, type Verdict } from "../../checker/index.ts";
import { isBrokenPromise, type Mark, markOf, meanings } from "../../matrix/marks.ts";
import type { Paint } from "../process/terminal.ts";
import { paintMark } from "./answers.ts";

/** The violated claims that the model does not make in this crisis. */
export function unclaimedViolationsIn({ verdicts }: Exploration): readonly Verdict[] {
  return verdicts.filter(({ claimed, kind, verdict }) => !claimed && kind !== "sometimes" && verdict === "violated");
}

/** How to make these claims under every fault. */
export function howToClaim(verdicts: readonly Verdict[]): string {
  const names = [...new Set(verdicts.map(({ claim }) => claim))];
  const example = names.includes(atMostOneLeads().name) ? ", as in atMostOneLeads(everythingBut())" : "";
  return `To claim ${names.length === 1 ? "it" : "them"} under every fault, set “under” to everythingBut()${example}.`;
}

/** The answer for an open claim, without regard to its premises. */
export function markOpen({ longRun, longWalk, wayBack }: Verdict): Mark {
  if ((longRun ?? longWalk) !== undefined) return markOf("may loop");
  return wayBack === undefined ? markOf("undecided") : { ...markOf("can recover"), isWithinBounds: true };
}

/** The answer for all claims of a row. */
export interface ClaimsMark extends Mark {
  /** Set if only some claims were not tested: their number. */
  readonly untested?: number;
}

/** All claims together: the worst verdict, also of a claim outside its premises. `undefined` if none is to be shown. */
export function markClaims(exploration: Exploration): ClaimsMark | undefined {
  const { failed } = judge(exploration);
  if (failed.length > 0) return markOf("violated");
  if (unclaimedViolationsIn(exploration).length > 0) return { ...markOf("violated"), isPromised: false };
  // A witness is made under every fault, even if its claim is not.
  const refutable = exploration.verdicts.filter(({ kind }) => kind !== "sometimes");
  const isPromised = (refutable.length > 0 ? refutable : exploration.verdicts).some(({ claimed }) => claimed);
  const shown = exploration.verdicts.filter(({ claimed, kind }) => kind !== "sometimes" || (claimed && isPromised));
  if (shown.length === 0) return undefined;
  const open = exploration.verdicts.filter((one) => isOpenClaim(one) && one.claimed);
  const undecided = (open.length > 0 ? open : shown.filter(isOpenClaim)).map(markOpen);
  const [worst] = undecided.toSorted(compareWorstFirst);
  if (worst !== undefined) return { ...worst, isPromised: open.length > 0 };
  const claims = shown.filter(({ kind }) => kind !== "sometimes");
  const untested = claims.filter(isUntested).length;
  if (untested > 0) return { ...markOf("not tested"), ...(untested < claims.length && { untested }) };
  return { word: "holds", isPromised, isWithinBounds: shown.some(({ verdict }) => verdict === "holds within bounds") };
}

function compareWorstFirst(one: Mark, other: Mark): number {
  const [best, worst] = meanings[one.word].grades;
  const [otherBest, otherWorst] = meanings[other.word].grades;
  return otherWorst - worst || otherBest - best;
}

/** The text of that answer, in its colour. */
export function paintClaims(mark: ClaimsMark | undefined, paint: Paint): string {
  if (mark?.untested !== undefined) return paint("yellow", `${mark.untested} not tested`);
  return mark !== undefined && isBrokenPromise(mark) ? paint("red", "✗ violated") : paintMark(mark, paint);
}
