/** Raft with a fixed list, and what the Node host then does for a process that has lost its file. */
import { hostParameters } from "../../../../impl/algorithms/raft-production/cluster.ts";
import { raftProductionModelWith } from "../../../../impl/algorithms/raft-production/model.ts";
import { raised } from "../../../../impl/hosts/first-epoch.ts";
import type { RaftProduction } from "../../../../spec/algorithms/raft-production/vocabulary.ts";
import { oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import type { Model } from "../../../../spec/model.ts";

/**
 * The model in which the cluster starts in term 0, and a process without a file boots in the term that its clock gives.
 *
 * @param clock - that term, an integer of at least 0. The bound `elections` counts from it, and below it from 0
 */
export function makeLostFileModel(clock: number): Model<RaftProduction> {
  const model = raftProductionModelWith(hostParameters);
  const { protocol, symmetry } = model;
  return {
    protocol: {
      ...protocol,
      init: (cluster, durable) => protocol.init(cluster, durable ?? raised(model, cluster, undefined, clock)),
    },
    initialStates: (setup) => [setup.processes.map((self) => protocol.init({ ...setup, self }))],
    claims: [oneLeaderPerEpoch()],
    parameters: hostParameters,
    bounds: { elections: ({ term }) => (term >= clock ? term - clock : term) },
    symmetry: symmetry!,
  };
}
