/**
 * Raft with its log, and changes of the voters.
 *
 * @module interregnum/raft-log
 */

export type { LogPosition, RequestVote, RequestVoteResponse } from "../../../spec/algorithms/raft/vocabulary.ts";
export { endOf, entriesFrom, entryAt, everybodyIn, termAt, votersOf } from "../../../spec/algorithms/raft-log/log.ts";
export * from "../../../spec/algorithms/raft-log/vocabulary.ts";
export { raftLog } from "./raft-log.ts";
