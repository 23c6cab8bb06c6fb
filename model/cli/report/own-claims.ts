/** The results for the claims of a user's own protocol, in a cell of its matrix. */
import type { Exploration, Verdict } from "../../checker/index.ts";
import { printable } from "../../output/text/words.ts";
import type { Paint } from "../process/terminal.ts";

/** The failed claims, among those that the model makes in this crisis. A `sometimes` claim fails if it is never met. */
export function failuresIn({ verdicts }: Exploration): readonly Verdict[] {
  return verdicts.filter(({ claimed, verdict }) => claimed && verdict === "violated");
}

/** What happened instead, for the kinds of claims that are not about every state. */
const opposites: Partial<Readonly<Record<Verdict["kind"], string>>> = { sometimes: "never seen", never: "seen" };

/** All claims together: `hold`, or the first failed one with the steps to it. */
export function claimsMark(exploration: Exploration, paint: Paint): string {
  const [first, ...others] = failuresIn(exploration);
  if (first !== undefined) {
    const { claim, kind, steps, liveness } = first;
    const what = kind in opposites ? `${opposites[kind]}: ${printable(claim)}` : `not “${printable(claim)}”`;
    const length = steps === undefined || liveness !== undefined ? "" : ` ${steps}`;
    return paint("red", `${what}${length}${others.length === 0 ? "" : `, and ${others.length} more`}`);
  }
  const claimed = exploration.verdicts.filter(({ claimed }) => claimed);
  if (claimed.length === 0) return paint("dim", "–");
  if (claimed.some(({ verdict }) => verdict === "undecided")) return paint("yellow", "?");
  const isBounded = claimed.some(({ verdict }) => verdict === "holds within bounds");
  return paint("green", `hold${isBounded ? " ≤" : ""}`);
}
