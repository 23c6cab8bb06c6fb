/** Builds the repeating part of a liveness counterexample: a fair cycle that a run can take forever. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { FairCycles } from "./fair-cycles.ts";
import { type GraphPath, pathsWithin } from "./graph-search.ts";
import type { Obligations } from "./obligations.ts";
import { beyond, type Graph } from "./state-graph.ts";

/**
 * A fair cycle from a state back to itself. It has no edges if a run may stop in this state.
 *
 * @remarks
 * It is short, but not always shortest: the nearest open obligation is met next. If outcomes are
 * random, it takes all outcomes of the steps that it takes, so that a run that repeats it omits
 * none.
 *
 * @param through - by state: 1 if the cycle must pass one of these; no condition by default
 */
export function fairCycle<V extends Vocabulary>(
  graph: Graph<V>,
  { component, dead }: FairCycles,
  start: number,
  {
    obligations,
    isRandom,
    through,
  }: { readonly obligations: Obligations; readonly isRandom: boolean; readonly through?: Uint8Array },
): GraphPath {
  const { offsets, targets, codes } = graph;
  const number = component[start]!;
  const stays = (edge: number): boolean => {
    const target = targets[edge]!;
    return target !== beyond && dead[edge] === 0 && component[target] === number;
  };
  // If epochs can be lowered in the cycle, it must lower them. This meets all obligations for messages with epochs.
  const isLowering = (edge: number): boolean => obligations.lowers[codes[edge]! >> 1] === true;
  const left = new Set<number>();
  let rises = false;
  for (const state of component.keys()) {
    if (component[state] !== number) continue;
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
      for (const obligation of obligations.ofEvent[codes[edge]! >> 1]!) left.add(obligation);
      rises ||= isLowering(edge) && stays(edge);
    }
  }
  const open = new OpenObligations(graph, obligations, {
    obligationsToMeet: [...left].filter((obligation) => !(rises && obligations.hasEpochs[obligation] === true)),
    lowers: rises,
    ...(through === undefined ? {} : { through }),
  });
  const states = [start];
  const edges: number[] = [];
  const seen = new Set<number>();
  /** Requires the other outcomes of a step once one of them is taken. */
  const requireOutcomes = (state: number, edge: number): void => {
    if (!isRandom) return;
    let from = edge;
    while (from > offsets[state]! && (codes[from]! & 1) === 1) from--;
    for (let other = from; other < offsets[state + 1]! && (other === from || (codes[other]! & 1) === 1); other++) {
      if (seen.has(other)) continue;
      seen.add(other);
      if (other !== edge) open.addOutcome(state, other);
    }
  };
  const take = (state: number, edge: number): void => {
    open.take(state, edge);
    requireOutcomes(state, edge);
    edges.push(edge);
    states.push(targets[edge]!);
    open.arrive(targets[edge]!);
  };
  const nearest = pathsWithin(graph, stays);
  const go = (isGoal: (state: number) => boolean): void => {
    const path = nearest(states.at(-1)!, isGoal);
    if (path === null) throw new Error("a component is not connected: the engine contradicts itself");
    for (const [i, edge] of path.edges.entries()) take(path.states[i]!, edge);
  };
  const edgeFor = (state: number): number => {
    if (!open.mayMeetAnyFrom(state)) return -1;
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
      if (stays(edge) && open.isAnyMetBy(edge)) return edge;
    }
    return -1;
  };
  open.arrive(start);
  while (!open.areAllMet) {
    go((state) => edgeFor(state) >= 0 || open.isAnyMetIn(state));
    if (open.areAllMet) break;
    const state = states.at(-1)!;
    const edge = edgeFor(state);
    if (edge >= 0) take(state, edge);
  }
  // Returns to the start. The steps on the way may require further outcomes.
  do {
    go((state) => state === start);
    while (!open.areAllMet) {
      go((state) => edgeFor(state) >= 0);
      take(states.at(-1)!, edgeFor(states.at(-1)!));
    }
  } while (states.at(-1) !== start);
  return { states, edges };
}

