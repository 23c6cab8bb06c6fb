import { HostError } from "../../../portable/error.ts";
import { checkClient, codeOf, readAdapterOptions } from "../../adapter.ts";
import { OwnConnection, onAbort } from "../../own-connection.ts";
import type { Store } from "../../store.ts";
import { findConnector, hasEnded, hasPasswordFunction, isUsableClient, listSecrets } from "./postgres-connection.ts";
import type { News } from "./postgres-news.ts";
import { createPostgresStore, type PostgresLink, type PostgresTableOptions, tableKinds } from "./postgres-sql.ts";

/** A statement in the format of the package `pg`. */
export interface PostgresQuery {
  readonly text: string;
  readonly values?: unknown[];
  readonly query_timeout?: number;
}

/** The answer of the database to a statement. */
export interface PostgresAnswer {
  readonly rows: readonly unknown[];
  readonly rowCount: number | null;
}

/** The methods of a `Pool` or `Client` of the package `pg` that are used. */
export interface PostgresPool {
  /** Runs a statement on any connection. */
  query(query: PostgresQuery): Promise<PostgresAnswer>;
}

/** The options for PostgreSQL. */
export interface PostgresOptions extends PostgresTableOptions {
  /**
   * Whether elections have their own connection, with the pool's settings and hooks, and thus its schema and role. With
   * `false` they use the pool, so set its `connectionTimeoutMillis`. A busy pool can then cost the lead.
   *
   * @remarks
   * All elections with the same pool share that connection.
   * @defaultValue `true`
   */
  readonly ownConnection?: boolean;
}

const kinds = { ...tableKinds, ownConnection: "boolean" } as const;

/** Functions of clients whose `query` takes other arguments: mysql2, Sequelize, TypeORM and PGlite. */
const foreignFunctions = ["escapeId", "getDialect", "createQueryRunner", "execProtocol"];

/**
 * A table of PostgreSQL as the store of an election. Many elections share one table.
 *
 * @remarks
 * All elections of a pool share one connection beside it. If the server has no free connection, they use the pool,
 * with a warning. A statement that is given up is cancelled in the server, also if it waits for a lock or a standby.
 * The next connection ends a backend that a broken network has left behind.
 *
 * With a `Pool`, that connection has its settings. `onConnect`, `verify` and the listeners of `connect` and `acquire`
 * run on it once. With a `Client`, it has the connection parameters, and the `search_path` and role of the first
 * request. If the client is in a transaction then and has changed them, requests fail until that ends. A custom
 * `stream` is not copied: use a pool then. Nor is a function for the password, if the client has logged in before you
 * call this function. Once the password is refused, the client itself is used, with a warning.
 *
 * Any other object with `query` is used directly: keep it out of transactions. So is a `Client` with `ownConnection:
 * false`. Its requests fail during a transaction, if your version of `pg` has `getTransactionStatus`.
 *
 * @throws HostError `option` if the pool or an option is wrong
 */
export function postgres(pool: PostgresPool, options: PostgresOptions = {}): Store {
  const remedy = "Give a Pool of the package pg. If your library has no such pool, create one for the elections.";
  checkClient("postgres", pool, ["query"], remedy);
  if (foreignFunctions.some((name) => typeof Reflect.get(pool, name) === "function")) {
    throw new HostError("option", `postgres: the client belongs to another package\n${remedy}`);
  }
  const { ownConnection = true, ...others } = readAdapterOptions("postgres", options, kinds);
  const makeLink = (marker: string, news: News): PostgresLink =>
    (ownConnection ? linkBeside(pool, marker, others.timeoutMs, news) : null) ?? linkThrough(pool);
  return createPostgresStore(pool, makeLink, others, `own: ${ownConnection}`);
}

/** Sends statements through the pool or client itself. */
function linkThrough(pool: PostgresPool): PostgresLink {
  const checkIdle = (): void => {
    const status = (pool as { getTransactionStatus?(): string | null }).getTransactionStatus?.();
    if (status !== "T" && status !== "E") return;
    throw new HostError(
      "store",
      "the client of PostgreSQL is in a transaction, whose rollback would undo the election\nGive a Pool, or leave out ownConnection: false.",
    );
  };
  return {
    secrets: listSecrets(pool),
    async run(text, values, _signal, limitMs) {
      checkIdle();
      const { rows } = await pool.query({ text, values, query_timeout: limitMs });
      checkIdle();
      return rows;
    },
  };
}

/** Sends statements over a connection with the settings of the pool; `null` if it does not expose them. */
function linkBeside(
  pool: PostgresPool,
  marker: string,
  timeoutMs: number | undefined,
  news: News,
): PostgresLink | null {
  const connector = findConnector(pool, marker, news);
  if (connector === null) return null;
  const [own, through] = [new OwnConnection(connector, timeoutMs), linkThrough(pool)];
  /** Whether the database accepts no more connections. The pool may still have one. */
  let isFull = false;
  /** Whether the password with which a client has logged in is no longer valid, as a token after its time. */
  let hasExpired = false;
  const fallBack = (error: unknown): true => {
    if (codeOf(error) === "53300") {
      news.warn(
        "PostgreSQL has no free connection for elections, so they use your pool, and a busy pool can cost the lead\nClose other connections, or raise max_connections.",
      );
      return true;
    }
    if (!/^28/.test(codeOf(error)) || !isUsableClient(pool) || hasPasswordFunction(pool)) throw error;
    hasExpired = true;
    news.warn(
      "PostgreSQL refuses another login with the user and password of the client, so elections use the client itself, and fail during its transactions\nGive a Pool: a Client forgets a function for its password at its login.",
    );
    return true;
  };
  return {
    secrets: listSecrets(pool),
    async connect() {
      isFull = hasExpired || (await own.connect().then(() => false, fallBack));
    },
    reconnect: async (signal) => isFull || own.reconnect(signal),
    hasEnded: () => hasEnded(pool),
    endsStatements: () => !isFull,
    run: async (text, values, signal, limitMs) =>
      isFull
        ? through.run(text, values, signal, limitMs)
        : (await own.ask((connection) => connection.query({ text, values }), signal)).rows,
    close: () => own.close(),
    async openBeside(signal) {
      const other = findConnector(pool, marker)!;
      const client = await other.open(signal, () => {}, null);
      onAbort(signal, () => other.end(client, false));
      return async (text, values) => (await client.query({ text, values })).rows;
    },
  };
}
