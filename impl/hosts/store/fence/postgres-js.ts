/** The transactions of a fence over postgres.js. */
import type { Database } from "./database.ts";
import { guardTransactions, requireGuarded } from "./postgres-js-3.ts";
import { openPostgresRow } from "./postgres-row.ts";

/** The parts of a client, or of the `sql` of a transaction, that are used. */
export interface Sql {
  unsafe(statement: string): PromiseLike<unknown>;
  begin(options: string, work: (sql: Sql) => Promise<unknown>): Promise<unknown>;
}

export function overPostgresJs(pool: Sql): Database {
  // Version 4 has `stats`, and ends its transactions properly.
  const isVersion3 = !("stats" in pool);
  if (isVersion3) guardTransactions(pool);
  return {
    openRow: (place) => openPostgresRow((statement) => pool.unsafe(statement), place),
    async transact(isolation, body) {
      // postgres.js would take a returned list for a list of statements.
      const work = async (sql: Sql) => ({ value: await body(sql, (statement) => sql.unsafe(statement)) });
      const result = await pool.begin(isolation === undefined ? "" : `isolation level ${isolation}`, work);
      return (result as Awaited<ReturnType<typeof work>>).value;
    },
    adopt: (run) => ({ run: isVersion3 ? requireGuarded(run) : run }),
  };
}
