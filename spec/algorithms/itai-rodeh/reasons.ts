import type { Reasons } from "../../claims/reasons.ts";
import { itaiRodehSteps, itaiRodehWithoutRoundsSteps } from "./steps.ts";

/** Why the claims about Itai and Rodeh's algorithm hold. */
export const itaiRodehReasons: Reasons = {
  argument: [
    "The processes have no names, so each draws an identity, and those that tie draw again. A process is elected only if its identity has passed all others without meeting an equal or higher one, so “the elected is the last”. Chance decides only how long this takes. The argument needs every process to know the size of the ring, since it recognizes its own message by the count of hops.",
  ],
  claims: {
    "at most one leads":
      "Only an active process can be elected. Since “the elected is the last”, none is left after the first, and a passive process never becomes active again.",
    "the elected is the last":
      "A process is elected when its identity returns, still marked as unique, after as many hops as the ring has processes. Each process on the way was passive or became passive: an active one drops a lower identity, and marks an equal one. A process that is still drawing holds the message back until it can compare.",
    "somebody stays in the running":
      "A process becomes passive only on a message with a later round, or the same round and a higher identity. Take the highest message that was ever sent: nothing can make its sender passive. That process is active, draws again, or is elected.",
    "followers agree":
      "Only an elected process starts an announcement, and “at most one leads”. The announcement counts its hops, so each process finds the same leader at its own distance.",
  },
  steps: itaiRodehSteps,
  terms: {
    "drawing(p)": "p has not yet drawn its identity for this round",
    "active(p)": "p has drawn and has met no higher identity",
    "passive(p)": "p has met a higher identity, and only forwards",
    "unique(m)": "the identity in message m has met no equal one",
  },
};

/** Why the claims about Itai and Rodeh's algorithm without rounds hold. */
export const itaiRodehWithoutRoundsReasons: Reasons = {
  argument: [
    "This variant does not number its rounds, so it has finitely many states. The order of messages takes the place of the numbers: a process draws again only after its own message has come round, behind all older ones. So the claims also need links on which no message overtakes another, and none arrives twice.",
  ],
  claims: {
    ...itaiRodehReasons.claims,
    "somebody stays in the running":
      "A process becomes passive only on a higher identity. On links that keep their order and repeat nothing, it compares only with identities of its own round. So the processes with the highest identity of a round stay: one is elected, or all of them draw again.",
  },
  steps: itaiRodehWithoutRoundsSteps,
  terms: itaiRodehReasons.terms,
};
