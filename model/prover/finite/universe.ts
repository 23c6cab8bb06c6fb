/** Small clusters, in which formulas can be evaluated and actions taken. */
import type { Declaration, Formula, Sort } from "../../../spec/proof/formula.ts";
import { type Action, conditionsOf, declarationsOf, type Specification } from "../../../spec/proof/specification.ts";
import { Evaluator, type Test } from "./evaluator.ts";

/** 1 for each fact that is true, and 0 for each one that is not: all combinations of things for each relation. */
export type Facts = Uint8Array;

/** One thing for each parameter of an action, by their numbers from 0. */
export type Arguments = readonly number[];

/** An action with arguments. */
export interface Step {
  readonly action: Action;
  readonly with: Arguments;
}

/** For each sort: how many things there are, at least 1, or their numbers in rising order if these have gaps. */
export type Things = Readonly<Record<string, number | readonly number[]>>;

/** A specification with a number of things of each sort. */
export class Universe {
  readonly specification: Specification;
  readonly relations: readonly Declaration[];
  /** How many numbers {@link Facts} have. */
  readonly size: number;
  readonly evaluator: Evaluator = new Evaluator(this);
  readonly #numbers: ReadonlyMap<string, readonly number[]>;
  readonly #places = new Map<Declaration, readonly [number, number]>();
  readonly #tests = new Map<Formula, Test>();

  constructor(specification: Specification, things: Things) {
    this.specification = specification;
    this.#numbers = new Map(
      Object.entries(things).map(([name, all]) => [name, typeof all === "number" ? [...Array(all).keys()] : all]),
    );
    this.relations = declarationsOf(specification);
    let size = 0;
    for (const relation of this.relations) {
      const count = relation.sorts.reduce((product, sort) => product * this.sizeOf(sort), 1);
      this.#places.set(relation, [size, size + count]);
      size += count;
    }
    this.size = size;
  }

  /** The facts that are known of the cluster, and no others. */
  factsAtTheBeginning(): Facts {
    const facts = new Uint8Array(this.size);
    for (const { relation, holds } of this.specification.given) {
      const { declaration } = relation;
      for (const things of this.combinations(declaration.sorts)) {
        const numbers = things.map((thing, i) => this.numbersOf(declaration.sorts[i]!)[thing]!);
        if (holds(numbers, (sort) => this.sizeOf(sort))) facts[this.placeOf(declaration, things)] = 1;
      }
    }
    return facts;
  }

  /** The number of each thing of a sort, as a link names it. */
  numbersOf({ name }: Sort): readonly number[] {
    return this.#numbers.get(name)!;
  }

  sizeOf(sort: Sort): number {
    return this.numbersOf(sort).length;
  }

  /** The place of the first fact of a relation, and the place after its last. */
  placesOf(relation: Declaration): readonly [number, number] {
    return this.#places.get(relation)!;
  }

  offsetOf(relation: Declaration): number {
    return this.placesOf(relation)[0];
  }

  /** The fact at a place. */
  factAt(place: number): readonly [Declaration, Arguments] {
    const relation = this.relations.find((one) => place < this.placesOf(one)[1])!;
    return [relation, [...this.combinations(relation.sorts)][place - this.offsetOf(relation)]!];
  }

  /** The place of a fact among all facts. */
  placeOf(relation: Declaration, things: Arguments): number {
    const place = relation.sorts.reduce((sum, sort, i) => sum * this.sizeOf(sort) + things[i]!, 0);
    return this.offsetOf(relation) + place;
  }

  /** Every combination of things of these sorts. */
  *combinations(sorts: readonly Sort[]): Generator<Arguments> {
    const [first, ...others] = sorts;
    if (first === undefined) yield [];
    else {
      for (let thing = 0; thing < this.sizeOf(first); thing++) {
        for (const rest of this.combinations(others)) yield [thing, ...rest];
      }
    }
  }

  /** The facts about one relation that hold. */
  *factsOf(relation: Declaration, facts: Facts): Generator<Arguments> {
    for (const things of this.combinations(relation.sorts)) {
      if (facts[this.placeOf(relation, things)] === 1) yield things;
    }
  }

  /** Whether a formula is true, with the current values of its free variables. */
  isTrue(formula: Formula, facts: Facts): boolean {
    if (!this.#tests.has(formula)) this.#tests.set(formula, this.evaluator.compile(formula));
    this.evaluator.facts = facts;
    return this.#tests.get(formula)!();
  }

  /** Every action with every combination of arguments. */
  *steps(): Generator<Step> {
    for (const action of this.specification.actions) {
      for (const things of this.combinations(action.parameters.map(({ sort }) => sort))) yield { action, with: things };
    }
  }

  /** The facts after a step, or `null` if its conditions are not fulfilled. */
  after({ action, with: things }: Step, before: Facts): Facts | null {
    action.parameters.forEach((parameter, i) => {
      this.evaluator.cellOf(parameter).value = things[i]!;
    });
    if (!conditionsOf(action).every((condition) => this.isTrue(condition, before))) return null;
    const after = before.slice();
    for (const { relation, variables, becomes } of action.effect) {
      for (const terms of this.combinations(relation.sorts)) {
        variables.forEach((variable, i) => {
          this.evaluator.cellOf(variable).value = terms[i]!;
        });
        after[this.placeOf(relation, terms)] = this.isTrue(becomes, before) ? 1 : 0;
      }
    }
    return after;
  }
}
