/** Other epochs that claims must not distinguish: all of them higher, or wide gaps wider. */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import type { Invariance } from "../claim-check.ts";
import type { RelativeEpochs } from "./relative.ts";
import type { Saturation } from "./saturation.ts";

/** Claims must give the same answer if all epochs are higher by one period. */
export function invariantUnderShifts<V extends Vocabulary>(relative: RelativeEpochs<V>): Invariance {
  const { period } = relative.shifting;
  const raised = {
    map: (state: Int32Array, image: Int32Array): void => {
      image.set(state);
      relative.shift(image, period);
    },
    positionOf: (position: number) => position,
  };
  return {
    mappingsOf: () => [raised],
    code: "epochs-claim",
    problem: `distinguishes epochs: its answer changes if all epochs are higher by ${period}`,
    remedy: "Compare epochs with each other only, leave the claim out, or explore without relative epochs.",
  };
}

/**
 * Claims about states must give the same answer if wide gaps between epochs are wider.
 *
 * @remarks
 * Claims about steps are refused with saturation.
 */
export function invariantUnderWidening<V extends Vocabulary>(
  space: StateSpace<V>,
  saturation: Saturation<V>,
): Invariance {
  const { size } = space;
  return {
    mappingsOf: (state) =>
      saturation.widened(state).map((wider) => ({
        map: (_, image) => {
          image.set(wider);
          image[size] = state[size]!;
        },
        positionOf: (position) => position,
      })),
    variantOf: (state) => saturation.setIn(state),
    code: "saturation-claim",
    problem: `distinguishes gaps between epochs of ${saturation.widest} and more: its answer changes if such gaps are wider`,
    remedy: "Compare epochs by their order only, leave the claim out, or explore without saturation.",
  };
}
