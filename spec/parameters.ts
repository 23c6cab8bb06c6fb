import type { Model } from "./model.ts";
import type { Protocol } from "./protocol.ts";
import { isPlainObject } from "./values.ts";
import type { Vocabulary } from "./vocabulary.ts";

/** The parameters with the defaults of the protocol, if it has any. A model, its claims and a host read only these. */
export function fillParameters<V extends Vocabulary>(protocol: Protocol<V>, given: unknown): V["Parameters"] {
  return protocol.completeParameters === undefined ? given : protocol.completeParameters(given);
}

/**
 * The same for a model. A parameter that is left out has the value in the model, as with `check --set`. That can differ
 * from the default of the protocol, as `transfer` does in the model of `raft-production`.
 */
export function fillFromModel<V extends Vocabulary>(
  { protocol, parameters }: Pick<Model<V>, "protocol" | "parameters">,
  given: unknown,
): V["Parameters"] {
  const filled = fillParameters(protocol, given);
  if (filled === given || !isPlainObject(given) || !isPlainObject(filled) || !isPlainObject(parameters)) return filled;
  const leftOut = Object.keys(filled).filter((key) => given[key] === undefined && parameters[key] !== undefined);
  return { ...filled, ...Object.fromEntries(leftOut.map((key) => [key, parameters[key]])) };
}
