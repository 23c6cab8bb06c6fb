/**
 * Rebuilds the path from an initial state to a state that a search found. Searches store no
 * parents: each earlier state is found by expanding the level before it.
 */

import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { TransitionId } from "../semantics/transition-kinds.ts";
import type { Decision } from "../state-space/limits.ts";
import { canonicalise, isTrivial, type Representatives, type SilentSteps } from "../state-space/representatives.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import { ProtocolError } from "../util/errors.ts";
import { haveSameEntries } from "../util/int-arrays.ts";
import { parentFilter } from "./parent-filter.ts";

/** A path from an initial state: the states, and a transition between each two. */
export interface Path {
  readonly states: readonly Int32Array[];
  readonly transitions: readonly TransitionId[];
}

/** The states that a breadth-first search has stored, by their distance from the initial states. */
export interface Levels {
  /** How the search chose which states to store. */
  readonly representatives: Representatives;
  sizeOfLevel(depth: number): number;
  /** May yield the same array each time. */
  statesOfLevel(depth: number): Iterable<Int32Array>;
}

/**
 * A path to a state that a search found.
 *
 * @remarks
 * It is a shortest path if all states were stored. If only representatives were stored, it
 * passes the fewest of these. All the levels of a path together cost at most one more exploration.
 */
export function pathTo<V extends Vocabulary>(space: StateSpace<V>, levels: Levels, decision: Decision): Path {
  const { representatives } = levels;
  const path = pathBack(space, representatives, decision, (depth) => levels.statesOfLevel(depth));
  return isTrivial(representatives) ? path : concretisedPath(space, representatives, path, decision);
}

/**
 * A path of representatives to the state that decides a claim, found backwards.
 *
 * @param candidatesAt - the states at a depth among which a predecessor of `target` is looked for
 */
export function pathBack<V extends Vocabulary>(
  space: StateSpace<V>,
  representatives: Representatives,
  { state, before, depth }: Pick<Decision, "state" | "before" | "depth">,
  candidatesAt: (depth: number, target: Int32Array) => Iterable<Int32Array>,
): Path {
  const states = [before === null ? state : represented(representatives, state)];
  const transitions: TransitionId[] = [];
  for (let level = depth - 1; level >= 0; level--) {
    const target = states[0]!;
    // If a step violates the claim, the path must end with this very step: the state before it is given.
    const isGiven = level === depth - 1 && before !== null;
    const candidates = isGiven ? [before] : candidatesAt(level, target);
    const [parent, transition] = parentOf(space, representatives, candidates, target);
    states.unshift(parent);
    transitions.unshift(transition);
  }
  return { states, transitions };
}

/** The first of some states that has a transition to the target, and the transition. */
function parentOf<V extends Vocabulary>(
  space: StateSpace<V>,
  representatives: Representatives,
  candidates: Iterable<Int32Array>,
  target: Int32Array,
): readonly [Int32Array, TransitionId] {
  let found: TransitionId | null = null;
  const state = new Int32Array(target.length);
  const visitor = new SuccessorEnumerator(space, {
    take: (next, environment, _change, transition) => {
      if (found !== null) return;
      state.set(next);
      state[next.length] = environment;
      canonicalise(representatives, state);
      if (haveSameEntries(state, target)) found = transition;
    },
    beyond: () => {},
  });
  const mayBeParent = isTrivial(representatives) ? parentFilter(space, [target]) : null;
  for (const candidate of candidates) {
    if (mayBeParent?.(candidate) === false) continue;
    space.expand(candidate.subarray(0, space.size), candidate[space.size]!, visitor);
    if (found !== null) return [candidate.slice(), found];
  }
  throw new Error("no parent was found for a state that was reached: the engine contradicts itself");
}

/** A path that grows at its end. */
export class GrowingPath implements Path {
  readonly states: Int32Array[];
  readonly transitions: TransitionId[];

  constructor({ states, transitions }: Path) {
    this.states = [...states];
    this.transitions = [...transitions];
  }

  add(transition: TransitionId, after: Int32Array): void {
    this.transitions.push(transition);
    this.states.push(after);
  }

  /** Adds the silent steps that lead from the last state to its representative. */
  addSilentSteps(takeFrom: SilentSteps["takeFrom"]): void {
    takeFrom(this.states.at(-1)!.slice(), (transition, after) => this.add(transition, after.slice()));
  }
}

/**
 * The path that the protocol takes along a path of representatives: from each state, the first
 * transition to a state that the next one of the given path represents.
 */
