/** The interfaces of the reductions: each replaces a state by a representative, so that fewer states are stored. */

import type { TransitionId } from "../semantics/transition-kinds.ts";
import type { Register } from "../util/interner.ts";

/** Called for each transition that {@link SilentSteps.takeFrom} takes. The state after it, `after`, is overwritten later. */
export type OnSilentStep = (transition: TransitionId, after: Int32Array) => void;

/**
 * Takes silent steps at once: those that no claim sees and that commute with every
 * transition that may come before them.
 */
export interface SilentSteps {
  /**
   * Takes silent steps from `state`, in place, until none is left. The result
   * depends on the state alone.
   */
  takeFrom(state: Int32Array, onStep?: OnSilentStep): void;
}

/** Symmetry reduction: one representative for each orbit, which is a set of states that differ only by the names of processes. */
export interface Symmetry {
  /** Overwrites `state` with the representative of its orbit. */
  canonicalise(state: Int32Array): void;
  /** The representative may depend on the order in which values were numbered, so all workers must share these numbers. */
  readonly register: Register;
}

/** Relative epochs: one representative for all states that differ only by a shift of all epochs. */
export interface EpochNormalisation {
  /**
   * Shifts the epochs of `state` so that the least one is 0, or below the period of epochs.
   *
   * @returns by how much its epochs were lowered
   */
  normalise(state: Int32Array): number;
}

/** Collects the claims with the mark `mayForget` whose answer changes when a state is lowered. */
export interface ForgettingWatch {
  /** A state under all names of processes, always in the same order. It is set if predicates may distinguish them. */
  listImages?: (state: Int32Array) => readonly Int32Array[];
  /** Their predicates, with a bit for each. A search asks them before and after it lowers a state. */
  readonly predicates: number;
  /** The names of the claims whose answer has changed. */
  readonly changedClaims: ReadonlySet<string>;
  /** Records that some of the predicates have answered differently. */
  noteChange(predicates: number): void;
}

/** Relative epochs as a state space has them. */
export interface RelativeStates extends EpochNormalisation {
  readonly forgetting: ForgettingWatch | null;
  /** Tells {@link forgetting} whether a predicate answers differently for a state and for the same one lowered. */
  watch(state: Int32Array, lowered: Int32Array): void;
  /** An environment with the epochs of its history variables shifted. */
  shiftEnvironment(environment: number, by: number): number;
}

/**
 * Merges wide gaps between epochs. A successor may then have several
 * representatives, because a merged gap represents gaps of different widths.
 */
export interface GapAbstraction {
  /** Gaps of this width or more are merged. */
  readonly widest: number;
  /** The number of the set of epochs in a state. */
  setIn(state: ArrayLike<number>): number;
  /**
   * Every way to store the successor `after` of a state that a stored one represents, as numbers for {@link store}. For
   * successors that differ only in timers the order is the same.
   *
   * @param before - the {@link setIn} the stored state; null if `after` is an initial state
   * @returns null if `after` is stored as it is, and in no other way
   */
  ways(before: number | null, after: ArrayLike<number>): readonly number[] | null;
  /** Overwrites a successor with its representative. Returns whether epochs have other names there. */
  store(way: number, after: Int32Array): boolean;
  /** The epochs of a state below which a gap may be wider than it is stored. */
  listOpenings(state: ArrayLike<number>): readonly number[];
  /** Overwrites a state of a real run with its representative. */
  merge(state: Int32Array): void;
  /** Whether a step would end a wide gap if that were as narrow as it can be. Then the width matters to what follows. */
  mayClose(before: ArrayLike<number>, after: ArrayLike<number>): boolean;
}

/** The reductions of a search. {@link canonicalise} applies them in a fixed order: epochs, silent steps, symmetry. */
export interface Representatives {
  readonly silentSteps?: SilentSteps | undefined;
  readonly symmetry?: Symmetry | undefined;
  readonly normalisation?: EpochNormalisation | undefined;
}

/** Whether every state represents itself only. */
export function isTrivial({ silentSteps, symmetry, normalisation }: Representatives): boolean {
  return silentSteps === undefined && symmetry === undefined && normalisation === undefined;
}

/** Overwrites a state with its representative. */
export function canonicalise({ silentSteps, symmetry, normalisation }: Representatives, state: Int32Array): void {
  normalisation?.normalise(state);
  silentSteps?.takeFrom(state);
  symmetry?.canonicalise(state);
}
