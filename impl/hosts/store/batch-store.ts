/** The interface of a store that works in batches. */
import type { ElectionRecord, StoredRecord } from "./store.ts";

/** The arguments of one `write` of a store. */
export interface StoreWrite {
  readonly election: string;
  readonly record: ElectionRecord;
  readonly over: string | null;
}

/**
 * A store that serves many elections in one round trip.
 *
 * @remarks
 * A batch names each election once. Its answers are those of `read` and `write`, in the same order; an
 * `Error` among them concerns only that election. A batch need not be atomic. One runs at a time.
 * `signal` aborts after `limitMs`, or when no answer is needed any more: end the batch then.
 */
export interface BatchStore {
  /** Reads the records of these elections. */
  readMany(
    elections: readonly string[],
    signal: AbortSignal,
    limitMs: number,
  ): Promise<readonly (StoredRecord | null | Error)[]>;
  /** Writes each record if it still has the version `over`. */
  writeMany(
    writes: readonly StoreWrite[],
    signal: AbortSignal,
    limitMs: number,
  ): Promise<readonly (string | null | Error)[]>;
  /** Runs before each batch, without its time limit: a login takes several round trips. It must end by itself. */
  connect?(): Promise<unknown>;
  /**
   * Opens another connection for the next batch. It is called when a batch is overdue, and before a batch if earlier
   * ones have failed repeatedly. An overdue batch goes on until this returns, and is then ended and repeated. `signal`
   * aborts if that batch is answered first, before the next call, and before `close`.
   */
  reconnect?(signal: AbortSignal): Promise<unknown>;
  /** Closes connections. It is called when the last user has left. */
  close?(): void;
}

/** The options of {@link gatherRequests}. */
export interface BatchOptions {
  /**
   * The time limit of a batch, in milliseconds; 0 for none. By default a batch is overdue after a tick, and fails
   * after two ticks or a second, whichever is longer. Both times grow while the store is slow.
   */
  readonly timeoutMs?: number | undefined;
  /** The most elections in a batch: 2,000 by default. */
  readonly size?: number;
}
