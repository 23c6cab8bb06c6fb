/** A transaction of the fence on a connection of `pg` or `mysql2`, and the client that its work gets. */
import { isPromise } from "../../duty.ts";
import type { HostError } from "../../portable/error.ts";
import { type Body, describeLateStatement } from "./database.ts";
import type { Run } from "./row.ts";
import type { Dialect } from "./sql-tokens.ts";
import { type Effect, findEffect, readText } from "./statements.ts";
import { WorkGuard } from "./work-guard.ts";

/** A connection that a pool has lent. */
export interface Connection {
  query(statement: string): Promise<unknown>;
}

/** How to begin and end a transaction, and what its work may send in between. */
export interface Borders {
  readonly dialect: Dialect;
  /** The effects that cannot end the transaction. */
  readonly harmless: readonly Effect[];
  begin(): Promise<void>;
  commit(): PromiseLike<unknown>;
  rollBack(): PromiseLike<unknown>;
  /** Takes the place of the client's method of this name. */
  readonly destroy?: () => void;
}

/** The methods that send a statement, with its text unless that is their first argument. */
const senders = new Map<PropertyKey, string | undefined>([
  ["query", undefined],
  ["execute", undefined],
  ["prepare", undefined],
  ["beginTransaction", "begin"],
  ["commit", "commit"],
  ["rollback", "rollback"],
  // In `mysql2`, both roll back and restore autocommit, so that later statements would commit.
  ["reset", "rollback"],
  ["changeUser", "rollback"],
]);

/** The error for a statement that must not be sent. */
type Judge = (effect: Effect) => HostError | undefined;

/**
 * The client, but each statement must pass `judge`. So must those of the other handles that it gives out.
 *
 * @remarks
 * Its other methods get the proxy as `this`, so that their own calls of `query` and `release` come here too. That is
 * wrong for a method that gives `this` to the pool, which knows only the client itself.
 */
function guard<Client extends object>(client: Client, judge: Judge, borders: Borders): Client {
  const { dialect, destroy } = borders;
  return new Proxy(client, {
    get(_client, name) {
      // The pool would lend the open transaction to other code. The fence releases the connection itself.
      if (name === "release") return () => {};
      if (name === "destroy" && destroy !== undefined) return destroy;
      const member: unknown = Reflect.get(client, name);
      // `mysql2` has the same connection with callbacks here.
      if (name === "connection" && "release" in Object(member)) return guard(member as object, judge, borders);
      // In `mysql2`, `end` leaves the pool through this method.
      if (name === "_removeFromPool" && typeof member === "function") return member.bind(client);
      if (typeof member !== "function" || !senders.has(name)) return member;
      return (...values: unknown[]): unknown => {
        const effect = findEffect(senders.get(name) ?? readText(values[0]), dialect);
        const refusal = judge(effect);
        if (refusal !== undefined) return refuse(refusal, values.at(-1));
        const send = (given: readonly unknown[]): unknown => Reflect.apply(member, client, given);
        if (name !== "prepare") return send(values);
        return prepareGuarded(send, values, (statement) => guard(statement, judge, borders));
      };
    },
  });
}

/** A prepared statement of `mysql2` has an `execute` of its own. It comes in a promise, or through a callback. */
function prepareGuarded(
  send: (values: readonly unknown[]) => unknown,
  values: readonly unknown[],
  guardStatement: (statement: object) => object,
): unknown {
  const [text, callback] = values;
  if (typeof callback === "function") {
    return send([
      text,
      (error: unknown, statement?: object) => callback(error, statement && guardStatement(statement)),
    ]);
  }
  const result = send(values);
  return isPromise(result) ? result.then((statement) => guardStatement(statement as object)) : result;
}

/** Code with callbacks would not catch an error that is thrown. */
function refuse(error: HostError, callback: unknown): void {
  if (typeof callback !== "function") throw error;
  queueMicrotask(() => callback(error));
}

/**
 * Begins a transaction, and ends it. `discard` is called if it may still be open.
 *
 * @remarks
 * The client throws once the fence or the work has ended the transaction. Otherwise a late statement would run outside
 * of the fence, for example in a `Promise.all` of which another part has failed.
 */
export async function transactOn<Value>(
  connection: Connection,
  run: Run,
  borders: Borders,
  body: Body<Value>,
  discard: () => void,
): Promise<Value> {
  let isOver = false;
  const workGuard = new WorkGuard(borders.harmless);
  const judge: Judge = (effect) => (isOver ? describeLateStatement() : workGuard.judge(effect));
  try {
    await borders.begin();
    const value = await workGuard.watch(body(guard(connection, judge, borders), run, borders.begin));
    isOver = true;
    await borders.commit();
    return value;
  } catch (error) {
    isOver = true;
    await borders.rollBack().then(undefined, discard);
    throw error;
  }
}
