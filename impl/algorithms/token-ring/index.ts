/**
 * The token ring: the process that holds the token leads.
 *
 * @module interregnum/token-ring
 */
export { isTokenRingMessage } from "../../../spec/algorithms/ring/messages.ts";
export * from "../../../spec/algorithms/token-ring/vocabulary.ts";
export * from "./token-ring.ts";
