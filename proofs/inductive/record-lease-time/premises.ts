import { isSame, write } from "../../../impl/algorithms/record-lease/store.ts";
import type { RecordLease, RecordStamp } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { always, type Claim } from "../../../spec/claim.ts";
import { somebodyLeads } from "../../../spec/claims/election.ts";
import type { View } from "../../../spec/world.ts";
import { asInTheMatrix, type Premise, timed, without } from "../premises.ts";

const versionsAreFresh = always<RecordLease>(
  "the next version is fresh",
  ({ processes }) => {
    const { state, cluster, inbox } = processes[0]!;
    if (state?.role !== "store") return true;
    return inbox.every(({ from, message }) => {
      if (message.type !== "write" || !isSame(message.over, state)) return true;
      const [next] = write(cluster, state, from, message);
      return next.role === "store" && !processes.flatMap(listStamps).some((stamp) => isSame(stamp, next));
    });
  },
  { witness: somebodyLeads, relativeEpochs: true },
);

/** The premises of the lease over a record in time. A late message can outlast a restart, or a round of versions. */
export const recordLeaseInTimePremises: readonly Premise[] = [
  ...timed,
  without("No message is late.", "delay"),
  {
    words: "No process and no message still has the version that the store writes next.",
    claim: versionsAreFresh as Claim,
  },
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
