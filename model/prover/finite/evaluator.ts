/** Turns formulas into functions that evaluate them in one cluster. */
import type { Declaration, Formula, Sort, Variable } from "../../../spec/proof/formula.ts";
import { addedBy, type Effect, isRelation } from "../../../spec/proof/relation.ts";

/** Evaluates something for the current facts and the current values of variables. */
export type Test = () => boolean;

/** Where the facts of a cluster are. */
interface Layout {
  sizeOf(sort: Sort): number;
  offsetOf(relation: Declaration): number;
}

/** The facts and the values of variables that compiled formulas read. */
export class Evaluator {
  facts: Uint8Array = new Uint8Array(0);
  readonly #layout: Layout;
  readonly #cells = new Map<Variable, { value: number }>();

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Holds the thing that a variable stands for. */
  cellOf(variable: Variable): { value: number } {
    if (!this.#cells.has(variable)) this.#cells.set(variable, { value: 0 });
    return this.#cells.get(variable)!;
  }

  compile(formula: Formula): Test {
    switch (formula.type) {
      case "relation": {
        const place = this.#compilePlace(formula.relation, formula.terms);
        return () => this.facts[place()] === 1;
      }
      case "equal": {
        const [a, b] = [this.cellOf(formula.terms[0]), this.cellOf(formula.terms[1])];
        return () => a.value === b.value;
      }
      case "not":
        return negate(this.compile(formula.part));
      case "and":
        return all(formula.parts.map((part) => this.compile(part)));
      case "or":
      case "implies":
        return negate(all(conjunctsOf(formula, false).map((part) => this.compile(part))));
      case "exists":
        return this.compileSearch(formula.variables, conjunctsOf(formula.body));
      case "forall":
        return negate(this.compileSearch(formula.variables, conjunctsOf(formula.body, false)));
    }
  }

  /**
   * Whether `then` is true for some values of the variables that fulfil all conditions. A condition is tested as soon
   * as its variables have values: nine processes have 126 quorums, and most combinations fail early.
   */
  compileSearch(variables: readonly Variable[], conditions: readonly Formula[], then?: Test): Test {
    const isOpen = (condition: Formula): boolean => freeIn(condition).some((free) => variables.includes(free));
    const now = conditions.filter((condition) => !isOpen(condition)).map((condition) => this.compile(condition));
    const [first, ...others] = variables;
    if (first === undefined) return all(then === undefined ? now : [...now, then]);
    const [cell, size] = [this.cellOf(first), this.#layout.sizeOf(first.sort)];
    const rest = this.compileSearch(others, conditions.filter(isOpen), then);
    // A variable that must equal a known one has one value.
    const known = conditions
      .flatMap((condition) => (condition.type === "equal" && condition.terms.includes(first) ? condition.terms : []))
      .find((term) => !variables.includes(term));
    if (known !== undefined) {
      const other = this.cellOf(known);
      const copy = (): boolean => {
        cell.value = other.value;
        return rest();
      };
      return all([...now, copy]);
    }
    const loop = (): boolean => {
      for (let thing = 0; thing < size; thing++) {
        cell.value = thing;
        if (rest()) return true;
      }
      return false;
    };
    return all([...now, loop]);
  }

  /** Calls `change` with the place of each fact that an effect changes, until it returns true. */
  compileEffect(effect: Effect, change: (place: number) => boolean): Test {
    const { relation, variables, becomes } = effect;
    const place = this.#compilePlace(relation, variables);
    const added = addedBy(effect);
    if (added !== null) {
      return this.compileSearch(variables, conjunctsOf(added), () => this.facts[place()] === 0 && change(place()));
    }
    const [kept, gone, ...more] = becomes.type === "and" ? becomes.parts : [];
    if (isRelation(kept, effect) && gone !== undefined && more.length === 0) {
      return this.compileSearch(
        variables,
        conjunctsOf(gone, false),
        () => this.facts[place()] === 1 && change(place()),
      );
    }
    const is = this.compile(becomes);
    return this.compileSearch(variables, [], () => is() !== (this.facts[place()] === 1) && change(place()));
  }

  #compilePlace(relation: Declaration, terms: readonly Variable[]): () => number {
    const offset = this.#layout.offsetOf(relation);
    const cells = terms.map((term) => this.cellOf(term));
    const sizes = relation.sorts.map((sort) => this.#layout.sizeOf(sort));
    return () => {
      let place = 0;
      for (let i = 0; i < cells.length; i++) place = place * sizes[i]! + cells[i]!.value;
      return offset + place;
    };
  }
}

/** Formulas that are all true exactly if this one has the value `is`. */
export function conjunctsOf(formula: Formula, is = true): readonly Formula[] {
  if (formula.type === "not") return conjunctsOf(formula.part, !is);
  if (formula.type === (is ? "and" : "or")) return formula.parts.flatMap((part) => conjunctsOf(part, is));
  if (formula.type === "implies" && !is) {
    return [...conjunctsOf(formula.parts[0]), ...conjunctsOf(formula.parts[1], false)];
  }
  return [is ? formula : { type: "not", part: formula }];
}

/** The variables of a formula that none of its quantifiers binds. */
export function freeIn(formula: Formula): readonly Variable[] {
  if ("terms" in formula) return formula.terms;
  if ("part" in formula) return freeIn(formula.part);
  if ("parts" in formula) return formula.parts.flatMap(freeIn);
  return freeIn(formula.body).filter((variable) => !formula.variables.includes(variable));
}

function all([first = () => true, ...others]: readonly Test[]): Test {
  if (others.length === 0) return first;
  const rest = all(others);
  return () => first() && rest();
}

function negate(test: Test): Test {
  return () => !test();
}
