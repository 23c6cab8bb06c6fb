import type { Specification } from "../../../spec/proof/specification.ts";
import { majoritiesOf } from "../../../spec/proof/theories.ts";
import { type Facts, type Step, Universe } from "./universe.ts";

/**
 * A cluster with this many processes. Its quorums are the smallest majorities. `others` is the number of
 * other things, such as terms.
 */
export function clusterOf(
  specification: Specification,
  processes: number,
  others: Readonly<Record<string, number>> = {},
): Universe {
  return new Universe(specification, { process: processes, quorum: majoritiesOf(processes).length, ...others });
}

/** A state of a run, and the steps from the beginning to it. */
export interface Run {
  readonly steps: readonly Step[];
  readonly facts: Facts;
}

/**
 * A shortest run with a successful election; `null` if there is none.
 *
 * @remarks
 * It shows that the axioms do not contradict each other, and that the actions can elect a leader. Otherwise
 * the invariants would prove nothing.
 */
export function successfulRun(universe: Universe): Run | null {
  const { succeeds } = universe.specification;
  const steps = [...universe.steps()];
  const begin = universe.factsAtTheBeginning();
  const seen = new Set([String(begin)]);
  const queue: Run[] = [{ steps: [], facts: begin }];
  for (const run of queue) {
    if (universe.isTrue(succeeds, run.facts)) return run;
    for (const step of steps) {
      const facts = universe.after(step, run.facts);
      if (facts === null || seen.has(String(facts))) continue;
      seen.add(String(facts));
      queue.push({ steps: [...run.steps, step], facts });
    }
  }
  return null;
}
