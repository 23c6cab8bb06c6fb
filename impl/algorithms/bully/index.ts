/**
 * The Bully algorithm: the process with the highest number leads.
 *
 * @module interregnum/bully
 */
export { isBullyMessage } from "../../../spec/algorithms/bully/messages.ts";
export type {
  Bully,
  BullyCandidate,
  BullyDeferring,
  BullyFollower,
  BullyLeader,
  BullyMessage,
  BullyState,
} from "../../../spec/algorithms/bully/vocabulary.ts";
export { bully } from "./bully.ts";
