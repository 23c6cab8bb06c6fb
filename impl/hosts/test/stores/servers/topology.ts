/** How the servers of a store are arranged, and how a client finds them. `topologies.ts` lists all arrangements. */
import type { OpenStore, StoreKind } from "./kind.ts";
import type { Server } from "./servers.ts";

/** The running servers of a topology. */
export interface Deployment {
  readonly servers: readonly Server[];
  /** Kills the servers that a client depends on most, and returns when others can serve in their place. */
  failOver(): Promise<unknown>;
}

export interface TopologyClient extends OpenStore {
  /** Writes something over the user's client. Absent if that client has nothing to learn from a failover. */
  write?(): Promise<unknown>;
}

export interface Topology {
  readonly name: string;
  /** Why it cannot be tested here; `null` if it can. */
  readonly missing: string | null;
  start(): Promise<Deployment>;
  /** Opens a client that is told of as few servers as possible. The ports are in the order of the servers. */
  open(ports: readonly number[]): Promise<TopologyClient>;
}

/** One server, whose only failover is a restart. */
export function describeSingleServer({ name, missing, serve, open }: StoreKind): Topology {
  return {
    name,
    missing,
    async start() {
      const server = await serve!();
      return { servers: [server], failOver: () => server.kill().then(server.start) };
    },
    open: ([port]) => open(port!, ""),
  };
}
