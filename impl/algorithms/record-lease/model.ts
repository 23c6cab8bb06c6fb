/**
 * The model of the lease over a record for the model checker: the protocol and its claims.
 *
 * @module interregnum/record-lease/model
 */

import { recordLeaseClaims } from "../../../spec/algorithms/record-lease/claims.ts";
import { isRecordLeaseMessage } from "../../../spec/algorithms/record-lease/messages.ts";
import type { RecordLease, RecordLeaseState } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { recordLeaseEpochs } from "./epochs.ts";
import { recordLease, recordLeaseDefaults } from "./record-lease.ts";

export {
  atMostOneRecordHolderLeads,
  leadersWereWritten,
  recordedEpochsGrow,
  recordLeaseClaims,
  theRecordPassesOn,
} from "../../../spec/algorithms/record-lease/claims.ts";

/**
 * The lease over a record with its claims.
 *
 * @remarks
 * The first process is the store. If a scenario has a budget for requests, every other process can
 * be asked to resign, and be woken at any moment. With the parameter `disconnects`, it can instead be told
 * that the holder is gone, whether or not that is true.
 * Epochs grow without limit: set the bound `epoch`, or explore relative epochs.
 * Versions repeat after twelve writes in an epoch. No process remembers a version for that long.
 */
export const recordLeaseModel: Model<RecordLease> = {
  protocol: recordLease,
  claims: recordLeaseClaims,
  isMessage: isRecordLeaseMessage,
  parameters: { ...recordLeaseDefaults, versions: Math.min(recordLeaseDefaults.versions, 12) },
  bounds: { epoch: greatestEpoch },
  epochs: recordLeaseEpochs,
  store: 1,
  processName: (process, { processes }) => (process === processes[0] ? "store" : null),
  requests(process, { processes, parameters }) {
    if (process === processes[0]) return [];
    return parameters.disconnects ? [{ type: "gone" }] : [{ type: "resign" }, { type: "wake" }];
  },
};

function greatestEpoch(state: RecordLeaseState): number {
  return Math.max("epoch" in state ? (state.epoch ?? 0) : 0, "seen" in state ? state.seen.epoch : 0);
}
