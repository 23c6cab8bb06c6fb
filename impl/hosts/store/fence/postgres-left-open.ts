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

const openText = `${mark}open`;
const selectIfOpen = `select '${openText}' where ${hasBegunEarlier}`;

/** Whether the error of our first request says that the connection was in a transaction already. */
export function isLeftOpen(error: unknown): boolean {
  return [activeTransaction, failedTransaction].includes(codeOf(error));
}

/** Begins a new transaction. That takes one request, unless an open transaction must be rolled back first. */
export async function beginAfresh(run: Run, modes: string): Promise<void> {
  try {
    const answer = await run(`begin ${modes};\n${selectIfOpen}`);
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

/** A rollback alone would make the server warn if no transaction is open. postgres.js 3 refuses the word `begin`. */
const rollBackIfOpen = `${selectIfOpen};\nstart transaction;\nrollback`;

/**
 * Sends statements through the pool as one transaction of their own, and returns the texts with the mark that they
 * select. The same request first rolls back a transaction that was left open, since the next one may get another
 * connection.
 *
 * @remarks
 * A transaction that has failed accepts only a rollback, so the request is then repeated with one at its beginning.
 * postgres.js 3 can report the end of a connection several times.
 */
export async function askAfresh(ask: Run, statements: string): Promise<readonly string[]> {
  const mostRetries = 3;
  for (let retries = 0; ; retries++) {
    try {
      const answer = await ask(`${retries === 0 ? rollBackIfOpen : "rollback"};\n${statements}`);
      const texts = findMarked(answer).map((words) => mark + words.join(" "));
      if (texts[0] !== openText) return texts;
      warnOfLeftOpen();
      return texts.slice(1);
    } catch (error) {
      if (isLeftOpen(error)) warnOfLeftOpen();
      const mayBeLeftOpen = isLeftOpen(error) || connectionEnded.includes(codeOf(error));
      if (!mayBeLeftOpen || retries === mostRetries) throw error;
    }
  }
}
