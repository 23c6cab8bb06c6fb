/** Failovers of the hosts' Raft at the default tick, in simulated time. */
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { raftProductionModelWith } from "../../algorithms/raft-production/model.ts";
import { createMemoryCluster, type MemoryProcess } from "../memory/index.ts";

export interface Setting {
  /** How long a message takes, give or take a sixteenth. */
  readonly latencyMs: number;
  readonly size: number;
  /** How many processes stop without a sign, with the leader. */
  readonly down: number;
}

const [tickMs, diskMs] = [250, 5];

/** The milliseconds without a leader, in a new cluster for each run. */
export function simulateFailovers({ latencyMs, size, down }: Setting, runs: number): readonly number[] {
  const algorithm = raftProductionModelWith(hostParameters);
  const latencyTicks = [(latencyMs * 15) / 16 / tickMs, (latencyMs * 17) / 16 / tickMs] as const;
  return Array.from({ length: runs }, (_, seed) => {
    const cluster = createMemoryCluster({ algorithm, size, seed, latencyTicks, diskTicks: diskMs / tickMs });
    const elect = (): MemoryProcess => {
      while (cluster.leaders.length !== 1) cluster.advance(0.02);
      return cluster.leaders[0]!;
    };
    elect();
    cluster.advance(4 + seed / runs);
    const leader = elect();
    const others = cluster.processes.filter((process) => process !== leader);
    leader.crash();
    for (let next = 1; next < down; next++) others[(seed + next) % others.length]!.crash();
    const from = cluster.now;
    elect();
    return (cluster.now - from) * tickMs;
  });
}
