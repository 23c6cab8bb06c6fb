import type { Reasons } from "../../claims/reasons.ts";
import { recordLeaseSteps } from "./steps.ts";

/** Why the claims about the lease over a record hold. */
export const recordLeaseReasons: Reasons = {
  argument: [
    "In the model, process 1 is the store, and the other processes are candidates. The store keeps one record and accepts a write only if the record has not changed since the writer read it. So of all candidates that read the same record, one takes the next epoch: there is “one leader per epoch” whatever the clocks do. The claim “at most one leads” depends on a race between two timers: the leader's own, called its tenure, starts no later and is shorter than the lease for which any other candidate waits. A paused leader loses this race without noticing. So each leader must write its epoch to your data before its first read, and your data must refuse every write of a lower epoch.",
  ],
  claims: {
    "one leader per epoch":
      "A candidate replaces a record that is not its own only with a higher epoch, and on the condition that the record is unchanged. The first such write changes the record, so all others over the same record are refused, and “recorded epochs grow”. A candidate leads only when the store has confirmed its own write.",
    "at most one leads":
      "A leader counts its tenure from when it sent its last successful write. Another candidate takes the record only after it has seen that write unchanged for a lease, which starts no earlier and is longer than the tenure. So with equal clocks the leader has stopped by then. This assumes two things. A process that has restarted must get no answer to what it asked before. And the store must not use a version again while a process or a message still has it, or a changed record would look unchanged: the model has only a few versions, which it uses in turn. Messages that are late enough break both.",
    "leaders were written":
      "A process leads only after the store has answered that it wrote the record with this epoch. Since “recorded epochs grow”, the record's epoch is still at least as high.",
    "followers agree":
      "A candidate names as the leader only the holder of a record that it has read, with the epoch of that record. Within an epoch the holder only renews or clears the record, and there is “one leader per epoch”.",
    "recorded epochs grow":
      "A write succeeds only over the record that its writer has seen. A renewal or a release keeps the epoch of that record, and a takeover has a higher one. The store keeps the record on its disk.",
  },
  steps: recordLeaseSteps,
  terms: {},
};
