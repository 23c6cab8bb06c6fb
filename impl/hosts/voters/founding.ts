/**
 * How the first roster comes about. A silent process may belong to a cluster, so all voters of the list must say that
 * they know none. Only the first of them founds it. So a crash in that moment cannot leave two identities behind.
 */
import { broadcast } from "../../../spec/effect.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import type { Draft } from "./core.ts";
import { wishOf } from "./roster.ts";
import type { Voters, VotersState } from "./vocabulary.ts";

/**
 * The first voter of the list makes its wish the roster, and tells the others. An ordinary election follows.
 *
 * @param awaited - the processes that must have answered: at least the voters of the list
 */
export function foundIfAble(cluster: Cluster<Voters>, state: VotersState, awaited: readonly ProcessId[]): Draft {
  const { self, parameters } = cluster;
  const voters = wishOf(cluster);
  if (state.roster !== null || voters[0] !== self) return [state];
  const supporters = state.peers
    .filter(({ wish, isGone }) => wish[0] === self && !isGone)
    .map(({ process }) => process);
  if (!awaited.every((process) => process === self || supporters.includes(process))) return [state];
  const roster = { identity: parameters.identity, voters, term: 0, version: 0 };
  return [{ ...state, roster, peers: [] }, ...broadcast(supporters, { type: "HelloResponse" } as const)];
}
