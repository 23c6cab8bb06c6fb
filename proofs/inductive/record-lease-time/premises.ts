import { isSame } from "../../../impl/algorithms/record-lease/store.ts";
import type { RecordLease, RecordStamp } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { type Claim, everyStep } from "../../../spec/claim.ts";
import { somebodyLeads } from "../../../spec/claims/election.ts";
import type { View } from "../../../spec/world.ts";
import { asInTheMatrix, type Premise, timed, without } from "../premises.ts";

const versionsAreFresh = everyStep<RecordLease>(
  "no version returns too early",
  ({ state: before }, { status, state: after }, { processes }) => {
    if (status !== "up" || before?.role !== "store" || after?.role !== "store" || isSame(before, after)) return true;
    // One copy is in the answer to this write.
    return processes.flatMap(listStamps).filter((stamp) => isSame(stamp, after)).length <= 1;
  },
  { witness: somebodyLeads, relativeEpochs: true },
);

/** The premises of the lease over a record in time. A late message can outlast a restart, or a round of versions. */
export const recordLeaseInTimePremises: readonly Premise[] = [
  ...timed,
  without("No message is late.", "delay"),
  { words: "The store writes no version that a process or a message still has.", claim: versionsAreFresh as Claim },
  asInTheMatrix,
];

/** The states of the record that a candidate remembers, and those in the messages to a process. */
function listStamps({ state, inbox }: View<RecordLease>): readonly RecordStamp[] {
  return [
    ...(state !== undefined && "seen" in state ? [state.seen] : []),
    ...inbox.flatMap(({ message }) => [
      ...("over" in message ? [message.over] : []),
      ...("record" in message ? [message.record] : []),
    ]),
  ];
}
