/** Fills in the parameters that a cluster leaves out, and takes `null` for an empty disk. */
import type { PartialCluster, Protocol, ProtocolWithDefaults } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";

/** A reducer that may rely on complete parameters. */
export interface Defaulted<V extends Vocabulary> extends Protocol<V> {
  /** The default parameters; absent if the algorithm has no parameters. */
  readonly defaults?: V["Parameters"];
  /** The parameters that stay unset if an object leaves them out. Released programs rely on such a switch being off. */
  readonly notFilled?: readonly (keyof V["Parameters"])[];
}

export function withDefaults<V extends Vocabulary>(definition: Defaulted<V>): ProtocolWithDefaults<V> {
  const { defaults, notFilled: _, ...rest } = definition;
  const bare: Protocol<V> = { ...rest, init: (cluster, durable) => rest.init(cluster, durable ?? undefined) };
  if (defaults === undefined) return bare;
  // A parameter that has a default names no process, unless the definition says so. A host then refuses a name in it.
  const withoutNames = Object.fromEntries(Object.keys(Object(defaults)).map((parameter) => [parameter, []]));
  const namesInParameters = { ...withoutNames, ...rest.namesInParameters };
  return supplyDefaults({ ...bare, namesInParameters }, createCompletion(definition));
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
function createCompletion<V extends Vocabulary>(definition: Defaulted<V>): Completion<V> {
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

export function refuse({ name }: { readonly name: string }, what: string): never {
  throw new RangeError(`${name}: ${what}`);
}
