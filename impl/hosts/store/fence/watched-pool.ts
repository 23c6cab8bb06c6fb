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
import { type Adopted, describeLateStatement, warnOfUnguarded } from "./database.ts";
import type { Run } from "./row.ts";
import { beginning, committing, ending, readText, removeComments } from "./statements.ts";

type Method = (...values: unknown[]) => unknown;

/** How the connections of one client differ. */
export interface Driver {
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

/** Finds the connection behind `run` by a comment in its first statement, or warns that it is not found. */
export function adoptWatched(pool: object, driver: Driver, run: Run): Adopted {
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
      });
      try {
        return await run(`${statement} /* interregnum ${unique} */`);
      } finally {
        expected.delete(unique);
      }
    },
    prepare: async () => (connection === undefined ? warnOfUnguarded() : connection.turnAutocommitOff(run)),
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
  /** Those of them that belong to the current transaction. */
  #unfinishedNow = 0;
  #isAutocommitOff = false;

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
    const found = expected.size === 0 ? undefined : expected.get(markPattern.exec(text)?.[0] ?? "");
    if (found !== undefined) this.#noteProtection(found);
    if (this.#unfinished === 0 && !this.#isAutocommitOff) return Reflect.apply(send, this.#connection, values);
    const bare = removeComments(text);
    if (this.#unfinished > 0) this.#admit(bare);
    const result = Reflect.apply(send, this.#connection, values);
    if (this.#unfinished === 0 && ending.test(bare)) this.#restoreAutocommit();
    return result;
  }

  /** Throws if the statement could be committed outside of the fence, or could commit such a one. */
  #admit(text: string): void {
    const isBeginning = beginning.test(text);
    // In MySQL, the beginning of a transaction commits the one before.
    const commits = committing.test(text) || (isBeginning && this.#isAutocommitOff);
    if (commits && this.#unfinishedNow > 0) throw describeEarlyCommit();
    if (isBeginning || ending.test(text)) {
      this.isShut = !isBeginning;
      this.#unfinishedNow = 0;
    } else if (this.isShut) throw describeLateStatement();
  }

  /** The statement follows the end of the transaction in the client's queue, and so precedes those of the next user. */
  #restoreAutocommit(): void {
    this.#isAutocommitOff = false;
    const connection = Object(this.#connection);
    connection.query(this.#driver.autocommit!.restore, (error: unknown) => {
      if (error) connection.destroy();
    });
  }

  #noteProtection(found: (connection: WatchedConnection) => void): void {
    found(this);
    this.#unfinished += 1;
    this.#unfinishedNow += 1;
  }
}

function describeEarlyCommit(): HostError {
  const cause = "a commit was refused, since the work of fence.protect has failed or still runs";
  return new HostError(
    "transaction",
    `${cause}\nAwait fence.protect, and let its error roll the whole transaction back. To skip a part that fails, use a savepoint inside the work.`,
  );
}
