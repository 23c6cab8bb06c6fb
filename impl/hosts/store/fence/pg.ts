/** The transactions of a fence over a pool of `pg`. */
import type { EventEmitter } from "node:events";
import { hostTime } from "../../portable/time.ts";
import { findConnector } from "../adapters/postgres/postgres-connection.ts";
import type { CommitCheck, Database } from "./database.ts";
import { type Borders, type Connection, transactOn } from "./lent-client.ts";
import { beginAfresh } from "./postgres-left-open.ts";
import { adoptReadOnly } from "./postgres-read-only.ts";
import { describeModes, openPostgresRow } from "./postgres-row.ts";
import { lendSpare, spareMarker } from "./spare.ts";
import { harmlessInPostgres } from "./statements.ts";
import { awaitAnswer, limitStatements, type Probe } from "./time-limit.ts";
import { adoptWatched, type Driver } from "./watched-pool.ts";

/** The parts of a pool that are used. */
export interface PgPool extends Pick<EventEmitter, "on" | "listeners"> {
  readonly totalCount: number;
  readonly idleCount: number;
  readonly options?: { readonly max: number };
  connect(): Promise<Connection & { release(isBroken: boolean): void }>;
}

/** The private parts of a pool with which it drops a client. */
interface PoolInternals {
  readonly _clients?: readonly object[];
  _remove?(client: object): void;
  _pulseQueue?(): void;
}

/** How long the user of a client that has ended gets to release it, in milliseconds. */
const releaseMs = 100;

/**
 * Drizzle never releases a client whose `begin` has failed. Our listener keeps that error from ending the program, so
 * such clients would fill the pool. A call of `release` would not do: a second one, by the client's user, throws.
 */
function removeWhenEnded(pool: object, client: EventEmitter): void {
  const internals: PoolInternals = pool;
  const isInPool = (): boolean => internals._clients?.includes(client) === true;
  const remove = (): void => {
    if (!isInPool()) return;
    internals._remove?.(client);
    internals._pulseQueue?.();
  };
  client.once("end", () => isInPool() && hostTime.wait(releaseMs, remove));
}

/**
 * A listener of `acquire`. A client that a pool has lent has no listener for errors, so the end of its connection would
 * end the program. Its statements still fail.
 */
function outliveConnection(this: PgPool, client: EventEmitter): void {
  if (client.listeners("error").includes(ignoreError)) return;
  client.on("error", ignoreError);
  removeWhenEnded(this, client);
}

function ignoreError(): void {}

const driver: Driver = {
  dialect: "postgres",
  senders: ["query"],
  listConnections: (pool: PoolInternals) => pool._clients,
  releaser: "_release",
  discard: (release, [client, idleListener]) => release(client, idleListener, true),
};

/** Like `pool.query`, but with the time limit. */
async function ask(pool: PgPool, statement: string): Promise<unknown> {
  const client = await pool.connect();
  let isBroken = true;
  try {
    const answer = await awaitAnswer(client.query(statement));
    isBroken = false;
    return answer;
  } finally {
    client.release(isBroken);
  }
}

/** Asks beside the pool, which may be full. If the server refuses a further connection, the pool may still have one. */
function createProbe(pool: PgPool, isCommitting: CommitCheck): Probe {
  const askPool = (): Promise<boolean> => isCommitting((statement) => ask(pool, statement));
  return async (signal) => {
    const connector = findConnector(pool, spareMarker);
    if (connector === null) return askPool();
    try {
      return await lendSpare(pool, connector, signal, (client) => isCommitting((text) => client.query({ text })));
    } catch {
      signal.throwIfAborted();
      return askPool();
    }
  };
}

export function overPg(pool: PgPool, isReadOnly: boolean): Database {
  // A successor ends the connection of a paused leader, also in a transaction of Knex or Drizzle.
  if (!pool.listeners("acquire").includes(outliveConnection)) pool.on("acquire", outliveConnection);
  return {
    openRow: (place) => openPostgresRow((statement) => ask(pool, statement), place),
    async raiseBeside(place, epoch, signal) {
      const connector = findConnector(pool, spareMarker);
      if (connector === null) return "blocked";
      return lendSpare(pool, connector, signal, async (client) => {
        const row = await openPostgresRow((text) => client.query({ text }), place);
        return row.tryToRaise(epoch, true);
      });
    },
    pool: {
      identity: pool,
      isFull: () => pool.idleCount === 0 && pool.totalCount >= Number(pool.options?.max),
      // A client gets a new function `release` for each loan.
      listLoans: () => driver.listConnections(pool)?.map((client) => Object(client).release) ?? [],
    },
    adopt: (run) => (isReadOnly ? adoptReadOnly(run) : adoptWatched(pool, driver, run, harmlessInPostgres)),
    async transact(isolation, body, isCommitting) {
      const client = await pool.connect();
      let isBroken = false;
      try {
        const run = limitStatements((statement) => client.query(statement));
        const probe = isCommitting && createProbe(pool, isCommitting);
        const borders: Borders = {
          dialect: "postgres",
          harmless: harmlessInPostgres,
          begin: () => beginAfresh(run, describeModes(isolation, isReadOnly)),
          commit: () => run("commit", probe),
          rollBack: () => run("rollback"),
        };
        return await transactOn(client, run, borders, body, () => {
          isBroken = true;
        });
      } finally {
        client.release(isBroken);
      }
    },
  };
}
