/** When a process stands for election, and whose votes it needs. */
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { findNewcomer } from "./changes.ts";
import { yieldsToRival } from "./rivals.ts";
import { isEligible, isIndispensable, isMajority, isSameList, wishOf } from "./roster.ts";
import type { Peer, Purpose, Roster, Voters, VotersState } from "./vocabulary.ts";

/** The purpose for which a process may stand at once; `null` if there is none. */
export function findPurpose(cluster: Cluster<Voters>, state: VotersState): Purpose | null {
  const { roster, mayLead } = state;
  if (roster === null || !mayLead || !isEligible(cluster)) return null;
  if (yieldsToRival(cluster, state)) return null;
  return roster.voters.includes(cluster.self) ? "lead" : null;
}

/** The purpose for which a process may stand if the voters go on without a leader; `null` if there is none. */
export function findLastResort(cluster: Cluster<Voters>, state: VotersState): Purpose | null {
  const { roster, peers, mayLead } = state;
  if (roster === null || yieldsToRival(cluster, state)) return null;
  if (mayLead && isEligible(cluster)) {
    return cluster.parameters.mayOverride && isDeserted(cluster, peers, roster) ? "override" : null;
  }
  const canAdmit = roster.voters.includes(cluster.self) && findNewcomer(cluster, peers, roster) !== undefined;
  return canAdmit ? "admit" : null;
}

/** Whether a process stands among the processes of its wish, and not among the voters. */
export function standsByWish({ purpose, core }: VotersState): boolean {
  return purpose === "override" && core.role !== "leader";
}

/** The processes whose votes and answers count for this one. */
export function listElectors(cluster: Cluster<Voters>, state: VotersState): readonly ProcessId[] {
  return state.roster === null || standsByWish(state) ? wishOf(cluster) : state.roster.voters;
}

/** Whether the voters lack a majority only because the removed ones are silent. A partition looks the same. */
function isDeserted(cluster: Cluster<Voters>, peers: readonly Peer[], { voters }: Roster): boolean {
  const answering = [cluster.self, ...peers.map(({ process }) => process)];
  const removed = voters.filter((voter) => !cluster.processes.includes(voter));
  if (isMajority(voters, answering) || removed.some((voter) => answering.includes(voter))) return false;
  // Newcomers that hear none of the voters that should stay are cut off, or have yet to wait for one.
  if (removed.length < voters.length && !voters.some((voter) => answering.includes(voter))) return false;
  const allies = listAllies(cluster, peers);
  // Without the clock, only a voter of the last election knows the latest epoch. Wait for one if the list has one.
  const mustAsk = cluster.parameters.firstEpoch !== null && isIndispensable(voters, cluster.processes);
  if (mustAsk && !isIndispensable(voters, allies)) return false;
  return isMajority(wishOf(cluster), allies) && isMajority(voters, [...allies, ...removed]);
}

/** This process, and those that have answered with the same wish. */
export function listAllies(cluster: Cluster<Voters>, peers: readonly Peer[]): readonly ProcessId[] {
  const own = wishOf(cluster);
  return [cluster.self, ...peers.filter(({ wish }) => isSameList(wish, own)).map(({ process }) => process)];
}
