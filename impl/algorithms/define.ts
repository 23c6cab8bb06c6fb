/** Stands between a user's host and each of our reducers: it checks the input of `init`, and fills in defaults. */
import type { PartialCluster, Protocol, ProtocolWithDefaults } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";
import { findClusterMistake, type ListUse } from "./check-cluster.ts";

/** A reducer that may rely on a right and complete cluster, and what that means for it. */
interface Definition<V extends Vocabulary> extends Protocol<V> {
  readonly usesList: readonly ListUse[];
  /** The default parameters; absent if the algorithm has no parameters. */
  readonly defaults?: V["Parameters"];
  /** The parameters that stay unset if an object leaves them out. Released programs rely on such a switch being off. */
  readonly notFilled?: readonly (keyof V["Parameters"])[];
}

/** The protocol that is exported and explored. Its `init` throws a RangeError that says what to change. */
export function defineAlgorithm<V extends Vocabulary>(definition: Definition<V>): ProtocolWithDefaults<V> {
  const { usesList, defaults, notFilled: _, ...bare } = definition;
  const protocol = defaults === undefined ? bare : supplyDefaults(bare, createCompletion(definition));

  function init(cluster: Cluster<V>, durable?: V["Durable"]): V["State"] {
    const mistake = findClusterMistake(cluster, usesList);
    if (mistake !== null) refuse(protocol, mistake);
    if (isEmpty(durable)) return protocol.init(cluster);
    // A process that stores nothing ignores what it gets.
    if (isUnread(durable) && protocol.durable(protocol.init(cluster)) !== null) {
      const remedy = "Give the value that durable() has returned: await it, and parse it with JSON.parse.";
      refuse(protocol, `the stored state is still a text, a buffer or a promise\n${remedy}`);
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

type Completion<V extends Vocabulary> = (cluster: PartialCluster<V>) => Cluster<V>;

function supplyDefaults<V extends Vocabulary>(protocol: Protocol<V>, complete: Completion<V>): Protocol<V> {
  const { init, step, leadership, timers, hostRequirements } = protocol;
  return {
    ...protocol,
    init: (cluster, durable) => init(complete(cluster), durable),
    step: (cluster, state, event) => step(complete(cluster), state, event),
    leadership: (cluster, state) => leadership(complete(cluster), state),
    timers: (cluster) => timers(complete(cluster)),
    ...(hostRequirements && { hostRequirements: (cluster) => hostRequirements(complete(cluster)) }),
  };
}

/** A complete cluster is returned as it is, so that a step allocates nothing for it. */
function createCompletion<V extends Vocabulary>(definition: Definition<V>): Completion<V> {
  const defaults = definition.defaults as Readonly<Record<string, unknown>>;
  const notFilled = (definition.notFilled ?? []) as readonly string[];
  const filled = Object.keys(defaults).filter((key) => !notFilled.includes(key));
  const known = [...filled, ...notFilled];
  return (cluster) => {
    // Programs call `timers()` without a cluster where the timers are fixed.
    const given = cluster?.parameters as typeof defaults | null | undefined;
    if (given === undefined || given === null) return { ...cluster, parameters: defaults };
    if (filled.every((key) => given[key] !== undefined)) return cluster as Cluster<V>;
    // A default must not take the place of a misspelt parameter.
    const unknown = Object.keys(given).find((key) => !known.includes(key));
    if (unknown !== undefined) {
      refuse(definition, `there is no parameter ${unknown}\nGive an object with some of: ${known.join(", ")}.`);
    }
    const values = filled.map((key) => [key, given[key] ?? defaults[key]]);
    return { ...cluster, parameters: { ...given, ...Object.fromEntries(values) } };
  };
}

/** Whether this is what an empty storage gives: `undefined`, `null`, `false`, `""` or `{}`. */
function isEmpty(durable: unknown): boolean {
  if (durable === undefined || durable === null || durable === false || durable === "") return true;
  return durable.constructor === Object && Object.keys(durable).length === 0;
}

function isUnread(durable: unknown): boolean {
  return typeof durable === "string" || ArrayBuffer.isView(durable) || typeof Object(durable).then === "function";
}

function refuse({ name }: { readonly name: string }, what: string): never {
  throw new RangeError(`${name}: ${what}`);
}
