/** Tests that claims do not distinguish a state from others with the same representative. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { EvaluationListener } from "../state-space/claims.ts";
import { LookMap } from "../state-space/looks.ts";
import type { Change } from "../state-space/observations.ts";
import { snapshotOf } from "../state-space/snapshots.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { InputError, shown } from "../util/errors.ts";

/** Maps a state to its image. Claims must give the same answer for both. */
export interface StateMapping {
  /** Writes the image of a state into `image`. Both have the environment behind the cells. */
  map(state: Int32Array, image: Int32Array): void;
  /** The position of a process in the image. */
  positionOf(position: number): number;
}

/** Mappings under which claims must be invariant, and the error if one is not. */
export interface Invariance {
  mappingsOf(state: Int32Array): readonly StateMapping[];
  /**
   * What the mappings of a state depend on besides its observations and its environment, as a number.
   * Left out if they depend on nothing else.
   */
  readonly variantOf?: (state: Int32Array) => number;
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
 * A claim is not evaluated if its answer is known from another state with the same projections, or
 * with the same observations and history variables. The images of that state were checked then, and
 * they look like the images of this one: the image of a projection depends on the projection only,
 * and that of an observation on the observation only. So the check costs nothing when the evaluator
 * knows the answer.
 *
 * A claim that is decided is not evaluated any more. All images of the state that decided it were
 * checked, and so was everything before it. So no state with a representative decides it in fewer
 * steps.
 */
export class ClaimCheck<V extends Vocabulary> implements EvaluationListener {
  readonly needsEveryState: boolean;
  readonly #space: StateSpace<V>;
  readonly #claims: readonly Claim<V>[];
  readonly #invariance: Invariance;
  readonly #others: readonly EvaluationListener[];
  readonly #state: Int32Array;
  readonly #from: Int32Array;
  readonly #before: Int32Array;
  readonly #image: Int32Array;
  /** By look and variant: the claims that were checked. */
  readonly #checked: LookMap<V>;

  /** @param others - other checks, which get each image as well: so compositions of mappings are checked */
  constructor(
    space: StateSpace<V>,
    claims: readonly Claim<V>[],
    invariance: Invariance,
    others: readonly EvaluationListener[] = [],
  ) {
    this.#space = space;
    this.#claims = claims;
    this.#invariance = invariance;
    this.#others = others;
    this.#state = new Int32Array(space.size + 1);
    this.#from = new Int32Array(space.size + 1);
    this.#before = new Int32Array(space.size + 1);
    this.#image = new Int32Array(space.size + 1);
    this.#checked = new LookMap(space.cells, space.observations, space.evaluator.reads);
    this.needsEveryState = invariance.variantOf !== undefined;
  }

  state(evaluated: number, decided: number, vector: ArrayLike<number>, environment: number): void {
    const { evaluator, size } = this.#space;
    const state = this.#whole(vector, environment, this.#state);
    if (this.#isChecked(evaluated, state)) return;
    const image = this.#image;
    for (const mapping of this.#invariance.mappingsOf(state)) {
      mapping.map(state, image);
      // A claim whose answer is known for the image did not decide anything there.
      const found = evaluator.decidedByState(evaluated, image, image[size]!);
      if (found !== decided) throw this.#error(found ^ decided, decided, [state], [image]);
      for (const other of this.#others) other.state(evaluated, decided, image, image[size]!);
    }
  }

  step(
    evaluated: number,
    decided: number,
    { position }: Change,
    before: ArrayLike<number>,
    vector: ArrayLike<number>,
    environment: number,
  ): void {
    const { evaluator, size, cells } = this.#space;
    // Claims about steps do not read the environment before the step.
    const from = this.#whole(before, environment, this.#from);
    const to = this.#whole(vector, environment, this.#state);
    const image = this.#image;
    for (const mapping of this.#invariance.mappingsOf(to)) {
      mapping.map(from, this.#before);
      mapping.map(to, image);
      const actor = mapping.positionOf(position);
      const { observation } = cells.tables[actor]!;
      const change = evaluator.changeOf(actor, observation[this.#before[actor]!]!, observation[image[actor]!]!);
      const found = evaluator.violatedByStep(evaluated, change, this.#before, image, image[size]!);
      if (found !== decided) throw this.#error(found ^ decided, decided, [from, to], [this.#before, image]);
      for (const other of this.#others)
        other.step(evaluated, decided, evaluator.change(change), this.#before, image, image[size]!);
    }
  }

  /** Whether these claims were checked on a state that they cannot distinguish from this one. */
  #isChecked(evaluated: number, state: Int32Array): boolean {
    const variant = this.#invariance.variantOf?.(state) ?? 0;
    const before = Math.max(0, this.#checked.get(state, state[this.#space.size]!, variant));
    if ((evaluated & ~before) === 0) return true;
    this.#checked.setLast(before | evaluated);
    return false;
  }

  /** Writes a state with its environment into `state`, since a new array for each state made a tenth of the garbage. */
  #whole(vector: ArrayLike<number>, environment: number, state: Int32Array): Int32Array {
    const { size } = this.#space;
    for (let i = 0; i < size; i++) state[i] = vector[i]!;
    state[size] = environment;
    return state;
  }

  #error(differing: number, decided: number, one: readonly Int32Array[], other: readonly Int32Array[]): InputError {
    const bit = 31 - Math.clz32(differing & -differing);
    const { name, kind } = this.#claims[bit]!;
    const isDecided = ((decided >> bit) & 1) === 1;
    const holds = isDecided !== ["always", "everyStep", "monotone"].includes(kind);
    const { code, problem, remedy } = this.#invariance;
    return new InputError(
      code,
      `the claim ${shown(name)} ${problem}\n  ${holds}  ${this.#shown(one)}\n  ${!holds}  ${this.#shown(other)}\n  ${remedy}`,
    );
  }

  #shown(states: readonly Int32Array[]): string {
    return states
      .map((state) => {
        const { processes, histories, cut } = snapshotOf(this.#space, state);
        return shown({
          processes,
          ...(cut === null ? {} : { cut }),
          ...(Object.keys(histories).length > 0 ? { histories } : {}),
        });
      })
      .join("\n    then ");
  }
}
