import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The state of a process: the first process of the cluster is the grantor, and all others are candidates. */
export type LeaseState = LeaseGrantor | LeaseWaiting | LeaseAsking | LeaseHolding | LeaseRenewing;

/** Grants the lease to one process at a time. */
export interface LeaseGrantor {
  readonly role: "grantor";
  /** The epoch of the latest grant; 0 before the first. */
  readonly epoch: number;
  /** The process that holds the lease, or `null` if it was given back or ran out. */
  readonly holder: ProcessId | null;
}

/** Was refused, and asks again later. */
export interface LeaseWaiting {
  readonly role: "waiting";
  /** The latest epoch that it has heard of. */
  readonly epoch: number;
  /** The process that held the lease then, or `null` if it knows none. */
  readonly leader: ProcessId | null;
}

/** Has asked for the lease, and waits for the answer. */
export interface LeaseAsking {
  readonly role: "asking";
  readonly epoch: number;
  readonly leader: ProcessId | null;
  /** Present if the lease was granted in `epoch`. It leads once its first renewal is answered. */
  readonly isGranted?: true;
  /** Present if it has sent that renewal more than once. */
  readonly isRepeated?: true;
}

/** Holds the lease, and so leads. */
export interface LeaseHolding {
  readonly role: "holding";
  readonly epoch: number;
  /** The number of the next renewal. Absent if it is equal to the epoch. */
  readonly question?: number;
  /** Present if the timer `extension` ends the tenure; otherwise `tenure` does. */
  readonly until?: "extension";
}

/** Leads, and has asked to keep the lease for longer. */
export interface LeaseRenewing {
  readonly role: "renewing";
  readonly epoch: number;
  /** The number of the renewal. Absent if it is equal to the epoch. */
  readonly question?: number;
  readonly until?: "extension";
  /** Present if it has sent the renewal more than once. */
  readonly isRepeated?: true;
}

/** The messages between the grantor and the candidates. */
export type LeaseMessage =
  | {
      /** Asks the grantor for the lease. `gone` is a holder that is known to be gone for good, if any. */
      readonly type: "ask";
      readonly gone: ProcessId | null;
    }
  | {
      /** Asks the grantor to extend the lease. `question` is the number of the renewal, if it differs from the epoch. */
      readonly type: "renew";
      readonly epoch: number;
      readonly question?: number;
    }
  | {
      /** Gives the lease back to the grantor. */
      readonly type: "resign";
      readonly epoch: number;
    }
  | {
      /** The grantor grants the lease, or extends it. Then `question` is that of the renewal. */
      readonly type: "granted";
      readonly epoch: number;
      readonly question?: number;
    }
  | {
      /** The grantor refuses, and says which process has the lease. */
      readonly type: "refused";
      readonly epoch: number;
      readonly holder: ProcessId | null;
    };

/**
 * The timers.
 *
 * | timer | meaning |
 * |---|---|
 * | `lease` | Grantor: the end of the lease, unless it is renewed. |
 * | `tenure` | Leader: the end of its tenure. It is set when the leader sends the renewal that this tenure depends on. |
 * | `extension` | The same for every second renewal, since the previous tenure continues until the answer arrives. |
 * | `renewal` | Leader: when to renew the lease, or to repeat a renewal that was not answered. |
 * | `answer` | Candidate that has asked for the lease: how long it waits for the answer. |
 * | `patience` | Candidate that was refused or not answered: when to ask again. |
 */
export type LeaseTimer = "lease" | "tenure" | "extension" | "renewal" | "answer" | "patience";

/** The requests to a candidate. */
export type LeaseRequest =
  | {
      /** Stop leading. */
      readonly type: "resign";
    }
  | {
      /** `process` is gone and cannot come back, so no process has to wait for its lease to run out. */
      readonly type: "gone";
      readonly process: ProcessId;
    };

/** The vocabulary of the lease. */
export interface Lease extends Vocabulary {
  readonly State: LeaseState;
  readonly Message: LeaseMessage;
  readonly Timer: LeaseTimer;
  readonly Request: LeaseRequest;
  /**
   * The latest epoch that the process has heard of and, for the grantor, the holder of the lease.
   * Version 0.1.0-79de08a wrote `null` for a candidate.
   */
  readonly Durable: { readonly epoch: number; readonly holder: ProcessId | null } | null;
  readonly Parameters: null;
}
