/** Fills in the parameters that a cluster leaves out, and takes `null` for an empty disk. */
import type { PartialCluster, Protocol, ProtocolWithDefaults } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";

/** A reducer that may rely on complete parameters. */
export interface Defaulted<V extends Vocabulary> extends Protocol<V> {
  /** The default parameters; absent if the algorithm has no parameters. */
  readonly defaults?: V["Parameters"];
  /**
   * The `switches` are off if an object of parameters leaves them out, since released programs rely on that. `others`
   * lists the other parameters that these programs know. An object with any further parameter of `defaults` cannot come
   * from such a program, so it gets all defaults.
   */
  readonly notFilled?: {
    readonly switches: readonly (keyof V["Parameters"])[];
    readonly others: readonly (keyof V["Parameters"])[];
  };
}

export function withDefaults<V extends Vocabulary>(definition: Defaulted<V>): ProtocolWithDefaults<V> {
  const { defaults, notFilled: _, ...rest } = definition;
  const bare: Protocol<V> = { ...rest, init: (cluster, durable) => rest.init(cluster, durable ?? undefined) };
  if (defaults === undefined) return bare;
  // A parameter that has a default names no process, unless the definition says so. A host then refuses a name in it.
  const withoutNames = Object.fromEntries(Object.keys(Object(defaults)).map((parameter) => [parameter, []]));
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
  const { name, init, step, leadership, timers, hostRequirements } = protocol;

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
    completeParameters(given) {
      // A wrapper with another name, as in `{ ...raft, name, step }`, may have defaults of its own.
      if (this.name !== name) return given;
      // `init` refuses a misspelt parameter.
      return fill(given) ?? given;
    },
  };
}

function createFilling<V extends Vocabulary>(definition: Defaulted<V>): Filling {
  const defaults = definition.defaults as Values;
  const switches = (definition.notFilled?.switches ?? []) as readonly string[];
  const others = (definition.notFilled?.others ?? []) as readonly string[];
  const added = Object.keys(defaults).filter((key) => !switches.includes(key) && !others.includes(key));
  // The result is filled again at each call, and then has the added parameters. So it must say which switches are off.
  const filled = Object.keys(defaults).filter((key) => added.length > 0 || !switches.includes(key));
  const known = [...new Set([...filled, ...switches])];
  const off = Object.fromEntries(switches.filter((key) => defaults[key] === true).map((key) => [key, false]));
  const findUnknown = (given: Values): string | undefined => Object.keys(given).find((key) => !known.includes(key));
  return {
    fill(given: Values | null | undefined) {
      if (given === undefined || given === null) return defaults;
      if (filled.every((key) => given[key] !== undefined)) return given;
      if (findUnknown(given) !== undefined) return null;
      const hasAdded = added.some((key) => key in given);
      const missing = hasAdded ? defaults : { ...defaults, ...off };
      const values = filled.map((key) => [key, given[key] ?? missing[key]]);
      return { ...given, ...Object.fromEntries(values) };
    },
    findMistake: (given: Values) =>
      `there is no parameter ${findUnknown(given)}\nGive an object with some of: ${known.join(", ")}.`,
  };
}

export function refuse({ name }: { readonly name: string }, what: string): never {
  throw new RangeError(`${name}: ${what}`);
}
