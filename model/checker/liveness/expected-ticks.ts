/** Computes how many ticks pass on average until a predicate is true for good, if all steps are equally likely. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { eachComponent, type OrderedComponents } from "./components.ts";
import { LinearEquations } from "./linear-equations.ts";
import type { Graph } from "./state-graph.ts";

/** The part of a graph in which a predicate is not true for good yet. */
export interface Unsettled {
  readonly components: OrderedComponents;
  /** By edge: 1 if it is a fault, which is never taken. */
  readonly isFault: Uint8Array;
  readonly isTick: (edge: number) => boolean;
  /** Whether the predicate is true in a state. */
  readonly holds: (state: number) => boolean;
}

/**
 * By state: the expected number of ticks until the predicate is true for good, which is 0 outside
 * the part. `null` if it cannot be computed in a few seconds.
 *
 * @remarks
 * A tick counts if the predicate is false before it or at any later moment. So there are two
 * systems of linear equations: one for the probability that the predicate is false in a state or
 * later, and one for the number of ticks. Both are solved component by component, because a state
 * depends only on the states to which it leads.
 *
 * @param part - the predicate becomes true for good with probability 1 from each of its states
 */
export function expectedTicks<V extends Vocabulary>(graph: Graph<V>, part: Unsettled): Float64Array | null {
  const expectation = new Expectation(graph, part);
  let isSolved = true;
  eachComponent(part.components, (members, number) => {
    isSolved &&= expectation.solve(members, number);
  });
  return isSolved ? expectation.ticks : null;
}

class Expectation<V extends Vocabulary> {
  /** By state: the expected number of ticks. */
  readonly ticks: Float64Array;
  /** By state: the probability that the predicate is false in it or later. */
  readonly #falls: Float64Array;
  readonly #graph: Graph<V>;
  readonly #part: Unsettled;
  /** By state of the current component: its position in it. */
  readonly #positions: Int32Array;
  readonly #equations = new LinearEquations();

  constructor(graph: Graph<V>, part: Unsettled) {
    this.#graph = graph;
    this.#part = part;
    this.ticks = new Float64Array(graph.size);
    this.#falls = new Float64Array(graph.size);
    this.#positions = new Int32Array(graph.size);
  }

  /** Solves the equations of a component. Those of all components to which it leads are solved. */
  solve(members: Int32Array, number: number): boolean {
    for (let i = 0; i < members.length; i++) this.#positions[members[i]!] = i;
    return this.#solveFor(this.#falls, members, number) && this.#solveFor(this.ticks, members, number);
  }

  /**
   * Computes the values of the members of a component. The value of a state is the mean over its
   * edges of the value of the target, plus 1 if the edge is a tick that counts.
   */
  #solveFor(values: Float64Array, members: Int32Array, number: number): boolean {
    const { holds } = this.#part;
    const equations = this.#equations;
    equations.begin();
    for (const state of members) {
      if (values === this.#falls && !holds(state)) equations.end(1);
      else equations.end(this.#addTerms(values, state, number));
    }
    const solution = equations.solution();
    if (solution === null) return false;
    for (let i = 0; i < members.length; i++) values[members[i]!] = solution[i]!;
    return true;
  }

  /**
   * Adds the terms of one state to its equation.
   *
   * @remarks
   * Each step is equally likely, and so is each outcome of a step.
   *
   * @returns the constant of the equation
   */
  #addTerms(values: Float64Array, state: number, number: number): number {
    const { offsets, codes, targets, hasChoices } = this.#graph;
    const { isFault, components } = this.#part;
    const end = offsets[state + 1]!;
    let steps = 0;
    for (let edge = offsets[state]!; edge < end; edge++) if (isFault[edge] === 0 && (codes[edge]! & 1) === 0) steps++;
    if (steps === 0) throw new Error("a run that violates the claim can stop: the engine contradicts itself");
    let constant = 0;
    for (let from = offsets[state]!, to = from; from < end; from = to) {
      to = from + 1;
      while (hasChoices && to < end && (codes[to]! & 1) === 1) to++;
      if (isFault[from] === 1) continue;
      const chance = 1 / (steps * (to - from));
      for (let edge = from; edge < to; edge++) {
        const target = targets[edge]!;
        if (components.componentOf[target] === number) this.#equations.add(this.#positions[target]!, chance);
        else constant += chance * values[target]!;
        if (values === this.ticks) constant += chance * this.#counted(edge, state);
      }
    }
    return constant;
  }

  /** The probability that an edge is a tick that counts. */
  #counted(edge: number, from: number): number {
    if (!this.#part.isTick(edge)) return 0;
    return this.#part.holds(from) ? this.#falls[this.#graph.targets[edge]!]! : 1;
  }
}
