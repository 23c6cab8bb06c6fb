/** The transactions of a fence over a pool of `mysql2`. */

import type { EventEmitter } from "node:events";
import { HostError } from "../../portable/error.ts";
import { createConnector, findCorePool, query } from "../adapters/mysql/mysql-connection.ts";
import { type Database, warnOfLeftOpen } from "./database.ts";
import { type Connection, transactOn } from "./lent-client.ts";
import { isOfOldPrimary } from "./mysql-errors.ts";
import { type Lend, openMysqlRow, rollback } from "./mysql-row.ts";
import { createBorders, listHarmless } from "./mysql-transaction.ts";
import type { RowPlace } from "./row.ts";
import { lendSpare, spareMarker } from "./spare.ts";
import { limitStatements } from "./time-limit.ts";
import { adoptWatched, type Driver } from "./watched-pool.ts";

export interface Mysql2Pool {
  /** The pool with callbacks behind this one. */
  readonly pool: EventEmitter;
  getConnection(): Promise<Lent>;
}

/** A connection with promises that a pool has lent. */
type Lent = Connection & { release(): void; readonly connection: CoreConnection };

/** The connection with callbacks behind one with promises. */
interface CoreConnection {
  readonly stream: { destroy(error: Error): void };
  on(event: "error", listener: () => void): unknown;
  destroy(): void;
}

const afterFailure =
  "the fence has closed this connection after a failed transaction\nSee the error of that transaction.";
const byWork = "the work has closed this connection with destroy()\nIts transaction is rolled back.";

/** `destroy` alone waits for the server, and never settles a statement that gets no answer. An error of the socket does. */
function close(connection: CoreConnection, message = afterFailure): void {
  connection.on("error", () => {});
  connection.destroy();
  connection.stream.destroy(new HostError("transaction", message));
}

/** The connections that must not stay in their pool. */
const retired = new WeakSet<object>();

const driver: Driver = {
  dialect: "mysql",
  senders: ["query", "execute", "prepare"],
  listConnections: (pool) => Object(pool)._allConnections?.toArray?.(),
  releaser: "releaseConnection",
  isRetired: (connection) => retired.has(connection),
  // A connection that has ended comes here too, without its pool.
  discard: (release, [connection]) =>
    Object(connection)._pool ? close(connection as CoreConnection) : release(connection),
  autocommit: {
    off: "set @interregnum_protect = @@local.autocommit, local autocommit = 0",
    restore: "set local autocommit = @interregnum_protect",
  },
};

function closeIfRetired(connection: CoreConnection): void {
  if (retired.has(connection)) close(connection);
}

/**
 * Closes the idle connections now, and the others when they come back. Connections mostly fall silent together, and stay
 * with the old primary together. The pool would keep them, and each would cost the time limit, or an attempt of a job.
 */
function retireConnections(pool: EventEmitter): void {
  for (const connection of driver.listConnections(pool) ?? []) retired.add(connection);
  for (const connection of Object(pool)._freeConnections?.toArray?.() ?? []) close(connection);
  if (!pool.listeners("release").includes(closeIfRetired)) pool.on("release", closeIfRetired);
}

/** A busy pool passes a connection straight to the next in its queue, without the event `release`. */
async function takeConnection(pool: Mysql2Pool): Promise<Lent> {
  for (;;) {
    const lent = await pool.getConnection();
    if (!retired.has(lent.connection)) return lent;
    close(lent.connection);
  }
}

function isFull(pool: object): boolean {
  const { config, _allConnections: all, _freeConnections: idle } = Object(pool);
  // The limit 0 means that there is none.
  return config.connectionLimit > 0 && all?.length >= config.connectionLimit && idle?.length === 0;
}

/** The first in the queue changes when a connection is passed on. A pool without a queue has the time of each release. */
function listLoans(pool: object): readonly unknown[] {
  const releaseTimes = driver.listConnections(pool)?.map((connection) => Object(connection).lastActiveTime) ?? [];
  return [Object(pool)._connectionQueue?.get?.(0), ...releaseTimes];
}

