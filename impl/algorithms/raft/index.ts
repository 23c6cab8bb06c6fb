/**
 * Raft's election: one leader per term, elected by a majority.
 *
 * @module interregnum/raft
 */
export * from "../../../spec/algorithms/raft/messages.ts";
export * from "../../../spec/algorithms/raft/vocabulary.ts";
export { raft } from "./raft.ts";
