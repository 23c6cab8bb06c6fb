/**
 * The token ring: the process that holds the token leads.
 *
 * @module interregnum/token-ring
 */
export { isTokenRingMessage } from "../../../spec/algorithms/ring/messages.ts";
export type {
  TokenRing,
  TokenRingMessage,
  TokenRingParameters,
  TokenRingState,
  TokenRingTimer,
} from "../../../spec/algorithms/token-ring/vocabulary.ts";
export { tokenRing } from "./token-ring.ts";
