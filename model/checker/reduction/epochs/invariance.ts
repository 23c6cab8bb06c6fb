/** Other epochs that claims must not distinguish: all of them higher, or wide gaps wider. */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { type Invariance, joinState } from "../claim-check.ts";
import { raiseAll } from "./gaps.ts";
import type { EpochLenses } from "./lenses.ts";
import type { RelativeEpochs } from "./relative.ts";
import type { Saturation } from "./saturation.ts";

/** Claims must give the same answer if all epochs are higher by one period. */
export function invariantUnderShifts<V extends Vocabulary>(
  { size, observations }: StateSpace<V>,
  relative: RelativeEpochs<V>,
  lenses: EpochLenses<V>,
): Invariance {
  const { shifting } = relative;
  const { period } = shifting;
  const raise = (vector: ArrayLike<number>, environment: number): Int32Array => {
    const state = joinState(size, vector, environment);
    relative.shift(state, period);
    return state;
  };
  const raiseObservation = (observation: number): number => {
    const { position, cell } = observations.origin(observation);
    if (cell.status === "gone") return observation;
    const local = shifting.value(cell.status === "down" ? "durable" : "state", cell.local, period);
    return observations.of({ ...cell, local }, position);
  };
  return {
    imagesOf: ({ vector, environment, step }) => {
      // Images add cells, and a checkpoint has no answers for such steps. The lenses of `ClaimShifts` test them.
      if (step !== undefined && step.change.before === step.change.after) return [];
      const state = raise(vector, environment);
      const raised = { vector: state, environment: state[size]! };
      if (step === undefined) return [raised];
      const change = {
        ...step.change,
        before: raiseObservation(step.change.before),
        after: raiseObservation(step.change.after),
      };
      const mapStep = lenses.raising(raiseAll(period)).step;
      return [{ ...raised, mapStep, step: { before: raise(step.before, environment), change, number: -1 } }];
    },
    code: "epochs-claim",
    problem: `distinguishes epochs: its answer changes if all epochs are higher by ${period}`,
    remedy: "Compare epochs with each other only, leave the claim out, or explore without relative epochs.",
  };
}

/**
 * Claims about states must give the same answer if wide gaps between epochs are wider.
 *
 * @remarks
 * A step has no images here. The lenses of `ClaimShifts` test the claims about steps.
 */
export function invariantUnderWidening<V extends Vocabulary>(
  { size }: StateSpace<V>,
  saturation: Saturation<V>,
): Invariance {
  return {
    imagesOf: ({ vector, environment, step }) => {
      const wider = step === undefined ? saturation.widened(joinState(size, vector, environment)) : [];
      return wider.map((state) => ({ vector: state, environment: state[size]! }));
    },
    code: "saturation-claim",
    problem: `distinguishes gaps between epochs of ${saturation.widest} and more: its answer changes if such gaps are wider`,
    remedy: "Compare epochs by their order only, leave the claim out, or explore without saturation.",
  };
}
