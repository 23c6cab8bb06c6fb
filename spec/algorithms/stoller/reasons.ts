import type { Reasons } from "../../claims/reasons.ts";
import { stollerSteps } from "./steps.ts";

/** Why the claims about Stoller's Bully hold. */
export const stollerReasons: Reasons = {
  argument: [
    "Each election has a number that belongs to the process that holds it. So there is “one leader per epoch” on any network, even if a false suspicion lets two processes lead for a while. The claim “at most one leads” needs more: a winner halts the lower processes before it leads, and only a crashed process may be silent.",
  ],
  claims: {
    "one leader per epoch":
      "The number of an election is the process's own count, times the size of the cluster, plus its position. A process leads only in an election that it numbered itself, so the number names its only possible leader. That is arithmetic, so no fault can change it.",
    "followers agree":
      "A follower takes leader and epoch from one `Leader` message. Only the process that an election's number names sends it, as “one leader per epoch” explains.",
    "at most one leads":
      "A process goes on to win only if no higher one answers. Before it leads, it halts the lower ones in turn, and a lower leader that is halted stops at once. If only crashed processes are silent, no other leader is left. A lost message can make a running process look down. This argument does not cover that case, but the checker does.",
    "the highest leads":
      "A process begins to halt the others only if no higher process has answered `AreYouUp` within a tick, or if it leads already. Every higher process that is up answers at once. Under these premises none returns, so they are still down when it leads.",
    "leaders outrank followers":
      "The only step that makes a follower is the arrival of `Leader` from a higher process. The receiver compares the two numbers itself, so no fault can change this. It then reports the sender as its leader.",
    "epochs never go back":
      "The measure is `held`, the count of a process's own elections, not the epoch of the leader that it follows. Only `startStage2` changes it and adds one. It is on the disk.",
    "followers follow winners":
      "A process follows only on a `Leader` message for the election in which it was halted. The winner sends this message in the step that ends the election. Since “epochs never go back”, it never holds an election with that number again.",
  },
  steps: stollerSteps,
  terms: {
    "held(p)": "the count of the elections that p has held",
    "follows(p, q, e)": "p follows q as the winner of election e",
    "last(q)": "the number of the last election that q has held",
    "role(q)": "elec2 while q halts the lower processes",
  },
};
