/** How a leader changes the voters. */
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { isIndispensable, isMajority, unite, wishOf } from "./roster.ts";
import type { Peer, Roster, Voters, VotersState } from "./vocabulary.ts";

/** The roster for the next heartbeat of a leader. */
export function reviseRoster(cluster: Cluster<Voters>, state: VotersState, roster: Roster): Roster {
  const present = state.peers.filter(({ isGone }) => !isGone);
  const next = planVoters(cluster, present, roster);
  if (next === null && roster.identity !== null) return roster;
  // An earlier leader may have left a change unfinished. A roster of this term replaces it.
  if (roster.term < state.core.term) return writeRoster(cluster, state, roster.voters);
  const holders = state.peers.filter(({ hasRoster }) => hasRoster).map(({ process }) => process);
  const isAgreed = isMajority(roster.voters, [cluster.self, ...holders]);
  return isAgreed && next !== null ? writeRoster(cluster, state, next) : roster;
}

/** A roster that is newer than all that this leader and earlier ones have written. */
export function writeRoster(cluster: Cluster<Voters>, state: VotersState, voters: readonly ProcessId[]): Roster {
  const { roster, core } = state;
  const version = roster?.term === core.term ? roster.version + 1 : 0;
  return { identity: roster?.identity ?? cluster.parameters.identity, voters, term: core.term, version };
}

/** One voter more or one less, so that old and new majorities overlap; `null` if there is nothing to change now. */
function planVoters(cluster: Cluster<Voters>, peers: readonly Peer[], roster: Roster): readonly ProcessId[] | null {
  const added = findNewcomer(cluster, peers, roster);
  if (added !== undefined) return unite(roster.voters, [added]);
  const removed = findLeaver(cluster, peers, roster);
  return removed === undefined ? null : roster.voters.filter((voter) => voter !== removed);
}

/**
 * A process that answers, and that this process and at least half of the voters wish to add. The voters that still
 * have the shorter list are then too few to take the newcomer for a removed process, and to override the roster.
 */
export function findNewcomer(cluster: Cluster<Voters>, peers: readonly Peer[], roster: Roster): ProcessId | undefined {
  return wishOf(cluster).find((newcomer) => {
    if (roster.voters.includes(newcomer) || !peers.some(({ process }) => process === newcomer)) return false;
    const supporters = peers.filter(({ wish }) => wish.includes(newcomer)).map(({ process }) => process);
    return isIndispensable(roster.voters, [cluster.self, ...supporters]);
  });
}

/**
 * A voter that the leader wishes to remove, and without which a majority still answers. For a silent voter, the wish of
 * any other voter is enough: the rest of the rollout should not have to wait for the leader's own restart.
 */
function findLeaver(cluster: Cluster<Voters>, peers: readonly Peer[], { voters }: Roster): ProcessId | undefined {
  const answering = [cluster.self, ...peers.map(({ process }) => process)];
  const wishesOfOthers = peers.filter(({ process }) => voters.includes(process)).map(({ wish }) => wish);
  return voters.find((leaver) => {
    const wishes = [wishOf(cluster), ...(answering.includes(leaver) ? [] : wishesOfOthers)];
    const rest = voters.filter((voter) => voter !== leaver);
    return leaver !== cluster.self && wishes.some((wish) => !wish.includes(leaver)) && isMajority(rest, answering);
  });
}
