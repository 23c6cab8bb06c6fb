/** The counter with its claims, over each of two elections. */
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import type { RecordLeaseState } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { anyModel } from "../registry.ts";
import { fencingClaims } from "./claims.ts";
import { counterOverRaft, counterOverRecordLease } from "./counter.ts";
import type { Fencing } from "./vocabulary.ts";

/** A store, candidates and your data. The bound `renewals` of 0 leaves out the runs in which a leader renews. */
export const fencingOverRecordLease: Model = anyModel<Fencing>({
  protocol: counterOverRecordLease,
  claims: fencingClaims,
  parameters: { versions: 2 },
  bounds: {
    epoch: measureElection(recordLeaseModel.bounds!["epoch"]!),
    renewals: measureElection(({ role }: RecordLeaseState) => (role === "renewing" ? 1 : 0)),
  },
  processName: (process, { processes }) => (process === processes[0] ? "store" : nameData(process, processes)),
});

/** The processes of Raft, and your data. */
export const fencingOverRaft: Model = anyModel<Fencing>({
  protocol: counterOverRaft,
  claims: fencingClaims,
  parameters: raftModel.parameters,
  bounds: { epoch: measureElection(raftModel.bounds!["term"]!) },
  processName: (process, { processes }) => nameData(process, processes),
});

function measureElection<State>(measure: (state: State) => number): (state: Fencing["State"]) => number {
  return (state) => ("fence" in state ? 0 : measure(state.election as State));
}

function nameData(process: number, processes: readonly number[]): string | null {
  return process === processes.at(-1) ? "data" : null;
}
