/** Whose votes elect a leader. That depends on the list of processes, and on the parameters of some algorithms. */
import type { HostRequirements } from "../../spec/host-requirements.ts";
import { includesQuorum, type Quorums } from "../../spec/quorum-system.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import { findTraits } from "../algorithms/requirements.ts";

export interface Voting {
  /** In ascending order. */
  readonly voters: readonly ProcessId[];
  /** Each leader has the votes of one of these. */
  readonly quorums: Quorums;
}

/** In Paxos, a leader is chosen in the second phase. Every valid first phase overlaps that, so it may change freely. */
export function findVoting(requirements: HostRequirements, members: readonly ProcessId[], parameters: unknown): Voting {
  const { learners, quorums } = Object(parameters);
  const { hasLearners, storesDecision } = findTraits(requirements);
  return {
    voters: hasLearners && Array.isArray(learners) ? members.filter((member) => !learners.includes(member)) : members,
    quorums: (storesDecision ? quorums?.phase2 : null) ?? "majorities",
  };
}

/** Whether every quorum has a process for which `isCounted` holds. */
export function meetsEveryQuorum({ voters, quorums }: Voting, isCounted: (process: ProcessId) => boolean): boolean {
  const others = voters.filter((voter) => !isCounted(voter));
  return others.length === 0 || !includesQuorum(voters, quorums, others);
}
