/** Specifications in SMT-LIB 2.6, the input language of solvers. */
import type { Declaration, Formula, Sort, Variable } from "../../../spec/proof/formula.ts";
import { Names } from "../../../spec/proof/naming.ts";
import {
  type Action,
  conditionsOf,
  declarationsOf,
  type Specification,
  type Statement,
} from "../../../spec/proof/specification.ts";

/** The relations that an action changes. In the state after it, their names have a prime. */
export type Changed = ReadonlySet<Declaration>;

const nothing: Changed = new Set();

/** The formula in SMT-LIB. */
export function smtOf(formula: Formula, names: Names = new Names(), changed: Changed = nothing): string {
  const write = (part: Formula): string => smtOf(part, names, changed);
  switch (formula.type) {
    case "relation":
      return applied(
        symbolOf(formula.relation, changed),
        formula.terms.map((term) => names.of(term)),
      );
    case "equal":
      return `(= ${formula.terms.map((term) => names.of(term)).join(" ")})`;
    case "not":
      return `(not ${write(formula.part)})`;
    case "implies":
      return `(=> ${formula.parts.map(write).join(" ")})`;
    case "and":
    case "or":
      return formula.parts.length === 0
        ? String(formula.type === "and")
        : `(${formula.type} ${formula.parts.map(write).join(" ")})`;
    default:
      if (formula.variables.length === 0) return write(formula.body);
      return names.within(
        formula.variables,
        (letters) => `(${formula.type} (${sorted(letters, formula.variables)}) ${write(formula.body)})`,
      );
  }
}

/** Sorts and relations, and what is known of every cluster. */
export function background(specification: Specification): readonly string[] {
  return [
    ...specification.sorts.map(({ name }) => `(declare-sort ${name} 0)`),
    ...declarationsOf(specification).map(
      ({ name, sorts }) => `(declare-fun ${name} (${sorts.map((sort) => sort.name).join(" ")}) Bool)`,
    ),
    ...specification.given.flatMap(({ axioms }) => axioms.flatMap(asserted)),
  ];
}

/** A statement that is assumed to be true. */
export function asserted({ words, formula }: Statement): readonly string[] {
  return [comment(words), `(assert ${smtOf(formula)})`];
}

/** A comment. A line break in a user's words must not end it. */
export function comment(words: string): string {
  return `; ${words}`.replaceAll(/\s+/g, " ");
}

/** At the beginning, no relation holds for anything. */
export function atTheBeginning({ relations }: Specification): readonly string[] {
  return relations.map(({ declaration: { name, sorts } }) => {
    if (sorts.length === 0) return `(assert (not ${name}))`;
    const letters = sorts.map((_, place) => `x.${place}`);
    const variables = sorts.map((sort) => ({ sort }));
    return `(assert (forall (${sorted(letters, variables)}) (not (${name} ${letters.join(" ")}))))`;
  });
}

/** The constants that stand for the parameters of an action. */
export function parameterNames({ parameters }: Action): readonly { readonly name: string; readonly sort: Sort }[] {
  let named: readonly { readonly name: string; readonly sort: Sort }[] = [];
  new Names().within(parameters, (letters) => {
    named = letters.map((name, i) => ({ name, sort: parameters[i]!.sort }));
    return "";
  });
  return named;
}

/**
 * The commands for an action whose parameters are constants. `then` writes the following ones, which may
 * refer to the state after the action.
 */
export function afterAction(action: Action, then: (changed: Changed) => readonly string[]): readonly string[] {
  const names = new Names();
  const lines: string[] = [];
  names.within(action.parameters, (letters) => {
    const changed: Changed = new Set(action.effect.map(({ relation }) => relation));
    lines.push(
      comment(`The action “${action.name}”.`),
      ...letters.map((letter, place) => `(declare-const ${letter} ${action.parameters[place]!.sort.name})`),
      ...conditionsOf(action).map((condition) => `(assert ${smtOf(condition, names)})`),
      ...action.effect.map(({ relation, variables, becomes }) =>
        names.within(
          variables,
          (terms) =>
            `(define-fun ${symbolOf(relation, changed)} (${sorted(terms, variables)}) Bool ${smtOf(becomes, names)})`,
        ),
      ),
      ...then(changed),
    );
    return "";
  });
  return lines;
}

/** A relation applied to things. Without things, it is a constant. */
export function applied(symbol: string, terms: readonly string[]): string {
  return terms.length === 0 ? symbol : `(${symbol} ${terms.join(" ")})`;
}

function symbolOf(relation: Declaration, changed: Changed): string {
  return changed.has(relation) ? `|${relation.name}'|` : relation.name;
}

function sorted(letters: readonly string[], variables: readonly Variable[]): string {
  return letters.map((letter, place) => `(${letter} ${variables[place]!.sort.name})`).join(" ");
}
