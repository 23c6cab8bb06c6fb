/**
 * Tells a full pool that is busy from one that is stuck, because its connections have leaked or hang. A process with a
 * stuck pool must give up, so that a healthy one can take over the lead or the job.
 *
 * A pool makes progress when a connection comes back. Without that, a leak looks like slow work. The exception is a
 * fenced transaction whose reign or run goes on: it is work that gives its connection back. It can hang too, so it only
 * extends the limit.
 */
import type { PoolState } from "./database.ts";

/** How long a pool may stand still. */
const mostSeconds = 30;
/** The same while a fenced transaction has one of its connections. */
const mostSecondsWithWork = 600;

/** The open transactions of all fences, by their pool. */
const transactions = new WeakMap<object, Set<{ readonly signal: AbortSignal | undefined }>>();

/** Notes an open transaction, and returns the function that notes its end. @param signal - of its reign or run */
export function noteTransaction(pool: PoolState | undefined, signal: AbortSignal | undefined): () => void {
  if (pool === undefined) return () => {};
  const open = transactions.get(pool.identity) ?? new Set();
  transactions.set(pool.identity, open);
  const transaction = { signal };
  open.add(transaction);
  return () => void open.delete(transaction);
}

/** Watches a pool during one wait. */
export class PoolProgress {
  /** For how long no connection has come back. */
  stillSeconds = 0;
  /** The same, but an open transaction counts as a sign too. So its commit still has the shorter limit. */
  #secondsWithoutSign = 0;
  readonly #pool: PoolState;
  #loans: readonly unknown[] | undefined;

  constructor(pool: PoolState) {
    this.#pool = pool;
  }

  /** Is called after each second of the wait. */
  noteSecond(): void {
    const loans = this.#pool.listLoans();
    const before = this.#loans ?? loans;
    const hasMoved = loans.some((loan, at) => loan !== before[at]);
    this.#loans = loans;
    this.stillSeconds = hasMoved ? 0 : this.stillSeconds + 1;
    const open = [...(transactions.get(this.#pool.identity) ?? [])];
    const hasWork = open.some(({ signal }) => !signal?.aborted);
    this.#secondsWithoutSign = hasMoved || hasWork ? 0 : this.#secondsWithoutSign + 1;
  }

  isStuck(): boolean {
    const isOverdue = this.#secondsWithoutSign >= mostSeconds || this.stillSeconds >= mostSecondsWithWork;
    return isOverdue && this.#pool.isFull();
  }
}
