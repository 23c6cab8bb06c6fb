/** The file of a process with agreed voters. */
import type { RaftDurable } from "../../../../spec/algorithms/raft/vocabulary.ts";
import type { Cluster } from "../../../../spec/vocabulary.ts";
import type { Contact } from "../../voters/introduction.ts";
import { fixRoster, unite, wishOf } from "../../voters/roster.ts";
import type { Voters, VotersDurable } from "../../voters/vocabulary.ts";
import type { Kept } from "../kept.ts";

/** @param contacts - those of the voters, which a process must still find after they have left its list */
export function describeFile(durable: VotersDurable, contacts: readonly Contact[]): Omit<Kept, "incarnation"> {
  return { durable: durable.core, agreed: { durable, contacts } };
}

/** The durable value in a file, also in one of a process with a fixed list; undefined if the process has never taken part. */
export function readDurable(cluster: Cluster<Voters>, kept: Kept | null): VotersDurable | undefined {
  if (kept?.durable === undefined) return undefined;
  if (kept.agreed !== undefined) return kept.agreed.durable;
  const core = kept.durable as RaftDurable;
  // A process that was waiting for a change has last voted with the earliest of its lists.
  const members = kept.former?.[0] ?? kept.members ?? cluster.processes;
  const { voters } = kept.formerVotings?.[0] ?? kept.voting ?? { voters: wishOf({ ...cluster, processes: members }) };
  // Each change of a fixed list raised the term, so the file with the highest term has the latest list.
  return { core, roster: fixRoster(voters.length > 0 ? voters : unite(members), core.term), forgotten: 0 };
}
