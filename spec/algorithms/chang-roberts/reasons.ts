import type { Reasons } from "../../claims/reasons.ts";
import { changRobertsSteps } from "./steps.ts";

/** Why the claims about Chang and Roberts' algorithm hold. */
export const changRobertsReasons: Reasons = {
  argument: [
    "An id travels round the ring until a higher candidate drops it. So only the highest id can return to its process: “the highest is elected”, and the other claims about leaders follow from that. Faults can stop this id too. Then nobody is elected, but never the wrong process.",
  ],
  claims: {
    "at most one leads": "Only “the highest is elected”, and ids are distinct.",
    "the highest is elected":
      "A process is elected only when its own id returns, after every other process has forwarded it. The highest candidate never sees a higher id, so it never loses and drops all lower ones. That is also true after a restart, so no fault lets a lower id pass.",
    "the others have lost":
      "The id of the elected process has passed every other process. A candidate forwards an id only in the step in which it loses. Only a restart makes it a candidate again.",
    "followers agree":
      "Only an elected process starts an announcement, and the others forward it unchanged. Since only “the highest is elected”, all announcements name the same process.",
  },
  steps: changRobertsSteps,
  terms: {
    "candidate(p)": "p takes part and has not seen a higher id",
    "state(p)": "candidate, lost, elected or following",
    "max(initiators)": "the highest of the processes that take part",
  },
};
