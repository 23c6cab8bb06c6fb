/** Epochs that never start again from the beginning, even if disks are lost. */

import type { Model } from "../../spec/model.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { toJson } from "../../spec/values.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";
import { warnOfIgnored } from "./known-options.ts";
import type { WarningOptions } from "./warnings.ts";

/** The beginning of 2020, in milliseconds since 1970. */
const beginMs = 1_577_836_800_000;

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
  return Math.max(0, Math.floor((ms - beginMs) / 250));
}

/**
 * The durable value from which a process boots, changed so that no epoch is below `first`.
 *
 * @param durable - the value on its disk; undefined if there is none
 * @returns `durable` itself if its epochs are high enough, or if the algorithm cannot start at any
 * epoch
 */
export function raised<V extends Vocabulary>(
  { protocol, epochs }: Pick<Model<V>, "protocol" | "epochs">,
  cluster: Cluster<V>,
  durable: V["Durable"] | undefined,
  first: number,
): V["Durable"] | undefined {
  const state = durable === undefined ? protocol.init(cluster) : protocol.init(cluster, durable);
  if (epochs?.durable === undefined) return durable;
  if (epochs.areMadeByFirst === true && cluster.self !== cluster.processes[0]) return durable;
  const size = cluster.processes.length;
  const found: number[] = [];
  epochs.durable(protocol.durable(state), (each) => found.push(each) && each, size);
  // Some algorithms report an epoch only together with a leader.
  const epoch = protocol.leadership(cluster, state).epoch ?? (found.length === 0 ? first : Math.max(...found));
  if (epoch >= first || (durable === undefined && !startsFromDisk(protocol, cluster))) return durable;
  const period = epochs.period?.(size) ?? 1;
  const by = period * Math.ceil((first - epoch) / period);
  return epochs.durable(protocol.durable(state), (each) => each + by, size);
}

/**
 * Warns if a process without a disk cannot begin with the epoch `firstEpoch`.
 *
 * @param caller - the name of the function that has got the options
 */
export function checkFirstEpoch<V extends Vocabulary>(
  { protocol, epochs }: Pick<Model<V>, "protocol" | "epochs">,
  cluster: Cluster<V>,
  options: WarningOptions & { readonly firstEpoch?: number },
  caller: string,
): void {
  const { firstEpoch: first = 0 } = options;
  const ignore = (why: string): void => warnOfIgnored(caller, options, `firstEpoch, because ${why}`);
  // Without epochs, there is none that could be too low.
  if ((protocol.leadership(cluster, protocol.init(cluster)).epoch ?? first) >= first) return;
  if (epochs?.durable === undefined) ignore(`algorithm has no epochs.durable. Give the model of ${protocol.name}.`);
  else if (!startsFromDisk(protocol, cluster)) {
    ignore(
      `${protocol.name} cannot begin at ${first}: it would behave as after a restart\nLeave firstEpoch out, and add ${first} to the epoch where you use it.`,
    );
  }
}

/** With some algorithms, a process that finds anything on its disk has to ask the others for what it missed. */
export function startsFromDisk<V extends Vocabulary>(protocol: Protocol<V>, cluster: Cluster<V>): boolean {
  const state = protocol.init(cluster);
  return JSON.stringify(toJson(protocol.init(cluster, protocol.durable(state)))) === JSON.stringify(toJson(state));
}