/** Reads the flag `SERVER_STATUS_IN_TRANS` in the answer to a statement without rows. */
function isInTransaction(answer: unknown): boolean {
  const [header] = answer as readonly [{ readonly serverStatus: number }];
  return (header.serverStatus & 1) !== 0;
}

export function overMysql2(pool: Mysql2Pool, options: RowPlace): Database {
  /**
   * Lends a connection with these variables, and restores them afterwards. A transaction that other code has left open
   * is rolled back, since `start transaction`, `create table` and turning autocommit on would each commit it.
   */
  async function lend<Value>(
    variables: Readonly<Record<string, number>>,
    use: (run: (statement: string) => Promise<unknown>, discard: () => void, connection: Lent) => Promise<Value>,
  ): Promise<Value> {
    const names = Object.keys(variables);
    const change = names.map((name) => `@interregnum_${name} = @@local.${name}, local ${name} = ${variables[name]}`);
    const restore = names.map((name) => `local ${name} = @interregnum_${name}`);
    const connection = await takeConnection(pool);
    const run = limitStatements(
      (statement) => connection.query(statement),
      () => retireConnections(pool.pool),
    );
    // The connection goes back to the pool only once it is known to have no such transaction.
    let isBroken = true;
    const discard = (): void => {
      isBroken = true;
    };
    try {
      const setVariables = `set ${change.join(", ")}`;
      const wouldCommit = variables["autocommit"] === 1;
      if (isInTransaction(await run(wouldCommit ? "do 0" : setVariables))) {
        warnOfLeftOpen();
        await run(rollback);
      }
      if (wouldCommit) await run(setVariables);
      isBroken = false;
      return await use(run, discard, connection);
    } catch (error) {
      if (isOfOldPrimary(error)) {
        discard();
        retireConnections(pool.pool);
      }
      throw error;
    } finally {
      // Turning autocommit on would commit a transaction whose rollback has failed.
      if (!isBroken) await run(`set ${restore.join(", ")}`).catch(discard);
      if (isBroken) close(connection.connection);
      else connection.release();
    }
  }
  const lendOnce: Lend = (use) =>
    lend({ autocommit: 1, innodb_lock_wait_timeout: 1, lock_wait_timeout: 1 }, async (run, discard) => {
      try {
        return await use(run);
      } catch (error) {
        // An isolation level may still be set for its next transaction.
        discard();
        throw error;
      }
    });
  // Raising a fence is safe to repeat, and the next connection may lead to the new primary.
  const lendForRaising: Lend = (use) =>
    lendOnce(use).catch((error: unknown) => (isOfOldPrimary(error) ? lendOnce(use) : Promise.reject(error)));
  const core = findCorePool(pool)!;
  return {
    openRow: (place) => openMysqlRow(lendForRaising, place),
    raiseBeside(place, epoch, signal) {
      return lendSpare(core, createConnector(core, spareMarker, 1), signal, async (connection) => {
        const lendThis: Lend = (use) => use((statement) => query(connection, statement));
        const row = await openMysqlRow(lendThis, place);
        return row.tryToRaise(epoch, true);
      });
    },
    pool: { identity: core, isFull: () => isFull(core), listLoans: () => listLoans(core) },
    // A read-only pool needs the guard too: after a deadlock, the server lets one more statement write and commit.
    adopt: (run) => adoptWatched(pool.pool, driver, run, listHarmless(options)),
    noteFailure(error) {
      if (isOfOldPrimary(error)) retireConnections(pool.pool);
    },
    transact(isolation, body) {
      // A deadlock rolls the transaction back. If the work catches that error, its next statements must not commit.
      return lend({ autocommit: 0 }, (run, discard, connection) => {
        const borders = createBorders(run, isolation, options);
        const destroy = (): void => close(connection.connection, byWork);
        return transactOn(connection, run, { ...borders, destroy }, body, discard);
      });
    },
  };
}
