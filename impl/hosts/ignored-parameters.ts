/**
 * Finds parameters that an algorithm would ignore or misread, for every host that takes parameters. It relies on the
 * protocol's `namesInParameters` and defaults. Each result is what is wrong, a line break, and the remedy; or `null`.
 */
import { fillParameters } from "../../spec/parameters.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { findMeant } from "../../spec/spelling.ts";
import { isPlainObject } from "../../spec/values.ts";
import type { Cluster } from "../../spec/vocabulary.ts";
import { isCollection, listMentions, type Mention } from "./parameter-names.ts";

/** A parameter that neither the protocol nor its model has. Only a protocol with defaults says which it has. */
export function findUnknownParameter(
  { protocol, parameters }: { readonly protocol: Protocol; readonly parameters?: unknown },
  given: unknown,
): string | null {
  const defaults = fillParameters(protocol, null);
  if (!isPlainObject(defaults) || !isPlainObject(given)) return null;
  const known = Object.keys({ ...defaults, ...Object(parameters), ...protocol.namesInParameters });
  const unknown = Object.keys(given).find((name) => !known.includes(name));
  if (unknown === undefined) return null;
  const meant = findMeant(unknown, known);
  const hint = meant === undefined ? `The parameters are ${known.join(", ")}.` : `Did you mean ${meant}?`;
  const otherwise = `If your own code reads it, add ${unknown}: [] to the protocol's namesInParameters.`;
  return `there is no parameter ${unknown} in ${protocol.name}\n${hint} ${otherwise}`;
}

/**
 * A value that the algorithm would ignore or misread. Call it after `init` has accepted the cluster.
 *
 * @param given - the parameters as the program wrote them
 */
export function findIgnoredValue(protocol: Protocol, cluster: Cluster, given: unknown): string | null {
  const [mistake = null] = [
    ...listCollections(protocol, given),
    ...listStrangers(protocol, cluster),
    ...listMisread(protocol, cluster),
  ];
  return mistake;
}

/** A reducer that reads `priority[self]` finds nothing in a `Map`. */
function listCollections({ name, namesInParameters }: Protocol, given: unknown): readonly string[] {
  if (namesInParameters === undefined) return [];
  const naming = Object.entries(namesInParameters).filter(([, places]) =>
    [places].flat().some((one) => one !== "text"),
  );
  const parts = [["parameters", given], ...naming.map(([key]) => [`parameters.${key}`, Object(given)[key]])];
  const remedy = "Give a plain object or an array, such as Object.fromEntries(map) or [...set].";
  return parts
    .filter(([, value]) => isCollection(value))
    .map(([path]) => `${path} is a Map or a Set, which ${name} does not read\n${remedy}`);
}

function listStrangers(protocol: Protocol, cluster: Cluster): readonly string[] {
  const remedy = `Give one of ${JSON.stringify(cluster.processes)}.`;
  return listMentions(protocol, cluster.parameters)
    .filter((mention) => findProcess(cluster, mention) === undefined)
    .map(
      ({ parameter, name }) => `parameters.${parameter} names ${JSON.stringify(name)}, which is no process\n${remedy}`,
    );
}

function findProcess({ processes }: Cluster, { name, isKey }: Mention): Cluster["self"] | undefined {
  return processes.find((process) => (isKey ? String(process) : process) === name);
}

/** Values by process that leave a number out of the first durable state, as `log: { 1: 5 }` does with Raft's term. */
function listMisread(protocol: Protocol, cluster: Cluster): readonly string[] {
  const defaults = fillParameters(protocol, null);
  if (defaults === null) return [];
  const given = Object(cluster.parameters);
  return listMentions(protocol, given).flatMap((mention) => {
    const { parameter, name, isKey } = mention;
    const self = findProcess(cluster, mention);
    if (!isKey || self === undefined) return [];
    const store = (parameters: unknown): unknown => protocol.durable(protocol.init({ ...cluster, self, parameters }));
    try {
      const lost = findLostNumber(store({ ...given, [parameter]: Object(defaults)[parameter] }), store(given), "state");
      if (lost === undefined) return [];
      const what = `parameters.${parameter} has ${JSON.stringify(given[parameter][name])} for process ${name}, from which ${protocol.name} gets no ${lost}`;
      return [`${what}\nGive a value of the type that ${parameter} has in the algorithm's parameters.`];
    } catch {
      // The default may not fit the other parameters. If the given value throws, its process reports that itself.
      return [];
    }
  });
}

/** The name of a field that is a number in `usual`, and is missing or no number in `value`. */
function findLostNumber(usual: unknown, value: unknown, name: string): string | undefined {
  if (value === null) return undefined;
  if (typeof usual === "number") return typeof value === "number" && !Number.isNaN(value) ? undefined : name;
  if (typeof usual !== "object" || usual === null) return undefined;
  const lost = Object.entries(usual).map(([key, each]) => findLostNumber(each, Object(value)[key], key));
  return lost.find((key) => key !== undefined);
}
