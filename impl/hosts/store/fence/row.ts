/** What a fence needs from a database, whichever client sends the statements. */
import { HostError } from "../../portable/error.ts";

/** Sends a statement without parameters, and returns the client's answer as it is. */
export type Run = (statement: string) => PromiseLike<unknown>;

/** Begins a further transaction on the same connection, with the same modes. */
export type Begin = () => Promise<void>;

/** The row that holds the highest epoch of one fence. */
export interface FenceRow {
  /**
   * Writes the epoch if the row has a lower one. That must wait for the open transactions of the lower epoch. It takes
   * no lock that outlasts a request, so a process that is paused here holds up nobody.
   *
   * @param endsTransactions - whether to end the connections of those transactions first
   * @returns the epoch in the row afterwards; `blocked` after a short wait in vain; `forbidden` if the user may not end
   * the connections
   */
  tryToRaise(epoch: number, endsTransactions: boolean): Promise<number | "blocked" | "forbidden">;
  /**
   * Reads the row in a transaction, and keeps it from changing until that ends. Such locks are shared.
   *
   * @param begin - is given if the transaction is the fence's own and still empty, so that it may be ended
   */
  lock(run: Run, epoch: number, begin?: Begin): Promise<RowLock>;
  /**
   * Makes a transaction of a read-only pool writable, unless it is so already.
   *
   * @returns `false` if `run` uses no transaction
   * @throws HostError `option` if the connection is not read-only by default
   */
  allowWrites(run: Run): Promise<boolean>;
  /** The statement that takes this back. */
  readonly forbidWrites: string;
  /** The privilege that allows a user to end the connections of other users. */
  readonly privilege: string;
}

/** The check before the work, which only a transaction of the user's needs, or the one after it. Each is made once. */
export type Check = "first" | "last";

/** The lock of one transaction on the row. */
export interface RowLock {
  /** The epoch in the row; `null` if there is no row. */
  readonly epoch: number | null;
  /** Whether statements still go into the transaction that has the lock. Throws if that must not be committed. */
  isHeld(check: Check): Promise<boolean>;
  /** Whether it is certain that the transaction was rolled back, after its commit has failed with this error. */
  wasRolledBack(error: unknown): Promise<boolean>;
  /** Whether the server is working on a statement of this transaction. @param ask - uses another connection */
  isActive?(ask: Run): Promise<boolean>;
  /** Says that `isHeld` is not called again. */
  forget?(): void;
}

/** The place of a row and the options of its fence, from the arguments of `raiseFence`. */
export interface RowPlace {
  readonly table: string;
  readonly name: string;
  /** Whether the table is created if it is missing. */
  readonly create: boolean;
  /** Whether the user has said that the pool is read-only by default. */
  readonly isReadOnly: boolean;
  /** Whether the user has said that all connections lead to one node of a cluster. */
  readonly usesOneNode: boolean;
  /** Whether the user has said that no procedure commits. */
  readonly allowsCalls: boolean;
}

/** How long an open transaction of an earlier leader may take to end by itself, in milliseconds. */
export const patienceMs = 100;

/** The beginning of each text that our statements select. */
export const mark = "interregnum-fence:";

/**
 * The words of each text with the mark in an answer. Clients, their options and query builders all give rows another
 * form, and may rename columns or parse numbers. None of them changes a text.
 */
export function findMarked(answer: unknown, depth = 4): readonly (readonly string[])[] {
  if (typeof answer === "string" || Buffer.isBuffer(answer)) {
    const text = answer.toString();
    return text.startsWith(mark) ? [text.slice(mark.length).split(" ")] : [];
  }
  if (typeof answer !== "object" || answer === null || depth === 0) return [];
  const rows: unknown = Reflect.get(answer, "rows");
  if (Array.isArray(rows)) return findMarked(rows, depth);
  const parts: readonly unknown[] = Array.isArray(answer) ? Array.from(answer) : Object.values(answer);
  return parts.flatMap((part) => findMarked(part, depth - 1));
}

/**
 * Runs a statement that always selects one text with the mark, and returns its words.
 *
 * @throws HostError `option` if the answer lacks it. Only the function that a user gives to `protect` can cause that
 */
export async function selectMarked(run: Run, statement: string): Promise<readonly string[]> {
  const [words] = findMarked(await run(statement));
  if (words !== undefined) return words;
  throw new HostError(
    "option",
    "fence.protect: the function returns no rows\nReturn the answer to the statement, as in (statement) => trx.raw(statement).",
  );
}

/** The error for a table that is missing, and that may not or cannot be created. */
export function describeMissingTable(table: string, statement: string, cause?: unknown): HostError {
  const why = cause instanceof Error ? `, and cannot be created: ${cause.message}` : "";
  const remedy = `Correct the option table, or run this as a user who may: ${statement}`;
  return new HostError("option", `raiseFence: the table ${table} does not exist${why}\n${remedy}`, { cause });
}

/** The error for a connection on which the server would accept a stray write. */
export function describeWritable(remedy: string): HostError {
  const cause = "the fence has readOnlyPool, but this connection is not read-only by default";
  return new HostError("option", `${cause}\n${remedy} Use that pool for raiseFence and for the leader's queries.`);
}

/** The codes of a connection that was ended, as PostgreSQL, PgBouncer and postgres.js 3 report it. */
export const connectionEnded: readonly string[] = ["57P01", "08P01", "CONNECTION_CLOSED"];
