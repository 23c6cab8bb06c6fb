/** What the errors of MySQL and MariaDB mean for a fence. */
import { HostError } from "../../portable/error.ts";
import { numberOfError, oldPrimaryErrors, readOnlyErrors } from "../adapters/mysql/mysql-connection.ts";
import type { Run } from "./row.ts";

/** From the "Server Error Message Reference" of MySQL. MariaDB has the same numbers. */
export const errors = {
  noThread: 1094,
  notOwner: 1095,
  noTable: 1146,
  duringCommit: 1180,
  noVariable: 1193,
  lockWait: 1205,
  deadlock: 1213,
  noSavepoint: 1305,
  readOnly: 1792,
  notCertified: 3101,
} as const;

/** Whether an error has one of these numbers. Drizzle has the client's error in `cause`, Sequelize in `parent`. */
function hasNumber(error: unknown, numbers: readonly number[]): boolean {
  return [error, Object(error).cause, Object(error).parent].some((each) => numbers.includes(numberOfError(each)));
}

/** Returns `false` if the statement fails with this number. */
export async function runUnless(refusal: number, run: Run, statement: string): Promise<boolean> {
  try {
    await run(statement);
    return true;
  } catch (error) {
    if (hasNumber(error, [refusal])) return false;
    throw error;
  }
}

/**
 * Whether the server has rolled back the whole transaction because of another one. Galera reports a conflict between
 * nodes as a deadlock. If Group Replication has ended an idle transaction, its commit fails with the engine's number for
 * a deadlock, 149, which is only in the text.
 */
export function isConflict(error: unknown): boolean {
  const number = numberOfError(error);
  if (number === errors.duringCommit) return /\b149\b/.test(Object(error).message);
  return number === errors.deadlock || number === errors.notCertified;
}

/** Whether the server has answered a commit by rolling the transaction back. Other errors leave the outcome open. */
export function isRefusedCommit(error: unknown): boolean {
  return isConflict(error) || readOnlyErrors.includes(numberOfError(error));
}

/** The error for a connection to a read-only server, whose address has moved on to a writable one. */
export class OldPrimary extends HostError {
  constructor() {
    const cause = "this connection leads to a read-only MySQL server, and new connections lead to a writable one";
    super("transaction", `${cause}\nThat is normal after a switchover. Try again: the fence replaces the connections.`);
  }
}

/** Whether the error says that the connection may still lead to the old primary, after a switchover. */
export function isOfOldPrimary(error: unknown): boolean {
  return error instanceof OldPrimary || hasNumber(error, oldPrimaryErrors);
}
