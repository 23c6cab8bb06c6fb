/**
 * Lets one process of an algorithm boot in a later epoch. `skips.ts` decides when, and in which.
 *
 * Each process skips by itself, and by its own distance. So the result must be a state that the algorithm could have
 * reached: that of a process that has heard of the later epoch, and has done nothing in it.
 *
 * | stored | after a skip | why that is safe |
 * |---|---|---|
 * | a term, ballot, view or counter | raised | The process only refuses more. It has promised nothing in the new epoch |
 * | a vote, or the holder of a lease | kept | It counts as given in the new epoch, where it can only block another |
 * | a log, or the epoch in which it was taken | kept | Raised, a stale log would win against one with committed entries |
 * | an instance of Paxos | dropped | It belongs to its epoch. Two decisions must not meet in the new one |
 *
 * For example, `{ term: 7, votedFor: 2, log }` becomes `{ term: 1000, votedFor: 2, log }`, with the same terms in the log.
 * `model/catalogue/test/hosts/skips.test.ts` checks such restarts, and finds the violation if a row is left out.
 */

import { fillParameters } from "../../spec/parameters.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { toJson } from "../../spec/values.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";
import { findTraits, type StoredEpochs, type Traits } from "../algorithms/requirements.ts";
import { findRequirements } from "./needs.ts";

/** A protocol, and where it stores its epochs if that is known. */
export interface Skipping<V extends Vocabulary = Vocabulary> {
  readonly protocol: Protocol<V>;
  readonly epochs?: StoredEpochs<V> | undefined;
}

/** The beginning of 2020, in milliseconds since 1970. */
const beginMs = 1_577_836_800_000;

export const msPerEpoch = 250;

/**
 * The epoch for a time: four for each second since 2020.
 *
 * @remarks
 * A process without a disk does not know the earlier epochs. The clock gives a later one, as long
 * as elections take at least a quarter of a second on average. The numbers fit into 32 bits until
 * 2037, so a store can keep them in an integer column.
 *
 * @param ms - in milliseconds since 1970
 */
export function epochAt(ms: number): number {
  return Math.max(0, Math.floor((ms - beginMs) / msPerEpoch));
}

/**
 * The durable value from which a process boots, changed so that its epoch is at least `first`.
 *
 * @param durable - the value on its disk; undefined if there is none
 * @returns `durable` itself if its epoch is high enough, or if the algorithm cannot start at any epoch
 */
export function raised<V extends Vocabulary>(
  algorithm: Skipping<V>,
  cluster: Cluster<V>,
  durable: V["Durable"] | undefined,
  first: number,
): V["Durable"] | undefined {
  const { protocol, epochs } = algorithm;
  const state = durable === undefined ? protocol.init(cluster) : protocol.init(cluster, durable);
  if (epochs?.durable === undefined) return durable;
  if (epochs.areMadeByFirst === true && cluster.self !== cluster.processes[0]) return durable;
  const stored = protocol.durable(state);
  const found = listEpochs(epochs, cluster, stored);
  // Some algorithms report an epoch only together with a leader.
  const epoch = protocol.leadership(cluster, state).epoch ?? (found.length === 0 ? first : Math.max(...found));
  if (epoch >= first || findMissingSwitch(protocol, cluster) !== undefined) return durable;
  const { history, newcomer, storesDecision } = readTraits(protocol, cluster);
  if (durable === undefined && !startsFromDisk(protocol, cluster)) return durable;
  if (durable !== undefined && storesDecision) return raised(algorithm, cluster, undefined, first);

  const size = cluster.processes.length;
  const period = epochs.period?.(size) ?? 1;
  const by = period * Math.ceil((first - epoch) / period);
  const shifted = epochs.durable(stored, (each) => each + by, size);
  if (newcomer !== undefined && durable === undefined) return { ...Object(shifted), ...newcomer };
  const hasHistory = history !== undefined && history in Object(stored);
  return hasHistory ? { ...Object(shifted), [history]: Object(stored)[history] } : shifted;
}

/** The epochs in a durable value. */
export function listEpochs<V extends Vocabulary>(
  epochs: StoredEpochs<V>,
  { processes }: Cluster<V>,
  durable: V["Durable"],
): readonly number[] {
  const found: number[] = [];
  epochs.durable?.(durable, (each) => found.push(each) && each, processes.length);
  return found;
}

/** Whether a new process may boot from a durable value. An unknown algorithm could take any such value for a restart. */
export function startsFromDisk<V extends Vocabulary>(protocol: Protocol<V>, cluster: Cluster<V>): boolean {
  const { mayBeginAsRestarted, newcomer } = readTraits(protocol, cluster);
  if (mayBeginAsRestarted || newcomer !== undefined) return true;
  const state = protocol.init(cluster);
  return JSON.stringify(toJson(protocol.init(cluster, protocol.durable(state)))) === JSON.stringify(toJson(state));
}

/** A parameter that is off, and without which the algorithm cannot skip. */
export function findMissingSwitch<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
): string | undefined {
  const { skipsOnlyWith = [] } = readTraits(protocol, cluster);
  const parameters = Object(fillParameters(protocol, cluster.parameters));
  return skipsOnlyWith.find((name) => parameters[name] !== undefined && !parameters[name]);
}

function readTraits<V extends Vocabulary>(protocol: Protocol<V>, cluster: Cluster<V>): Traits {
  return findTraits(findRequirements({ protocol: protocol as Protocol }, cluster as Cluster));
}
