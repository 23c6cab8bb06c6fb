/**
 * Decides whether a condition lies in the fragment of logic in which solvers always come to an answer.
 *
 * “For each a there is a b” is a function from the sort of a to the sort of b. If these functions form no cycle, a
 * condition speaks of finitely many things, and is decidable (Padon, Losa, Sagiv and Shoham, "Paxos Made EPR", 2017).
 */
import type { Formula, Sort, Variable } from "../../../spec/proof/formula.ts";
import type { Effect } from "../../../spec/proof/relation.ts";
import { conditionsOf, type Specification } from "../../../spec/proof/specification.ts";
import { freeIn } from "../finite/evaluator.ts";

/** A formula says that for each thing of the sort `from` there is one of the sort `to`. */
export interface Alternation {
  readonly from: Sort;
  readonly to: Sort;
  /** The part of the specification, in words. */
  readonly where: string;
}

/** For each variable: the sorts of the universal variables that its value depends on. */
type Dependencies = ReadonlyMap<Variable, readonly Sort[]>;

/** Alternations of one condition that form a cycle; `null` if all conditions are decidable. */
export function findUndecidable({ given, invariants, actions }: Specification): readonly Alternation[] | null {
  const axioms = given.flatMap((theory) => theory.axioms);
  const known = [
    ...axioms.flatMap(({ name, formula }) => listAlternations(formula, true, `the axiom “${name}”`)),
    ...invariants.flatMap(({ name, formula }) => listAlternations(formula, true, `the invariant “${name}”`)),
  ];
  for (const action of [undefined, ...actions]) {
    const guards = (action === undefined ? [] : conditionsOf(action)).flatMap((formula, i) =>
      listAlternations(formula, true, `condition ${i + 1} of “${action!.name}”`),
    );
    for (const { name, formula } of invariants) {
      const where = `the negation of “${name}”${action === undefined ? "" : ` after “${action.name}”`}`;
      const cycle = findCycle([...known, ...guards, ...listAlternations(formula, false, where, action?.effect)]);
      if (cycle !== null) return cycle;
    }
  }
  return null;
}

/** @param effects - the formula is about the state after them, so they stand in place of their relations */
function listAlternations(whole: Formula, is: boolean, where: string, effects: readonly Effect[] = []): Alternation[] {
  const walk = (formula: Formula, isTrue: boolean, bound: Dependencies, after: readonly Effect[]): Alternation[] => {
    switch (formula.type) {
      case "equal":
        return [];
      case "relation": {
        const effect = after.find(({ relation }) => relation === formula.relation);
        if (effect === undefined) return [];
        const terms = effect.variables.map((variable, i) => [variable, bound.get(formula.terms[i]!) ?? []] as const);
        return walk(effect.becomes, isTrue, new Map(terms), []);
      }
      case "not":
        return walk(formula.part, !isTrue, bound, after);
      case "forall":
      case "exists": {
        const isUniversal = (formula.type === "forall") === isTrue;
        const outer = isUniversal ? [] : [...new Set(freeIn(formula).flatMap((free) => bound.get(free) ?? []))];
        const own = formula.variables.map((variable) => [variable, isUniversal ? [variable.sort] : outer] as const);
        return [
          ...outer.flatMap((from) => formula.variables.map(({ sort: to }) => ({ from, to, where }))),
          ...walk(formula.body, isTrue, new Map([...bound, ...own]), after),
        ];
      }
      default:
        return formula.parts.flatMap((part, i) =>
          walk(part, formula.type === "implies" && i === 0 ? !isTrue : isTrue, bound, after),
        );
    }
  };
  return walk(whole, is, new Map(), effects);
}

/** A shortest cycle. */
function findCycle(all: readonly Alternation[]): readonly Alternation[] | null {
  const edges = all.filter((one) => all.find(({ from, to }) => from === one.from && to === one.to) === one);
  let paths = edges.map((edge): readonly Alternation[] => [edge]);
  while (paths.length > 0) {
    const cycle = paths.find((path) => path[0]!.from === path.at(-1)!.to);
    if (cycle !== undefined) return cycle;
    paths = paths.flatMap((path) =>
      edges
        .filter(({ from, to }) => from === path.at(-1)!.to && path.every((earlier) => earlier.to !== to))
        .map((edge) => [...path, edge]),
    );
  }
  return null;
}
