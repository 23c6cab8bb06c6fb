/**
 * The model of Raft with PreVote and CheckQuorum for the model checker: the protocol and its claims.
 *
 * @module interregnum/raft-production/model
 */

import { emptyLog } from "../../../spec/algorithms/raft/vocabulary.ts";
import { raftProductionClaims } from "../../../spec/algorithms/raft-production/claims.ts";
import { isRaftProductionMessage } from "../../../spec/algorithms/raft-production/messages.ts";
import type { ProductionParameters, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import type { Configuration, ProcessId } from "../../../spec/vocabulary.ts";
import { hostParameters, plainParameters } from "./cluster.ts";
import { raftProductionEpochs } from "./epochs.ts";
import { raftProduction } from "./production.ts";
import { raftProductionSymmetry } from "./symmetry.ts";

export {
  electedByVoters,
  heardLeadersStay,
  learnersNeverLead,
  leaseReadsAreFresh,
  noTermWithoutPreVotes,
  preVotesChangeNoTerm,
  raftProductionClaims,
  whoHeardStays,
} from "../../../spec/algorithms/raft-production/claims.ts";

/** Raft's election with the given options, all others off, and its claims. */
export function raftProductionModelWith(options: Partial<ProductionParameters>): Model<RaftProduction> {
  const parameters = { ...plainParameters, ...options };
  const { priority, learners, witnesses } = parameters;
  const areAlike = Object.keys(priority).length + learners.length + witnesses.length === 0;
  return {
    protocol: raftProduction,
    claims: raftProductionClaims,
    isMessage: isRaftProductionMessage,
    parameters,
    bounds: { term: ({ term }) => term },
    requests,
    epochs: raftProductionEpochs,
    ...(areAlike ? { symmetry: raftProductionSymmetry } : {}),
  };
}

/**
 * Raft's election with pre-votes and the check of the quorum, the most common configuration.
 *
 * @remarks
 * Set other options by the parameters. If a scenario has a budget for requests, it uses the
 * requests of the options that are on. If none of them is on, any log may grow by an entry from
 * before the first election. Terms grow without limit: set the bound `term`, or explore relative
 * epochs.
 *
 * This model has `transfer` off, and the default algorithm of `createElector` has it on. Give a host
 * `parameters: { transfer: true }` with this model. Otherwise a leader does not hand over at
 * `close()`, and ignores a request to transfer the lead.
 */
export const raftProductionModel: Model<RaftProduction> = raftProductionModelWith({
  ...hostParameters,
  transfer: false,
});

function requests(
  process: ProcessId,
  { parameters, processes }: Configuration<RaftProduction>,
): readonly RaftProduction["Request"][] {
  const { transfer, resign, campaign } = parameters;
  if (!transfer && !resign && !campaign) {
    const { term, index } = parameters.log[process] ?? emptyLog;
    return [{ type: "appended", lastLogTerm: term, lastLogIndex: index + 1 }];
  }
  // Include processes that must not lead, since an operator may name one of them.
  const all = processes.filter((other) => other !== process);
  return [
    ...(transfer ? all.map((to) => ({ type: "transfer", to }) as const) : []),
    ...(resign ? [{ type: "resign" } as const] : []),
    ...(campaign ? [{ type: "campaign" } as const] : []),
  ];
}
