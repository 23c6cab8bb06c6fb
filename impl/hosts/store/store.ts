/**
 * The interface of a store for elections: it reads one record, and writes it on the condition that
 * it has not changed.
 */
import { HostError } from "../portable/error.ts";

/** The record of an election. */
export interface ElectionRecord {
  /** The epoch in which the holder leads: a whole number from 0. */
  readonly epoch: number;
  /** The process that holds the lease; `null` if it was given back. */
  readonly holder: string | null;
  /** How long others wait if the record does not change, in milliseconds. */
  readonly leaseMs: number;
}

/** The record with its version. */
export interface StoredRecord extends ElectionRecord {
  /** It changes with every write. */
  readonly version: string;
}

/**
 * A store. `interregnum/hosts/store` has adapters for several databases. You can write one for
 * another database.
 *
 * @remarks
 * Both functions must use the one copy that accepts writes, not a replica. They may fail, and may
 * take any time. `signal` aborts when the answer is no longer needed.
 */
export interface Store {
  /** Reads the record of an election; `null` if there is none. */
  read(election: string, signal: AbortSignal): Promise<StoredRecord | null>;
  /**
   * Writes the record if it still has the version `over`, in one atomic step. `over` is `null` if
   * there must be no record yet.
   *
   * @returns the new version, or `null` if the record was not written since it had changed
   */
  write(election: string, record: ElectionRecord, over: string | null, signal: AbortSignal): Promise<string | null>;
  /** Closes connections that the store has opened itself, if any. The next request opens them again. */
  close?(): void;
}

/**
 * Returns the record from a store if it is valid.
 *
 * @throws HostError `record` otherwise
 */
export function checkedRecord(election: string, record: StoredRecord | null): StoredRecord | null {
  if (record === null) return null;
  const { epoch, holder, leaseMs, version } = record;
  const isFine =
    Number.isSafeInteger(epoch) &&
    epoch >= 0 &&
    (holder === null || typeof holder === "string") &&
    Number.isFinite(leaseMs) &&
    leaseMs >= 0 &&
    typeof version === "string" &&
    version !== "";
  if (isFine) return record;
  throw new HostError(
    "record",
    `the store has no valid record of the election "${election}": ${JSON.stringify(record)}\nDelete it, if no other program needs it.`,
  );
}
