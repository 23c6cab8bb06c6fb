/** Relations: what can be true of the things of a specification, and how an action changes it. */
import {
  and,
  type Declaration,
  equal,
  type Formula,
  type Kind,
  not,
  or,
  type Sort,
  type Variable,
  type Variables,
  variablesOf,
} from "./formula.ts";

/** The effect of an action on one relation: afterwards it holds for the `variables` for which `becomes` is true. */
export interface Effect {
  readonly relation: Declaration;
  readonly variables: readonly Variable[];
  readonly becomes: Formula;
}

/** A relation. Call it with variables for the formula that it holds for these. */
export interface Relation<Sorts extends readonly Sort[]> {
  (...terms: Variables<Sorts>): Formula;
  readonly declaration: Declaration;
  /** It also holds for these. */
  add(...terms: Variables<Sorts>): Effect;
  /** It also holds for all those for which the formula is true. */
  addAll(where: (...terms: Variables<Sorts>) => Formula): Effect;
  /** It no longer holds for those for which the formula is true. */
  removeAll(where: (...terms: Variables<Sorts>) => Formula): Effect;
  /** It holds exactly for those for which the formula is true. */
  replace(by: (...terms: Variables<Sorts>) => Formula): Effect;
}

/** Declares a relation between things of these sorts. */
export function relation<const Sorts extends readonly Sort[]>(
  name: string,
  sorts: Sorts,
  words: string,
  kind: Kind = "state",
  sign?: string,
): Relation<Sorts> {
  const declaration: Declaration = { name, kind, sorts, words, ...(sign === undefined ? {} : { sign }) };
  const holds = (...terms: Variables<Sorts>): Formula => ({ type: "relation", relation: declaration, terms });
  const replace = (by: (...terms: Variables<Sorts>) => Formula): Effect => {
    const variables = variablesOf(sorts);
    return { relation: declaration, variables, becomes: by(...variables) };
  };
  const addAll = (where: (...terms: Variables<Sorts>) => Formula): Effect =>
    replace((...terms) => or(holds(...terms), where(...terms)));
  return Object.assign(holds, {
    declaration,
    replace,
    addAll,
    removeAll: (where: (...terms: Variables<Sorts>) => Formula) =>
      replace((...terms) => and(holds(...terms), not(where(...terms)))),
    add: (...added: Variables<Sorts>) =>
      addAll((...terms) => and(...terms.map((term, place) => equal(term, added[place]!)))),
  });
}

/** The facts that an effect adds; `null` if it may also remove some. */
export function addedBy(effect: Effect): Formula | null {
  const [kept, ...parts] = effect.becomes.type === "or" ? effect.becomes.parts : [];
  return isRelation(kept, effect) ? or(...parts) : null;
}

/** Whether a formula says that the relation of an effect held before it. */
export function isRelation(formula: Formula | undefined, { relation, variables }: Effect): boolean {
  return (
    formula?.type === "relation" &&
    formula.relation === relation &&
    formula.terms.every((term, i) => term === variables[i])
  );
}
