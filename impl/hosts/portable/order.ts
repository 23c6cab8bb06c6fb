/**
 * Many algorithms give a process its part by its place in the list: the first one grants the lease, or leads the first
 * view. So all processes must list them in the same order. Numbers always are: the keys of an object that are small
 * whole numbers come in ascending order. Names come as they were written, so that the user chooses the parts.
 */
import type { Model } from "../../../spec/model.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import type { Requirements } from "../needs.ts";
import { needsOneOrder } from "../one-order.ts";
import { replaceNames } from "../parameter-names.ts";

/** Whether two processes could list these processes differently, and then disagree about their parts. */
export function dependsOnOrder(requirements: Requirements, processes: readonly ProcessId[]): boolean {
  return needsOneOrder(requirements) && processes.filter((process) => process >= 2 ** 32 - 1).length > 1;
}

/** The cluster in the order of the model, if it has its own, such as that of a ring. */
export function arrangeCluster(algorithm: Pick<Model, "protocol" | "configurations">, cluster: Cluster): Cluster {
  const { processes } = cluster;
  const places = findPlacesInModel(algorithm, cluster);
  return { ...cluster, processes: places?.map((place) => processes[place - 1]!) ?? processes };
}

/** A model numbers its processes from 1, so it needs parameters that do the same, such as the quorums of Paxos. */
function findPlacesInModel(
  algorithm: Pick<Model, "protocol" | "configurations">,
  cluster: Cluster,
): readonly number[] | undefined {
  if (!algorithm.configurations) return undefined;
  const { processes, parameters } = cluster;
  const byPlace = replaceNames(
    algorithm.protocol,
    parameters,
    ({ name }) => processes.indexOf(Number(name)) + 1 || name,
  );
  try {
    return algorithm.configurations(processes.length, byPlace)[0]?.processes;
  } catch (error) {
    // The error of the model names places. If the protocol refuses the cluster too, its error names the processes.
    algorithm.protocol.init(cluster);
    throw error;
  }
}
