/** Stands between a user's host and each of our reducers, and their copies: it checks the input of `init`, and fills in defaults. */
import type { Protocol, ProtocolWithDefaults } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";
import { findClusterMistake, type ListUse } from "./check-cluster.ts";
import { checkStored } from "./check-stored.ts";
import { type Defaulted, refuse, withDefaults } from "./defaults.ts";

/** A reducer that may rely on a right and complete cluster, and what that means for it. */
export interface AlgorithmDefinition<V extends Vocabulary> extends Defaulted<V> {
  /** What the reducer reads from the list of processes. `init` refuses a list with which that cannot work. */
  readonly usesList: readonly ListUse[];
}

/**
 * Makes a protocol that fills in its default parameters, and checks its cluster and its stored state.
 *
 * @remarks
 * Its `init` throws a RangeError that says what to change.
 *
 * @example
 * ```ts
 * import { defineAlgorithm } from "interregnum/define";
 *
 * const appointed = defineAlgorithm({
 *   name: "appointed",
 *   init: ({ parameters }) => parameters,
 *   step: (_cluster, state) => [state],
 *   durable: () => null,
 *   leadership: () => ({ leader: 1 }),
 *   timers: () => ({}),
 *   usesList: ["places"],
 *   defaults: { greeting: "hello" },
 * });
 * appointed.init({ self: 1, processes: [1, 2] }); // { greeting: "hello" }
 * ```
 */
export function defineAlgorithm<V extends Vocabulary>(definition: AlgorithmDefinition<V>): ProtocolWithDefaults<V> {
  const { usesList, ...bare } = definition;
  // The build does not check types, so it would fail below without naming the field.
  if (usesList === undefined) throw new TypeError(`${bare.name} needs the field usesList: see the type ListUse`);
  const protocol: Protocol<V> = withDefaults(bare);

  function init(cluster: Cluster<V>, durable?: V["Durable"]): V["State"] {
    const mistake = findClusterMistake(cluster, usesList) ?? findMisplaced(cluster, bare.defaults);
    if (mistake !== null) refuse(protocol, mistake);
    const first = initFirst(protocol, cluster, bare.defaults);
    if (durable === undefined || durable === null) return first;
    const stored = protocol.durable(first);
    if (isEmpty(durable, stored)) return first;
    checkStored(protocol, cluster, stored, durable);
    return protocol.init(cluster, durable);
  }
  const mayHaveTextAsSelf = usesList.every((use) => use === "numbers");
  return { ...protocol, init, ...(mayHaveTextAsSelf && { step: readSenderAsNumber(protocol.step) }) };
}

/**
 * The state at a first start. A parameter of the wrong kind is refused only after the reducer has failed, since the
 * default does not show which kinds a reducer can read.
 */
function initFirst<V extends Vocabulary>(protocol: Protocol<V>, cluster: Cluster<V>, defaults: unknown): V["State"] {
  try {
    return protocol.init(cluster);
  } catch (error) {
    const mistake = error instanceof TypeError ? findWrongKind(cluster.parameters, defaults) : null;
    if (mistake === null) throw error;
    throw new RangeError(`${protocol.name}: ${mistake}`, { cause: error });
  }
}

/** Names a parameter that is `null`, a `Set` or a `Map` although its default is not, and the remedy. */
function findWrongKind(parameters: unknown, defaults: unknown): string | null {
  for (const [key, usual] of Object.entries(Object(defaults))) {
    const given: unknown = Object(parameters)[key];
    const what = `init failed, and parameters.${key} is`;
    if (given === null && usual !== null) return `${what} null\nLeave it out to get its default.`;
    if (given instanceof Set && !(usual instanceof Set)) return `${what} a Set\nGive an array, such as [...set].`;
    if (given instanceof Map && !(usual instanceof Map)) {
      return `${what} a Map\nGive a plain object, such as Object.fromEntries(map).`;
    }
  }
  return null;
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

/**
 * Whether this is what an empty storage gives: `false`, `""` or `{}`. A changed copy may store such a value itself.
 *
 * @param first - what the process stores at its first start
 */
function isEmpty(given: unknown, first: unknown): boolean {
  if (typeof given === "boolean" || typeof given === "string") return !given && typeof first !== typeof given;
  return isEmptyObject(given) && !isEmptyObject(first);
}

function isEmptyObject(value: unknown): boolean {
  return typeof value === "object" && value?.constructor === Object && Object.keys(value).length === 0;
}
