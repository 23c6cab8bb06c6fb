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
  const hasDefaults = protocol.completeParameters !== undefined;
  if (!hasDefaults || !isPlainObject(given) || !isPlainObject(filled) || !isPlainObject(parameters)) return filled;
  // A protocol fills in nothing beside a misspelt parameter, so that its `init` can refuse it.
  const isMisspelt = Object.keys(Object(fillParameters(protocol, null))).some((key) => filled[key] === undefined);
  const leftOut = Object.entries(parameters).filter(([key, value]) => given[key] === undefined && value !== undefined);
  return isMisspelt || leftOut.length === 0 ? filled : { ...filled, ...Object.fromEntries(leftOut) };
}
