/** The types of an election whose leaders add to a counter in your data. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";

/** The work of one reign. It can outlast the reign, so a process can have several. */
export interface Work {
  readonly epoch: number;
  /** How many additions it has yet to make. */
  readonly left: number;
}

/** A process of the election. */
export interface Elector {
  /** The state of the election's reducer. */
  readonly election: unknown;
  readonly works: readonly Work[];
}

/** Your data: a counter and its fence. */
export interface Data {
  /** The highest epoch that a leader has written. Writes of a lower epoch are refused. */
  readonly fence: number;
  readonly total: number;
  /** History variable: the highest epoch in which a leader has read. No answer depends on it. */
  readonly readIn: number;
  /** History variable: the epoch of each accepted write, in order. */
  readonly accepted: readonly number[];
  /** History variable: the last write that was refused after a later epoch had read, with both epochs. */
  readonly refusedAfterRead: { readonly epoch: number; readonly readIn: number } | null;
}

/** What a leader asks of your data. */
export type DataRequest =
  | { readonly type: "raise" | "get"; readonly epoch: number }
  | { readonly type: "set"; readonly epoch: number; readonly total: number };

/** What your data answers. The epoch is that of the request. */
export type DataAnswer =
  | { readonly type: "raised" | "accepted" | "refused"; readonly epoch: number }
  | { readonly type: "value"; readonly epoch: number; readonly total: number };

/** The last process is your data, and the others elect. Messages, timers and parameters include those of the election. */
export interface Fencing extends Vocabulary {
  readonly State: Elector | Data;
}
