/** Finds the parts of a proof that no comparison has connected to the reducer. */
import { relationsIn } from "../../../spec/proof/formula.ts";
import type { Specification } from "../../../spec/proof/specification.ts";
import type { Compared } from "./check.ts";
import type { ComparedLocally } from "./local.ts";

/** A link that leaves out a relation passes every reducer that only gets this relation wrong. */
export interface Gaps {
  /** The actions that no step took. */
  readonly actions: readonly string[];
  /** The relations of invariants of which the link gave no fact; `leads` also if it left out one leader. */
  readonly relations: readonly string[];
}

export function findGaps(
  { actions, invariants }: Specification,
  generated: ComparedLocally,
  explored: readonly Compared[],
): Gaps {
  const all = [generated, ...explored];
  const read = new Set(invariants.flatMap(({ formula }) => relationsIn(formula)));
  const isLinked = (name: string): boolean =>
    all.some(({ linked }) => linked.has(name)) && !(name === "leads" && generated.hidesLeader === true);
  return {
    actions: actions.map(({ name }) => name).filter((name) => all.every(({ taken }) => !taken[name])),
    relations: [...read].filter(({ name, kind }) => kind === "state" && !isLinked(name)).map(({ name }) => name),
  };
}
