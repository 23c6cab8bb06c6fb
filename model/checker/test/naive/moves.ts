import type { ProcessId } from "../../../../spec/vocabulary.ts";
import type { StepView } from "../../../../spec/world.ts";
import type { NaiveState } from "./state.ts";

/** The rows of the table of transitions in docs/reference/semantics.md. */
export const rows = [
  "start",
  "deliver",
  "drop",
  "lose",
  "duplicate",
  "timeout",
  "request",
  "tick",
  "lateTick",
  "missedTick",
  "extraTick",
  "crash",
  "tornStep",
  "lostWrite",
  "restart",
  "amnesia",
  "cut",
  "heal",
] as const;

/** One row of the table. */
export type Row = (typeof rows)[number];

/** A transition. */
export interface Move {
  readonly row: Row;
  /** The position of the acting process; `null` if there is none. */
  readonly actor: number | null;
  readonly after: NaiveState;
  /** The event and the effects, if the reducer was called. */
  readonly step?: StepView;
  /** The messages that its step has sent; absent if it is not a step of a process. */
  readonly sent?: readonly unknown[];
  /** What made it possible; absent for faults. All outcomes of one step have the same object. */
  readonly cause?: Cause;
}

/** An event of a process: the message that arrives, or the timer that runs out. */
export interface Cause {
  readonly row: Row;
  readonly process?: ProcessId;
  readonly what?: unknown;
}
