/** A transaction of the fence on a connection of `pg` or `mysql2`, and the client that its work gets. */
import { isPromise } from "../../duty.ts";
import type { HostError } from "../../portable/error.ts";
import { type Body, describeLateStatement } from "./database.ts";
import { readText } from "./statements.ts";
import type { LimitedRun, Probe } from "./time-limit.ts";
import { WorkGuard } from "./work-guard.ts";

/** A connection that a pool has lent. */
export interface Connection {
  query(statement: string): Promise<unknown>;
}

/** How to begin a transaction, and the patterns of the statements with which the work would commit it. */
interface Borders {
  begin(): Promise<void>;
  readonly commits: readonly RegExp[];
  /** Keeps a slow commit from reaching the time limit. */
  readonly probe?: Probe | undefined;
  /** Takes the place of the client's method of this name. */
  readonly destroy?: () => void;
}

/** The methods that send a statement, and how to read its text from their first argument. */
const senders = new Map<PropertyKey, (statement: unknown) => string>([
  ["query", readText],
  ["execute", readText],
  ["prepare", () => "prepare"],
  ["beginTransaction", () => "begin"],
  ["commit", () => "commit"],
  ["rollback", () => "rollback"],
  // In `mysql2`, both roll back and restore autocommit, so that later statements would commit.
  ["reset", () => "rollback"],
  ["changeUser", () => "rollback"],
]);

/** The error for a statement that must not be sent. */
type Judge = (text: string) => HostError | undefined;

/**
 * The client, but each statement must pass `judge`. So must those of the other handles that it gives out.
 *
 * @remarks
 * Its other methods get the proxy as `this`, so that their own calls of `query` and `release` come here too. That is
 * wrong for a method that gives `this` to the pool, which knows only the client itself.
 */
function guard<Client extends object>(client: Client, judge: Judge, destroy?: () => void): Client {
  return new Proxy(client, {
    get(_client, name) {
      // The pool would lend the open transaction to other code. The fence releases the connection itself.
      if (name === "release") return () => {};
      if (name === "destroy" && destroy !== undefined) return destroy;
      const member: unknown = Reflect.get(client, name);
      // `mysql2` has the same connection with callbacks here.
      if (name === "connection" && "release" in Object(member)) return guard(member as object, judge, destroy);
      // In `mysql2`, `end` leaves the pool through this method.
      if (name === "_removeFromPool" && typeof member === "function") return member.bind(client);
      const read = senders.get(name);
      if (typeof member !== "function" || read === undefined) return member;
      return (...values: unknown[]): unknown => {
        const refusal = judge(read(values[0]));
        if (refusal !== undefined) return refuse(refusal, values.at(-1));
        const send = (given: readonly unknown[]): unknown => Reflect.apply(member, client, given);
        return name === "prepare" ? prepareGuarded(send, values, judge) : send(values);
      };
    },
  });
}

/** A prepared statement of `mysql2` has an `execute` of its own. It comes in a promise, or through a callback. */
function prepareGuarded(
  send: (values: readonly unknown[]) => unknown,
  values: readonly unknown[],
  judge: Judge,
): unknown {
  const [text, callback] = values;
  if (typeof callback === "function") {
    return send([text, (error: unknown, statement?: object) => callback(error, statement && guard(statement, judge))]);
  }
  const result = send(values);
  return isPromise(result) ? result.then((statement) => guard(statement as object, judge)) : result;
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
  run: LimitedRun,
  { begin, commits, probe, destroy }: Borders,
  body: Body<Value>,
  discard: () => void,
): Promise<Value> {
  let isOver = false;
  const workGuard = new WorkGuard(commits);
  const judge: Judge = (text) => (isOver ? describeLateStatement() : workGuard.judge(text));
  try {
    await begin();
    const value = await workGuard.watch(body(guard(connection, judge, destroy), run, begin));
    isOver = true;
    await run("commit", probe);
    return value;
  } catch (error) {
    isOver = true;
    await run("rollback").catch(discard);
    throw error;
  }
}
