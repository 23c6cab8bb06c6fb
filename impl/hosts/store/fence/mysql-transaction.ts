/**
 * How the fence begins and ends its own transactions in MySQL and MariaDB.
 *
 * In a transaction of XA, the server refuses each statement that would commit, also inside a procedure. It is committed
 * in one phase, so it is never left prepared. Only a single server of MariaDB gets one. Galera has no XA. MySQL 9.6
 * refuses temporary tables in it, unless a privileged user changes `xa_detach_on_prepare`, and a replica with a filter
 * reports an error for each such transaction.
 */
import { randomUUID } from "node:crypto";
import type { Borders } from "./lent-client.ts";
import type { RowPlace, Run } from "./row.ts";
import type { Effect } from "./statements.ts";

/** The effects that pass where the server refuses nothing. */
export function listHarmless({ allowsCalls }: RowPlace): readonly Effect[] {
  return allowsCalls ? ["none", "call"] : ["none"];
}

export function createPlainBorders(run: Run, isolation: string | undefined, place: RowPlace): Borders {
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

export function createXaBorders(run: Run, isolation: string | undefined, place: RowPlace): Borders {
  const id = `'interregnum-${randomUUID()}'`;
  const level = isolation === undefined ? [] : [`isolation level ${isolation}`];
  const modes = [...level, ...(place.isReadOnly ? ["read write"] : [])];
  return {
    dialect: "mysql",
    harmless: ["none", "implicit", "call"],
    // The server would refuse a plain rollback too.
    insteadOfRollback: "do 0",
    async begin() {
      if (modes.length > 0) await run(`set transaction ${modes.join(", ")}`);
      await run(`xa start ${id}`);
    },
    async commit() {
      await run(`xa end ${id}`);
      await run(`xa commit ${id} one phase`);
    },
    async rollBack() {
      // This fails after a deadlock, and if the commit has sent it already.
      await run(`xa end ${id}`).then(undefined, () => {});
      await run(`xa rollback ${id}`);
    },
  };
}
