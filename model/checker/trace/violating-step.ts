/** Several steps can lead from one state to the same successor. A counterexample must end with one that violates its claim. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Decision } from "../state-space/limits.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { listViolatingSteps } from "../state-space/successors.ts";
import type { Path } from "./path.ts";

/** The path to a decision. `find` makes one that leads to its state. */
export function pathToDecision<V extends Vocabulary>(space: StateSpace<V>, decision: Decision, find: () => Path): Path {
  const { claim, state, before } = decision;
  if (((space.evaluator.aboutSteps >> claim) & 1) === 0) return find();
  if (before === null) return { states: [state], transitions: [] };
  const { states, transitions } = find();
  const steps = listViolatingSteps(space, states.at(-2)!, claim);
  const last = steps.find(({ after }) => after.join() === states.at(-1)!.join()) ?? steps[0];
  // The path has the real epochs, and the search may have forgotten some. `withholdForgotten` then rejects the run.
  const mayHaveForgotten = space.normalisation !== null && space.evaluator.historyValues.histories.length > 0;
  if (last === undefined && mayHaveForgotten) return { states, transitions };
  if (last === undefined)
    throw new Error("no step of a counterexample violates its claim: the engine contradicts itself");
  return { states: states.with(-1, last.after), transitions: transitions.with(-1, last.transition) };
}