function concretisedPath<V extends Vocabulary>(
  space: StateSpace<V>,
  representatives: Representatives,
  { states, transitions }: Path,
  { state, before }: Decision,
): Path {
  const { silentSteps, ...renaming } = representatives;
  const path = new GrowingPath({ states: [initialStateFor(space, representatives, states[0]!)], transitions: [] });
  const addSilentSteps = (): void => {
    if (silentSteps !== undefined) path.addSilentSteps((from, onStep) => silentSteps.takeFrom(from, onStep));
  };
  addSilentSteps();
  for (let i = 1; i <= transitions.length; i++) {
    // A step that violates a claim must be this very step, up to renaming: no silent steps follow it.
    const isViolation = i === transitions.length && before !== null;
    const [transition, next] = isViolation
      ? successorFor(space, renaming, path.states.at(-1)!, represented(renaming, state))
      : successorFor(space, representatives, path.states.at(-1)!, states[i]!);
    path.add(transition, next);
    if (!isViolation) addSilentSteps();
  }
  return path;
}

/**
 * The path that the protocol takes along a path whose states have relative epochs or renamed
 * processes: with the epochs and names that follow from its initial state.
 *
 * @remarks
 * Each transition is of the same kind as the given one, because fairness and costs depend on it.
 */
export function concretised<V extends Vocabulary>(space: StateSpace<V>, { states, transitions }: Path): Path {
  const { normalisation, saturation, symmetry } = space;
  if (normalisation === null && symmetry === null) return { states, transitions };
  const merge = (state: Int32Array): number => {
    saturation!.merge(state);
    return 0;
  };
  const representatives: Representatives = {
    normalisation: saturation === null ? (normalisation ?? undefined) : { normalise: merge },
    symmetry: symmetry ?? undefined,
  };
  const path = new GrowingPath({ states: [initialStateFor(space, representatives, states[0]!)], transitions: [] });
  for (const [i, like] of transitions.entries()) {
    path.add(...successorFor(space, representatives, path.states.at(-1)!, states[i + 1]!, like));
  }
  return path;
}

/** The first initial state that has this representative. */
function initialStateFor<V extends Vocabulary>(
  space: StateSpace<V>,
  representatives: Representatives,
  representative: Int32Array,
): Int32Array {
  const found: Int32Array[] = [];
  for (const _ of space.initial((vector, environment) => {
    const state = Int32Array.of(...vector, environment);
    if (haveSameEntries(represented(representatives, state), representative)) found.push(state);
  }))
    if (found.length > 0) break;
  if (found[0] === undefined) throw new Error("a path begins with no initial state: the engine contradicts itself");
  return found[0];
}

/**
 * The first successor that has this representative, and the transition to it.
 *
 * @param like - only a transition of this kind is taken, and of the same process if processes keep
 *   their names; the one with the same index is preferred
 */
function successorFor<V extends Vocabulary>(
  space: StateSpace<V>,
  representatives: Representatives,
  state: Int32Array,
  representative: Int32Array,
  like?: TransitionId,
): readonly [TransitionId, Int32Array] {
  const found: (readonly [TransitionId, Int32Array])[] = [];
  const isAlike = ({ kind, position }: TransitionId): boolean =>
    like === undefined || (kind === like.kind && (position === like.position || space.symmetry !== null));
  const visitor = new SuccessorEnumerator(space, {
    take: (next, environment, _change, transition) => {
      if ((like === undefined && found.length > 0) || !isAlike(transition)) return;
      const after = Int32Array.of(...next, environment);
      if (haveSameEntries(represented(representatives, after), representative)) found.push([transition, after]);
    },
    beyond: () => {},
  });
  space.expand(state.subarray(0, space.size), state[space.size]!, visitor);
  const best = found.find(([{ index }]) => index === like?.index) ?? found[0];
  if (best === undefined && space.saturation !== null) {
    throw new ProtocolError(
      "saturation-protocol",
      `${space.name}: step distinguishes gaps between epochs of ${space.saturation.widest} and more: a run goes on differently once its epochs differ by ${space.epochs!.spread(state)}\n  Give a higher saturation, or explore without.`,
    );
  }
  if (best === undefined) throw new Error("a state lacks a step of its representative: the engine contradicts itself");
  return best;
}

function represented(representatives: Representatives, state: Int32Array): Int32Array {
  const representative = state.slice();
  canonicalise(representatives, representative);
  return representative;
}
