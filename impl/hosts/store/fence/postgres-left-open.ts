/**
 * A pool can lend a connection on which other code has left a transaction open, as after a rollback that has timed out.
 * PostgreSQL only warns of a second `begin`, so the fence would join that transaction, and commit it.
 */
import { codeOf } from "../adapter.ts";
import { warnOfLeftOpen } from "./database.ts";
import { connectionEnded, findMarked, mark, type Run } from "./row.ts";

/** From the appendix "PostgreSQL Error Codes" of the manual. */
const activeTransaction = "25001";
const failedTransaction = "25P02";

/** The two times are equal only in the first request of a transaction: see "Current Date/Time" in the manual. */
const hasBegunEarlier = "transaction_timestamp() <> statement_timestamp()";

/**
 * Ends the connection if it is in such a transaction, since nothing that we write there would be committed. After
 * `set role`, a connection may not even end itself.
 */
export const endIfInTransaction: string = `select set_config('role', 'none', true), pg_terminate_backend(pg_backend_pid()) where ${hasBegunEarlier}`;

/** Whether the error of our first request says that the connection was in a transaction already. */
export function isLeftOpen(error: unknown): boolean {
  return [activeTransaction, failedTransaction].includes(codeOf(error));
}

/** Begins a new transaction. That takes one request, unless an open transaction must be rolled back first. */
export async function beginAfresh(run: Run, modes: string): Promise<void> {
  try {
    const answer = await run(`begin ${modes};\nselect '${mark}open' where ${hasBegunEarlier}`);
    if (findMarked(answer).length === 0) return;
  } catch (error) {
    if (!isLeftOpen(error)) throw error;
  }
  warnOfLeftOpen();
  await run(`rollback;\nbegin ${modes}`);
}

/**
 * A statement to follow a `begin` that the client has sent. It fails if the transaction has run a query before: see
 * `check_transaction_deferrable` in the source of PostgreSQL. `not deferrable` has no effect on a writable transaction.
 */
export function setModesIfFresh(modes: string): string {
  return `set transaction ${modes} not deferrable`;
}

/**
 * Repeats a request to the pool that has met an open transaction. The next connection may have one too, so the repeat
 * begins with a rollback. postgres.js 3 can report the end of a connection several times.
 */
export async function askAfresh(ask: Run, statements: string): Promise<unknown> {
  const mostRetries = 3;
  for (let retries = 0; ; retries++) {
    try {
      return await ask(retries === 0 ? statements : `rollback;\n${statements}`);
    } catch (error) {
      const mayBeLeftOpen = isLeftOpen(error) || connectionEnded.includes(codeOf(error));
      if (!mayBeLeftOpen || retries === mostRetries) throw error;
    }
  }
}
