/** What has to be true for the invariants of a specification to hold in every reachable state. */
import type { Action, Invariant, Specification } from "../../../spec/proof/specification.ts";
import { afterAction, asserted, atTheBeginning, background, comment, smtOf } from "./smtlib.ts";

/** One condition: an invariant holds at the beginning, or an action preserves it. */
export interface Condition {
  readonly invariant: Invariant;
  /** The action that has to preserve the invariant; `null` at the beginning. */
  readonly action: Action | null;
  /**
   * SMT-LIB commands that describe a counterexample: all invariants hold before
   * the action, and this one does not after it. There is none if they are unsatisfiable.
   */
  readonly counterexample: readonly string[];
}

/** Every invariant at the beginning and after each action, one condition for each. */
export function conditionsFor(specification: Specification): readonly Condition[] {
  const { invariants, actions } = specification;
  const known = background(specification);
  const beginning = atTheBeginning(specification);
  const hypotheses = invariants.flatMap(asserted);
  return invariants.flatMap((invariant) => [
    {
      invariant,
      action: null,
      counterexample: [...known, ...beginning, `(assert (not ${smtOf(invariant.formula)}))`],
    },
    ...actions.map((action) => ({
      invariant,
      action,
      counterexample: [
        ...known,
        ...hypotheses,
        ...afterAction(action, (changed) => [
          comment(`Afterwards it is no longer true: ${invariant.words}`),
          `(assert (not ${smtOf(invariant.formula, undefined, changed)}))`,
        ]),
      ],
    })),
  ]);
}

/** A script for any solver, whose answer must be `unsat`. */
export function scriptOf({ counterexample }: Condition): string {
  return ["(set-logic UF)", ...counterexample, "(check-sat)", ""].join("\n");
}
