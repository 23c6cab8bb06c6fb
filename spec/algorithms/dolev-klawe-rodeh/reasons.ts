import type { Reasons } from "../../claims/reasons.ts";
import { dolevKlaweRodehSteps } from "./steps.ts";

/** Why the claims about the algorithm of Dolev, Klawe and Rodeh hold. */
export const dolevKlaweRodehReasons: Reasons = {
  argument: [
    "Ids move from one active process to the next, and in each phase only an id that is higher than both its neighbours survives. The highest always does: “the highest stays in play”. When an id meets itself, it is the last one, so “the highest is elected”. Messages carry no phase, so the argument needs links that keep their order.",
  ],
  claims: {
    "at most one leads": "Only “the highest is elected”, and ids are distinct.",
    "the highest is elected":
      "A process is elected only by an announcement, which starts when an active process receives its own value. Without faults, this value has passed only passive processes, so it is the last one in play. Since “the highest stays in play”, it is the highest id. After a lost message, two active processes can have the same value. This argument does not cover that case; only the checker does.",
    "the highest stays in play":
      "An active process sends its value to the next active one. That one takes it over if it is higher than both its own value and the one before, which the highest id always is. So in each phase the highest id moves on to an active process, unless a message is lost or overtaken.",
    "higher and higher":
      "`compare` is the only step that changes the value of an active process. It takes the neighbour's value only if that is not lower; otherwise the process becomes passive.",
    "followers agree":
      "A process learns the leader only from an announcement, or by starting one. As “the highest is elected” explains, every announcement names the highest id. Each process forwards it unchanged.",
  },
  steps: dolevKlaweRodehSteps,
  terms: {
    "active(p)": "p still carries a value",
    "maximum(p)": "the value that p carries",
    "max(ring)": "the highest id of the ring; inPlay are the values that active processes have or are about to get",
  },
};
