import type { Reasons } from "../../claims/reasons.ts";
import { omniPaxosSteps } from "./steps.ts";

/** Why the claims about Omni-Paxos' ballot leader election hold. */
export const omniPaxosReasons: Reasons = {
  argument: [
    "Every ballot belongs to one process, so “one leader per epoch” needs no votes at all. The work of the algorithm is to keep a good leader when links fail. A process becomes a candidate only if it hears a majority in which nobody knows a leader (“candidates are connected”), and it adopts a ballot only from that ballot's candidate. So “followed leaders stay”.",
  ],
  claims: {
    "one leader per epoch":
      "The epoch is the ballot, and its remainder, divided by the number of processes, names its owner. The leader that a process reports for a ballot is always this owner. That is arithmetic, so no fault can change it.",
    "followers agree":
      "A process computes the leader from its ballot with `ownerOf`. All processes rank the cluster in the same way, so equal ballots give equal leaders.",
    "epochs never go back":
      "At the end of a round, `judge` takes the highest of its own ballot and those of the candidates that it hears, or a still higher one of its own. No other step changes the ballot, and it is on the disk.",
    "leaders have a majority":
      "A candidate leads only if it and the processes whose heartbeats carry its ballot are a majority. Since “epochs never go back”, each of them is still in this ballot or a higher one.",
    "candidates are connected":
      "`judge` is the only step that makes a candidate in a new ballot. It does so only if the heartbeats of the last two rounds come from a majority, and none of them is happy.",
    "followed leaders stay":
      "A leader stops if it no longer hears a majority in its ballot, or hears a higher candidate. Its followers send heartbeats every round, and each counts for two rounds, so one lost heartbeat does no harm. Since “candidates are connected”, a new candidate must hear a majority without a happy process, and any majority contains the leader or one of its followers.",
    "nobody is deposed":
      "If the links never change, a majority that follows the leader keeps hearing it, and “followed leaders stay”. A process that cannot hear the leader either hears a happy follower or no majority, so it does not become a candidate (“candidates are connected”). Processes adopt a ballot only from its own candidate, so a later ballot does not travel to the leader through others.",
    "at most one leads":
      "A leader that has not heard from a majority for two rounds stops leading. The others need longer than that to notice its silence, become candidates and win a majority (“leaders have a majority”). This compares the clocks of different processes, so a long enough pause or delay can break it.",
  },
  steps: omniPaxosSteps,
  terms: {
    "ballot(p)": "the ballot in which p is a follower, a candidate or the leader, which is its epoch",
    "role(p)": "follower, candidate or leader",
    "heard(p)": "the processes whose heartbeats p has from the last two rounds",
    "happy(p)": "p knows of a process that can lead",
  },
};
