/** The types of traces and of what they consist of: actions, steps and snapshots, all plain JSON values. */

import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";

/** An action in which a process takes a step of its reducer, as a plain JSON value. */
export type StepAction =
  | { readonly type: "start"; readonly process: ProcessId }
  | { readonly type: "deliver"; readonly process: ProcessId; readonly from: ProcessId; readonly message: unknown }
  | { readonly type: "duplicate"; readonly process: ProcessId; readonly from: ProcessId; readonly message: unknown }
  | { readonly type: "timeout"; readonly process: ProcessId; readonly timer: string }
  | { readonly type: "request"; readonly process: ProcessId; readonly request: unknown }
  | { readonly type: "restart"; readonly process: ProcessId }
  | { readonly type: "amnesia"; readonly process: ProcessId };

/** The action of one transition of a global state, as a plain JSON value. */
export type Action =
  | StepAction
  | {
      readonly type: "drop";
      readonly process: ProcessId;
      readonly from: ProcessId;
      readonly message: unknown;
      /** Why the message is lost: in flight, because its receiver is down, or because its link is cut. */
      readonly cause: "lost" | "down" | "cut";
    }
  | { readonly type: "tick" }
  | {
      /** A tick passes although messages are in flight. */
      readonly type: "lateTick";
    }
  | {
      /** A tick passes for all processes but this one. */
      readonly type: "missedTick";
      readonly process: ProcessId;
    }
  | {
      /** A tick passes for this process alone. */
      readonly type: "extraTick";
      readonly process: ProcessId;
    }
  | { readonly type: "crash"; readonly process: ProcessId }
  | {
      /** A crash in the middle of a step, after the first `sent` of its `of` messages were sent. */
      readonly type: "tornStep";
      readonly process: ProcessId;
      readonly step: StepAction;
      readonly sent: number;
      readonly of: number;
    }
  | {
      /** A crash after which the last write is missing from the disk. */
      readonly type: "lostWrite";
      readonly process: ProcessId;
    }
  | {
      readonly type: "cut";
      readonly sides: readonly [readonly ProcessId[], readonly ProcessId[]];
      readonly failing?: Failing;
    }
  | { readonly type: "heal"; readonly failing?: Failing };

/**
 * Marks a cut as a failing link, whose sides need not have all processes. With `one way`, only the messages from the
 * first side to the second are lost.
 */
export type Failing = "one way" | "both ways";

/** One process within a global state, as a plain JSON value. */
export interface ProcessSnapshot<State = unknown> {
  readonly process: ProcessId;
  readonly status: "up" | "down" | "waiting";
  /** The local state; of a crashed process the one in which it would boot from its disk, absent if it can never return. */
  readonly state?: State;
  readonly leadership: Leadership;
  /** The armed timers, by name: the ticks that remain under timely timing, `null` under asynchronous timing. */
  readonly timers: Readonly<Record<string, number | null>>;
  readonly inbox: readonly { readonly from: ProcessId; readonly message: unknown }[];
}

/** A global state, as a plain JSON value. */
export interface Snapshot<State = unknown> {
  readonly processes: readonly ProcessSnapshot<State>[];
  /** The sides of the partition in force, or `null`. */
  readonly cut: readonly [readonly ProcessId[], readonly ProcessId[]] | null;
  /** Set if that is a failing link. */
  readonly failing?: Failing;
  /** The values of the history variables, by name. */
  readonly histories: Readonly<Record<string, unknown>>;
}

/** One step of a trace. */
export interface TraceStep<State = unknown> {
  /** From 1. */
  readonly step: number;
  readonly action: Action;
  /** The effects of the step: messages sent, timers set and cancelled. */
  readonly effects: readonly unknown[];
  readonly after: Snapshot<State>;
}

/**
 * A path from an initial state to the state that decides a claim. It is one of the
 * shortest if the search was breadth first and used no reduction.
 */
export interface Trace<State = unknown> {
  readonly initial: Snapshot<State>;
  readonly parameters: unknown;
  /** What processes are called, of those that the model names. */
  readonly names?: Readonly<Record<ProcessId, string>>;
  /** Set if the configuration has several initial states: then it matters which one this is. */
  readonly isOneOfSeveral?: true;
  readonly steps: readonly TraceStep<State>[];
  /**
   * Set if the trace is a lasso, which represents an infinite run: the number of
   * steps before the loop. The steps after them repeat forever. If it is the
   * number of all steps, nothing happens after the last state.
   */
  readonly repeatsFrom?: number;
  /**
   * By how much all epochs rise in each pass of the loop; only with relative epochs,
   * and never 0. Apart from this rise, the loop ends in the state in which it begins.
   */
  readonly epochsRise?: number;
  /**
   * Set if the run is a counterexample because the protocol treats all gaps between epochs of this width or more
   * alike. Its loop then ends where it begins, apart from a shift of all epochs and the widths of these gaps.
   */
  readonly saturation?: number;
}
