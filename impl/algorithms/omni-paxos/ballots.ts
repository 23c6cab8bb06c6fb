/** The order of ballots, and the process that each belongs to. */
import type { Ballot, OmniPaxos } from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

/** The only process that may stand in a ballot. */
export function ownerOf(cluster: Cluster<OmniPaxos>, ballot: Ballot): ProcessId {
  return ranking(cluster)[ballot % cluster.processes.length]!;
}

/** This process's ballot with the next number after that of `ballot`. */
export function ballotAfter(cluster: Cluster<OmniPaxos>, ballot: Ballot): Ballot {
  const size = cluster.processes.length;
  return (Math.floor(ballot / size) + 1) * size + ranking(cluster).indexOf(cluster.self);
}

/** The processes by priority, then by name. The last one wins. */
function ranking({ processes, parameters: { priority } }: Cluster<OmniPaxos>): readonly ProcessId[] {
  return [...processes].sort((a, b) => (priority[a] ?? 0) - (priority[b] ?? 0) || a - b);
}
