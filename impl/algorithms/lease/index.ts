/**
 * The lease: one process decides which process leads, and for how long.
 *
 * @module interregnum/lease
 */
export { isLeaseMessage } from "../../../spec/algorithms/lease/messages.ts";
export type {
  Lease,
  LeaseAsking,
  LeaseGrantor,
  LeaseHolding,
  LeaseMessage,
  LeaseRenewing,
  LeaseRequest,
  LeaseState,
  LeaseTimer,
  LeaseWaiting,
} from "../../../spec/algorithms/lease/vocabulary.ts";
export { lease } from "./lease.ts";
