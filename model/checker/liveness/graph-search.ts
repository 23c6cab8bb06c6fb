/** Searches of the state graph: shortest paths, and backward reachability. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { beyond, type Graph } from "./state-graph.ts";

/** A path through a graph: states, and an edge between each two. */
export interface GraphPath {
  readonly states: readonly number[];
  readonly edges: readonly number[];
}

/** Stores a result for each graph, since several claims need it. */
export function oncePerGraph<T>(make: (graph: Graph<Vocabulary>) => T): <V extends Vocabulary>(graph: Graph<V>) => T {
  const results = new WeakMap<object, T>();
  return (graph) => {
    const known = results.get(graph);
    if (known !== undefined) return known;
    const made = make(graph as unknown as Graph<Vocabulary>);
    results.set(graph, made);
    return made;
  };
}

/** Calls `visit` for every edge of a node that may be taken, with the node to which it leads. */
type Neighbours = (node: number, visit: (edge: number, target: number) => void) => void;

/** A shortest path from a state to a goal along edges for which `stays` is true, or null. */
export function pathWithin<V extends Vocabulary>(
  graph: Graph<V>,
  from: number,
  isGoal: (state: number) => boolean,
  stays: (edge: number) => boolean,
): GraphPath | null {
  return pathsWithin(graph, stays)(from, isGoal);
}

/**
 * Finds shortest paths from a state to a goal, along edges for which `stays` is true.
 *
 * @remarks
 * All searches share the same arrays, because a lasso through a hundred thousand states needs
 * thousands of searches.
 */
export function pathsWithin<V extends Vocabulary>(
  graph: Graph<V>,
  stays: (edge: number) => boolean,
): (from: number, isGoal: (state: number) => boolean) => GraphPath | null {
  const search = new Search(graph.size, (state, visit) =>
    eachEdge(graph, state, (edge, to) => {
      if (stays(edge)) visit(edge, to);
    }),
  );
  return (from, isGoal) => search.walk([from], isGoal);
}

/** A shortest path from an initial state to a goal, or null. */
export function pathTo<V extends Vocabulary>(graph: Graph<V>, isGoal: (state: number) => boolean): GraphPath | null {
  return new Search(graph.size, (state, visit) => eachEdge(graph, state, visit)).walk(initialStates(graph), isGoal);
}

/** Describes runs that violate a claim: from some moment on they wait for something good that never comes. */
export interface Waiting {
  /** By state: 1 if the wait may begin in it. If `fromTheBeginning`, it begins in initial states only. */
  readonly begins: Uint8Array;
  readonly fromTheBeginning: boolean;
  /** By state: 1 if nothing good has come yet. */
  readonly lasts: Uint8Array;
}

/** A shortest path to a goal on which the run waits, without anything good since the wait began; or null. */
export function pathOfWaiting<V extends Vocabulary>(
  graph: Graph<V>,
  { begins, lasts, fromTheBeginning }: Waiting,
  isGoal: (state: number) => boolean,
): GraphPath | null {
  // Each state is two nodes: one for runs that do not wait yet, and one for runs that wait.
  const idle = (state: number): number => state * 2;
  const waits = (state: number): number => state * 2 + 1;
  const isFirst = (state: number): boolean => begins[state] === 1 && lasts[state] === 1;
  const from = initialStates(graph);
  const search = new Search(graph.size * 2, (node, visit) =>
    eachEdge(graph, node >> 1, (edge, target) => {
      if ((node & 1) === 1) {
        if (lasts[target] === 1) visit(edge, waits(target));
      } else if (!fromTheBeginning) {
        visit(edge, idle(target));
        if (isFirst(target)) visit(edge, waits(target));
      }
    }),
  );
  const path = search.walk(
    [...from.map(idle), ...from.filter(isFirst).map(waits)],
    (node) => (node & 1) === 1 && isGoal(node >> 1),
  );
  return path === null ? null : { states: path.states.map((node) => node >> 1), edges: path.edges };
}

function initialStates<V extends Vocabulary>({ initial }: Graph<V>): readonly number[] {
  return Array.from({ length: initial }, (_, state) => state);
}

/** Calls `visit` for every edge of a state, with the state to which it leads. */
export function eachEdge<V extends Vocabulary>(
  { offsets, targets, expanded }: Graph<V>,
  state: number,
  visit: (edge: number, target: number) => void,
): void {
  if (state >= expanded) return;
  for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
    if (targets[edge] !== beyond) visit(edge, targets[edge]!);
  }
}

