/** Which reducer has written a log: the algorithm itself, or the one around it that agrees on the voters. */
import type { BootEntry } from "../../../impl/hosts/log.ts";
import type { Voters, VotersDurable } from "../../../impl/hosts/voters/vocabulary.ts";
import { agreedVoters } from "../../../impl/hosts/voters/voters.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { loggedVoters } from "../../catalogue/earlier/voters.ts";
import { clusterOf, type Journal } from "./logs.ts";

/** The reducer that has written a log of this protocol, and the cluster that it got. */
export function findWriter(protocol: Protocol, journal: Journal): readonly [Protocol, Cluster] {
  if (journal.boot.voters === undefined || protocol.name !== loggedVoters.name)
    return [journal.writtenBy ?? protocol, clusterOf(journal)];
  const writer = journal.boot.voters.mayOverride === undefined ? loggedVoters : agreedVoters;
  return [writer as unknown as Protocol, configure(journal)];
}

/** A durable value without its voters. With a fixed list, only a higher term stands for the terms that were forgotten. */
export function readAsFixed(durable: unknown, { voters }: BootEntry): unknown {
  if (voters === undefined || durable === undefined) return durable;
  const { core, forgotten } = durable as VotersDurable;
  return forgotten > core.term ? { ...core, term: forgotten, votedFor: null } : core;
}

/** The cluster that the reducer of agreed voters got. */
export function configure(journal: Journal): Cluster<Voters> {
  const { parameters: raft, voters } = journal.boot;
  return { ...clusterOf(journal), parameters: { ...voters, raft } as Voters["Parameters"] };
}
