/** Claims about the algorithm of Dolev, Klawe and Rodeh. */
import { always, type Claim, monotone, sometimes } from "../../claim.ts";
import { atMostOneLeads, followersAgree, somebodyLeads } from "../../claims/election.ts";
import { theHighestOfAllIsElected } from "../../claims/highest.ts";
import { everythingBut } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import type { World } from "../../world.ts";
import type { DolevKlaweRodeh } from "./vocabulary.ts";

const source = "Dolev, Klawe and Rodeh, 1982";

/** The crises in which values arrive in order, and processes do not forget their value. */
const inOrder = everythingBut("restart", "amnesia", "reordering");

/**
 * Claims that the highest value is never lost: an active process has it, it is in flight to one, or
 * it is already known to be the highest.
 */
export const theHighestStaysInPlay: Claim<DolevKlaweRodeh> = always<DolevKlaweRodeh>(
  "the highest stays in play",
  (world) => {
    const highest = Math.max(...world.processes.map(({ process }) => process));
    return (
      valuesInPlay(world).includes(highest) || world.processes.some(({ leadership }) => leadership.leader === highest)
    );
  },
  {
    ...titled("the highest stays in play", "the highest id is never lost"),
    words:
      "The highest id is with an active process, or on its way to the next process, until a process knows that it is the highest.",
    formula: "□ max(ring) ∈ inPlay ∨ ∃p: leader(p) = max(ring)",
    under: everythingBut("crash", "restart", "amnesia", "loss", "reordering", "partition", "missing link"),
    witness: somebodyLeads,
    source,
  },
);

/** Claims that the value of a process only increases. */
export const higherAndHigher: Claim<DolevKlaweRodeh> = monotone<DolevKlaweRodeh>(
  "higher and higher",
  ({ status, state }) => (status === "up" && state.role === "active" ? state.maximum : null),
  {
    ...titled("higher and higher", "the value of an active process never decreases"),
    words: "The value that an active process carries never decreases.",
    formula: "□ ∀p: active(p) ∧ active′(p) ⇒ maximum′(p) ≥ maximum(p)",
    under: everythingBut("restart", "amnesia"),
    witness: sometimes<DolevKlaweRodeh>(
      "one stands for another",
      ({ processes }) =>
        processes.some(
          ({ process, status, state }) => status === "up" && state.role === "active" && state.maximum !== process,
        ),
      {
        ...titled("one stands for another", "a process carries the id of another"),
        words: "An active process carries the id of another.",
        formula: "EF ∃p: active(p) ∧ maximum(p) ≠ p",
      },
    ),
    source,
  },
);

/** Every claim about the algorithm of Dolev, Klawe and Rodeh. */
export const dolevKlaweRodehClaims: readonly Claim<DolevKlaweRodeh>[] = [
  theHighestOfAllIsElected(inOrder, source),
  theHighestStaysInPlay,
  higherAndHigher,
  atMostOneLeads(inOrder),
  followersAgree(inOrder),
];

/** The values that active processes have or can still get: those that they know, and those in flight to them. */
function valuesInPlay({ processes }: World<DolevKlaweRodeh>): readonly number[] {
  return processes.flatMap(({ status, state, inbox }) => [
    ...(status !== "down" && state.role === "active" ? [state.maximum, state.left ?? state.maximum] : []),
    ...inbox.flatMap(({ message }) => (message.type === "M1" ? [message.value] : [])),
  ]);
}
