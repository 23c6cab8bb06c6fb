/**
 * Keeps the statements of a transaction of postgres.js 3 inside that transaction.
 *
 * When the connection of a transaction ends, version 3 rejects `begin`, but still sends the transaction's statements.
 * Such a statement throws outside of any promise, or runs alone on the next connection, and so outside of the fence.
 * A successor causes just that. The guard sits where a statement is sent, which is only when somebody awaits it.
 */
import type { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { codeOf } from "../adapter.ts";
import { describeLateStatement } from "./database.ts";
import { checkScope, type Method, type Query } from "./postgres-js-scope.ts";

type Work = (sql: object) => unknown;

const guardedPools = new WeakSet<object>();

/** Replaces the client's `begin`, which Drizzle calls too. */
export function guardTransactions(pool: object): void {
  if (guardedPools.has(pool)) return;
  guardedPools.add(pool);
  const begin: Method = Reflect.get(pool, "begin");
  Reflect.set(pool, "begin", (...values: unknown[]) => new Transaction().begin(begin, values));
}

/** One transaction. Its scopes are its work, and the work of each savepoint in it. */
class Transaction {
  #hasWorkEnded = false;
  /** Whether a statement has failed with its connection. `begin` fails a moment later. */
  #isCutOff = false;
  #hasFailed = false;
  /** Rejects the savepoints that the work waits for. */
  readonly #rejecters: ((error: unknown) => void)[] = [];

  get #isOver(): boolean {
    return this.#hasWorkEnded || this.#isCutOff || this.#hasFailed;
  }

  async begin(begin: Method, values: readonly unknown[]): Promise<unknown> {
    try {
      return await begin(...this.#adapt(values, true));
    } catch (error) {
      this.#hasFailed = true;
      for (const reject of this.#rejecters) reject(error);
      throw error;
    }
  }

  #adapt(values: readonly unknown[], isOutermost: boolean): readonly unknown[] {
    const adapt =
      (work: Work): Work =>
      (sql) =>
        this.#run(sql, work, isOutermost);
    return values.map((value) => (typeof value === "function" ? adapt(value as Work) : value));
  }

  /** Runs the work of a scope. The promise stays pending if it is too late for the scope's commit or rollback. */
  async #run(sql: object, work: Work, isOutermost: boolean): Promise<unknown> {
    const working = (async (): Promise<unknown> => {
      const scope = checkScope(sql, {
        judge: (query) => this.#judge(query),
        openSavepoint: (open, values) => this.#openSavepoint(open, values),
      });
      const result = work(scope);
      return Array.isArray(result) ? Promise.all(result) : result;
    })();
    await working.catch(() => {});
    this.#hasWorkEnded ||= isOutermost;
    // A statement fails with the socket's error, and the socket closes later in the same turn of the event loop.
    if (this.#isCutOff) await new Promise<void>((resolve) => hostTime.wait(1, resolve));
    const isTooLate = isOutermost ? this.#hasFailed : this.#hasFailed || this.#hasWorkEnded;
    return isTooLate ? new Promise(() => {}) : working;
  }

  #openSavepoint(open: Method, values: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.#isOver) throw describeLateStatement();
      this.#rejecters.push(reject);
      Promise.resolve(open(...this.#adapt(values, false))).then(resolve, reject);
    });
  }

  #judge(query: Query): HostError | undefined {
    if (this.#isOver) return describeLateStatement();
    const { reject } = query;
    query.reject = (error) => {
      this.#isCutOff ||= /^(CONNECTION_[A-Z]+|E[A-Z]+)$/.test(codeOf(error));
      reject(error);
    };
    return undefined;
  }
}
