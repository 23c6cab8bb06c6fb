/**
 * Keeps the statements of a transaction of postgres.js 3 inside that transaction.
 *
 * When the connection of a transaction ends, version 3 rejects `begin`, but still sends the transaction's statements.
 * Such a statement throws outside of any promise, or runs alone on the next connection, and so outside of the fence.
 * A successor causes just that. The guard sits where a statement is sent, which is only when somebody awaits it.
 */
import { randomUUID } from "node:crypto";
import { readFile } from "node:fs";
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { codeOf } from "../adapter.ts";
import { describeLateStatement } from "./database.ts";
import type { Run } from "./row.ts";

/** `begin` or `savepoint`. One of its arguments is the work. */
type Open = (...values: unknown[]) => Promise<unknown>;
type Build = (...values: unknown[]) => Query;
type Work = (sql: object) => unknown;

/** The private fields of a statement that are used. */
export interface Query {
  strings: readonly string[];
  /** Sends the statement. */
  handler(query: Query): void;
  reject(error: unknown): void;
}

const guardedPools = new WeakSet<object>();
/** The statements of `requireGuarded` that no guarded transaction has sent yet. */
const unseen = new Set<string>();

/** Replaces the client's `begin`, which Drizzle calls too. */
export function guardTransactions(pool: object): void {
  if (guardedPools.has(pool)) return;
  guardedPools.add(pool);
  const begin: Open = Reflect.get(pool, "begin");
  Reflect.set(pool, "begin", (...values: unknown[]) => new Transaction().begin(begin, values));
}

/** Like `run`, but it throws if the statement has not gone through a guarded transaction. */
export function requireGuarded(run: Run): Run {
  return async (statement) => {
    const unique = `${statement} /* ${randomUUID()} */`;
    unseen.add(unique);
    try {
      const answer = await run(unique);
      if (unseen.has(unique)) throw describeUnguarded();
      return answer;
    } finally {
      unseen.delete(unique);
    }
  };
}

export function isAnswerOfPostgresJs(answer: unknown): boolean {
  return Array.isArray(answer) && "command" in answer && "state" in answer;
}

/** The error for a transaction of postgres.js that cannot be guarded. */
export function describeUnguarded(): HostError {
  return new HostError(
    "transaction",
    "fence.protect: this is no transaction of sql.begin, so postgres.js could send its statements outside of the fence\nGive raiseFence the same client that Drizzle or your code uses, and run the statement in a transaction of its sql.begin.",
  );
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

  async begin(begin: Open, values: readonly unknown[]): Promise<unknown> {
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
      const result = work(this.#guardScope(sql));
      return Array.isArray(result) ? Promise.all(result) : result;
    })();
    await working.catch(() => {});
    this.#hasWorkEnded ||= isOutermost;
    // A statement fails with the socket's error, and the socket closes later in the same turn of the event loop.
    if (this.#isCutOff) await new Promise<void>((resolve) => hostTime.wait(1, resolve));
    const isTooLate = isOutermost ? this.#hasFailed : this.#hasFailed || this.#hasWorkEnded;
    return isTooLate ? new Promise(() => {}) : working;
  }

  /** postgres.js makes a new `sql` for each scope, so this may change it. */
  #guardScope(sql: object): object {
    const savepoint: Open = Reflect.get(sql, "savepoint");
    Reflect.set(sql, "savepoint", (...values: unknown[]) => this.#openSavepoint(savepoint, values));
    const unsafe: Build = Reflect.get(sql, "unsafe");
    Reflect.set(sql, "unsafe", (...values: unknown[]) => this.#guardQuery(unsafe(...values)));
    const file: Build = Reflect.get(sql, "file");
    Reflect.set(sql, "file", (path: string, ...values: unknown[]) =>
      this.#guardFile(file(path, ...values), path, unsafe("").handler),
    );
    return new Proxy(sql as Open, { apply: (build, _self, values) => this.#guardQuery(build(...values)) });
  }

  #openSavepoint(savepoint: Open, values: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.#isOver) throw describeLateStatement();
      this.#rejecters.push(reject);
      // With a template, postgres.js would send the statement through an `sql` without a guard.
      const isTemplate = Array.isArray(values[0]);
      const given = isTemplate ? [(sql: Open) => sql(...values)] : values;
      savepoint(...this.#adapt(given, false)).then(resolve, reject);
    });
  }

  /** The handler of `sql.file` reads the file and then sends it. The guard must come between the two. */
  #guardFile(query: Query, path: string, send: Query["handler"]): Query {
    query.handler = send;
    this.#guardQuery(query);
    const sendGuarded = query.handler;
    query.handler = () =>
      readFile(path, "utf8", (error, text) => {
        if (error !== null) return query.reject(error);
        query.strings = [text];
        sendGuarded(query);
      });
    return query;
  }

  /** `sql` also builds names and lists, which are no promises. */
  #guardQuery(built: unknown): unknown {
    if (!(built instanceof Promise)) return built;
    const query = built as unknown as Query;
    const { handler } = query;
    if (typeof handler !== "function") {
      throw new HostError("option", "raiseFence does not know this version of postgres.js\nUse version 3.4 or 4.");
    }
    query.handler = () => {
      if (this.#isOver) return query.reject(describeLateStatement());
      unseen.delete(query.strings[0]!);
      const { reject } = query;
      query.reject = (error) => {
        this.#isCutOff ||= /^(CONNECTION_[A-Z]+|E[A-Z]+)$/.test(codeOf(error));
        reject(error);
      };
      handler(query);
    };
    return query;
  }
}
