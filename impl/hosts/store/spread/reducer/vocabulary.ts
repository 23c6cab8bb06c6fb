/**
 * What the processes of `spread` keep in their store.
 *
 * - Each process holds a *lease* on a numbered *seat*. A store cannot list its records, so the numbers let processes
 *   find each other. Only seats are written at rest.
 * - Each seat has a *report*: the keys that its process accepts, and those that it works on.
 * - One *assignment* gives each key to a lease.
 */

/** The most processes, and the most different keys of all processes together. */
export const mostSeats = 256;
export const mostKeysTogether = 20_000;

/** A lease on a seat. Once the seat has another content, this lease never returns. */
export interface Member {
  readonly seat: number;
  readonly lease: string;
}

/** A seat, as a process has read it. */
export interface SeenSeat {
  readonly seat: number;
  /** `null` if the seat is free, or if its record is missing. */
  readonly lease: string | null;
  /** `null` if the record is missing. */
  readonly version: string | null;
  /** Whether the reader itself has written this lease. */
  readonly isOwn: boolean;
  /** A seat is `quiet` if a renewal is overdue, and `expired` if it has kept its version for a whole lease. */
  readonly age: "fresh" | "quiet" | "expired";
}

export interface Report {
  readonly lease: string;
  /** The process starts no more work up to this epoch. It is the highest one in which the process has got a key. */
  readonly seen: number;
  /** A new process gets only keys that no other process accepts, since it may be about to crash again. */
  readonly isNew: boolean;
  /** The keys that the process accepts, in order. */
  readonly keys: readonly string[];
  /** The keys that it owns, or whose work it still waits for. */
  readonly held: readonly string[];
  /** The keys that it cannot work on for now, since their work has failed or is stuck. */
  readonly refused: readonly string[];
}

/** One key in the assignment. */
export interface Entry {
  readonly key: string;
  /** The seat to whose share the key belongs; `null` if no process accepts the key. */
  readonly home: number | null;
  /** The seat of the member that may work on the key. */
  readonly owner: number | null;
  /** The epoch of the assignment that gave the key to this owner; 0 without an owner. */
  readonly epoch: number;
  /** Whether the owner must stop its work, so that the key can move. */
  readonly isRevoked: boolean;
}

export interface Assignment {
  /** Rises with each change. */
  readonly epoch: number;
  /** The oldest comes first. */
  readonly members: readonly Member[];
  /** In the order of their keys. */
  readonly entries: readonly Entry[];
}

export const emptyAssignment: Assignment = { epoch: 0, members: [], entries: [] };
