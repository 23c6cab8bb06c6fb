/** Specifications with one part left out. If the proof still holds, it does not need this part. */
import type { Action, Specification } from "../../spec/proof/specification.ts";

/** A part of a specification that can be left out. */
export interface Part {
  /** `vote: condition 2`, `vote: effect on granted` or the name of an invariant. */
  readonly name: string;
  readonly kind: "condition" | "effect" | "invariant";
  /** Why the proof does not need it, if it is marked as harmless. */
  readonly harmless?: string;
  /** The specification without this part. */
  readonly rest: Specification;
}

/** Every condition and every effect of an action, and every invariant. */
export function partsOf(specification: Specification): readonly Part[] {
  const { actions, invariants } = specification;
  const withAction = (old: Action, changed: Partial<Action>): Specification => ({
    ...specification,
    actions: actions.map((action) => (action === old ? { ...action, ...changed } : action)),
  });
  return [
    ...actions.flatMap((action) => [
      ...action.guard.map(
        (condition, i): Part => ({
          name: `${action.name}: condition ${i + 1}`,
          kind: "condition",
          rest: withAction(action, { guard: action.guard.toSpliced(i, 1) }),
          ...("harmless" in condition ? { harmless: condition.harmless } : {}),
        }),
      ),
      ...action.effect.map(
        ({ relation }, i): Part => ({
          name: `${action.name}: effect on ${relation.name}`,
          kind: "effect",
          rest: withAction(action, { effect: action.effect.toSpliced(i, 1) }),
        }),
      ),
    ]),
    ...invariants.map(
      (invariant): Part => ({
        name: invariant.name,
        kind: "invariant",
        rest: { ...specification, invariants: invariants.filter((other) => other !== invariant) },
      }),
    ),
  ];
}
