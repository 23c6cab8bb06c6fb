/**
 * How the fence begins and ends its own transactions in MySQL and MariaDB.
 *
 * A transaction of XA would let the server refuse each commit, but the fence uses none. XA also refuses the rollback of a
 * procedure, whose handler can swallow that error, so that half of its work commits. Galera has no XA, and MySQL 9.6
 * refuses temporary tables in it.
 */
import type { Borders } from "./lent-client.ts";
import type { RowPlace, Run } from "./row.ts";
import type { Effect } from "./statements.ts";

/** The effects that the work may have. */
export function listHarmless({ allowsCalls }: RowPlace): readonly Effect[] {
  return allowsCalls ? ["none", "call"] : ["none"];
}

export function createBorders(run: Run, isolation: string | undefined, place: RowPlace): Borders {
  return {
    dialect: "mysql",
    harmless: listHarmless(place),
    async begin() {
      if (isolation !== undefined) await run(`set transaction isolation level ${isolation}`);
      await run(place.isReadOnly ? "start transaction read write" : "start transaction");
    },
    commit: () => run("commit"),
    rollBack: () => run("rollback"),
  };
}
