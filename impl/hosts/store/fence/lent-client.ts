/** A transaction of the fence on a connection of `pg` or `mysql2`, and the client that its work gets. */
import type { HostError } from "../../portable/error.ts";
import { type Body, describeLateStatement, EarlyEnd } from "./database.ts";
import { readText, removeComments } from "./statements.ts";

/** A connection that a pool has lent. */
export interface Connection {
  query(statement: string): Promise<unknown>;
}

/** The statements that begin a transaction, and the patterns of those with which the work would end it. */
interface Borders {
  readonly beginning: readonly string[];
  readonly endings: readonly RegExp[];
}

/** The methods that send a statement, and how to read its text from their first argument. */
const senders = new Map<PropertyKey, (statement: unknown) => string>([
  ["query", readText],
  ["execute", readText],
  ["prepare", () => "prepare"],
  ["beginTransaction", () => "begin"],
  ["commit", () => "commit"],
  ["rollback", () => "rollback"],
]);

/** The client, but each statement must pass `admit`. */
function guard<Client extends object>(client: Client, admit: (text: string) => void): Client {
  return new Proxy(client, {
    get(_client, name) {
      // The pool would lend the open transaction to other code. The fence releases the connection itself.
      if (name === "release") return () => {};
      const member: unknown = Reflect.get(client, name);
      const read = senders.get(name);
      if (typeof member !== "function" || read === undefined) return member;
      return (...values: unknown[]): unknown => {
        admit(removeComments(read(values[0])));
        const result = member.apply(client, values);
        // A prepared statement of `mysql2` has an `execute` of its own.
        return name === "prepare" ? result.then((statement: object) => guard(statement, admit)) : result;
      };
    },
  });
}

/**
 * Begins a transaction, and ends it. `discard` is called if it may still be open.
 *
 * @remarks
 * The client throws once the transaction is over, whoever has ended it. Otherwise a late statement would run outside
 * of the fence, for example in a `Promise.all` of which another part has failed.
 */
export async function transactOn<Value>(
  connection: Connection,
  run: (statement: string) => Promise<unknown>,
  { beginning, endings }: Borders,
  body: Body<Value>,
  discard: () => void,
): Promise<Value> {
  let describeRefusal: (() => HostError) | undefined;
  function admit(text: string): void {
    if (describeRefusal !== undefined) throw describeRefusal();
    if (endings.some((pattern) => pattern.test(text))) describeRefusal = () => new EarlyEnd();
  }
  try {
    for (const statement of beginning) await run(statement);
    const value = await body(guard(connection, admit), run);
    describeRefusal = describeLateStatement;
    await run("commit");
    return value;
  } catch (error) {
    describeRefusal = describeLateStatement;
    await run("rollback").catch(discard);
    throw error;
  }
}
