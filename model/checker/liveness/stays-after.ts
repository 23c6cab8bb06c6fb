/** Computes how soon a predicate is true for good after the last fault. */
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { Integers } from "../util/int-arrays.ts";
import { orderedComponents } from "./components.ts";
import { expectedTicks } from "./expected-ticks.ts";
import { backwards, canReach } from "./graph-search.ts";
import { LongestPaths } from "./longest-paths.ts";
import { edgesWhere, inverted } from "./marks.ts";
import { type Event, isReturn } from "./obligations.ts";
import type { Graph } from "./state-graph.ts";

/**
 * How many ticks pass after the last fault until the predicate of an `eventuallyAlways` claim is
 * true for good.
 *
 * @remarks
 * Requests count as faults, and so does the healing of a partition. Any fault can be the last, unless fairness still
 * requires a healing or a restart. An ordinary tick counts if the predicate is false before it or at any later moment.
 */
export interface StaysAfter {
  /** From when ticks are counted: from the start if the scenario has no faults. */
  readonly since: "last fault" | "start";
  /** The greatest number of ticks; `null` if there is none, because an election may be repeated any number of times. */
  readonly worst: number | null;
  /**
   * The expected number of ticks, if all steps are equally likely: the mean over all faults after
   * which the predicate is false at some moment.
   *
   * @remarks
   * The durations of a step share its probability. With relative epochs, the mean is over the stored faults.
   * `null` if there are no such faults, or if it cannot be computed in a few seconds.
   */
  readonly mean: number | null;
}

/** The faults that cannot be the last one, because a fair run has to end them. */
export function whatMustEnd({ healing, returns = "none" }: Fairness): { mustHeal: boolean; mustReturn: boolean } {
  return { mustHeal: healing !== "none", mustReturn: returns !== "none" };
}

/**
 * Computes it on a whole graph in which the claim holds.
 *
 * @remarks
 * A state is *settled* if the predicate is true in it and stays true without further faults. All
 * runs after a last fault are finite paths through the other states, followed by settled ones. The
 * expected number exists because a run of equally likely steps is fair with probability 1, and the
 * claim holds in every fair run.
 *
 * @param isGood - by state: 1 if the predicate is true in it
 * @param mustHeal - whether each partition heals: then no fault during a partition is the last one
 * @param mustReturn - whether a process restarts if it can: then no fault before that restart is the last one
 */
export function staysAfter<V extends Vocabulary>(
  graph: Graph<V>,
  isGood: Uint8Array,
  { mustHeal, mustReturn = false }: { readonly mustHeal: boolean; readonly mustReturn?: boolean },
): StaysAfter {
  const { codes, targets, events } = graph;
  const isFault = edgesWhere(graph, ({ type }) => type === "fault" || type === "heal");
  const holds = (state: number): boolean => isGood[state] === 1;
  const isUnsettled = canReach(backwards(graph, isFault), inverted(isGood));
  const since = isFault.includes(1) ? "last fault" : "start";
  const weights = since === "start" ? initialWeights(graph) : weightsAfterFaults(graph, isFault);
  const isOngoing = statesWith(
    graph,
    (event) => (mustHeal && event.type === "heal") || (mustReturn && isReturn(event)),
  );
  for (let state = 0; state < graph.size; state++) {
    if (isUnsettled[state] === 0 || isOngoing[state] === 1) weights[state] = 0;
  }

  const components = orderedComponents(graph, reachedFrom(graph, weights, isUnsettled, isFault), isFault);
  const ticking = Uint8Array.from(events.all, ({ type }) => (type === "tick" ? 1 : 0));
  const isTick = (edge: number): boolean => ticking[codes[edge]! >> 1] === 1;
  const paths = new LongestPaths(graph, components, {
    dead: isFault,
    // A tick counts if the predicate is false before it or may be false later.
    lengthOf: (edge, from) => (isTick(edge) && (isUnsettled[targets[edge]!] === 1 || !holds(from)) ? 1 : 0),
  });
  const expected = expectedTicks(graph, { components, isFault, isTick, holds });
  let [worst, isEndless, sum, total] = [0, false, 0, 0];
  for (const state of components.states) {
    const weight = weights[state]!;
    if (weight === 0) continue;
    isEndless ||= paths.isEndless(state);
    worst = Math.max(worst, paths.lengthFrom(state));
    total += weight;
    if (expected !== null) sum += weight * expected[state]!;
  }
  return { since, worst: isEndless ? null : worst, mean: expected === null || total === 0 ? null : sum / total };
}

/** By state: 1 if it is initial. */
function initialWeights<V extends Vocabulary>({ size, initial }: Graph<V>): Float64Array {
  return new Float64Array(size).fill(1, 0, initial);
}

/** By state: 1 if such an event can happen in it. */
function statesWith<V extends Vocabulary>(graph: Graph<V>, isSought: (event: Event) => boolean): Uint8Array {
  const { events, expanded, offsets } = graph;
  const found = new Uint8Array(graph.size);
  if (!events.all.some(isSought)) return found;
  const sought = edgesWhere(graph, isSought);
  for (let state = 0; state < expanded; state++) {
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) if (sought[edge] === 1) found[state] = 1;
  }
  return found;
}

/** By state: how many faults lead to it. The outcomes of a step count as one together. */
function weightsAfterFaults<V extends Vocabulary>(
  { size, codes, targets }: Graph<V>,
  isFault: Uint8Array,
): Float64Array {
  const weights = new Float64Array(size);
  for (let from = 0, to = 0; from < targets.length; from = to) {
    to = from + 1;
    while (to < targets.length && (codes[to]! & 1) === 1) to++;
    if (isFault[from] === 1) for (let edge = from; edge < to; edge++) weights[targets[edge]!]! += 1 / (to - from);
  }
  return weights;
}

/** The unsettled states that can be reached from those with a weight, without faults. */
function reachedFrom<V extends Vocabulary>(
  graph: Graph<V>,
  weights: Float64Array,
  isUnsettled: Uint8Array,
  isFault: Uint8Array,
): Int32Array {
  const reached = new Integers();
  const isReached = new Uint8Array(graph.size);
  const reach = (state: number): void => {
    if (isReached[state] === 1 || isUnsettled[state] === 0) return;
    isReached[state] = 1;
    reached.push(state);
  };
  for (let state = 0; state < graph.size; state++) if (weights[state]! > 0) reach(state);
  const { offsets, targets } = graph;
  for (let i = 0; i < reached.length; i++) {
    const from = reached.at(i);
    for (let edge = offsets[from]!; edge < offsets[from + 1]!; edge++) if (isFault[edge] === 0) reach(targets[edge]!);
  }
  return reached.values;
}
