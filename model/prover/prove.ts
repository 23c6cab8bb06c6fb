/** Decides every condition of a proof. */
import type { Specification } from "../../spec/proof/specification.ts";
import { type Condition, conditionsFor } from "./solver/conditions.ts";
import type { Answer, Solver } from "./solver/solver.ts";

/** The result for a condition. */
export type Outcome = "holds" | "violated" | "undecided";

/** A condition, and what the solver found out about it. */
export interface Decided {
  readonly condition: Condition;
  readonly outcome: Outcome;
}

const outcomes: Readonly<Record<Answer, Outcome>> = { unsat: "holds", sat: "violated", unknown: "undecided" };

/** Decides the conditions one by one. After the solver has given up once, it is not asked again: each try may take a minute. */
export async function* deciding(specification: Specification, solver: Solver): AsyncGenerator<Decided, void> {
  let hasGivenUp = false;
  for (const condition of conditionsFor(specification)) {
    const answer: Answer = hasGivenUp ? "unknown" : (await solver.solve(condition.counterexample)).answer;
    hasGivenUp = answer === "unknown";
    yield { condition, outcome: outcomes[answer] };
  }
}
