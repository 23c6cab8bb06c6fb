import { relationsIn } from "../../../spec/proof/formula.ts";
import type { Specification } from "../../../spec/proof/specification.ts";
import { majoritiesOf } from "../../../spec/proof/theories.ts";
import { choosingBy } from "../../checker/index.ts";
import { type Facts, type Step, type Things, Universe } from "./universe.ts";

/**
 * A cluster with this many processes. Its quorums are the smallest majorities. `others` is the number of
 * other things, such as terms.
 */
export function clusterOf(specification: Specification, processes: number, others: Things = {}): Universe {
  return new Universe(specification, { process: processes, quorum: majoritiesOf(processes).length, ...others });
}

/** The specification without the relations that only the proof keeps, and without the invariants about them. */
export function dropHistory(specification: Specification): Specification {
  const { relations, actions, invariants } = specification;
  return {
    ...specification,
    relations: relations.filter(({ declaration }) => declaration.kind !== "history"),
    actions: actions.map((one) => ({
      ...one,
      effect: one.effect.filter(({ relation }) => relation.kind !== "history"),
    })),
    invariants: invariants.filter(({ formula }) => relationsIn(formula).every(({ kind }) => kind !== "history")),
  };
}

/** The most states in which the shortest election is looked for, and the most random runs after that. */
const [mostStates, mostRuns] = [1_000, 1_000];

/** A state of a run, and the steps from the beginning to it. */
export interface Run {
  readonly steps: readonly Step[];
  readonly facts: Facts;
}

/**
 * A short run with a successful election; `null` if none is found.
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
    if (seen.size > mostStates) return findAtRandom(universe, steps);
    for (const step of steps) {
      const facts = universe.after(step, run.facts);
      if (facts === null || seen.has(String(facts))) continue;
      seen.add(String(facts));
      queue.push({ steps: [...run.steps, step], facts });
    }
  }
  return null;
}

/** Takes random steps until an election succeeds, and then leaves out those that it does not need. */
function findAtRandom(universe: Universe, all: readonly Step[]): Run | null {
  const { succeeds } = universe.specification;
  const begin = universe.factsAtTheBeginning();
  const choose = choosingBy(1979);
  const replay = (steps: readonly Step[]): Facts | null =>
    steps.reduce<Facts | null>((facts, step) => facts && universe.after(step, facts), begin);
  for (let count = 0; count < mostRuns; count++) {
    let run: Run = { steps: [], facts: begin };
    for (let tries = 10 * all.length; tries > 0 && !universe.isTrue(succeeds, run.facts); tries--) {
      const step = all[choose(all.length)]!;
      const facts = universe.after(step, run.facts);
      if (facts !== null) run = { steps: [...run.steps, step], facts };
    }
    if (!universe.isTrue(succeeds, run.facts)) continue;
    for (let i = run.steps.length - 1; i >= 0; i--) {
      const steps = run.steps.toSpliced(i, 1);
      const facts = replay(steps);
      if (facts !== null && universe.isTrue(succeeds, facts)) run = { steps, facts };
    }
    return run;
  }
  return null;
}
