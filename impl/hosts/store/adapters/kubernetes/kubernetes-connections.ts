/**
 * Keeps connections open. `@kubernetes/client-node` makes a new agent (version 1) or dispatcher (version 2) for each
 * request, so each renewal would cost the API server a TLS handshake.
 */
import { Agent as PlainAgent } from "node:http";
import { Agent as SecureAgent } from "node:https";

/** The parts of a `RequestContext` that choose its connection. */
export interface Route {
  getAgent?(): object | undefined;
  setAgent?(agent: object): void;
  getDispatcher?(): object | undefined;
  setDispatcher?(dispatcher: object): void;
}

/** An idle connection is closed after this time, before a load balancer does it. It keeps no process alive. */
const idleMs = 30_000;

/** The agent or dispatcher of each client. It holds the certificates that the client had when it was made. */
const kept = new WeakMap<object, object>();

/** Lets a request use the connections of the client's earlier requests. */
export function reuseConnections(api: object, route: Route): void {
  const pool = kept.get(api) ?? route.getDispatcher?.() ?? copyAgent(route.getAgent?.());
  if (pool === undefined) return;
  kept.set(api, pool);
  if (pool instanceof PlainAgent) route.setAgent?.(pool);
  else route.setDispatcher?.(pool);
}

/** Lets the next request open a new connection, with the present certificates. The old ones close when they are idle. */
export function forgetConnections(api: object): void {
  const pool = kept.get(api);
  kept.delete(api);
  if (pool instanceof PlainAgent) pool.maxFreeSockets = 0;
}

/** `undefined` for an agent that keeps its connections itself, or that cannot be copied, such as one for a proxy. */
function copyAgent(agent: object | undefined): PlainAgent | undefined {
  const Agent = [PlainAgent, SecureAgent].find((kind) => agent?.constructor === kind);
  const { keepAlive, options } = Object(agent);
  if (Agent === undefined || keepAlive) return undefined;
  return new Agent({ ...options, keepAlive: true, timeout: idleMs });
}
