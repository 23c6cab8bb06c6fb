/** Small clusters, in which formulas can be evaluated and actions taken. */
import type { Declaration, Formula, Sort, Variable } from "../../../spec/proof/formula.ts";
import { type Action, conditionsOf, declarationsOf, type Specification } from "../../../spec/proof/specification.ts";

/** 1 for each fact that is true, and 0 for each one that is not: all combinations of things for each relation. */
export type Facts = Uint8Array;

/** One thing for each parameter of an action, by their numbers from 0. */
export type Arguments = readonly number[];

/** An action with arguments. */
export interface Step {
  readonly action: Action;
  readonly with: Arguments;
}

/** A specification with a number of things of each sort. */
export class Universe {
  readonly specification: Specification;
  readonly relations: readonly Declaration[];
  /** How many numbers {@link Facts} have. */
  readonly size: number;
  /** How many things there are, by the name of their sort. */
  readonly sizes: Readonly<Record<string, number>>;
  readonly #offsets = new Map<Declaration, number>();
  readonly #bindings = new Map<Variable, number>();

  /** @param sizes - how many things there are, by the name of their sort: integers of at least 1 */
  constructor(specification: Specification, sizes: Readonly<Record<string, number>>) {
    this.specification = specification;
    this.sizes = sizes;
    this.relations = declarationsOf(specification);
    let size = 0;
    for (const relation of this.relations) {
      this.#offsets.set(relation, size);
      size += relation.sorts.reduce((count, sort) => count * this.sizeOf(sort), 1);
    }
    this.size = size;
  }

  /** The facts that are known of the cluster, and no others. */
  factsAtTheBeginning(): Facts {
    const facts = new Uint8Array(this.size);
    for (const { relation, holds } of this.specification.given) {
      for (const things of this.combinations(relation.declaration.sorts)) {
        if (holds(things, (sort) => this.sizeOf(sort))) facts[this.placeOf(relation.declaration, things)] = 1;
      }
    }
    return facts;
  }

  sizeOf({ name }: Sort): number {
    return this.sizes[name]!;
  }

  /** The place of a fact among all facts. */
  placeOf(relation: Declaration, things: Arguments): number {
    const place = relation.sorts.reduce((sum, sort, i) => sum * this.sizeOf(sort) + things[i]!, 0);
    return this.#offsets.get(relation)! + place;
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

  /** Whether a formula without free variables is true. */
  isTrue(formula: Formula, facts: Facts): boolean {
    return this.#holds(formula, facts);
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
      this.#bindings.set(parameter, things[i]!);
    });
    if (!conditionsOf(action).every((condition) => this.#holds(condition, before))) return null;
    const after = before.slice();
    for (const { relation, variables, becomes } of action.effect) {
      for (const terms of this.combinations(relation.sorts)) {
        variables.forEach((variable, i) => {
          this.#bindings.set(variable, terms[i]!);
        });
        after[this.placeOf(relation, terms)] = this.#holds(becomes, before) ? 1 : 0;
      }
    }
    return after;
  }

  #holds(formula: Formula, facts: Facts): boolean {
    const holds = (part: Formula): boolean => this.#holds(part, facts);
    switch (formula.type) {
      case "relation": {
        const things = formula.terms.map((term) => this.#bindings.get(term)!);
        return facts[this.placeOf(formula.relation, things)] === 1;
      }
      case "equal":
        return this.#bindings.get(formula.terms[0]) === this.#bindings.get(formula.terms[1]);
      case "not":
        return !holds(formula.part);
      case "and":
        return formula.parts.every(holds);
      case "or":
        return formula.parts.some(holds);
      case "implies":
        return !holds(formula.parts[0]) || holds(formula.parts[1]);
      case "forall":
        return this.#everywhere(formula.variables, () => holds(formula.body));
      case "exists":
        return !this.#everywhere(formula.variables, () => !holds(formula.body));
    }
  }

  /** Whether `test` is true for all things that the variables can stand for. */
  #everywhere([first, ...others]: readonly Variable[], test: () => boolean): boolean {
    if (first === undefined) return test();
    for (let thing = 0; thing < this.sizeOf(first.sort); thing++) {
      this.#bindings.set(first, thing);
      if (!this.#everywhere(others, test)) return false;
    }
    return true;
  }
}
