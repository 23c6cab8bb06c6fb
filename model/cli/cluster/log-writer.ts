/** Which reducer has written a log: the algorithm itself, or the one around it that agrees on the voters. */
import type { BootEntry } from "../../../impl/hosts/log.ts";
import { toFixedDurable } from "../../../impl/hosts/voters/fixed.ts";
import type { Voters, VotersDurable } from "../../../impl/hosts/voters/vocabulary.ts";
import { agreedVoters } from "../../../impl/hosts/voters/voters.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { clusterOf, type Journal } from "./logs.ts";

/** The reducer that has written a log of this protocol, and the cluster that it got. */
export function findWriter(protocol: Protocol, journal: Journal): readonly [Protocol, Cluster] {
  if (journal.boot.voters === undefined || protocol.name !== agreedVoters.name)
    return [journal.writtenBy ?? protocol, clusterOf(journal)];
  return [agreedVoters as unknown as Protocol, configure(journal)];
}

/** What a process with a fixed list reads from a disk. */
export function readAsFixed(durable: unknown, { voters }: BootEntry): unknown {
  return voters === undefined || durable === undefined ? durable : toFixedDurable(durable as VotersDurable);
}

/** The cluster that the reducer of agreed voters got. */
export function configure(journal: Journal): Cluster<Voters> {
  const { parameters: raft, voters } = journal.boot;
  return { ...clusterOf(journal), parameters: { ...voters, raft } as Voters["Parameters"] };
}
