/** Compares single steps of a reducer with the actions of a proof. */

import type { Reading } from "../../../spec/proof/link.ts";
import type { Statement } from "../../../spec/proof/specification.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Facts, Universe } from "../finite/universe.ts";
import { factInWords } from "../finite/words.ts";
import { Explainer } from "./explain.ts";
import { findRelation, type Saying } from "./facts.ts";

/** A step of the reducer that is not a step of the proof. */
export interface Difference {
  readonly universe: Universe;
  readonly before: Facts;
  readonly after: Facts;
  /** What is wrong, as a clause. */
  readonly reason: string;
}

/** How many different steps each action of a proof explained, by its name. */
export type Taken = Record<string, number>;

/** Finds the actions that explain what the processes of one cluster do. */
export class Comparison<V extends Vocabulary> {
  readonly #universe: Universe;
  readonly #explainer: Explainer;
  /** The first place and the end of each relation whose facts stay true. */
  readonly #lasting: readonly (readonly [number, number])[];
  readonly #taken: Taken;

  /** @param taken - is counted up */
  constructor({ lasting = [], specification }: Reading<V>, universe: Universe, taken: Taken) {
    this.#universe = universe;
    this.#explainer = new Explainer(universe);
    this.#lasting = lasting.map((name) => {
      const sorts = universe.relations.find((relation) => relation.name === name)?.sorts ?? [];
      return universe.placesOf(findRelation(universe.relations, [name, ...sorts.map(() => 0)]));
    });
    this.#taken = taken;
    for (const { name } of specification.actions) taken[name] ??= 0;
  }

  /** The state of the proof in which the processes say this. Lasting facts of the state `before` stay true. */
  join(given: Facts, sayings: readonly Saying[], before?: Facts): Facts {
    const facts = given.slice();
    if (before !== undefined) for (const [from, end] of this.#lasting) facts.set(before.subarray(from, end), from);
    for (const { places } of sayings) for (const place of places) facts[place] = 1;
    return facts;
  }

  /** Checks a first state: the invariants must hold, and the axioms about what the link says of the cluster. */
  begin(facts: Facts, sayings: readonly Saying[]): Difference | null {
    const universe = this.#universe;
    const { given, invariants } = universe.specification;
    const statements: readonly Statement[] = [
      ...given.flatMap(({ axioms, isNumbering }) => (isNumbering ? [] : axioms)),
      ...invariants,
    ];
    const broken = statements.find(({ formula }) => !universe.isTrue(formula, facts));
    const reason = broken === undefined ? this.#findContradiction(facts, sayings) : `“${broken.name}” is not true`;
    return reason === null ? null : { universe, before: facts, after: facts, reason };
  }

  /**
   * Checks that a step from one state of the proof to another is one of its actions, or several in a row.
   *
   * @param process - the one that took the step; -1 if there is none
   * @param sayings - what the processes say afterwards
   */
  step(process: number, before: Facts, after: Facts, sayings: readonly Saying[]): Difference | null {
    const contradiction = this.#findContradiction(after, sayings);
    const actions = contradiction === null ? this.#explainer.explain(process, before, after) : null;
    for (const { name } of actions ?? []) this.#taken[name]! += 1;
    if (actions !== null) return null;
    return { universe: this.#universe, before, after, reason: contradiction ?? "no action of the proof does this" };
  }

  #findContradiction(facts: Facts, sayings: readonly Saying[]): string | null {
    for (const { denied, impossible } of sayings) {
      if (impossible !== undefined) return `the link reads ${impossible}, and there are no such things`;
      const place = denied.find((one) => facts[one] === 1);
      if (place === undefined) continue;
      const fact = factInWords(this.#universe, ...this.#universe.factAt(place), facts);
      return `a state or a message denies that ${fact}`;
    }
    return null;
  }
}
