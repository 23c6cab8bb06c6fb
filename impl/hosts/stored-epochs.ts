/** Finds out at the start of a host where an algorithm stores its epochs, and whether they can begin where they must. */
import type { Cluster } from "../../spec/vocabulary.ts";
import { findTraits, type StoredEpochs } from "../algorithms/requirements.ts";
import { findMissingSwitch, listEpochs, raised, type Skipping, startsFromDisk } from "./first-epoch.ts";
import { findRequirements } from "./needs.ts";

/** The epochs of the model. Without them, those of our algorithm of this name, if they fit the protocol. */
export function findStoredEpochs(algorithm: Skipping, cluster: Cluster): StoredEpochs | undefined {
  if (algorithm.epochs?.durable !== undefined) return algorithm.epochs;
  const { protocol } = algorithm;
  const { epochs } = findTraits(findRequirements({ protocol }, cluster));
  return epochs !== undefined && findEpochsMistake({ protocol, epochs }, cluster) === null ? epochs : undefined;
}

/** Lets a new process begin in a late epoch. Returns what goes wrong, a line break, and the remedy; or `null`. */
export function findEpochsMistake(algorithm: Skipping, given: Cluster): string | null {
  const { protocol, epochs } = algorithm;
  const cluster = { ...given, self: given.processes[0]! };
  // `findFirstEpochMistake` names that parameter.
  if (findMissingSwitch(protocol, cluster) !== undefined) return null;
  if (!startsFromDisk(protocol, cluster)) {
    return "a new process would behave as after a restart\nLet init return the first state if it gets the durable value of that state.";
  }
  const late = 1_000_000;
  const remedy = "Let it shift each epoch in the durable value.";
  try {
    const state = protocol.init(cluster, raised(algorithm, cluster, undefined, late));
    const stored = listEpochs(epochs!, cluster, protocol.durable(state));
    const { epoch = late } = protocol.leadership(cluster, state);
    return epoch >= late && Math.max(...stored) >= late ? null : `hostEpochs.durable misses an epoch\n${remedy}`;
  } catch (error) {
    return `hostEpochs.durable leads to ${String(error)}\n${remedy}`;
  }
}

/**
 * Why the epochs cannot begin where the host would let them, a line break, and the remedy; `null` if they can.
 *
 * @param algorithm - with the result of {@link findStoredEpochs}
 * @param firstEpoch - undefined if epochs come from the clock
 */
export function findFirstEpochMistake(algorithm: Skipping, cluster: Cluster, firstEpoch?: number): string | null {
  if (firstEpoch !== undefined && !(Number.isSafeInteger(firstEpoch) && firstEpoch >= 0)) {
    return `firstEpoch is ${firstEpoch}\nGive a whole number of at least 0.`;
  }
  const { protocol } = algorithm;
  const requirements = findRequirements({ protocol, epochs: algorithm.epochs }, cluster);
  const { epoch } = protocol.leadership(cluster, protocol.init(cluster));
  // Without epochs, there is none that could be too low.
  if (epoch === undefined && requirements.lacks.includes("rising epochs")) return null;
  if (firstEpoch !== undefined && (epoch ?? 0) >= firstEpoch) return null;
  const obstacle = findObstacle(algorithm, cluster);
  // A protocol of the user has small epochs until it says where it stores them.
  const isOwn = findTraits(requirements).epochs === undefined;
  if (obstacle === null || (firstEpoch === undefined && isOwn)) return null;
  const otherwise = "Or give firstEpoch: 0. Epochs then repeat if the stored state is lost or restored.";
  return `the epochs of ${protocol.name} cannot begin with ${firstEpoch ?? "the clock"}: ${obstacle} ${otherwise}`;
}

function findObstacle({ protocol, epochs }: Skipping, cluster: Cluster): string | null {
  const missing = findMissingSwitch(protocol, cluster);
  if (missing !== undefined) return `without ${missing}, nobody would lead\nPut ${missing}: true into parameters.`;
  if (epochs?.durable === undefined) {
    return "the host does not know where it stores them\nSay that in hostEpochs: a field of the model, and an option of createRunner.";
  }
  return startsFromDisk(protocol, cluster) ? null : findEpochsMistake({ protocol, epochs }, cluster);
}
