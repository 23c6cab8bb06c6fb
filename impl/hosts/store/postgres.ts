import { randomUUID } from "node:crypto";
import { HostError } from "../portable/error.ts";
import { OwnConnection, ownConnectionOf } from "./own-connection.ts";
import type { Store } from "./store.ts";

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

/** The methods of a `Pool` of the package `pg` that are used. */
export interface PostgresPool {
  /** Runs a statement on any connection. */
  query(query: PostgresQuery): Promise<PostgresAnswer>;
}

/** The properties by which a `Pool` creates its connections. */
interface ConnectionMaker {
  readonly Client?: new (options: object) => Connection;
  readonly options: { readonly password?: unknown };
}

interface Connection extends PostgresPool {
  connect(): Promise<unknown>;
  end(): Promise<void>;
  on(event: "error", listener: () => void): unknown;
}

/** The options for PostgreSQL. */
export interface PostgresOptions {
  /** The table, with its schema if needed: `interregnum_elections` by default. */
  readonly table?: string;
  /** Whether the table is created if it is missing. `true` by default; see {@link postgresTable}. */
  readonly create?: boolean;
  /**
   * Whether elections have a connection of their own, with the settings of the pool: `true` by
   * default.
   *
   * @remarks
   * All elections with the same pool share it. Without it, the leader would lose the lead if all
   * connections of the pool are busy.
   */
  readonly ownConnection?: boolean;
  /** After how many milliseconds without an answer a connection is replaced: 1,000 by default. */
  readonly timeoutMs?: number;
}

/** The statement that creates the table, in case your program has no permission to do so. */
export function postgresTable(table = "interregnum_elections"): string {
  return `create table if not exists ${quoted(table)} (election text primary key, epoch bigint not null, holder text, lease_ms integer not null, version text not null)`;
}

/** A table of PostgreSQL as the store of an election. Many elections share one table. */
export function postgres(pool: PostgresPool, options: PostgresOptions = {}): Store {
  const { table = "interregnum_elections", create = true, ownConnection = true, timeoutMs = 1_000 } = options;
  const name = quoted(table);
  const own = ownConnection ? connectionLike(pool, timeoutMs) : null;
  const ask = async (text: string, ...values: unknown[]): Promise<PostgresAnswer> => {
    const query = { text, values, query_timeout: timeoutMs };
    if (own === null) return pool.query(query);
    try {
      return await own.ask((connection) => connection.query(query));
    } catch (error) {
      // The database accepts no more connections, but the pool may have one.
      if (codeOf(error) === "53300") return pool.query(query);
      throw error;
    }
  };
  const read = async (election: string): ReturnType<Store["read"]> => {
    const { rows } = await ask(`select epoch, holder, lease_ms, version from ${name} where election = $1`, election);
    const [row] = rows as readonly { epoch: string; holder: string | null; lease_ms: number; version: string }[];
    if (row === undefined) return null;
    return { epoch: Number(row.epoch), holder: row.holder, leaseMs: row.lease_ms, version: row.version };
  };
  return {
    async read(election) {
      try {
        return await read(election);
      } catch (error) {
        if (codeOf(error) !== "42P01") throw error;
        if (!create) {
          throw new HostError("store", `the table ${table} does not exist\nCreate it: ${postgresTable(table)}`, {
            cause: error,
          });
        }
        await ask(postgresTable(table)).catch((failure: unknown) => {
          // If two processes create it at the same time, one gets the error that its row, type or table exists.
          if (!["23505", "42710", "42P07"].includes(String(codeOf(failure)))) throw failure;
        });
        return read(election);
      }
    },
    async write(election, { epoch, holder, leaseMs }, over) {
      const version = randomUUID();
      const values = [election, epoch, holder, leaseMs, version];
      try {
        const { rowCount } =
          over === null
            ? await ask(`insert into ${name} values ($1, $2, $3, $4, $5) on conflict do nothing`, ...values)
            : await ask(
                `update ${name} set epoch = $2, holder = $3, lease_ms = $4, version = $5 where election = $1 and version = $6`,
                ...values,
                over,
              );
        return rowCount === 1 ? version : null;
      } catch (error) {
        // If transactions are serializable by default, the slower of two writes ends like this.
        if (codeOf(error) === "40001") return null;
        throw error;
      }
    },
    close: () => own?.close(),
  };
}

/** A connection with the settings of a pool; `null` if the pool does not expose them. */
function connectionLike(
  pool: PostgresPool,
  timeoutMs: number,
): OwnConnection<Pick<Connection, "query" | "end">> | null {
  const { Client, options } = pool as unknown as ConnectionMaker;
  if (Client === undefined) return null;
  const open = async (): Promise<Pick<Connection, "query" | "end">> => {
    // The password is not enumerable in the settings of the pool, so it is copied separately.
    const connection = new Client({ ...options, password: options.password, connectionTimeoutMillis: timeoutMs });
    // The next request notices a failure.
    connection.on("error", () => {});
    await connection.connect();
    // Elections share it, and `pg` 9 takes no statement while another one runs.
    let last: Promise<unknown> = Promise.resolve();
    const query = (next: PostgresQuery): Promise<PostgresAnswer> => {
      const answer = last.then(() => connection.query(next));
      last = answer.catch(() => {});
      return answer;
    };
    return { query, end: () => connection.end() };
  };
  return ownConnectionOf(pool, () => new OwnConnection(open, (connection) => connection.end(), isAnswer));
}

/**
 * Whether an error is a normal answer of the database. Codes of the classes 08, 53 and 57 are about
 * the connection, and class 25 means that this database has become a replica.
 */
function isAnswer(error: unknown): boolean {
  return /^(?!08|25|53|57)[0-9A-Z]{5}$/.test(String(codeOf(error)));
}

function codeOf(error: unknown): unknown {
  return (error as { readonly code?: unknown } | null | undefined)?.code;
}

function quoted(table: string): string {
  return table
    .split(".")
    .map((part) => `"${part.replaceAll('"', '""')}"`)
    .join(".");
}
