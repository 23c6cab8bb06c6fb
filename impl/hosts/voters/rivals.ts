/**
 * What a process does when it meets another cluster. Clusters never merge: their processes refuse each other. A *rival*
 * is a process of another cluster that the list of this process names, for example one with the files of a trial run.
 */
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { isMajority, unite, wishOf } from "./roster.ts";
import type { Roster, Voters, VotersState } from "./vocabulary.ts";

/** Whether this identity belongs to another cluster than the roster. */
export function isFoundedApart(roster: Roster | null, identity: string | null): boolean {
  const own = roster?.identity ?? null;
  return own !== null && identity !== null && own !== identity;
}

export function noteRival(state: VotersState, rival: ProcessId): VotersState {
  return { ...state, rivals: unite(state.rivals ?? [], [rival]) };
}

export function forgetRival({ rivals = [], ...state }: VotersState, gone: ProcessId): VotersState {
  const rest = rivals.filter((rival) => rival !== gone);
  return rest.length === 0 ? state : { ...state, rivals: rest };
}

/** Whether a process must not lead: it has a rival, and its other voters are no majority of its list. */
export function yieldsToRival(cluster: Cluster<Voters>, { roster, rivals }: VotersState): boolean {
  if (roster === null || rivals === undefined) return false;
  const own = roster.voters.filter((voter) => !rivals.includes(voter));
  return !isMajority(wishOf(cluster), own);
}

/** Whether a process could win among its voters while it lacks a majority of its wish, which a rival may have. */
export function mayHaveRival(
  cluster: Cluster<Voters>,
  roster: Roster | null,
  connected: readonly ProcessId[],
): boolean {
  const reached = [cluster.self, ...connected];
  return roster !== null && isMajority(roster.voters, reached) && !isMajority(wishOf(cluster), reached);
}
