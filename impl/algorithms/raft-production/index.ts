/**
 * Raft's election with the options that production needs: pre-votes, the check of the quorum, the
 * leader's lease, transfer of leadership, priorities, learners and witnesses.
 *
 * @module interregnum/raft-production
 */
export { isRaftProductionMessage } from "../../../spec/algorithms/raft-production/messages.ts";
export type {
  Campaign,
  PreCandidate,
  ProductionFollower,
  ProductionLeader,
  ProductionMessage,
  ProductionParameters,
  ProductionRequestVote,
  ProductionState,
  RaftProduction,
  RequestPreVote,
  RequestPreVoteResponse,
  Resign,
  TimeoutNow,
  Transfer,
} from "../../../spec/algorithms/raft-production/vocabulary.ts";
export { plainParameters } from "./cluster.ts";
export { raftProduction } from "./production.ts";
export { checkSetup } from "./setup.ts";
