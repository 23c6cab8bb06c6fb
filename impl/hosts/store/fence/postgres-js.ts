/** The transactions of a fence over postgres.js. */
import { hostTime } from "../../portable/time.ts";
import { type Database, guard } from "./database.ts";
import { openPostgresRow } from "./postgres-row.ts";

/** The parts of a client, or of the `sql` of a transaction, that are used. */
export interface Sql {
  unsafe(statement: string): PromiseLike<unknown>;
  begin(options: string, work: (sql: Sql) => Promise<unknown>): Promise<unknown>;
}

/** `begin` or `savepoint`. One of its arguments is the work. */
type Open = (...values: unknown[]) => Promise<unknown>;

export function overPostgresJs(pool: Sql): Database {
  // Version 4 has `stats`, and ends its transactions properly.
  if (!("stats" in pool)) guardTransactions(pool);
  return {
    openRow: (place) => openPostgresRow((statement) => pool.unsafe(statement), place),
    async transact(isolation, body) {
      // postgres.js would take a returned list for a list of statements.
      const work = async (sql: Sql) => ({ value: await body(sql, (statement) => sql.unsafe(statement)) });
      const result = await pool.begin(isolation === undefined ? "" : `isolation level ${isolation}`, work);
      return (result as Awaited<ReturnType<typeof work>>).value;
    },
  };
}

const guarded = new WeakSet<Sql>();

/**
 * When the connection of a transaction ends, version 3 rejects `begin`, but still accepts statements for the
 * transaction. Such a statement throws outside of any promise, or runs alone on the next connection, and so outside of
 * the fence. A successor causes just that. So this replaces `begin`, which Drizzle calls too.
 */
function guardTransactions(pool: Sql): void {
  if (guarded.has(pool)) return;
  guarded.add(pool);
  const begin = pool.begin as Open;
  pool.begin = (...values: unknown[]) => new Transaction().begin(begin, values);
}

/** A transaction of version 3. Its scopes are its work, and the work of each savepoint in it. */
class Transaction {
  /** Whether the work has ended, or `begin` has failed. From then on, statements are refused. */
  #isOver = false;
  #hasFailed = false;
  /** Rejects the savepoints that the work waits for. */
  readonly #rejecters: ((error: unknown) => void)[] = [];

  async begin(begin: Open, values: readonly unknown[]): Promise<unknown> {
    try {
      return await begin(...this.#adapt(values, true));
    } catch (error) {
      this.#isOver = true;
      this.#hasFailed = true;
      for (const reject of this.#rejecters) reject(error);
      throw error;
    }
  }

  #adapt(values: readonly unknown[], isOutermost: boolean): readonly unknown[] {
    return values.map((value) =>
      typeof value === "function" ? (sql: Sql) => this.#run(sql, value as (sql: Sql) => unknown, isOutermost) : value,
    );
  }

  /** Runs the work of a scope. The promise stays pending if it is too late for the scope's commit or rollback. */
  async #run(sql: Sql, work: (sql: Sql) => unknown, isOutermost: boolean): Promise<unknown> {
    const isInTime = (): boolean => (isOutermost ? !this.#hasFailed : !this.#isOver);
    const savepoint: Open = Reflect.get(sql, "savepoint");
    const guardedSavepoint: Open = (...values) =>
      new Promise((resolve, reject) => {
        this.#rejecters.push(reject);
        savepoint(...this.#adapt(values, false)).then(resolve, reject);
      });
    Reflect.set(sql, "savepoint", guardedSavepoint);
    try {
      const result = work(guard(sql, () => this.#isOver));
      const value: unknown = await (Array.isArray(result) ? Promise.all(result) : result);
      this.#isOver ||= isOutermost;
      if (isInTime()) return value;
    } catch (error) {
      this.#isOver ||= isOutermost;
      // A statement fails with the socket's error, and the socket closes later in the same turn of the event loop.
      await new Promise<void>((resolve) => hostTime.wait(1, resolve));
      if (isInTime()) throw error;
    }
    return new Promise(() => {});
  }
}
