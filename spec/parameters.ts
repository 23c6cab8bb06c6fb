import type { Protocol } from "./protocol.ts";
import type { Vocabulary } from "./vocabulary.ts";

/** The parameters with the defaults of the protocol, if it has any. A model, its claims and a host read only these. */
export function fillParameters<V extends Vocabulary>(protocol: Protocol<V>, given: unknown): V["Parameters"] {
  return protocol.completeParameters === undefined ? given : protocol.completeParameters(given);
}
