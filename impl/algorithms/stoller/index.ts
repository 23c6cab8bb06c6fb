/**
 * Stoller's Bully: the highest process leads, and the effects of false suspicions are repaired.
 *
 * @module interregnum/stoller
 */
export { isStollerMessage } from "../../../spec/algorithms/stoller/messages.ts";
export type {
  ElectionNumber,
  Stoller,
  StollerElec1,
  StollerElec2,
  StollerFollower,
  StollerLeader,
  StollerMessage,
  StollerState,
  StollerWait,
} from "../../../spec/algorithms/stoller/vocabulary.ts";
export { stoller } from "./stoller.ts";
