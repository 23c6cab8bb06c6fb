/** Chooses the counterexample that is easiest to follow among all shortest ones. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type TransitionId, transitionKinds } from "../semantics/transition-kinds.ts";
import type { Decision } from "../state-space/limits.ts";
import { isTrivial } from "../state-space/representatives.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import { parentFilter } from "./parent-filter.ts";
import { type Levels, type Path, pathTo } from "./path.ts";

/** At most this many states are expanded to compare paths: a fraction of a second. */
const mostExpanded = 20_000;

/** At most this many paths to a state are kept that differ in the processes involved. */
const mostKept = 64;

/** A state on a shortest path, and the steps that lead to it. */
interface PathNode {
  readonly state: Int32Array;
  readonly incoming: IncomingStep[];
  /** The simplest paths to it. None of them is better than another in every respect. */
  readonly paths: PartialPath[];
}

/** A step to a state on a shortest path. */
interface IncomingStep {
  readonly from: PathNode;
  readonly transition: TransitionId;
  /** The position of the process that takes the step, or -1. */
  readonly actor: number;
}

/** A path to such a state. */
interface PartialPath {
  /** The positions of the processes that take part, as bits. */
  readonly involved: number;
  /** How often a step belongs to another process than the step before. */
  readonly switches: number;
  /** The position of the process that took the last step of any process; -1 if none did. */
  readonly last: number;
  readonly by: { readonly path: PartialPath; readonly from: PathNode; readonly transition: TransitionId } | null;
}

/**
 * The simplest of all shortest paths that decide a claim.
 *
 * @remarks
 * A path is simpler if fewer processes take part in it. If two paths are equal in this, the one
 * that changes less often from one process to another is simpler, and then the first in the order
 * of the search.
 *
 * All shortest paths are compared, to all states at the same depth that decide the claim, if the
 * levels to expand have at most 20,000 states together. For a longer path, only the first levels
 * are compared, up to that number, and the rest is that of {@link pathTo}. The best 64 paths to
 * each state are kept. Nothing is compared if only representatives were stored. The last step is
 * fixed if a step decides the claim.
 */
export function simplestPathTo<V extends Vocabulary>(space: StateSpace<V>, search: Levels, decision: Decision): Path {
  const path = pathTo(space, search, decision);
  if (!isTrivial(search.representatives)) return path;
  // If a step violates the claim, this step is fixed.
  const most = decision.before === null ? decision.depth : decision.depth - 1;
  const depth = comparable(search, most);
  const targets = [path.states[depth]!];
  if (decision.before === null && depth === decision.depth) targets.push(...decidingStates(space, search, decision));
  const best = simplestThrough(pathNodesTo(space, search, depth, targets));
  if (best === null) return path;
  return {
    states: [...best.states, ...path.states.slice(depth + 1)],
    transitions: [...best.transitions, ...path.transitions.slice(depth)],
  };
}

/** The greatest depth for which the levels before it have few enough states. */
function comparable(levels: Levels, most: number): number {
  let states = 0;
  for (let depth = 0; depth < most; depth++) {
    states += levels.sizeOfLevel(depth);
    if (states > mostExpanded) return depth;
  }
  return most;
}

/** All states at the depth of the decision that decide the claim, if there are few enough to check. */
function decidingStates<V extends Vocabulary>(
  { evaluator, size }: StateSpace<V>,
  levels: Levels,
  { claim, depth }: Decision,
): readonly Int32Array[] {
  if (levels.sizeOfLevel(depth) > mostExpanded) return [];
  const found: Int32Array[] = [];
  for (const state of levels.statesOfLevel(depth)) {
    if (evaluator.decidedByState(1 << claim, state, state[size]!) !== 0) found.push(state.slice());
  }
  return found;
}

