/** The results for the claims of a user's own protocol, in a cell of its matrix. */

import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { isOpenClaim } from "../../checker/decide/decision.ts";
import { type Exploration, judge, type Verdict } from "../../checker/index.ts";
import { bracket } from "../../output/text/vocabulary.ts";
import type { Paint } from "../process/terminal.ts";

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

/** Whether a claim holds only because nothing has put it to the test. */
export function isUntested({ verdict, notTested, liveness }: Verdict): boolean {
  return notTested !== undefined || (verdict.startsWith("holds") && liveness?.vacuous === "never called for");
}

/** An open claim, as a cell shows it. */
export function markOpen({ longRun, longWalk, wayBack }: Verdict): string {
  if ((longRun ?? longWalk) !== undefined) return "may loop";
  return wayBack === undefined ? "undecided" : "can recover ≤";
}

/** All claims together: the worst verdict, also of a claim outside its premises. */
export function claimsMark(exploration: Exploration, paint: Paint): string {
  const { failed } = judge(exploration);
  if (failed.length > 0) return paint("red", "✗ violated");
  if (unclaimedViolationsIn(exploration).length > 0) return paint("yellow", "(violated)");
  // A witness is made under every fault, even if its claim is not.
  const refutable = exploration.verdicts.filter(({ kind }) => kind !== "sometimes");
  const isPromised = (refutable.length > 0 ? refutable : exploration.verdicts).some(({ claimed }) => claimed);
  const shown = exploration.verdicts.filter(({ claimed, kind }) => kind !== "sometimes" || (claimed && isPromised));
  if (shown.length === 0) return "";
  const open = exploration.verdicts.filter((one) => isOpenClaim(one) && one.claimed);
  const undecided = (open.length > 0 ? open : shown.filter(isOpenClaim)).map(markOpen);
  const worst = ["may loop", "undecided", "can recover ≤"].find((mark) => undecided.includes(mark));
  if (worst !== undefined) return paint("yellow", bracket(worst, open.length > 0));
  const claims = shown.filter(({ kind }) => kind !== "sometimes");
  const untested = claims.filter(isUntested).length;
  if (untested > 0) return paint("yellow", untested === claims.length ? "not tested" : `${untested} not tested`);
  const holds = shown.some(({ verdict }) => verdict === "holds within bounds") ? "holds ≤" : "holds";
  return paint(isPromised ? "green" : "yellow", bracket(holds, isPromised));
}
