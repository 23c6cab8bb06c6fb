/** The limits of an exploration, and the types in which every engine reports its progress and its decisions. */

import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { InputError, shown } from "../util/errors.ts";
import type { Growth } from "./growth.ts";
import type { StateSpace } from "./state-space.ts";

/**
 * Why an exploration ended before it had covered the whole state space; `null` if it
 * covered all of it. Either every claim was decided, or a limit was reached (`depth` is
 * the limit of a depth-first search), or it was interrupted, or all random walks were
 * taken, which never prove that nothing is left.
 */
export type Stopped = "decided" | "violated" | "states" | "cells" | "memory" | "depth" | "interrupted" | "walks" | null;

/** The limits at which an exploration stops unfinished. */
export interface Limits {
  /**
   * The greatest number of stored states: an integer of at least 1. Default: 50 million,
   * and 2^46 with decision diagrams. Diagrams count states and transitions exactly up to
   * 2^53, and report no larger number.
   */
  readonly maxStates?: number;
  /** The greatest number of cells. Default: 4 million. */
  readonly maxCells?: number;
  /**
   * Returns the part of the memory that is in use, from 0 to 1. It is called from time
   * to time, and the exploration stops at 0.9. The explorer uses no interface of the
   * machine, so the caller must measure this.
   */
  readonly memory?: () => number;
  /** Stops the exploration when `aborted` is true; read from time to time. An `AbortSignal` fits. */
  readonly signal?: { readonly aborted: boolean };
}

/** The keys of {@link Limits}. */
export const limitKeys: readonly string[] = ["maxStates", "maxCells", "memory", "signal"];

/** The default limit on stored states. */
export const usualMostStates = 50_000_000;

/** After how many expanded states or steps an exploration reports progress and checks its limits. */
export const pace: number = 1 << 13;

/**
 * Checks that limits are valid.
 *
 * @throws InputError with the code `options-limit`
 */
export function checkLimits(limits: Limits): void {
  for (const name of ["maxStates", "maxCells"] as const) {
    const most = limits[name] ?? 1;
    if (!(most >= 1)) throw new InputError("options-limit", `${name} is ${shown(most)}: give a number of at least 1`);
  }
}

/** The limit that was reached, or null. */
export function limitReached<V extends Vocabulary>(
  space: StateSpace<V>,
  states: number,
  { maxStates = usualMostStates, maxCells = 4_000_000, memory, signal }: Limits,
): Stopped {
  if (signal?.aborted === true) return "interrupted";
  if (states >= maxStates) return "states";
  if (space.cells.size + space.environments.size >= maxCells) return "cells";
  return memory !== undefined && memory() >= 0.9 ? "memory" : null;
}

/** The work for new cells and for calls of the model's functions, in about the milliseconds that it takes. */
export function countLearning<V extends Vocabulary>({ cells, protocol, evaluator }: StateSpace<V>): number {
  return (cells.size + 2 * protocol.steps + evaluator.predicates.calls) / 30;
}

/** Thrown in the middle of an expansion if a limit is reached and the expansion may take too long to finish. */
class LimitReached extends Error {}

/** After how many calls {@link LimitWatch} checks the limits. */
const callsBetweenChecks = 1_000;

/** Checks the limits in the middle of an expansion, for work that may take long or never end. */
export class LimitWatch<V extends Vocabulary> {
  /** The limit that was reached, or null. */
  reached: Stopped = null;
  readonly #space: StateSpace<V>;
  readonly #limits: Limits;
  #calls = 0;
  #passed = 0;
  #isOver = false;

  constructor(space: StateSpace<V>, limits: Limits) {
    this.#space = space;
    this.#limits = limits;
  }

  /**
   * Checks the limits at every thousandth call. Long work must call it repeatedly.
   *
   * @param passed - the number of different states that were passed through and not stored; by default the last number given
   * @throws an error if a limit is reached; {@link untilRefused} ends the search on it
   */
  check(passed: number = this.#passed): void {
    this.#passed = passed;
    if (++this.#calls % callsBetweenChecks !== 0 || this.#isOver) return;
    this.reached = limitReached(this.#space, passed < callsBetweenChecks ? 0 : passed, this.#limits);
    if (this.reached !== null) throw new LimitReached(`a limit was reached: ${this.reached}`);
  }

  /** Stops the checks, so that results can still be built after a limit was reached. */
  end(): void {
    this.#isOver = true;
  }
}

/**
 * Runs a search until it ends or the memory is exhausted.
 *
 * @remarks
 * Between two checks of the memory, a table that doubles may need more than there
 * is. The runtime then throws, but the results so far are still valid. So the last
 * value is `"memory"`, and no error is thrown. The same value ends the search if a
 * {@link LimitWatch} has reached a limit; its `reached` then says which one.
 */
export function* untilRefused<T>(search: Iterator<T, void>): Generator<T | "memory", void> {
  for (;;) {
    let next: IteratorResult<T, void>;
    try {
      next = search.next();
    } catch (error) {
      if (!isRefusal(error)) throw error;
      yield "memory";
      return;
    }
    if (next.done === true) return;
    yield next.value;
  }
}

/** Whether an error says that the runtime cannot make a larger table: out of memory, or at the greatest size of a buffer or map. */
function isRefusal(error: unknown): boolean {
  return (
    error instanceof LimitReached ||
    (error instanceof RangeError &&
      /allocation failed|invalid (typed )?array (buffer )?length|map maximum size/i.test(error.message))
  );
}

/** The state that decided a claim, or the step that did so, and its depth. */
export interface Decision {
  readonly claim: number;
  readonly depth: number;
  /** The state: a cell for each position, and the environment. */
  readonly state: Int32Array;
  /** For a claim about steps: the state before. */
  readonly before: Int32Array | null;
}

/** The numbers that a search has counted so far. */
export interface SearchCounts {
  states: number;
  initial: number;
  transitions: number;
  cut: number;
  terminal: number;
  depth: number;
  frontier: number;
}

/** The progress of an exploration. */
export interface Progress {
  readonly states: number;
  /** With decision diagrams 0: they are counted at the end. */
  readonly transitions: number;
  /** The depth that is being expanded; depth first, the length of the current path; in random walks, the length of the longest. */
  readonly depth: number;
  /** The number of states at that depth; depth first, the number of states that wait to be expanded. */
  readonly frontier: number;
  /** The work so far that the transitions do not show, in about the milliseconds that it takes. It is counted, not timed. */
  readonly work?: number;
  /** In random walks: the number that is finished, and the number in all. */
  readonly walks?: { readonly done: number; readonly all: number };
  /** What is known to be violated so far, in the order in which it was found; absent if nothing is. */
  readonly violations?: readonly Violation[];
  /** What seems to grow without end, if somebody wants to know before the exploration goes on; breadth and depth first only. */
  growth?(): Growth | null;
  /** What `decide` has found to grow without end. */
  readonly endless?: Growth;
}

/** A claim that an exploration has found violated, while it goes on. */
export interface Violation {
  /** The name of the claim. */
  readonly claim: string;
  /** Whether it is claimed in this scenario. */
  readonly claimed: boolean;
  readonly steps: number;
  /**
   * The counterexample; ask for it before the exploration goes on.
   *
   * @returns `undefined` with several threads and depth first: then it is made at the end
   */
  trace(): Trace | undefined;
  /** Of a claim of several parts: the names of those that the end of its trace violates. */
  failed(trace: Trace): readonly string[];
}
