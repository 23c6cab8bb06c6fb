/**
 * The model of the lease for the model checker: the protocol and its claims.
 *
 * @module interregnum/lease/model
 */
import { leaseClaims } from "../../../spec/algorithms/lease/claims.ts";
import { isLeaseMessage } from "../../../spec/algorithms/lease/messages.ts";
import type { Lease, LeaseState } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { leaseEpochs } from "./epochs.ts";
import { lease } from "./lease.ts";

export {
  atMostOneHolderLeads,
  grantsAreNumberedUpwards,
  leadersWereGranted,
  leaseClaims,
  theLeasePassesOn,
} from "../../../spec/algorithms/lease/claims.ts";

/**
 * The lease with its claims.
 *
 * @remarks
 * Epochs grow without limit: set the bound `epoch`, or explore relative epochs. The first process
 * is the grantor. If a scenario has a budget for requests, every other process can be asked to
 * resign. The request `gone` is left out, since it must be true: see {@link leaseModelWithNotices}.
 */
export const leaseModel: Model<Lease> = {
  protocol: lease,
  claims: leaseClaims,
  isMessage: isLeaseMessage,
  parameters: null,
  bounds: { epoch: greatestNumber },
  epochs: leaseEpochs,
  store: 1,
  processName: (process, { processes }) => (process === processes[0] ? "grantor" : null),
  requests: (process, { processes }) => (process === processes[0] ? [] : [{ type: "resign" }]),
};

/**
 * The lease with false notices: any candidate can be told at any time that another one is gone.
 * Then two processes can lead at once, but never in the same epoch.
 */
export const leaseModelWithNotices: Model<Lease> = {
  ...leaseModel,
  claims: leaseClaims.filter(({ name }) => name !== "at most one leads"),
  requests: (process, { processes: [grantor, ...others] }) =>
    process === grantor
      ? []
      : [
          { type: "resign" },
          ...others.filter((one) => one !== process).map((one) => ({ type: "gone", process: one }) as const),
        ],
};

/**
 * The epoch of a process or the number of its next renewal, whichever is greater. Renewals that
 * were repeated increase the number.
 */
function greatestNumber(state: LeaseState): number {
  return Math.max(state.epoch, "question" in state ? (state.question ?? 0) : 0);
}
