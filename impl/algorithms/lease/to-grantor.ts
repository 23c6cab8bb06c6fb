import type { Lease, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import { type Effect, send } from "../../../spec/effect.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";

/** A message to the grantor, the only other process that a candidate knows. */
export function toGrantor({ processes }: Cluster<Lease>, message: LeaseMessage): Effect<Lease> {
  return send(processes[0]!, message);
}
