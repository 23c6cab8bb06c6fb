/** Finds the worst case and the least cost as longest and shortest paths through the state graph. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { Components, type OrderedComponents, orderedComponents } from "../liveness/components.ts";
import { eachEdge, type GraphPath, pathWithin } from "../liveness/graph-search.ts";
import { LongestPaths } from "../liveness/longest-paths.ts";
import type { Graph } from "../liveness/state-graph.ts";
import { charged } from "./charges.ts";
import type { CountedStates, CountingStart } from "./counted.ts";
import type { Arrival, Currency } from "./options.ts";

/** The worst case, and a run that has it. */
export type WorstCase =
  | {
      /** No run costs more than `most`, and one that takes `way` from its start costs as much. */
      readonly kind: "exact";
      readonly most: number;
      readonly start: CountingStart;
      readonly path: GraphPath;
    }
  | {
      /** There is no worst case: `cycle` costs something and can be taken any number of times. */
      readonly kind: "unbounded";
      readonly start: CountingStart;
      readonly path: GraphPath;
      readonly cycle: GraphPath;
    }
  | {
      /** States that were cut off by a bound or a limit may cost more than `seen`. */
      readonly kind: "open";
      readonly seen: number;
    }
  | {
      /** Counting never begins. */
      readonly kind: "never";
    };

/**
 * Finds the greatest cost of a run from a start of counting until it reaches a goal, or forever if
 * it never does.
 *
 * @remarks
 * The counted states are divided into strongly connected components. Each component comes after all
 * those to which it leads. If an edge within a component costs something, the costs are unbounded.
 * Otherwise cycles are free, and the greatest cost from a component on is the maximum over the
 * edges that leave it: this is the longest path through an acyclic graph.
 *
 * Fairness does not matter. A cycle that no fair run takes forever can still be taken any number of
 * times by fair runs, because every finite path can continue as a fair run.
 */
export function worstCase<V extends Vocabulary>(
  graph: Graph<V>,
  counted: CountedStates,
  currency: Currency,
): WorstCase {
  return new WorstCaseSearch(graph, counted, currency).result();
}

class WorstCaseSearch<V extends Vocabulary> {
  readonly #graph: Graph<V>;
  readonly #counted: CountedStates;
  readonly #currency: Currency;
  readonly #components: OrderedComponents;
  readonly #paths: LongestPaths<V>;

