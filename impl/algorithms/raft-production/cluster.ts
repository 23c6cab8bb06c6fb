/** Which processes vote, which may lead, and their election timeouts. */
import type { ProductionParameters, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Cluster, Configuration, ProcessId, Ticks } from "../../../spec/vocabulary.ts";

/** All options off: plain Raft. These are not the defaults of `raftProduction`, which has PreVote and CheckQuorum. */
export const plainParameters: ProductionParameters = {
  log: {},
  preVote: false,
  checkQuorum: false,
  leaderLease: false,
  transfer: false,
  resign: false,
  campaign: false,
  priority: {},
  learners: [],
  witnesses: [],
};

/** The options of `createElector` if no algorithm is given. To check with them, add `--set transfer=true`. */
export const hostParameters: ProductionParameters = {
  ...plainParameters,
  preVote: true,
  checkQuorum: true,
  transfer: true,
};

/** The voters: all processes except the learners. */
export function votersOf({ processes, parameters }: Configuration<RaftProduction>): readonly ProcessId[] {
  return processes.filter((process) => !parameters.learners.includes(process));
}

/** Whether a process has a vote. */
export function isVoter({ parameters }: Configuration<RaftProduction>, process: ProcessId): boolean {
  return !parameters.learners.includes(process);
}

/** Whether a process may lead: it has a vote and is not a witness. */
export function mayLead(setup: Configuration<RaftProduction>, process: ProcessId): boolean {
  return setup.processes.includes(process) && isVoter(setup, process) && !setup.parameters.witnesses.includes(process);
}

/** All other processes. */
export function others({ processes, self }: Cluster<RaftProduction>): readonly ProcessId[] {
  return processes.filter((process) => process !== self);
}

/** The election timeout in ticks. It is longer if there are higher priorities than that of this process. */
export function electionTicks(cluster: Cluster<RaftProduction>): Ticks {
  const priorityOf = (process: ProcessId): number => cluster.parameters.priority[process] ?? 0;
  // Processes that never stand have no priority: `checkSetup` refuses one.
  const higher = cluster.processes.map(priorityOf).filter((priority) => priority > priorityOf(cluster.self));
  const longer = 2 * new Set(higher).size;
  return [3 + longer, 4 + longer];
}
