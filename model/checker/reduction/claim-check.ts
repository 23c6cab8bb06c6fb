/** Tests that claims do not distinguish a state or a step from others with the same representative. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { ClaimTest, Situation } from "../state-space/predicates.ts";
import { snapshotOf } from "../state-space/snapshots.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { ClaimRefusal, shown } from "../util/errors.ts";

/** Images for which claims must give the same answer, and the error if one does not. */
export interface Invariance {
  imagesOf(situation: Situation): readonly Situation[];
  /** Whether the earlier tests get each image, too. */
  readonly isComposed?: true;
  /** The code of the error. */
  readonly code: string;
  /** What is wrong: follows the name of the claim. */
  readonly problem: string;
  readonly remedy: string;
}

/**
 * Evaluates each claim on the images of a state or a step as well, and checks that the answers are
 * the same.
 *
 * @remarks
 * A claim is not evaluated if its answer is stored for a state that looks the same to it, in all that it has read there
 * and in the images. The images of both states then look the same as well: the image of a projection depends on the
 * projection only, and that of an observation on the observation only.
 *
 * A claim that is decided is not evaluated any more. All images of the state that decided it were
 * checked, and so was everything before it. So no state with a representative decides it in fewer
 * steps.
 */
export class ClaimCheck<V extends Vocabulary> implements ClaimTest {
  readonly #space: StateSpace<V>;
  readonly #claims: readonly Claim<V>[];
  readonly #invariance: Invariance;
  /** The last situation and its images: several claims are asked about it in a row. */
  #last: readonly [Situation, readonly Situation[]] | null = null;

  constructor(space: StateSpace<V>, claims: readonly Claim<V>[], invariance: Invariance) {
    this.#space = space;
    this.#claims = claims;
    this.#invariance = invariance;
  }

  run(claim: number, answer: boolean, situation: Situation, further: (image: Situation) => void): void {
    const { code, problem, remedy, isComposed } = this.#invariance;
    if (this.#last?.[0] !== situation) this.#last = [situation, this.#invariance.imagesOf(situation)];
    for (const image of this.#last[1]) {
      if (this.#space.evaluator.predicates.call(claim, image) !== answer) {
        const { name } = this.#claims[claim]!;
        const [one, other] = [situation, image].map((each) => showSituation(this.#space, each));
        const message = `the claim ${shown(name)} ${problem}\n  ${answer}  ${one}\n  ${!answer}  ${other}\n  ${remedy}`;
        throw new ClaimRefusal(code, name, message);
      }
      if (isComposed) further(image);
    }
  }
}

/** The cells of a state with an environment behind them. */
export function joinState(size: number, vector: ArrayLike<number>, environment: number): Int32Array {
  const state = new Int32Array(size + 1);
  for (let i = 0; i < size; i++) state[i] = vector[i]!;
  state[size] = environment;
  return state;
}

/** A state, or the two states of a step, for an error message. */
export function showSituation<V extends Vocabulary>(
  space: StateSpace<V>,
  { vector, environment, step }: Situation,
): string {
  // Claims about steps do not read the environment before the step.
  return [...(step === undefined ? [] : [step.before]), vector]
    .map((cells) => {
      const { processes, histories, cut } = snapshotOf(space, joinState(space.size, cells, environment));
      return shown({
        processes,
        ...(cut === null ? {} : { cut }),
        ...(Object.keys(histories).length > 0 ? { histories } : {}),
      });
    })
    .join("\n    then ");
}