/**
 * The obligations that a cycle must still meet to be fair.
 *
 * @remarks
 * If outcomes are random, there are as many of them as the component has edges, and each search for
 * the nearest one checks every state that it visits. So they are looked up, never enumerated.
 * Otherwise a lasso through a hundred thousand states takes hours.
 */
export class OpenObligations<V extends Vocabulary> {
  readonly #graph: Graph<V>;
  readonly #obligations: Obligations;
  readonly #through: Uint8Array | undefined;
  /**
   * The obligations that are still open, and the weak ones among them: these are also met in a
   * state in which they are not enabled.
   */
  readonly #left: Set<number>;
  readonly #weak: Set<number>;
  /** The edges that must be taken because another outcome of their step was taken. */
  readonly #outcomes = new Set<number>();
  /** By state: how many of these edges begin in it. */
  readonly #outcomesFrom: Int32Array;
  #passes: boolean;
  #lowers: boolean;

  /**
   * @param owed - the obligations to meet
   * @param lowers - whether the cycle must lower epochs
   * @param through - by state: 1 if the cycle must pass one of these; no condition by default
   */
  constructor(
    graph: Graph<V>,
    obligations: Obligations,
    {
      obligationsToMeet: left,
      lowers,
      through,
    }: { readonly obligationsToMeet: Iterable<number>; readonly lowers: boolean; readonly through?: Uint8Array },
  ) {
    this.#graph = graph;
    this.#obligations = obligations;
    this.#through = through;
    this.#left = new Set(left);
    this.#weak = new Set([...this.#left].filter((obligation) => obligations.isStrong[obligation] === false));
    this.#passes = through !== undefined;
    this.#lowers = lowers;
    this.#outcomesFrom = new Int32Array(graph.size);
  }

  /** Whether no obligation is open. */
  get areAllMet(): boolean {
    return this.#left.size === 0 && this.#outcomes.size === 0 && !this.#passes && !this.#lowers;
  }

  /** Whether visiting a state meets an obligation. */
  isAnyMetIn(state: number): boolean {
    if (this.#passes && this.#through![state] === 1) return true;
    return this.#weak.size > 0 && this.#stillOpenIn(state).size < this.#weak.size;
  }

  /** Whether an edge of a state may meet an obligation. Mostly none does, and the edges need not be checked. */
  mayMeetAnyFrom(state: number): boolean {
    return this.#outcomesFrom[state] !== 0 || this.#left.size > 0 || this.#lowers;
  }

  /** Whether an edge meets an obligation. */
  isAnyMetBy(edge: number): boolean {
    if (this.#outcomes.has(edge)) return true;
    const event = this.#graph.codes[edge]! >> 1;
    return (
      (this.#lowers && this.#obligations.lowers[event] === true) ||
      this.#obligations.ofEvent[event]!.some((obligation) => this.#left.has(obligation))
    );
  }

  /** Removes the obligations that are met by visiting a state. */
  arrive(state: number): void {
    if (this.#passes && this.#through![state] === 1) this.#passes = false;
    if (this.#weak.size === 0) return;
    const still = this.#stillOpenIn(state);
    for (const obligation of this.#weak) if (!still.has(obligation)) this.#fulfil(obligation);
  }

  /** Removes the obligations that are met by taking an edge of a state. */
  take(state: number, edge: number): void {
    const event = this.#graph.codes[edge]! >> 1;
    if (this.#outcomes.delete(edge)) this.#outcomesFrom[state]!--;
    if (this.#obligations.lowers[event] === true) this.#lowers = false;
    for (const obligation of this.#obligations.ofEvent[event]!) this.#fulfil(obligation);
  }

  /** Adds another outcome of a step that was taken in a state. */
  addOutcome(state: number, edge: number): void {
    this.#outcomes.add(edge);
    this.#outcomesFrom[state]!++;
  }

  #fulfil(obligation: number): void {
    this.#left.delete(obligation);
    this.#weak.delete(obligation);
  }

  /** The open weak obligations that are enabled in a state. */
  #stillOpenIn(state: number): Set<number> {
    const { offsets, codes } = this.#graph;
    const still = new Set<number>();
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
      for (const obligation of this.#obligations.ofEvent[codes[edge]! >> 1]!)
        if (this.#weak.has(obligation)) still.add(obligation);
    }
    return still;
  }
}
