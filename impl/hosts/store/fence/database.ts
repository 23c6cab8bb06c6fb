/** What a fence needs from a pool, and what the transactions of all clients share. */
import { HostError } from "../../portable/error.ts";
import { warn } from "../../warnings.ts";
import type { Begin, FenceRow, RowPlace, Run } from "./row.ts";
import type { Dialect } from "./sql-tokens.ts";
import type { Effect } from "./statements.ts";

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
  prepare?(): PromiseLike<unknown>;
  /** The error if the transaction is known to have ended, or must not be committed. */
  findFault?(): HostError | undefined;
  /** The work has succeeded inside the transaction. */
  succeed?(): unknown;
  /** The call of `protect` has ended. */
  forget?(): void;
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
    const remedy = "Do not roll back there. With MySQL, do not catch a deadlock, and call no procedure that commits.";
    super("transaction", `${cause}\n${remedy}`);
  }
}

/** The error for a statement that would commit a fenced transaction too early. */
export class RefusedCommit extends HostError {
  constructor(effect: Effect) {
    super("transaction", describeRefusedCommit(effect));
  }
}

function describeRefusedCommit(effect: Effect): string {
  if (effect === "call") {
    const cause = "a call or execute was refused, since it could commit the fenced transaction unseen";
    return `${cause}\nSend the statements themselves. If none of your procedures commits, give raiseFence the option allowCommitsInProcedures.`;
  }
  if (effect === "implicit") {
    const cause = "a statement was refused, since MySQL may commit the fenced transaction before it";
    return `${cause}\nOnly read and change rows there: use delete instead of truncate. Change or lock tables outside of the transaction.`;
  }
  const cause = "a statement was refused, since it would end the fenced transaction inside the work";
  return `${cause}\nDo not begin or end a transaction there, as Drizzle's tx.transaction does inside fence.transaction. Use a savepoint, or call fence.protect inside your own transaction.`;
}

/** The error for a transaction of which `protect` cannot see the statements. */
export function describeUnguarded(dialect: Dialect): HostError {
  const cause =
    "fence.protect cannot guard the connection of this transaction, so a statement could be committed outside of the fence";
  const otherwise =
    dialect === "postgres"
      ? "With postgres.js, call its sql.begin after raiseFence. Or make your connections read-only, and set readOnlyPool."
      : "Or use fence.transaction.";
  return new HostError("transaction", `${cause}\nGive raiseFence the very pool of your query builder. ${otherwise}`);
}

/** The code that began such a transaction gets no error, and may believe that its writes are safe. */
export function warnOfLeftOpen(): void {
  const cause = "the pool has lent the fence a connection with an open transaction, which is now rolled back";
  const remedy = "Commit or roll back before you release a connection, and do not send begin through the pool.";
  warn(undefined, new HostError("transaction", `${cause}\n${remedy}`));
}
