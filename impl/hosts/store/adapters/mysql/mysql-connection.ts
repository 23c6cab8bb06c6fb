/** Connections of the package `mysql2` that are like those of the user's pool. */
import { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import { type Connector, untilAborted } from "../../own-connection.ts";

/** The values of a row, as texts. */
export type Row = readonly (string | null)[];

/** The parts of a connection that are used. */
export interface Connection {
  readonly stream?: { destroy(): void };
  query(options: object, done: (error: unknown, rows: unknown) => void): unknown;
  on(event: "error" | "end", listener: () => void): unknown;
  _realEnd?(done: () => void): unknown;
  destroy(): void;
}

/** The parts of a pool with callbacks that are used. A pool with promises has one in `pool`. */
export interface CorePool {
  readonly config: { readonly connectionConfig: { readonly password?: unknown } };
  readonly _closed?: boolean;
  readonly _allConnections?: { get(index: number): Connection | undefined };
  getConnection(done: (error: unknown, connection: Connection) => void): void;
  emit(event: string, connection: Connection): unknown;
}

/** The pool with callbacks; `null` if this is no pool of `mysql2`. */
export function findCorePool(pool: unknown): CorePool | null {
  const core = (Object(pool).pool ?? Object(pool)) as Partial<CorePool>;
  return typeof core.getConnection === "function" && core.config?.connectionConfig ? (core as CorePool) : null;
}

/** Runs a statement. The options of the pool that change the form of rows do not apply. */
export function query(connection: Connection, sql: string): Promise<readonly Row[]> {
  const typeCast = (field: { buffer(): Buffer | null }): string | null => field.buffer()?.toString() ?? null;
  const options = { sql, typeCast, rowsAsArray: true, nestTables: false, namedPlaceholders: false };
  return new Promise((resolve, reject) => {
    connection.query(options, (error, rows) => (error ? reject(error) : resolve(rows as readonly Row[])));
  });
}

/** The number of an error of the server; 0 for other errors. */
export function numberOfError(error: unknown): number {
  const { errno, sqlState } = Object(error) as { readonly errno?: unknown; readonly sqlState?: unknown };
  return typeof errno === "number" && sqlState !== undefined ? errno : 0;
}

/** The errors with which a read-only server or transaction refuses a write. A commit that gets one is rolled back. */
export const readOnlyErrors: readonly number[] = [1290, 1792, 1836];

/** The errors of a server that is no longer the primary: it is read-only, shuts down, or has lost its Galera cluster. */
export const oldPrimaryErrors: readonly number[] = [...readOnlyErrors, 1047, 1053];

/** Errors after which another connection may do better: also if this one has broken, or the server has killed it. */
const lostErrors = [...oldPrimaryErrors, 0, 1317, 1927, 4031];

/** Whether this value of `read_only` lets all users write. A user with all privileges can write to a replica, too. */
export function isWritable(readOnly: string): boolean {
  return readOnly === "0" || readOnly === "OFF";
}

/**
 * Opens connections with the settings and hooks of a pool, beside it.
 *
 * @param marker - the beginning of all statements that are sent over them
 * @param lockSeconds - how long the server lets a statement wait for a lock
 */
export function createConnector(pool: CorePool, marker: string, lockSeconds: number): Connector<Connection> {
  /** Whether the server may still work on a statement that was given up. */
  let hasLeftover = false;
  const settings = [
    // Without it, the server or a hook could leave the first statement's transaction open for good.
    "autocommit = 1",
    `innodb_lock_wait_timeout = ${lockSeconds}, lock_wait_timeout = ${lockSeconds}`,
    // The server drops a connection that a broken network has left behind. The longest tick is 600 seconds.
    "wait_timeout = 900",
    "sql_safe_updates = 0, sql_select_limit = 1000000",
  ];
  return {
    isAnswer: (error) => !lostErrors.includes(numberOfError(error)),
    async open(signal, lost, overdue) {
      const single = copyPool(pool);
      const opening = new Promise<Connection>((resolve, reject) => {
        single.getConnection((error, connection) => (error ? reject(error) : resolve(connection)));
      });
      // Only here can a login be ended that gets no answer.
      let connection = single._allConnections?.get(0);
      const logIn = async (): Promise<Connection> => {
        connection = await opening;
        if (signal.aborted) destroy(connection);
        signal.throwIfAborted();
        connection.on("error", lost);
        connection.on("end", lost);
        if (hasLeftover || overdue !== null) await killLeftovers(connection, marker, signal);
        hasLeftover = false;
        // Programs choose their database and role in these hooks. Their statements run before the next one.
        for (const event of ["connection", "acquire"]) pool.emit(event, connection);
        acquired.add(connection);
        await query(connection, `set ${settings.join(", ")}`);
        return connection;
      };
      try {
        return await untilAborted(logIn(), signal);
      } catch (error) {
        if (connection !== undefined) end(pool, connection);
        throw error;
      }
    },
    end(connection, isBusy) {
      hasLeftover ||= isBusy;
      setImmediate(() => end(pool, connection));
      // Without a goodbye, the server logs an aborted connection. It is sent only if no statement is under way.
      connection._realEnd?.(() => {});
    },
  };
}

/** The connections for which the pool has announced `acquire`, and not yet `release`. */
const acquired = new WeakSet<Connection>();

function end(pool: CorePool, connection: Connection): void {
  destroy(connection);
  if (acquired.delete(connection)) pool.emit("release", connection);
}

/** `destroy` of the client closes only its own half of the socket, and the server may be silent. */
function destroy(connection: Connection): void {
  connection.on("error", () => {});
  connection.destroy();
  connection.stream?.destroy();
}

/** A pool for one connection. It changes its settings, so it gets a copy. */
function copyPool(pool: CorePool): CorePool {
  const original = pool.config.connectionConfig;
  const connectionConfig = Object.create(Object.getPrototypeOf(original), Object.getOwnPropertyDescriptors(original));
  const Pool = pool.constructor as new (options: object) => CorePool;
  return new Pool({ config: { ...pool.config, connectionConfig, connectionLimit: 1, maxIdle: 1 } });
}

/**
 * A thread that waits, for example for a replica, does not notice that its client has gone. It is found by
 * its statement: after a restart or a failover, its number may belong to another one.
 */
async function killLeftovers(connection: Connection, marker: string, signal: AbortSignal): Promise<void> {
  const ignoreRefusal = (error: unknown): readonly Row[] => {
    if (numberOfError(error) === 0) throw error;
    return [];
  };
  const find = `select id from information_schema.processlist where info like '${marker}%'`;
  for (let round = 0; round < 20; round++) {
    const threads = await query(connection, find).catch(ignoreRefusal);
    if (threads.length === 0) return;
    for (const [id] of threads) await query(connection, `kill ${Number(id)}`).catch(ignoreRefusal);
    await new Promise<void>((resolve) => hostTime.wait(10 * round, resolve));
    signal.throwIfAborted();
  }
  throw new HostError(
    "store",
    "MySQL still works on an earlier statement and cannot end it, so no more are sent\nSee what it waits for in SHOW PROCESSLIST, such as a full disk or a replica.",
  );
}
