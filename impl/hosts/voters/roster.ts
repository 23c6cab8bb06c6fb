/** Lists of voters, and their order. */
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import type { Roster, Voters, VotersState } from "./vocabulary.ts";

/** The processes of all these lists, in ascending order. */
export function unite(...lists: readonly (readonly ProcessId[])[]): readonly ProcessId[] {
  return [...new Set(lists.flat())].sort((a, b) => a - b);
}

export function isSameList(a: readonly ProcessId[], b: readonly ProcessId[]): boolean {
  return a.length === b.length && a.every((process, index) => process === b[index]);
}

/** Whether more than half of the voters are among these processes. */
export function isMajority(voters: readonly ProcessId[], some: readonly ProcessId[]): boolean {
  return 2 * voters.filter((voter) => some.includes(voter)).length > voters.length;
}

/** Whether the voters have no majority without these processes. */
export function isIndispensable(voters: readonly ProcessId[], some: readonly ProcessId[]): boolean {
  const others = voters.filter((voter) => !some.includes(voter));
  return !isMajority(voters, others);
}

/** The voters that the options of a process name. */
export function wishOf({ processes, parameters }: Cluster<Voters>): readonly ProcessId[] {
  return unite(processes.filter((process) => !parameters.raft.learners.includes(process)));
}

/** Whether the options of a process let it lead: they make it neither a learner nor a witness. */
export function isEligible({ self, parameters: { raft } }: Cluster<Voters>): boolean {
  return !raft.learners.includes(self) && !raft.witnesses.includes(self);
}

/** Whether `a` replaces `b`. In one term, a roster with an identity replaces one from a fixed list. */
export function isNewer(a: Roster | null, b: Roster | null): boolean {
  if (a === null || b === null) return a !== null;
  if (a.term !== b.term) return a.term > b.term;
  if (a.identity !== b.identity) return (a.identity ?? "") > (b.identity ?? "");
  return a.version > b.version;
}

/** The roster for a fixed list. Every roster that a leader writes is newer. */
export function fixRoster(voters: readonly ProcessId[], version = 0): Roster {
  return { identity: null, voters, term: 0, version };
}

/** The processes of a roster, and the learners of this process. */
export function listMembers(cluster: Cluster<Voters>, roster: Roster | null): readonly ProcessId[] {
  return unite(roster?.voters ?? wishOf(cluster), cluster.parameters.raft.learners);
}

/** Whether the voters are those that a process wishes. */
export function isSettled(cluster: Cluster<Voters>, { roster }: VotersState): boolean {
  return roster !== null && isSameList(roster.voters, wishOf(cluster));
}
