/** Stands between a user's host and each of our reducers: it checks the input of `init`, and fills in defaults. */
import type { Protocol, ProtocolWithDefaults } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";
import { findClusterMistake, type ListUse } from "./check-cluster.ts";
import { type Defaulted, refuse, withDefaults } from "./defaults.ts";

/** A reducer that may rely on a right and complete cluster, and what that means for it. */
interface Definition<V extends Vocabulary> extends Defaulted<V> {
  readonly usesList: readonly ListUse[];
}

/** The protocol that is exported and explored. Its `init` throws a RangeError that says what to change. */
export function defineAlgorithm<V extends Vocabulary>(definition: Definition<V>): ProtocolWithDefaults<V> {
  const { usesList, ...bare } = definition;
  // The build does not check types, so it would fail below without naming the field.
  if (usesList === undefined) throw new TypeError(`${bare.name} needs the field usesList: see check-cluster.ts`);
  const protocol: Protocol<V> = withDefaults(bare);

  function init(cluster: Cluster<V>, durable?: V["Durable"]): V["State"] {
    const mistake = findClusterMistake(cluster, usesList) ?? findMisplaced(cluster, bare.defaults);
    if (mistake !== null) refuse(protocol, mistake);
    const first = protocol.init(cluster);
    if (isEmpty(durable)) return first;
    if (!isStoredBy(protocol, cluster, protocol.durable(first), durable)) {
      const remedy = "Give that value itself. Await a promise, take it out of a row, and read a text with JSON.parse.";
      refuse(protocol, `the stored state is not what durable() has returned\n${remedy}`);
    }
    return protocol.init(cluster, durable);
  }
  const mayHaveTextAsSelf = usesList.every((use) => use === "numbers");
  return { ...protocol, init, ...(mayHaveTextAsSelf && { step: readSenderAsNumber(protocol.step) }) };
}

/** Bully works with `self: "1"`. But a host then often passes that text on as the sender, which the reducer would ignore. */
function readSenderAsNumber<V extends Vocabulary>(step: Protocol<V>["step"]): Protocol<V>["step"] {
  return (cluster, state, event) => {
    const isText = event.type === "receive" && typeof event.from === "string";
    return step(cluster, state, isText ? { ...event, from: Number(event.from) } : event);
  };
}

/** Parameters under another name, or beside `self`, would silently give way to the defaults. */
function findMisplaced({ parameters, ...others }: Cluster, defaults: unknown): string | null {
  if (defaults === undefined || (parameters !== undefined && parameters !== null)) return null;
  const misplaced = Object.keys(others).find((key) => /^param/i.test(key) || Object.hasOwn(Object(defaults), key));
  return misplaced === undefined ? null : `the cluster has ${misplaced}\nGive { self, processes, parameters }.`;
}

/** Whether this is what an empty storage gives: `undefined`, `null`, `false`, `""` or `{}`. */
function isEmpty(durable: unknown): boolean {
  if (durable === undefined || durable === null || durable === false || durable === "") return true;
  return durable.constructor === Object && Object.keys(durable).length === 0;
}

/**
 * Whether a process can have stored this value. From another one it would read nothing, and forget its votes.
 *
 * @param first - what it stores at its first start
 */
function isStoredBy<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  first: V["Durable"],
  given: V["Durable"],
): boolean {
  // A process that stores nothing ignores what it gets.
  if (first === null) return true;
  if (typeof first !== "object" || typeof given !== "object") return typeof first === typeof given;
  try {
    return Object.keys(Object(protocol.durable(protocol.init(cluster, given)))).some((key) => key in Object(given));
  } catch {
    return false;
  }
}
