import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The state of the record at one moment. Every write gives it another version. */
export interface RecordStamp {
  /** The epoch in which the holder leads; 0 before the first. */
  readonly epoch: number;
  /** It is compared only for equality: a row's counter, a revision, or another value of the store. */
  readonly version: number | string;
}

/** The record that decides who leads. */
export interface LeaseRecord extends RecordStamp {
  /** The process that holds the lease, or `null` if it was given back. */
  readonly holder: ProcessId | null;
}

/** The state of a process: the first process of the cluster is the store, and all others are candidates. */
export type RecordLeaseState =
  | RecordStore
  | RecordReading
  | RecordWatching
  | RecordTaking
  | RecordHolding
  | RecordRenewing
  | RecordLeaving
  | RecordResting;

/** Keeps the record. It has no timers, and does not know what a lease is. */
export interface RecordStore extends LeaseRecord {
  readonly role: "store";
}

/** Knows no record, and reads it. */
export interface RecordReading {
  readonly role: "reading";
  /** The greatest epoch that it has heard of; `null` if none. */
  readonly epoch: number | null;
}

/** Reads the record again and again, and waits for it to stay the same for a whole lease. */
export interface RecordWatching {
  readonly role: "watching";
  /** The greatest epoch that it has heard of, or tried to write. */
  readonly epoch: number;
  readonly seen: LeaseRecord;
  /** Present if the record has been the same for a whole lease. */
  readonly isOver?: true;
}

/** Has written itself into the record, and waits for the answer. */
export interface RecordTaking {
  readonly role: "taking";
  /** The epoch that it writes. */
  readonly epoch: number;
  /** The record that it replaces. */
  readonly seen: LeaseRecord;
}

/** Holds the lease, and so leads. */
export interface RecordHolding {
  readonly role: "holding";
  /** The record as it last wrote it. */
  readonly seen: LeaseRecord;
  /** Present if the timer `extension` ends the tenure; otherwise `tenure` does. */
  readonly until?: "extension";
}

/** Leads, and has written the record again to keep the lease for longer. */
export interface RecordRenewing {
  readonly role: "renewing";
  readonly seen: LeaseRecord;
  readonly until?: "extension";
}

/** Does not lead any more, and gives the lease back. */
export interface RecordLeaving {
  readonly role: "leaving";
  readonly seen: LeaseRecord;
}

/** Has given the lease back, and leaves the record to others for a while. */
export interface RecordResting {
  readonly role: "resting";
  readonly epoch: number;
}

/** The messages between the store and the candidates. */
export type RecordLeaseMessage =
  | {
      /** Asks for the record. */
      readonly type: "read";
    }
  | {
      /** Writes the record if it is still in the state `over`. */
      readonly type: "write";
      readonly over: RecordStamp;
      readonly epoch: number;
      readonly holder: ProcessId | null;
    }
  | {
      /** The record as it is: answers `read`, and a `write` that was refused. */
      readonly type: "record";
      readonly record: LeaseRecord;
      /** A candidate that takes this record does so in this epoch or a later one. Its host adds this from the clock. */
      readonly leastEpoch?: number;
    }
  | {
      /** The write over `over` was done, and this is the record now. */
      readonly type: "written";
      readonly over: RecordStamp;
      readonly record: LeaseRecord;
    };

/**
 * The timers of a candidate and a leader.
 *
 * | timer | meaning |
 * |---|---|
 * | `beat` | When to contact the store again: to read, to renew, or to repeat a message that was not answered. |
 * | `lease` | How long the record must stay the same before another process takes it. |
 * | `tenure` | The end of a tenure. It is set when the process sends the write that this tenure depends on. |
 * | `extension` | The same for every second renewal, since the previous tenure continues until the answer arrives. |
 * | `memory` | How long a candidate trusts a record that it could not read again. It is not needed if the store never uses a version twice. |
 * | `rest` | How long a process that has resigned leaves the record to others. |
 */
export type RecordLeaseTimer = "beat" | "lease" | "tenure" | "extension" | "memory" | "rest";

/** The vocabulary of the lease over a record. */
export interface RecordLease extends Vocabulary {
  readonly State: RecordLeaseState;
  readonly Message: RecordLeaseMessage;
  readonly Timer: RecordLeaseTimer;
  /**
   * `resign`: stop leading. `wake`: read now, since the lease may have been given back. `gone`: the store has lost its
   * connection to the holder, which may be this process.
   */
  readonly Request: { readonly type: "resign" | "wake" | "gone" };
  /** The record. A candidate has no durable state. */
  readonly Durable: LeaseRecord | null;
  readonly Parameters: RecordLeaseParameters;
}

/** The parameters of a cluster. */
export interface RecordLeaseParameters {
  /**
   * The number of writes in one epoch after which versions repeat: an integer of at least 2.
   * Versions of a real store never repeat. A small number keeps the number of states finite. Within
   * that many writes, no version can be mistaken for another.
   */
  readonly versions: number;
  /** Whether the request `gone` ends a lease at once; off by default. The holder may still lead, in an earlier epoch. */
  readonly disconnects?: boolean;
}
