/** Divides the state graph into strongly connected components. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { oncePerGraph } from "./graph-search.ts";
import { beyond, type Graph } from "./state-graph.ts";

/** The mark of a state that was not visited yet. */
const unvisited = -1;

/**
 * Divides states into strongly connected components (Tarjan 1972), without recursion, because a
 * path may be as long as there are states.
 */
export class Components<V extends Vocabulary> {
  readonly #graph: Graph<V>;
  /**
   * By state: its position in the order of visits, from 1 on, until its component is given; {@link unvisited}; or 0 if
   * it is not searched any more.
   */
  readonly #met: Int32Array;
  /** The visited states without a component yet. */
  readonly #open: Int32Array;
  // The current path: its states, the next edge of each, and the earliest visited state that it leads back to.
  readonly #path: Int32Array;
  readonly #edges: Int32Array;
  readonly #earliest: Int32Array;

  constructor(graph: Graph<V>) {
    const { size } = graph;
    this.#graph = graph;
    this.#met = new Int32Array(size);
    this.#open = new Int32Array(size);
    this.#path = new Int32Array(size);
    this.#edges = new Int32Array(size);
    this.#earliest = new Int32Array(size);
  }

  /**
   * Calls `give` with each component of a region, using only edges that stay in the region and are
   * not dead.
   *
   * @param members - the states of the region, each once, all of them expanded
   * @param dead - by edge, 1 if it must not be followed; null if there are none
   * @param give - receives each component, the states `from` to `to` of an array that is overwritten
   * later. A graph has mostly components of one state, so that an array for each would cost more
   * than the search
   */
  of(members: Int32Array, dead: Uint8Array | null, give: (states: Int32Array, from: number, to: number) => void): void {
    for (let i = 0; i < members.length; i++) this.#met[members[i]!] = unvisited;
    let clock = 0;
    for (let i = 0; i < members.length; i++) {
      if (this.#met[members[i]!] === unvisited) clock = this.#from(members[i]!, clock, dead, give);
    }
  }

  /** Gives all components that can be reached from a state; returns how many states were visited so far. */
  #from(
    start: number,
    visited: number,
    dead: Uint8Array | null,
    give: (states: Int32Array, from: number, to: number) => void,
  ): number {
    const { offsets, targets } = this.#graph;
    const [met, open, path, edges, earliest] = [this.#met, this.#open, this.#path, this.#edges, this.#earliest];
    let clock = visited + 1;
    let [opened, depth] = [1, 0];
    met[start] = earliest[0] = clock;
    open[0] = path[0] = start;
    edges[0] = offsets[start]!;
    while (depth >= 0) {
      const state = path[depth]!;
      const edge = edges[depth]!;
      if (edge < offsets[state + 1]!) {
        edges[depth] = edge + 1;
        const target = targets[edge]!;
        if (target === beyond || (dead !== null && dead[edge] === 1)) continue;
        const known = met[target]!;
        if (known === unvisited) {
          depth++;
          met[target] = earliest[depth] = ++clock;
          open[opened++] = path[depth] = target;
          edges[depth] = offsets[target]!;
        } else if (known !== 0 && known < earliest[depth]!) earliest[depth] = known;
        continue;
      }
      const back = earliest[depth--]!;
      if (depth >= 0 && back < earliest[depth]!) earliest[depth] = back;
      if (back !== met[state]) continue;
      const end = opened;
      do met[open[--opened]!] = 0;
      while (open[opened] !== state);
      give(open, opened, end);
    }
    return clock;
  }
}

/** The strongly connected components of a part of the graph, in an order in which each comes after all to which it leads. */
export interface OrderedComponents {
  /** By state: the number of its component, or 0 if the state is not in the part. */
  readonly componentOf: Int32Array;
  /** The states of the part. Those of a component are adjacent. */
  readonly states: Int32Array;
}

/**
 * Divides a part of the graph into its components.
 *
 * @param members - the states of the part, each once, all of them expanded
 * @param dead - by edge, 1 if it must not be followed; all edges within the part are followed by default
 */
export function orderedComponents<V extends Vocabulary>(
  graph: Graph<V>,
  members: Int32Array,
  dead: Uint8Array | null = null,
): OrderedComponents {
  const componentOf = new Int32Array(graph.size);
  const states = new Int32Array(members.length);
  let [length, number] = [0, 1];
  new Components(graph).of(members, dead, (found, from, to) => {
    number++;
    for (let i = from; i < to; i++) {
      componentOf[found[i]!] = number;
      states[length++] = found[i]!;
    }
  });
  return { componentOf, states };
}

/** Calls `visit` with the states of each component, in their order. */
export function eachComponent(
  { componentOf, states }: OrderedComponents,
  visit: (members: Int32Array, number: number) => void,
): void {
  for (let from = 0, to = 0; from < states.length; from = to) {
    const number = componentOf[states[from]!]!;
    while (to < states.length && componentOf[states[to]!] === number) to++;
    visit(states.subarray(from, to), number);
  }
}

/** The states to which a run can return. */
export interface Recurrent {
  /** The components with a cycle. */
  readonly components: readonly Int32Array[];
  /** By state: 1 if it is in one of them. */
  readonly has: Uint8Array;
}

/**
 * The states to which a run can return.
 *
 * @remarks
 * They are computed once for a graph, since every claim needs them. Between faults most protocols soon settle: in the
 * graphs of Raft these are 1 to 4 of 100 states.
 */
export const recurrentIn: <V extends Vocabulary>(graph: Graph<V>) => Recurrent = oncePerGraph((graph) => {
  const components: Int32Array[] = [];
  const has = new Uint8Array(graph.size);
  const all = new Int32Array(graph.expanded);
  for (let state = 0; state < all.length; state++) all[state] = state;
  new Components(graph).of(all, null, (states, from, to) => {
    if (to - from === 1 && !isLoop(graph, states[from]!)) return;
    components.push(states.slice(from, to));
    for (let i = from; i < to; i++) has[states[i]!] = 1;
  });
  return { components, has };
});

/** Whether a step leads from a state to itself. */
function isLoop<V extends Vocabulary>({ offsets, targets }: Graph<V>, state: number): boolean {
  for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) if (targets[edge] === state) return true;
  return false;
}
