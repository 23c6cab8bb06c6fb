/**
 * Keeps the statements of a query builder inside the transaction that `protect` has checked, over `pg` and `mysql2`.
 *
 * A query builder can end a transaction while its work still sends statements: after a timeout, a deadlock, or the
 * failure of one step in a `Promise.all`. Those statements would commit alone, outside of the fence. So a connection
 * whose protected work has not succeeded refuses statements after the end of the transaction, and is not lent again.
 */
import { randomUUID } from "node:crypto";
import type { EventEmitter } from "node:events";
import { type Adopted, describeLateStatement } from "./database.ts";
import type { Run } from "./row.ts";

type Method = (...values: unknown[]) => unknown;

/** How the connections of one client differ. */
export interface Driver {
  /** The methods that send a statement. */
  readonly senders: readonly string[];
  /** Closes a connection, instead of giving it back with its `release`. */
  discard(connection: object, release: Method): void;
  /** Whether the server has rolled back the whole transaction with this error. */
  endsTransaction?(error: unknown): boolean;
}

const beginning = /^\s*(begin|start\s+transaction)\b/i;
const ending = /^\s*(commit|rollback)\s*;?\s*$/i;

const watchedPools = new WeakSet<object>();
const watchedConnections = new WeakSet<object>();
/** The first statement of each `protect` that is on its way, with the function that gets its connection. */
const expected = new Map<unknown, (found: WatchedConnection) => void>();

/** Watches each connection that the pool lends from now on. */
export function watchPool(pool: Pick<EventEmitter, "on">, driver: Driver): void {
  if (watchedPools.has(pool)) return;
  watchedPools.add(pool);
  pool.on("acquire", (connection: object) => {
    if (!watchedConnections.has(connection)) new WatchedConnection(connection, driver).watch();
    watchedConnections.add(connection);
  });
}

/** Finds the connection behind `run` by a comment in its first statement. One of another pool is not found. */
export function adoptWatched(run: Run): Adopted {
  let connection: WatchedConnection | undefined;
  let isFirst = true;
  return {
    async run(statement) {
      if (!isFirst) return run(statement);
      isFirst = false;
      const unique = `${statement} /* ${randomUUID()} */`;
      expected.set(unique, (found) => {
        connection = found;
      });
      try {
        return await run(unique);
      } finally {
        expected.delete(unique);
      }
    },
    hasEnded: () => connection?.isShut === true,
    succeed: () => connection?.noteSuccess(),
  };
}

class WatchedConnection {
  /** Whether a transaction has ended without the success of its protected work, and no other one has begun. */
  isShut = false;
  readonly #connection: object;
  readonly #driver: Driver;
  /** The calls of `protect` that still run or have failed. */
  #unfinished = 0;
  #watchesRelease = false;

  constructor(connection: object, driver: Driver) {
    this.#connection = connection;
    this.#driver = driver;
  }

  watch(): void {
    for (const name of this.#driver.senders) {
      const send: Method = Reflect.get(this.#connection, name);
      Reflect.set(this.#connection, name, (...values: unknown[]) => this.#send(send, values));
    }
  }

  noteSuccess(): void {
    this.#unfinished -= 1;
  }

  #send(send: Method, values: readonly unknown[]): unknown {
    const [statement] = values;
    const text: unknown = typeof statement === "string" ? statement : (Object(statement).text ?? Object(statement).sql);
    const found = expected.get(text);
    if (found !== undefined) this.#noteProtection(found);
    if (this.#unfinished === 0) return Reflect.apply(send, this.#connection, values);

    if (ending.test(String(text))) this.isShut = true;
    else if (beginning.test(String(text))) this.isShut = false;
    else if (this.isShut) throw describeLateStatement();
    return Reflect.apply(
      send,
      this.#connection,
      values.map((value) => this.#watchCallback(value)),
    );
  }

  #noteProtection(found: (connection: WatchedConnection) => void): void {
    found(this);
    this.#unfinished += 1;
    if (this.#watchesRelease) return;
    this.#watchesRelease = true;
    const connection = this.#connection;
    const release: Method = Reflect.get(connection, "release");
    Reflect.set(connection, "release", (...values: unknown[]) => {
      this.#watchesRelease = false;
      Reflect.set(connection, "release", release);
      if (this.#unfinished === 0) return Reflect.apply(release, connection, values);
      this.isShut = true;
      return this.#driver.discard(connection, release);
    });
  }

  #watchCallback(value: unknown): unknown {
    const { endsTransaction } = this.#driver;
    if (typeof value !== "function" || endsTransaction === undefined) return value;
    return (error: unknown, ...results: unknown[]): unknown => {
      this.isShut ||= endsTransaction(error);
      return value(error, ...results);
    };
  }
}
