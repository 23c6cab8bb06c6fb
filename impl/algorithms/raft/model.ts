/**
 * The model of Raft's election for the model checker: the protocol and its claims.
 *
 * @module interregnum/raft/model
 */

import { raftClaims } from "../../../spec/algorithms/raft/claims.ts";
import { isRaftMessage } from "../../../spec/algorithms/raft/messages.ts";
import { emptyLog, type Raft } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { raftEpochs } from "./epochs.ts";
import { raft, raftDefaults } from "./raft.ts";
import { raftSymmetry } from "./symmetry.ts";

export {
  atMostOneRaftLeads,
  leadersAreUpToDate,
  leadersWereElected,
  oneLeaderPerTerm,
  oneVotePerTerm,
  raftClaims,
  raftFollowersAgree,
  termsNeverGoBack,
  type Vote,
  votes,
} from "../../../spec/algorithms/raft/claims.ts";

/**
 * Raft's election with its claims.
 *
 * @remarks
 * All logs are empty by default. If a scenario has a budget for requests, any log may grow by an
 * entry from before the first election. Processes are interchangeable if their logs are equal at
 * the beginning. Terms grow without limit: set the bound `term`, or explore relative epochs.
 */
export const raftModel: Model<Raft> = {
  protocol: raft,
  claims: raftClaims,
  isMessage: isRaftMessage,
  parameters: raftDefaults,
  bounds: { term: ({ term }) => term },
  requests: (process, { parameters }) => {
    const { term, index } = parameters.log[process] ?? emptyLog;
    return [{ type: "appended", lastLogTerm: term, lastLogIndex: index + 1 }];
  },
  symmetry: raftSymmetry,
  epochs: raftEpochs,
};
