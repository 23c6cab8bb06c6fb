/**
 * Keeps the statements of a query builder inside the transaction that `protect` has checked, over `pg` and `mysql2`.
 * Nothing is wrapped before the first call of `protect`, and nothing in a read-only pool of `pg`.
 *
 * A query builder can end a transaction while its work still sends statements: after a timeout, or the failure of one
 * step in a `Promise.all`. Those statements would commit alone, outside of the fence. So a connection whose protected
 * work has not succeeded refuses statements after the end of the transaction, and is not lent again.
 *
 * The fence's lock can also end without the query builder's rollback: in PostgreSQL with a rollback to an earlier
 * savepoint, and in MySQL at some errors, after which the statements in the client's queue still run. So a commit is
 * refused unless the work has succeeded, and in MySQL autocommit is off during the transaction.
 */
import { randomUUID } from "node:crypto";
import { HostError } from "../../portable/error.ts";
import { type Adopted, describeLateStatement, describeUnguarded, EarlyEnd, RefusedCommit } from "./database.ts";
import type { Run } from "./row.ts";
import type { Dialect } from "./sql-tokens.ts";
import { type Effect, findEffect, readText } from "./statements.ts";

type Method = (...values: unknown[]) => unknown;

/** How the connections of one client differ. */
export interface Driver {
  readonly dialect: Dialect;
  /** The methods that send a statement. */
  readonly senders: readonly string[];
  /** All connections of a pool, also those that are lent; `undefined` for an unknown version of the client. */
  listConnections(pool: object): readonly object[] | undefined;
  /** The method of the pool in which all ways to give a connection back end. That is its first argument. */
  readonly releaser: string;
  /** Whether the connection must not be lent again, although its transactions have ended well. */
  isRetired?(connection: object): boolean;
  /** Closes the connection in the place of such a call. */
  discard(release: Method, values: readonly unknown[]): void;
  /** For a server that ends transactions itself: the statements that turn autocommit off, and restore it. */
  readonly autocommit?: { readonly off: string; readonly restore: string };
}

const watchedPools = new WeakSet<object>();
const watchedConnections = new WeakMap<object, WatchedConnection>();
/** The mark in the first statement of each `protect` that is on its way, with the function that gets its connection. */
const expected = new Map<string, (found: WatchedConnection) => void>();
const markPattern = /(?<=\/\* interregnum )[\w-]{36}/;

/** Watches each connection that the pool has now. */
function watchPool(pool: object, driver: Driver): void {
  const release: Method | undefined = Reflect.get(pool, driver.releaser)?.bind(pool);
  if (release === undefined) return;
  for (const connection of driver.listConnections(pool) ?? []) {
    if (!watchedConnections.has(connection))
      watchedConnections.set(connection, new WatchedConnection(connection, driver));
  }
  if (watchedPools.has(pool)) return;
  watchedPools.add(pool);
  Reflect.set(pool, driver.releaser, (...values: unknown[]) => {
    const connection = values[0] as object;
    const mustClose = watchedConnections.get(connection)?.noteRelease() || driver.isRetired?.(connection);
    return mustClose ? driver.discard(release, values) : release(...values);
  });
}

/**
 * Finds the connection behind `run` by a comment in its first statement.
 *
 * @param harmless - the effects that cannot end the transaction
 */
export function adoptWatched(pool: object, driver: Driver, run: Run, harmless: readonly Effect[]): Adopted {
  watchPool(pool, driver);
  let connection: WatchedConnection | undefined;
  let isFirst = true;
  return {
    async run(statement) {
      if (!isFirst) return run(statement);
      isFirst = false;
      const unique = randomUUID();
      expected.set(unique, (found) => {
        connection = found;
        found.noteProtection(harmless);
      });
      try {
        return await run(`${statement} /* interregnum ${unique} */`);
      } finally {
        expected.delete(unique);
      }
    },
    async prepare() {
      if (connection === undefined) throw describeUnguarded(driver.dialect);
      await connection.turnAutocommitOff(run);
    },
    findFault: () => (connection?.isShut ? new EarlyEnd() : undefined),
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
  /** Those of them that belong to the current transaction. */
  #unfinishedNow = 0;
  #isAutocommitOff = false;
  #harmless: readonly Effect[] = [];

  constructor(connection: object, driver: Driver) {
    this.#connection = connection;
    this.#driver = driver;
    for (const name of this.#driver.senders) {
      const own: Method | undefined = Object.getOwnPropertyDescriptor(connection, name)?.value;
      // A tracer may replace the method of the class later.
      const find = (): Method => own ?? Reflect.get(Object.getPrototypeOf(connection), name);
      Reflect.set(connection, name, (...values: unknown[]) => this.#send(find(), values));
    }
  }

  async turnAutocommitOff(run: Run): Promise<void> {
    const { autocommit } = this.#driver;
    if (autocommit === undefined || this.#isAutocommitOff) return;
    this.#isAutocommitOff = true;
    await run(autocommit.off);
  }

  noteProtection(harmless: readonly Effect[]): void {
    this.#harmless = harmless;
    this.#unfinished += 1;
    this.#unfinishedNow += 1;
  }

  noteSuccess(): void {
    this.#unfinished -= 1;
    this.#unfinishedNow -= 1;
  }

  /** The connection goes back to its pool. Returns whether it must be closed instead. */
  noteRelease(): boolean {
    if (this.#unfinished === 0 && !this.#isAutocommitOff) return false;
    this.isShut = true;
    return true;
  }

  #send(send: Method, values: readonly unknown[]): unknown {
    const text = readText(values[0]);
    if (expected.size > 0) expected.get(markPattern.exec(text)?.[0] ?? "")?.(this);
    if (this.#unfinished === 0 && !this.#isAutocommitOff) return Reflect.apply(send, this.#connection, values);
    const effect = findEffect(text, this.#driver.dialect);
    if (this.#unfinished > 0) this.#admit(effect);
    const result = Reflect.apply(send, this.#connection, values);
    if (this.#unfinished === 0 && isEnd(effect)) this.#restoreAutocommit();
    return result;
  }

  /** Throws if the statement could be committed outside of the fence, or could commit such a one. */
  #admit(effect: Effect): void {
    const isProtecting = this.#unfinishedNow > 0;
    if (isProtecting && effect !== "rollback") {
      if (effect === "commit") throw describeEarlyCommit();
      if (!this.#harmless.includes(effect)) throw new RefusedCommit(effect);
    } else if (effect === "begin" || isEnd(effect)) {
      this.isShut = effect !== "begin";
      this.#unfinishedNow = 0;
      return;
    }
    if (this.isShut) throw describeLateStatement();
  }

  /** The statement follows the end of the transaction in the client's queue, and so precedes those of the next user. */
  #restoreAutocommit(): void {
    this.#isAutocommitOff = false;
    const connection = Object(this.#connection);
    connection.query(this.#driver.autocommit!.restore, (error: unknown) => {
      if (error) connection.destroy();
    });
  }
}

function isEnd(effect: Effect): boolean {
  return effect === "commit" || effect === "rollback";
}

function describeEarlyCommit(): HostError {
  const cause = "a commit was refused, since the work of fence.protect has failed or still runs";
  return new HostError(
    "transaction",
    `${cause}\nAwait fence.protect, and let its error roll the whole transaction back. To skip a part that fails, use a savepoint inside the work.`,
  );
}
