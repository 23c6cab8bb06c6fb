import type { Reasons } from "../../claims/reasons.ts";
import { leaseSteps } from "./steps.ts";

/** Why the claims about the lease hold. */
export const leaseReasons: Reasons = {
  argument: [
    "One process, the grantor, decides who leads. It numbers its grants on its disk, so there is “one leader per epoch” whatever the clocks do. The claim “at most one leads” depends on a race between two timers: the leader's starts earlier and is shorter than the grantor's. A paused leader loses this race without noticing. So each leader must write its epoch to your data before its first read, and your data must refuse every write of a lower epoch.",
  ],
  claims: {
    "one leader per epoch":
      "The grantor gives each grant the next epoch and sends it to one process. Since “grants are numbered upwards”, it never uses a number again. A process leads only in an epoch that was granted to it.",
    "at most one leads":
      "A leader counts its four ticks from when it sent a renewal. These ticks replace its previous four only when this very renewal is answered. The grantor counts its six ticks from when that renewal arrived, which is no earlier, and starts them anew after a restart. While the lease runs, the grantor refuses every candidate, unless the candidate reports that the holder is gone forever, which must be true. A leader that resigns stops leading before it gives the lease back. So with equal clocks the leader has stopped before the lease is granted again, however late the answer was.",
    "leaders were granted":
      "A process takes the epoch in which it leads from a `granted` message, which carries the grantor's epoch at that time. Since “grants are numbered upwards”, the grantor's epoch is still at least as high.",
    "followers agree":
      "A candidate learns a leader only from the grantor's answer, which has the epoch and its holder together. It forgets that leader when it is granted a later epoch. The grantor gives an epoch to one holder only, as “one leader per epoch” explains.",
    "grants are numbered upwards":
      "Only `decide` changes the grantor's epoch, and it adds one. A lease that ends clears the holder and keeps the epoch. Both are on the disk.",
  },
  steps: leaseSteps,
  terms: {},
};