/** Runs breadth-first searches on numbered nodes, one after the other, with the same arrays. */
class Search {
  readonly #neighbours: Neighbours;
  /**
   * By node: 1 if it was reached, then the edge that led to it, or -1 for a start, and the node
   * where this edge begins.
   */
  readonly #isReached: Uint8Array;
  readonly #edge: Int32Array;
  readonly #source: Int32Array;
  /** The nodes that were reached, in order. */
  #queue: number[] = [];
  /** The node that is being expanded. */
  #at = -1;

  constructor(nodes: number, neighbours: Neighbours) {
    this.#neighbours = neighbours;
    this.#isReached = new Uint8Array(nodes);
    this.#edge = new Int32Array(nodes);
    this.#source = new Int32Array(nodes);
  }

  /** A shortest path from one of these nodes to a goal, or null. */
  walk(from: readonly number[], isGoal: (node: number) => boolean): GraphPath | null {
    for (const node of this.#queue) this.#isReached[node] = 0;
    this.#queue = [];
    this.#at = -1;
    for (const node of from) this.#reach(-1, node);
    // The queue grows while it is read.
    for (const node of this.#queue) {
      if (isGoal(node)) return this.#pathTo(node);
      this.#at = node;
      this.#neighbours(node, this.#reach);
    }
    return null;
  }

  readonly #reach = (edge: number, target: number): void => {
    if (this.#isReached[target] === 1) return;
    this.#isReached[target] = 1;
    this.#edge[target] = edge;
    this.#source[target] = this.#at;
    this.#queue.push(target);
  };

  #pathTo(goal: number): GraphPath {
    const states = [goal];
    const edges: number[] = [];
    for (let node = goal; this.#edge[node]! >= 0; ) {
      edges.push(this.#edge[node]!);
      states.push((node = this.#source[node]!));
    }
    return { states: states.reverse(), edges: edges.reverse() };
  }
}

/** The reversed edges of a graph. The sources of the edges to state `s` begin at `offsets[s]` in `sources`. */
export interface Backwards {
  readonly offsets: Int32Array;
  readonly sources: Int32Array;
}

/**
 * Reverses the edges of a graph.
 *
 * @param dead - by edge, 1 if it is left out; none by default
 * @param from - by state, 1 if the edges that leave it are wanted; all by default
 */
export function backwards<V extends Vocabulary>(
  { size, expanded, offsets, targets }: Graph<V>,
  dead: Uint8Array | null = null,
  from: Uint8Array | null = null,
): Backwards {
  const starts = new Int32Array(size + 1);
  for (let state = 0; state < expanded; state++) {
    if (from !== null && from[state] === 0) continue;
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
      const target = targets[edge]!;
      if (target !== beyond && (dead === null || dead[edge] === 0)) starts[target + 1]!++;
    }
  }
  for (let state = 0; state < size; state++) starts[state + 1]! += starts[state]!;
  const sources = new Int32Array(starts[size]!);
  const free = starts.slice();
  for (let state = 0; state < expanded; state++) {
    if (from !== null && from[state] === 0) continue;
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
      const target = targets[edge]!;
      if (target !== beyond && (dead === null || dead[edge] === 0)) sources[free[target]!++] = state;
    }
  }
  return { offsets: starts, sources };
}

/** All edges of a graph, reversed. */
export const allBackwards: <V extends Vocabulary>(graph: Graph<V>) => Backwards = oncePerGraph((graph) =>
  backwards(graph),
);

/**
 * By state: 1 if a goal can be reached from it.
 *
 * @param goals - by state: 1 if it is a goal
 */
export function canReach({ offsets, sources }: Backwards, goals: Uint8Array): Uint8Array {
  const can = goals.slice();
  const waiting = new Int32Array(goals.length);
  let left = 0;
  for (let state = 0; state < can.length; state++) if (can[state] === 1) waiting[left++] = state;
  while (left > 0) {
    const state = waiting[--left]!;
    for (let i = offsets[state]!; i < offsets[state + 1]!; i++) {
      const source = sources[i]!;
      if (can[source] === 1) continue;
      can[source] = 1;
      waiting[left++] = source;
    }
  }
  return can;
}
