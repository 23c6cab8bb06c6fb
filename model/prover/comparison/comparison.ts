/** Compares single steps of a reducer with the actions of a proof. */

import { relationsIn } from "../../../spec/proof/formula.ts";
import type { Link } from "../../../spec/proof/link.ts";
import type { Invariant } from "../../../spec/proof/specification.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { StateSpace } from "../../checker/state-space/state-space.ts";
import { VectorMap } from "../../checker/util/int-maps.ts";
import { clusterOf } from "../finite/cluster.ts";
import type { Facts, Universe } from "../finite/universe.ts";
import { Explainer } from "./explain.ts";
import { Reader } from "./reading.ts";

/** A step of the reducer that is not a step of the proof, or that violates one of its invariants. */
export interface Difference {
  readonly universe: Universe;
  readonly before: Facts;
  readonly after: Facts;
  /** The invariant that does not hold afterwards; absent if no action explains the step. */
  readonly invariant?: string;
}

/** Finds the actions that explain what processes do. */
export class Comparison<V extends Vocabulary> {
  readonly #reader: Reader<V>;
  readonly #explainer: Explainer<V>;
  readonly #invariants: readonly Invariant[];
  /** The steps that were already compared: a process, and the proof's states before and after the step. */
  readonly #known = new VectorMap(3);
  /** By the name of an action: how many different steps it explained. */
  readonly taken: Record<string, number>;
  difference: Difference | null = null;

  constructor(link: Link<V>, space: StateSpace<V>) {
    const { specification } = link;
    const universe = clusterOf(specification, space.size, link.sizes(space.scenario));
    this.#reader = new Reader(link, space, universe);
    this.#explainer = new Explainer(this.#reader, space.size);
    this.#invariants = specification.invariants.filter(({ formula }) =>
      relationsIn(formula).every(({ kind }) => kind !== "history"),
    );
    this.taken = Object.fromEntries(specification.actions.map(({ name }) => [name, 0]));
  }

  /** Translates a state of the explorer to a state of the proof, and returns its number. */
  read(cells: ArrayLike<number>, environment: number): number {
    return this.#reader.read(cells, environment);
  }

  /** Checks an initial state, in which nothing has happened yet. */
  begin(state: number): void {
    const { universe } = this.#reader;
    const facts = this.#reader.factsOf(state);
    const changeable = universe.relations.filter(({ kind }) => kind !== "fixed");
    if (changeable.some((relation) => universe.factsOf(relation, facts).next().done !== true))
      this.#differ(state, state);
  }

  /**
   * Checks that a step from one state of the proof to another is one of its actions, or a few in a row.
   *
   * @param position - that of the process that took the step; negative if there is none
   * @param environment - that of the state before the step
   * @returns whether it is
   */
  step(position: number, environment: number, before: number, after: number): boolean {
    if (before === after) return true;
    const process = position < 0 ? -1 : this.#reader.processAt(position, environment);
    const step = [process + 1, before, after];
    if (this.#known.get(step) >= 0) return true;
    const steps = this.#explainer.explain(process, before, after);
    if (steps === null) return this.#differ(before, after);
    for (const { action } of steps) this.taken[action.name]! += 1;
    const { universe } = this.#reader;
    const broken = this.#invariants.find(({ formula }) => !universe.isTrue(formula, this.#reader.factsOf(after)));
    if (broken !== undefined) return this.#differ(before, after, broken.name);
    this.#known.set(step, 0);
    return true;
  }

  #differ(before: number, after: number, invariant?: string): false {
    const { universe } = this.#reader;
    const [was, is] = [this.#reader.factsOf(before), this.#reader.factsOf(after)];
    this.difference = { universe, before: was, after: is, ...(invariant === undefined ? {} : { invariant }) };
    return false;
  }
}
