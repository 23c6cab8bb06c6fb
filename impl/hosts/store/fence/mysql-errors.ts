/** What the errors of MySQL and MariaDB mean for a fence. */
import { HostError } from "../../portable/error.ts";
import { isWritable, numberOfError, oldPrimaryErrors, readOnlyErrors } from "../adapters/mysql/mysql-connection.ts";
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

/** Whether the client's error has one of these numbers. Drizzle has that error in `cause`, Sequelize in `parent`. */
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

/** The error for a connection to a server with `read_only`. */
class OldPrimary extends HostError {
  constructor() {
    const cause = "the fence refuses this MySQL server, since it is read-only, as a replica is";
    const remedy = "Connect to the primary. After a switchover, try again: the fence replaces the connections.";
    super("transaction", `${cause}\n${remedy}`);
  }
}

/**
 * Throws unless this value of `read_only` is that of a primary. The server lets a privileged user write all the same,
 * but its fence never gets the epoch of a later leader.
 */
export function checkPrimary(readOnly: string): void {
  if (!isWritable(readOnly)) throw new OldPrimary();
}

/** Whether the error says that the connection may still lead to the old primary, after a switchover. */
export function isOfOldPrimary(error: unknown): boolean {
  return error instanceof OldPrimary || hasNumber(error, oldPrimaryErrors);
}
