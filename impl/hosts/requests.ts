/** What a request would do to a leader. The reducer is pure, so a host can try a request before it passes it on. */
import type { Protocol } from "../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../spec/vocabulary.ts";

/** How long a transfer may take. The default algorithm gives it up after that. */
export const transferTicks = 3;

/** A leader, as its algorithm sees it. */
export interface Leading {
  readonly protocol: Protocol;
  readonly cluster: Cluster;
  readonly state: unknown;
}

/** The process that a request `{ type: "transfer", to }` names; undefined for any other request. */
export function findHeir(request: unknown): ProcessId | undefined {
  const { type, to } = Object(request) as { readonly type?: unknown; readonly to?: ProcessId };
  return type === "transfer" ? to : undefined;
}

/** Whether the leader would step down at this request, or would begin a transfer. It ignores one to a learner. */
export function givesUpLead({ protocol, cluster, state }: Leading, request: unknown): boolean {
  const [after, ...effects] = protocol.step(cluster, state, { type: "request", request });
  if (protocol.leadership(cluster, after).leader !== cluster.self) return true;
  return findHeir(request) !== undefined && effects.length > 0;
}
