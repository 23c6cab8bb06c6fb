/** What a fence needs from a pool, and what the transactions of all clients share. */
import { HostError } from "../../portable/error.ts";
import { warn } from "../../warnings.ts";
import type { Begin, FenceRow, RowPlace, Run } from "./row.ts";

/** Gets the client for the user's work, and a function for our own statements in the same transaction. */
export type Body<Value> = (client: object, run: Run, begin?: Begin) => Promise<Value>;

/** Whether the server is working on the commit. `ask` uses another connection than the transaction. */
export type CommitCheck = (ask: Run) => Promise<boolean>;

/** How much of a pool is in use. */
export interface PoolState {
  /** The same object for all fences of the pool. */
  readonly identity: object;
  /** Whether the pool has as many connections as it may have, and none is idle. */
  isFull(): boolean;
  /** Values of which one changes whenever a connection comes back and is lent again. */
  listLoans(): readonly unknown[];
}

/** The database behind a pool. */
export interface Database {
  openRow(place: RowPlace): Promise<FenceRow>;
  /** Calls `tryToRaise` over a connection beside the pool, and ends transactions. postgres.js cannot open one. */
  raiseBeside?(place: RowPlace, epoch: number, signal: AbortSignal): ReturnType<FenceRow["tryToRaise"]>;
  /** postgres.js does not show its state. */
  readonly pool?: PoolState;
  /**
   * Commits if `body` returns, and rolls back if it throws. The client refuses statements once `body` has ended.
   *
   * @param isolation - the words of SQL for a level; by default, the connection's level applies
   * @param isCommitting - is asked while the commit has no answer
   */
  transact<Value>(isolation: string | undefined, body: Body<Value>, isCommitting?: CommitCheck): Promise<Value>;
  /** Takes the function for a transaction of the user's own. */
  adopt(run: Run): Adopted;
  /** Gets the error of such a transaction, which may show that the other connections of the pool are useless too. */
  noteFailure?(error: unknown): void;
}

/** A transaction of the user's own, during one call of `protect`. */
export interface Adopted {
  /** Throws if the transaction cannot be protected. */
  readonly run: Run;
  /** Is called before the work, once it is certain that `run` uses a transaction. */
  prepare?(): Promise<void>;
  /** Whether the transaction is known to have ended. */
  hasEnded?(): boolean;
  /** The work has succeeded inside the transaction. */
  succeed?(): void;
}

/** The error for a statement whose transaction is over. */
export function describeLateStatement(): HostError {
  const remedy = "Await each statement inside the function of the transaction.";
  return new HostError("transaction", `a statement was refused, since its transaction has ended\n${remedy}`);
}

/** The error for work that has ended its own transaction. */
export class EarlyEnd extends HostError {
  constructor() {
    const cause =
      "the fenced transaction has ended inside the work, so a part of it may be committed, even outside of the fence";
    const remedy =
      "Do not begin, commit or roll back a transaction there. With MySQL, do not change a table's definition there, and do not catch a deadlock.";
    super("transaction", `${cause}\n${remedy}`);
  }
}

/** The error for work that has tried to commit its own transaction. */
export class RefusedCommit extends HostError {
  constructor() {
    const cause = "a statement of the work would commit the fenced transaction, so the transaction is rolled back";
    const remedy =
      "Do not begin or commit a transaction inside fence.transaction, as Drizzle's tx.transaction does. Use a savepoint, or call fence.protect inside your own transaction.";
    super("transaction", `${cause}\n${remedy}`);
  }
}

/** Warns that `protect` checks the fence, but cannot refuse statements that come after the end of the transaction. */
export function warnOfUnguarded(): void {
  const cause =
    "fence.protect cannot guard the connection of this transaction, so a statement that comes after its end can be committed outside of the fence";
  const remedy =
    "Give raiseFence the very pool of your query builder. A read-only pool with the option readOnlyPool needs no guard in PostgreSQL, and in MySQL only after a deadlock.";
  warn(undefined, new HostError("transaction", `${cause}\n${remedy}`));
}

/** The code that began such a transaction gets no error, and may believe that its writes are safe. */
export function warnOfLeftOpen(): void {
  const cause = "the pool has lent the fence a connection with an open transaction, which is now rolled back";
  const remedy = "Commit or roll back before you release a connection, and do not send begin through the pool.";
  warn(undefined, new HostError("transaction", `${cause}\n${remedy}`));
}
