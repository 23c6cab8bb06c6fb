/** Tells the pools of `pg`, postgres.js and `mysql2` apart. */
import { HostError } from "../../portable/error.ts";
import { findCorePool } from "../adapters/mysql/mysql-connection.ts";
import type { Database } from "./database.ts";
import { overMysql2 } from "./mysql2.ts";
import { overPg, type PgPool } from "./pg.ts";
import { overPostgresJs, type Sql } from "./postgres-js.ts";
import type { RowPlace } from "./row.ts";

/**
 * A `Pool` of `pg`, a client of postgres.js, or a pool of `mysql2` with promises or with callbacks. `Client` is what
 * runs the statements of one transaction there.
 */
export type FencePool<Client> =
  | {
      /** Lends a client of `pg`. */
      connect(): Promise<Client>;
      /** Is not called. TypeScript needs both overloads to infer `Client`. */
      connect(callback: never): void;
      readonly totalCount: number;
    }
  | {
      /** Is not called. TypeScript needs both overloads to infer `Client`. */
      begin(work: never): unknown;
      /** Runs a transaction of postgres.js. */
      begin(options: string, work: (sql: Client) => never): unknown;
    }
  | {
      /** Lends a connection of `mysql2`. */
      getConnection(): Promise<Client>;
    }
  | {
      /** Turns a pool of `mysql2` with callbacks into one with promises. */
      promise(): {
        /** Lends a connection. */
        getConnection(): Promise<Client>;
      };
    };

/** @throws HostError `option` if this is no known pool */
export function recognisePool(pool: unknown, place: RowPlace): Database {
  const { isReadOnly } = place;
  const { begin, unsafe, connect, totalCount, promise } = Object(pool) as Readonly<Record<string, unknown>>;
  if (typeof connect === "function" && typeof totalCount === "number") return overPg(pool as PgPool, isReadOnly);
  // The `sql` of a transaction has `savepoint`, and that of a reserved connection has `release`.
  const isPostgresJs = typeof begin === "function" && typeof unsafe === "function";
  if (isPostgresJs && !("savepoint" in Object(pool) || "release" in Object(pool)))
    return overPostgresJs(pool as Sql, isReadOnly);
  if (findCorePool(pool) !== null) return overMysql2(typeof promise === "function" ? promise.call(pool) : pool, place);
  const what = pool instanceof Promise ? "a promise, which must be awaited" : "no pool";
  throw new HostError(
    "option",
    `raiseFence: the first argument is ${what}\nGive a Pool of pg, a client of postgres.js, or a pool of mysql2. For other data, see "Protect your data" in the manual.`,
  );
}
