import type { Reasons } from "../../claims/reasons.ts";
import { synodReasons } from "../synod/reasons.ts";
import { paxosSteps } from "./steps.ts";

/** Why the claims about the election by Paxos hold. */
export const paxosReasons: Reasons = {
  argument: [
    "Each epoch has its own synod, an instance of single-decree Paxos, which chooses the leader of that epoch. So “one leader per epoch” is the synod's “agreement”, as long as “epochs never go back” and each message counts only in its own epoch.",
    "Within an epoch, a proposer first asks a quorum what they have accepted and must adopt the latest value. That quorum overlaps with any quorum that chose one, so “what is chosen stays chosen”. None of this depends on time; only “at most one leads” does.",
  ],
  claims: {
    ...synodReasons.claims,
    "one leader per epoch":
      "A process leads in an epoch only if it has learned that this epoch's synod chose it, and “only what is chosen is learned”. By “agreement”, a synod chooses one value. Every message carries the epoch of its sender and reaches only the synod of that epoch. A process that can still vote drops its promises only when it enters a later epoch, and since “epochs never go back”, it never votes in the old one again.",
    "epochs never go back":
      "The epoch rises by one when the leader falls silent, or to the later epoch of a message. A message of an earlier epoch changes no state. The epoch is on the disk.",
    "at most one leads":
      "The leader announces itself at every tick, and the others begin the next epoch only after at least three ticks of silence. So if messages arrive in time and at most one is lost, the next epoch begins only after the leader has crashed. Within an epoch there is “one leader per epoch”.",
    "promises never go back":
      "Within an epoch, `promise` takes only a higher ballot, `accept` only an equal or higher one, and `prepare` chooses a higher one. `promised` is on the disk, together with its epoch.",
    "what is learned stays learned":
      "A learner changes what it has learned only by entering a later epoch. The chosen proposal is on its disk, together with its epoch.",
  },
  steps: paxosSteps,
  terms: synodReasons.terms,
};
