/** Fills in the parameters that a cluster leaves out, and takes `null` for an empty disk. */
import type { PartialCluster, Protocol, ProtocolWithDefaults } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";

/** A reducer that may rely on complete parameters. */
export interface Defaulted<V extends Vocabulary> extends Protocol<V> {
  /** The default parameters; absent if the algorithm has no parameters. */
  readonly defaults?: V["Parameters"];
  /** The parameters that have no default, and may be absent. Any other name counts as a misspelling. */
  readonly optionalParameters?: readonly (keyof V["Parameters"])[];
}

export function withDefaults<V extends Vocabulary>(definition: Defaulted<V>): ProtocolWithDefaults<V> {
  const { defaults, optionalParameters = [], ...rest } = definition;
  const bare: Protocol<V> = { ...rest, init: (cluster, durable) => rest.init(cluster, durable ?? undefined) };
  if (defaults === undefined) return bare;
  // A parameter names no process, unless the definition says so. A host then refuses a name in it.
  const known = [...Object.keys(Object(defaults)), ...optionalParameters];
  const withoutNames = Object.fromEntries(known.map((parameter) => [parameter, []]));
  const namesInParameters = { ...withoutNames, ...rest.namesInParameters };
  return supplyDefaults({ ...bare, namesInParameters }, createFilling(definition));
}

type Values = Readonly<Record<string, unknown>>;

/** What a protocol does with the parameters that it gets. */
interface Filling {
  /** Returns `null` if a default would take the place of a misspelt parameter. */
  fill(given: unknown): Values | null;
  /** Names that parameter, and the remedy. */
  findMistake(given: unknown): string;
}

function supplyDefaults<V extends Vocabulary>(protocol: Protocol<V>, { fill, findMistake }: Filling): Protocol<V> {
  const { init, step, leadership, timers, hostRequirements } = protocol;

  /** A complete cluster is returned as it is, so that a step allocates nothing for it. */
  function complete(cluster: PartialCluster<V>): Cluster<V> {
    // Programs call `timers()` without a cluster where the timers are fixed.
    const given = cluster?.parameters;
    const parameters = fill(given) ?? refuse(protocol, findMistake(given));
    return parameters === given ? (cluster as Cluster<V>) : { ...cluster, parameters };
  }

  return {
    ...protocol,
    init: (cluster, durable) => init(complete(cluster), durable),
    step: (cluster, state, event) => step(complete(cluster), state, event),
    leadership: (cluster, state) => leadership(complete(cluster), state),
    timers: (cluster) => timers(complete(cluster)),
    ...(hostRequirements && { hostRequirements: (cluster) => hostRequirements(complete(cluster)) }),
    // `init` refuses a misspelt parameter.
    completeParameters: (given) => fill(given) ?? given,
  };
}

function createFilling<V extends Vocabulary>(definition: Defaulted<V>): Filling {
  const defaults = definition.defaults as Values;
  const filled = Object.keys(defaults);
  const known = [...filled, ...((definition.optionalParameters ?? []) as readonly string[])];
  const findUnknown = (given: Values): string | undefined => Object.keys(given).find((key) => !known.includes(key));
  return {
    fill(given: Values | null | undefined) {
      if (given === undefined || given === null) return defaults;
      if (filled.every((key) => given[key] !== undefined)) return given;
      if (findUnknown(given) !== undefined) return null;
      const values = filled.map((key) => [key, given[key] ?? defaults[key]]);
      return { ...given, ...Object.fromEntries(values) };
    },
    findMistake: (given: Values) =>
      `there is no parameter ${findUnknown(given)}\nGive an object with some of: ${known.join(", ")}.`,
  };
}

export function refuse({ name }: { readonly name: string }, what: string): never {
  throw new RangeError(`${name}: ${what}`);
}
