import type { Reasons } from "../../claims/reasons.ts";
import { bullySteps } from "./steps.ts";

/** Why the claims about the Bully algorithm hold. */
export const bullyReasons: Reasons = {
  argument: [
    "Bully has no votes and no epochs. A process leads if no higher one answers within a tick, so everything rests on two premises: only a crashed process is silent, and no crashed process returns. Under them “the highest leads”, and so “at most one leads”. A lost or late message, a pause or a partition makes a live process look crashed, and then there are two leaders (split brain). There are also two if the highest process returns: it leads at once, before its successor has heard of it.",
  ],
  claims: {
    "at most one leads":
      "Since “the highest leads”, a second leader would have to outrank the first. But it was up when the first one took the lead, because no process returns under these premises, and would have answered.",
    "the highest leads":
      "A process takes the lead only if there is no higher process, or if none has answered its `Election` within a tick. Every higher process that is up answers at once. An `Answer` or a `Coordinator` ends the candidate's wait. If messages arrive in time, silence means that all of them are down.",
    "the followed lead":
      "A process follows only the sender of a `Coordinator`, and only a leader sends one. A leader that stays up stops leading only for a `Coordinator` from a higher process, and there is none while “at most one leads”. So all followers of live processes agree on the leader.",
    "leaders outrank followers":
      "The only step that makes a follower is the arrival of `Coordinator` from a higher process. The receiver compares the two numbers itself and follows exactly this sender, so no fault can change this.",
    "nobody returns as the leader":
      "Nothing is kept on the disk, so a process always starts as a candidate. `holdElection` lets it lead at once only if the cluster has no higher process; otherwise it asks and waits.",
  },
  steps: bullySteps,
  terms: {
    "down(p)": "p has crashed",
    "max(P)": "the highest process of the cluster",
  },
};
