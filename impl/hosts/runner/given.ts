/** Turns the protocol and the cluster of a user into what the interpreter takes. */
import type { PartialCluster, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../../spec/vocabulary.ts";
import { findClusterMistake } from "../../algorithms/check-cluster.ts";
import { dropUndefinedIn } from "../as-checked.ts";
import { HostError } from "../error.ts";
import { findProtocolMistake } from "../given-algorithm.ts";
import { findIgnoredValue, findUnknownParameter } from "../ignored-parameters.ts";
import { guardSteps } from "./guard.ts";

/** Each wrapper remembers the states that it has cleaned, so `feed` must not make a new one for each input. */
const wrappers: WeakMap<object, Protocol> = new WeakMap();

/** The error for a wrong argument: what is wrong, a line break, and the remedy. */
export function describeMistake(caller: string, mistake: string): HostError {
  return new HostError("option", `${caller}: ${mistake}`);
}

/**
 * The protocol as the model checker runs it.
 *
 * @throws HostError `option`
 */
export function readProtocol<V extends Vocabulary>(caller: string, protocol: Protocol<V>): Protocol<V> {
  const mistake = findProtocolMistake("the protocol", protocol);
  if (mistake !== null) throw describeMistake(caller, mistake);
  const wrapper = wrappers.get(protocol) ?? guardSteps(dropUndefinedIn(protocol));
  wrappers.set(protocol, wrapper);
  return wrapper as Protocol<V>;
}

/**
 * The cluster as the model checker gives it: it lists each process once, and has `null` for no parameters.
 *
 * @throws HostError `option`
 */
export function readCluster<V extends Vocabulary>(caller: string, cluster: PartialCluster<V>): Cluster<V> {
  const mistake = findClusterMistake(cluster, ["places"]);
  if (mistake !== null) throw describeMistake(caller, mistake);
  return { ...cluster, processes: [...cluster.processes], parameters: cluster.parameters ?? null };
}

/**
 * Checks the parameters at a start. The caller should get these errors, and not `onError` later.
 *
 * @param protocol - as the user has given it
 * @throws HostError `option`, or what the protocol's `init` throws for this cluster
 */
export function checkParameters(caller: string, protocol: Protocol, cluster: Cluster): void {
  const unknown = findUnknownParameter({ protocol }, cluster.parameters);
  if (unknown !== null) throw describeMistake(caller, unknown);
  readProtocol(caller, protocol).init(cluster);
  const ignored = findIgnoredValue(protocol, cluster, cluster.parameters);
  if (ignored !== null) throw describeMistake(caller, ignored);
}
