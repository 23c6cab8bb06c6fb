/**
 * Viewstamped Replication: processes take turns as the leader, and committed operations survive
 * each of them.
 *
 * @module interregnum/viewstamped
 */
export { isViewstampedMessage } from "../../../spec/algorithms/viewstamped/messages.ts";
export type {
  Ack,
  Answer,
  Change,
  Log,
  Normal,
  Recovering,
  ViewChange,
  ViewNumber,
  Viewstamped,
  ViewstampedDurable,
  ViewstampedMessage,
  ViewstampedState,
} from "../../../spec/algorithms/viewstamped/vocabulary.ts";
export { viewstamped } from "./viewstamped.ts";
