/** The pools that `raiseFence` takes, behind one interface for tests. */
import type { FencePool, Isolation } from "../../../store/index.ts";
import { client } from "../servers/kind.ts";
import { openPool } from "../servers/kinds/postgres.ts";

/** A pool, or the client of one of its transactions. */
export type Client = object;

type Rows = readonly Readonly<Record<string, unknown>>[];

export interface Settings {
  readonly user?: string;
  /** The most connections. */
  readonly size?: number;
  /** The default level of its connections. */
  readonly isolation?: Isolation;
  /** Whether its connections are read-only by default. */
  readonly isReadOnly?: boolean;
  /** Further options for a pool of `pg` or `mysql2`. */
  readonly more?: object;
}

/** One client package. */
export interface Driver {
  readonly name: string;
  open(port: number, settings?: Settings): Promise<FencePool<Client> & { end(): unknown }>;
  ask(client: Client, statement: string): Promise<Rows>;
}

export const pg: Driver = {
  name: "pg",
  async open(port, { user = "postgres", size = 4, isReadOnly, isolation, more } = {}) {
    const level = isolation && `-c default_transaction_isolation=${isolation.replace(" ", "\\ ")}`;
    const options = isReadOnly ? "-c default_transaction_read_only=on" : level;
    return (await openPool(port, { user, max: size, options, ...more })) as never;
  },
  ask: async (client, statement) => (await Object(client).query(statement)).rows,
};

export function postgresJs(name: "postgres" | "postgres-3"): Driver {
  return {
    name,
    async open(port, { user = "postgres", size = 4, isReadOnly, isolation } = {}) {
      const { default: create } = await client<{ default(options: object): never }>(name);
      const level = isolation && { default_transaction_isolation: isolation };
      const connection = isReadOnly ? { default_transaction_read_only: true } : level;
      return create({ host: "127.0.0.1", port, user, database: "postgres", max: size, connection, onnotice: () => {} });
    },
    ask: async (client, statement) => Object(client).unsafe(statement),
  };
}

export function mysql2(name: "mysql2" | "mysql2/promise"): Driver {
  return {
    name,
    async open(port, { user = "root", size = 4, isReadOnly, isolation, more } = {}) {
      const { createPool } = await client<{ createPool(options: object): never }>(name);
      const pool = createPool({ host: "127.0.0.1", port, user, database: "test", connectionLimit: size, ...more });
      const setMode = `set local transaction ${isReadOnly ? "read only" : `isolation level ${isolation}`}`;
      if (isReadOnly || isolation) Object(pool).on("connection", (each: object) => Object(each).query(setMode));
      return pool;
    },
    async ask(client, statement) {
      const withPromises = Object(client).promise?.() ?? client;
      return (await withPromises.query(statement))[0];
    },
  };
}