/** The states on all shortest paths to some states of a level, level by level from the first one. */
function pathNodesTo<V extends Vocabulary>(
  space: StateSpace<V>,
  search: Levels,
  depth: number,
  targets: readonly Int32Array[],
): readonly (readonly PathNode[])[] {
  let next = new Map(targets.map((state) => [state.join(), pathNodeAt(state)]));
  const levels: (readonly PathNode[])[] = [[...next.values()]];
  let state: Int32Array = new Int32Array(space.size + 1);
  const successor = new Int32Array(space.size + 1);
  for (let level = depth - 1; level >= 0; level--) {
    const here = new Map<string, PathNode>();
    const children = [...next.values()].map((node) => node.state);
    const hashes = new Set(children.map(hashOf));
    const mayBeParent = parentFilter(space, children);
    const visitor = new SuccessorEnumerator(space, {
      take: (vector, environment, _change, transition) => {
        successor.set(vector);
        successor[space.size] = environment;
        // Most successors are not on these paths: comparing a hash first is faster than making a string.
        if (!hashes.has(hashOf(successor))) return;
        const node = next.get(successor.join());
        if (node === undefined) return;
        const key = state.join();
        const from = here.get(key) ?? pathNodeAt(state.slice());
        here.set(key, from);
        node.incoming.push({ from, transition, actor: actorOf(space, state, transition) });
      },
      beyond: () => {},
    });
    for (state of search.statesOfLevel(level)) {
      if (mayBeParent(state)) space.expand(state.subarray(0, space.size), state[space.size]!, visitor);
    }
    levels.unshift([...here.values()]);
    next = here;
  }
  return levels;
}

function pathNodeAt(state: Int32Array): PathNode {
  return { state, incoming: [], paths: [] };
}

function hashOf(state: Int32Array): number {
  let hash = 0;
  for (let i = 0; i < state.length; i++) hash = Math.imul(hash ^ state[i]!, 0x9e3779b1);
  return hash;
}

/** The simplest path through the levels to one of the last states. */
function simplestThrough(levels: readonly (readonly PathNode[])[]): Path | null {
  for (const node of levels[0]!) node.paths.push({ involved: 0, switches: 0, last: -1, by: null });
  for (const level of levels.slice(1)) {
    for (const node of level) {
      for (const step of node.incoming) {
        for (const path of step.from.paths) keep(node.paths, extended(path, step));
      }
    }
  }
  let best: { readonly path: PartialPath; readonly at: PathNode } | null = null;
  for (const at of levels.at(-1)!) {
    for (const path of at.paths) if (best === null || isSimpler(path, best.path)) best = { path, at };
  }
  if (best === null) return null;
  const states = [best.at.state];
  const transitions: TransitionId[] = [];
  for (let { by } = best.path; by !== null; by = by.path.by) {
    states.unshift(by.from.state);
    transitions.unshift(by.transition);
  }
  return { states, transitions };
}

function extended(path: PartialPath, { from, transition, actor }: IncomingStep): PartialPath {
  const { involved, switches, last } = path;
  const by = { path, from, transition };
  if (actor < 0) return { involved, switches, last, by };
  const isSwitch = last >= 0 && last !== actor;
  return { involved: involved | (1 << actor), switches: switches + (isSwitch ? 1 : 0), last: actor, by };
}

/** The position of the process that acts in a transition, or -1. No process acts if a message is lost or dropped. */
function actorOf<V extends Vocabulary>(
  { cells }: StateSpace<V>,
  state: Int32Array,
  { kind, position }: TransitionId,
): number {
  if (position < 0 || kind === transitionKinds.lose || kind === transitionKinds.cutOff) return -1;
  const { status } = cells.core(position, state[position]!);
  return kind === transitionKinds.free && (status === "down" || status === "gone") ? -1 : position;
}

/**
 * Keeps a path unless another one is at least as good whatever follows, and removes those that are
 * no better than it.
 */
function keep(paths: PartialPath[], path: PartialPath): void {
  if (paths.some((other) => covers(other, path))) return;
  const rest = paths.filter((other) => !covers(path, other));
  paths.splice(0, paths.length, ...rest, path);
  if (paths.length <= mostKept) return;
  const worst = paths.reduce((found, other) => (isSimpler(found, other) ? other : found));
  paths.splice(paths.indexOf(worst), 1);
}

/** Whether a path is at least as simple as another one to the same state, whatever follows. */
function covers(path: PartialPath, other: PartialPath): boolean {
  const toCatchUp = path.last === other.last ? 0 : 1;
  return (path.involved & ~other.involved) === 0 && path.switches + toCatchUp <= other.switches;
}

function isSimpler(path: PartialPath, than: PartialPath): boolean {
  const difference = count(path.involved) - count(than.involved);
  return difference < 0 || (difference === 0 && path.switches < than.switches);
}

function count(bits: number): number {
  let some = 0;
  for (let left = bits; left !== 0; left &= left - 1) some++;
  return some;
}
