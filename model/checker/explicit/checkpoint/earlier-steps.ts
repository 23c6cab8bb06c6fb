/**
 * A checkpoint may have steps that a claim has not seen: earlier versions showed only the steps that change a process, and
 * a claim about events or effects may have been changed since.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { SuccessorEnumerator } from "../../state-space/successors.ts";
import type { BreadthFirstSearch } from "../breadth-first.ts";

/** Shows the open claims all steps that led to the restored states. It yields every `pace` states. */
export function* showEarlierSteps<V extends Vocabulary>(
  space: StateSpace<V>,
  search: BreadthFirstSearch<V>,
  pace: number,
): Generator<void, void> {
  const { evaluator, size } = space;
  let [depth, shown] = [0, 0];
  let before: Int32Array | null = null;
  const deciding =
    (vector: Int32Array, environment: number) =>
    (claim: number): void => {
      search.decisions.push({ claim, depth, state: Int32Array.of(...vector, environment), before });
    };
  for (const _ of space.initial((vector, environment, violated) =>
    evaluator.decide(violated, deciding(vector, environment)),
  ));
  const visitor = new SuccessorEnumerator(space, {
    take: (next, environment, change) => {
      if (change === 0 || !evaluator.needsEvaluation(change, environment)) return;
      evaluator.evaluateStep(change, before!, next, environment, deciding(next, environment));
    },
    beyond: () => {},
  });
  for (depth = 1; depth <= search.counts.depth; depth++) {
    for (const state of search.statesOfLevel(depth - 1)) {
      if ((evaluator.open & evaluator.aboutSteps) === 0) return;
      before = state.slice();
      space.expand(before.subarray(0, size), before[size]!, visitor);
      if (++shown % pace === 0) yield;
    }
  }
}
