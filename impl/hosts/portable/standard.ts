/** The default algorithm: Raft with pre-votes, the check of the quorum, and transfer of the lead. */
import { isRaftProductionMessage } from "../../../spec/algorithms/raft-production/messages.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { raftProductionEpochs } from "../../algorithms/raft-production/epochs.ts";
import { raftProduction } from "../../algorithms/raft-production/production.ts";

/** The model without its claims, which are needed only for exploration. */
export const standard: Pick<Model<RaftProduction>, "protocol" | "parameters" | "epochs" | "requests" | "isMessage"> = {
  protocol: raftProduction,
  parameters: hostParameters,
  epochs: raftProductionEpochs,
  isMessage: isRaftProductionMessage,
  requests: (self, { processes }) =>
    processes.filter((process) => process !== self).map((to) => ({ type: "transfer", to })),
};
