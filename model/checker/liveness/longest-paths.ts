/** Finds the longest paths through a part of the state graph, if each edge has a length. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { Integers } from "../util/int-arrays.ts";
import { eachComponent, type OrderedComponents } from "./components.ts";
import { beyond, type Graph } from "./state-graph.ts";

/** An edge with the state that it leaves. */
export interface Departure {
  readonly from: number;
  readonly edge: number;
}

/** The length of an edge: an integer of at least 0. */
export type LengthOf = (edge: number, from: number) => number;

/** What counts as a path, and how long it is. */
interface PathOptions {
  readonly lengthOf: LengthOf;
  /** Whether a path from a state outside the part would go on, but was not explored; never by default. */
  readonly isUnexplored?: (state: number) => boolean;
  /** By edge, 1 if no path takes it: the same as for the components. None by default. */
  readonly dead?: Uint8Array;
}

/**
 * The longest paths from the states of a part, until they leave it.
 *
 * @remarks
 * Each strongly connected component comes after all those to which it leads. If an edge within a
 * component has a length, it can be taken any number of times, and there is no longest path.
 * Otherwise the longest path from a component is the maximum over the edges that leave it.
 */
export class LongestPaths<V extends Vocabulary> {
  readonly #graph: Graph<V>;
  readonly #componentOf: Int32Array;
  readonly #dead: Uint8Array | null;
  readonly #lengthOf: LengthOf;
  readonly #isUnexplored: (state: number) => boolean;
  // By component, the first of which has the number 2.
  readonly #lengths = new Integers();
  /** 1 if states that were not explored can be reached, plus 2 if an endless path can. */
  readonly #flags = new Integers();
  /** The edge by which the longest path leaves the component, or -1 if it ends there. */
  readonly #leaves = new PerComponent();
  /** An edge within the component that has a length, or -1. */
  readonly #repeats = new PerComponent();

  constructor(graph: Graph<V>, components: OrderedComponents, options: PathOptions) {
    this.#graph = graph;
    this.#componentOf = components.componentOf;
    this.#dead = options.dead ?? null;
    this.#lengthOf = options.lengthOf;
    this.#isUnexplored = options.isUnexplored ?? (() => false);
    eachComponent(components, (members, number) => this.#measure(members, number));
  }

  /** The length of the longest path from a state of the part, if no endless one can be reached. */
  lengthFrom(state: number): number {
    return this.#lengths.at(this.#componentOf[state]! - 2);
  }

  /** Whether a state that was not completely explored can be reached within the part. */
  isOpen(state: number): boolean {
    return (this.#flags.at(this.#componentOf[state]! - 2) & 1) !== 0;
  }

  /** Whether there is no longest path from a state of the part. */
  isEndless(state: number): boolean {
    return (this.#flags.at(this.#componentOf[state]! - 2) & 2) !== 0;
  }

  /** The edge by which the longest path leaves the component of a state; `null` if it ends there. */
  leaves(state: number): Departure | null {
    return this.#leaves.at(this.#componentOf[state]! - 2);
  }

  /** An edge within the component of a state that has a length, or `null`. */
  repeats(state: number): Departure | null {
    return this.#repeats.at(this.#componentOf[state]! - 2);
  }

  /** Measures a component. All components to which it leads are measured. */
  #measure(members: Int32Array, number: number): void {
    const graph = this.#graph;
    const { offsets, targets } = graph;
    let [longest, flags] = [0, 0];
    let [leavesFrom, leavesBy, repeatsFrom, repeatsBy] = [-1, -1, -1, -1];
    for (const from of members) {
      for (let edge = offsets[from]!; edge < offsets[from + 1]!; edge++) {
        if (this.#dead !== null && this.#dead[edge] === 1) continue;
        const target = targets[edge]!;
        if (target === beyond) {
          flags |= 1;
          continue;
        }
        const component = this.#componentOf[target]!;
        const length = this.#lengthOf(edge, from);
        if (component === number) {
          if (length > 0 && repeatsBy < 0) [repeatsFrom, repeatsBy] = [from, edge];
          continue;
        }
        if (component !== 0) flags |= this.#flags.at(component - 2);
        else if (this.#isUnexplored(target)) flags |= 1;
        const total = length + (component === 0 ? 0 : this.#lengths.at(component - 2));
        if (leavesBy >= 0 && total <= longest) continue;
        longest = total;
        [leavesFrom, leavesBy] = [from, edge];
      }
    }
    if (repeatsBy >= 0) flags |= 2;
    this.#lengths.push(longest);
    this.#flags.push(flags);
    this.#leaves.push(leavesFrom, leavesBy);
    this.#repeats.push(repeatsFrom, repeatsBy);
  }
}

/** An edge for each component, or none. */
class PerComponent {
  readonly #from = new Integers();
  readonly #edges = new Integers();

  push(from: number, edge: number): void {
    this.#from.push(from);
    this.#edges.push(edge);
  }

  at(component: number): Departure | null {
    const edge = this.#edges.at(component);
    return edge < 0 ? null : { from: this.#from.at(component), edge };
  }
}