  constructor(graph: Graph<V>, counted: CountedStates, currency: Currency) {
    this.#graph = graph;
    this.#counted = counted;
    this.#currency = currency;
    this.#components = orderedComponents(
      graph,
      Int32Array.from(counted.underWay.filter((state) => state < graph.expanded)),
    );
    this.#paths = new LongestPaths(graph, this.#components, {
      lengthOf: (edge) => charged[currency](graph.labels[edge]!),
      // An edge to a state that was not expanded is open.
      isUnexplored: (state) => counted.isUnderWay[state] === 1,
    });
  }

  result(): WorstCase {
    let best: { readonly start: CountingStart; readonly total: number } | null = null;
    let { isOpen } = this.#counted;
    for (const start of this.#counted.starts) {
      const { state } = start;
      const isMeasured = this.#isMeasured(state);
      if (isMeasured && this.#paths.isEndless(state)) return this.#unbounded(start);
      isOpen ||= isMeasured ? this.#paths.isOpen(state) : this.#counted.isUnderWay[state] === 1;
      const total = start[this.#currency] + (isMeasured ? this.#paths.lengthFrom(state) : 0);
      if (best === null || total > best.total) best = { start, total };
    }
    if (isOpen) return { kind: "open", seen: best?.total ?? 0 };
    if (best === null) return { kind: "never" };
    return { kind: "exact", most: best.total, start: best.start, path: this.#pathOf(best.start.state) };
  }

  /** Whether a state comes before the goal and was expanded. */
  #isMeasured(state: number): boolean {
    return this.#components.componentOf[state] !== 0;
  }

  /** The most expensive path from a state. */
  #pathOf(start: number): GraphPath {
    const states = [start];
    const edges: number[] = [];
    for (;;) {
      const state = states.at(-1)!;
      const leaves = this.#isMeasured(state) ? this.#paths.leaves(state) : null;
      if (leaves === null) return { states, edges };
      const round = this.#within(state, leaves.from);
      states.push(...round.states.slice(1), this.#graph.targets[leaves.edge]!);
      edges.push(...round.edges, leaves.edge);
    }
  }

  #unbounded(start: CountingStart): WorstCase {
    const { isUnderWay } = this.#counted;
    const graph = this.#graph;
    const path = pathWithin(
      graph,
      start.state,
      (state) => this.#isMeasured(state) && this.#paths.repeats(state) !== null,
      (edge) => isUnderWay[graph.targets[edge]!] === 1,
    );
    if (path === null) throw new Error("a costly component can not be reached: the engine contradicts itself");
    const costly = this.#paths.repeats(path.states.at(-1)!)!;
    const entry = this.#within(path.states.at(-1)!, costly.from);
    const back = this.#within(graph.targets[costly.edge]!, costly.from);
    return {
      kind: "unbounded",
      start,
      path: { states: [...path.states, ...entry.states.slice(1)], edges: [...path.edges, ...entry.edges] },
      cycle: { states: [costly.from, ...back.states], edges: [costly.edge, ...back.edges] },
    };
  }

  /** A shortest path within a component. */
  #within(from: number, to: number): GraphPath {
    const { componentOf } = this.#components;
    const stays = (edge: number): boolean => componentOf[this.#graph.targets[edge]!] === componentOf[from];
    const path = pathWithin(this.#graph, from, (state) => state === to, stays);
    if (path === null) throw new Error("a component is not connected: the engine contradicts itself");
    return path;
  }
}

/**
 * The least cost of a run that reaches a goal; `null` if there is none, or if a run that was cut
 * off might cost less.
 *
 * @remarks
 * States are taken in the order of their costs (Dijkstra 1959). Costs are small integers, so states
 * of equal cost are kept in one list.
 */
export function leastCost<V extends Vocabulary>(
  graph: Graph<V>,
  { starts, isUnderWay, isOpen }: CountedStates,
  currency: Currency,
): number | null {
  const waiting: number[][] = [];
  const isDone = new Uint8Array(graph.size);
  const wait = (state: number, cost: number): void => {
    (waiting[cost] ??= []).push(state);
  };
  let leastOpen = isOpen ? 0 : Number.POSITIVE_INFINITY;
  for (const start of starts) wait(start.state, start[currency]);
  for (let cost = 0; cost < waiting.length; cost++) {
    // The list grows while it is read, by states that are reached without further costs.
    for (const state of waiting[cost] ?? []) {
      if (isDone[state] === 1) continue;
      isDone[state] = 1;
      if (isUnderWay[state] === 0) return cost > leastOpen ? null : cost;
      if (graph.isOpen(state)) leastOpen = Math.min(leastOpen, cost);
      eachEdge(graph, state, (edge, target) => wait(target, cost + charged[currency](graph.labels[edge]!)));
    }
  }
  return null;
}

/**
 * Whether every run reaches the goal, computed with reduction.
 *
 * @remarks
 * The obligations of fairness are unknown in a reduced graph. So the result depends only on whether
 * runs can go on forever, and on the states in which they end.
 */
export function endOf<V extends Vocabulary>(graph: Graph<V>, { starts, underWay, isOpen }: CountedStates): Arrival {
  let isStranded = false;
  let isEndless = false;
  for (const state of underWay) {
    isStranded ||= state < graph.expanded && mayStay(graph, state);
  }
  if (isStranded) return "not always";
  if (isOpen || underWay.some((state) => graph.isOpen(state))) return "undecided";
  if (starts.length === 0) return null;
  new Components(graph).of(Int32Array.from(underWay), null, (states, from, to) => {
    if (to - from > 1) isEndless = true;
    for (const state of states.subarray(from, to)) {
      eachEdge(graph, state, (_edge, target) => {
        if (target === state) isEndless = true;
      });
    }
  });
  return isEndless ? "undecided" : "always";
}

/** Whether a run may stop in a state: only faults can happen there, and no run is obliged to have any. */
function mayStay<V extends Vocabulary>({ offsets, codes, events }: Graph<V>, state: number): boolean {
  return codes.subarray(offsets[state]!, offsets[state + 1]!).every((code) => events.all[code >> 1]!.type === "fault");
}
