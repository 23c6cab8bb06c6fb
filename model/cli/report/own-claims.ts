/** The results for the claims of a user's own protocol, in a cell of its matrix. */
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { type Exploration, judge, type Verdict } from "../../checker/index.ts";
import { counted, printable } from "../../output/text/words.ts";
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

/** What happened instead, for the kinds of claims that are not about every state. */
const opposites: Partial<Readonly<Record<Verdict["kind"], string>>> = { sometimes: "never seen", never: "seen" };

/** All claims together: `hold`, the first failed one with the steps to it, or why they cannot be said to hold. */
export function claimsMark(exploration: Exploration, paint: Paint): string {
  const { failed, open } = judge(exploration);
  const [first, ...others] = failed;
  if (first !== undefined) {
    const { claim, kind, steps, liveness } = first;
    const what = `✗ ${printable(claim)}${kind in opposites ? `: ${opposites[kind]}` : ""}`;
    const length = steps === undefined || liveness !== undefined ? "" : ` (${counted(steps, "step")})`;
    return paint("red", `${what}${length}${others.length === 0 ? "" : `, and ${others.length} more`}`);
  }
  if (unclaimedViolationsIn(exploration).length > 0) return paint("yellow", "violated, not claimed here");
  const claimed = exploration.verdicts.filter(({ claimed }) => claimed);
  if (claimed.length === 0) return paint("dim", "–");
  if (open.length > 0) return paint("yellow", "?");
  const isBounded = claimed.some(({ verdict }) => verdict === "holds within bounds");
  const hold = `hold${isBounded ? " ≤" : ""}`;
  const claims = claimed.filter(({ kind }) => kind !== "sometimes");
  const untested = claims.filter(({ notTested }) => notTested !== undefined).length;
  if (untested === 0) return paint("green", hold);
  return paint("yellow", untested === claims.length ? "not tested" : `${untested} not tested`);
}
