/**
 * The interface of a store for elections: it reads one record, and writes it on the condition that
 * it has not changed.
 */
import { shareWithCopies } from "../copies.ts";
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
  /** Each write gives the record a version that it never had, even if the content is the same. Not empty. */
  readonly version: string;
}

/**
 * A store. `interregnum/hosts/store` has adapters for several databases. You can write one for
 * another database: `read` and `write` are enough, and `checkStore` tests them.
 *
 * @remarks
 * Both functions must use the one copy that accepts writes, not a replica, and must stay outside the
 * transactions of the program. They may fail, and may take any time.
 *
 * `signal` aborts when the answer is no longer needed. End the request then, in the client and in the
 * server: the process asks again, so requests that go on waiting would add up.
 *
 * An error goes to `onError`. Its message should name the cause in its first line and the remedy in
 * the second, and no secret. The next request must work if the cause is gone.
 *
 * A `HostError` with the code `option` is a refusal: the program must be changed, so the host does not
 * ask again. It throws that error at its start, or closes if the store was down until then.
 */
export interface Store {
  /** Reads the record of an election; `null` if there is none. */
  read(election: string, signal: AbortSignal): Promise<StoredRecord | null>;
  /**
   * Writes the record if it still has the version `over`, in one atomic step. `over` is `null` if
   * there must be no record yet. The write must be durable before it is answered.
   *
   * @returns the new version, or `null` if the record was not written since it had changed or is gone
   */
  write(election: string, record: ElectionRecord, over: string | null, signal: AbortSignal): Promise<string | null>;
  /**
   * Calls `wake` soon after the lease of an election was given back, until the returned function is called. The
   * elector then reads at once instead of in its next tick. So a call may be lost, late, repeated or false.
   */
  watchReleases?(election: string, wake: () => void): () => void;
  /**
   * Calls `gone` with the version of a record if the store has lost its connection to the holder, until the returned
   * function is called. The lease then ends at once, so **two processes may lead**, in different epochs.
   */
  watchDisconnects?(election: string, gone: (version: string) => void): () => void;
  /** Throws if the store can never keep a record with this name. The elector or job is then refused at once. */
  checkName?(election: string): void;
  /**
   * Says how the server can lose a confirmed write of this record, with the cause in one line and the remedy in a
   * second; `null` if it cannot. A job calls this after its first read, and refuses such a server.
   */
  findDataLoss?(election: string, signal: AbortSignal): Promise<string | null>;
  /**
   * The highest epoch that a record can hold, such as `2 ** 31 - 1` in an `integer` column. A wrong clock then cannot use
   * up that range. It must be at least that number.
   * @defaultValue 2^53 - 1
   */
  readonly mostEpoch?: number;
  /** The default of `tickMs`, for a store that is slow or charges for each request. */
  readonly defaultTickMs?: number;
  /**
   * Whether requests that are made together share a round trip, as with `gatherRequests`. All
   * elections of a process then ask at the same moment of a tick.
   */
  readonly gathersRequests?: boolean;
  /** Risks that the store has noticed, and that do not stop an election. Each goes to one `onWarning`, once. */
  readonly warnings?: readonly Error[];
  /** Each elector or observer calls this once when it starts, so that a store can count its users. */
  retain?(): void;
  /**
   * Closes connections that the store has opened itself, if any. Each elector or observer calls this
   * once when it ends. The next request opens them again.
   */
  close?(): void;
}

/**
 * The tick of the election that has made a request, in milliseconds, by the signal of the request. So it reaches an
 * adapter through any wrapper of a store.
 */
export const ticksOfRequests: WeakMap<AbortSignal, number> = shareWithCopies("ticksOfRequests", new WeakMap());

/** Whether an error of a request says that the program must be changed. */
export function isRefusal(error: unknown): error is HostError {
  return error instanceof HostError && error.code === "option";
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
  throw describeForeignRecord(election);
}

/** The error for other data in the place of a record. It does not show them, since they may be secret. */
export function describeForeignRecord(election: string): HostError {
  return new HostError(
    "record",
    `the store has no valid record of the election ${JSON.stringify(election)}, but other data in its place\nGive the election another name, or delete the data if no other program needs them.`,
  );
}

/** The record in a JSON text, for stores that keep one value per key; an error if it is none. */
export function parseRecord(election: string, text: string, version: string): StoredRecord | HostError {
  try {
    const { epoch, holder, leaseMs } = JSON.parse(text) as ElectionRecord;
    return checkedRecord(election, { epoch, holder, leaseMs, version })!;
  } catch {
    return describeForeignRecord(election);
  }
}
