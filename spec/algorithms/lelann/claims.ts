/** Claims about Le Lann's algorithm. */
import { always, type Claim, sometimes } from "../../claim.ts";
import { atMostOneLeads, followersAgree } from "../../claims/election.ts";
import { theHighestOfAllIsElected } from "../../claims/highest.ts";
import { everythingBut } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import type { View } from "../../world.ts";
import type { LeLann } from "./vocabulary.ts";

const source = "Le Lann, 1977";

/**
 * The crises in which all ids arrive, and in order. A process that decides without a missing or
 * late id can be wrong.
 */
const wholeInOrder = everythingBut("loss", "restart", "amnesia", "reordering", "partition");

/** Claims that a process that has decided knows the highest id, since its own id returns after all others. */
export const whoeverDecidesKnowsAll: Claim<LeLann> = always<LeLann>(
  "whoever decides knows all",
  ({ processes }) =>
    processes.every((view) => decided(view) === null || processes.every(({ process }) => process <= decided(view)!)),
  {
    ...titled("whoever decides knows all", "a process that decides knows the highest id"),
    words: "A process that has decided knows the highest number in the ring.",
    formula: "□ ∀p: leader(p) ≠ ⊥ ⇒ leader(p) = max(ring)",
    under: wholeInOrder,
    witness: sometimes<LeLann>("all decide", ({ processes }) => processes.every((view) => decided(view) !== null), {
      words: "Every process has decided.",
      formula: "EF ∀p: leader(p) ≠ ⊥",
    }),
    source,
  },
);

/** Every claim about Le Lann's algorithm. */
export const leLannClaims: readonly Claim<LeLann>[] = [
  theHighestOfAllIsElected(wholeInOrder, source),
  whoeverDecidesKnowsAll,
  atMostOneLeads(everythingBut("restart", "amnesia", "reordering")),
  followersAgree(wholeInOrder),
];

/** The process that a process has decided for. */
function decided({ leadership }: View<LeLann>): number | null {
  return leadership.leader;
}
