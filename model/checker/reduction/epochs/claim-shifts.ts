/** Tests claims that read epochs with many other epochs, or refuses them if nobody has vouched for them. */
import type { Claim } from "../../../../spec/claim.ts";
import { epochOfView, type MeasuringEpochs } from "../../../../spec/claims/election.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { View } from "../../../../spec/world.ts";
import type { ClaimTest, Situation } from "../../state-space/predicates.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { ClaimRefusal, shown } from "../../util/errors.ts";
import { showSituation } from "../claim-check.ts";
import { isMarked, refuseUnmarked } from "./allowed.ts";
import { farRaise, listRaises, type Raising, raiseAll } from "./gaps.ts";
import type { EpochLenses } from "./lenses.ts";

/** How claims are tested. */
export interface ShiftTrial {
  /** The other epochs of a situation for a raise by this number. */
  raisingsOf(situation: Situation, by: number): readonly Raising[];
  /** Whether a claim without a mark is refused as soon as it reads an epoch. */
  readonly needsMark: boolean;
  /** The width from which on gaps are merged, if they are. */
  readonly widest?: number;
  /** Whether the tests of this repository try the small raises, so that a search need not. */
  readonly isBuiltIn: boolean;
  readonly code: string;
  readonly remedy: string;
}

/**
 * A claim that reads no epoch gives the same answer for all epochs: that is certain. Any other claim can only be
 * tested, since there are infinitely many shifts.
 */
export class ClaimShifts<V extends Vocabulary> implements ClaimTest {
  readonly #space: StateSpace<V>;
  readonly #claims: readonly Claim<V>[];
  readonly #lenses: EpochLenses<V>;
  readonly #trial: ShiftTrial;
  readonly #isMarked: readonly boolean[];
  /** By claim: how often it was tested. */
  readonly #times: number[];
  /** By claim: the observations on which its measure was tested. */
  readonly #measured: readonly Set<number>[];

  constructor(space: StateSpace<V>, claims: readonly Claim<V>[], lenses: EpochLenses<V>, trial: ShiftTrial) {
    this.#space = space;
    this.#claims = claims;
    this.#lenses = lenses;
    this.#trial = trial;
    this.#isMarked = claims.map((claim) => isMarked(claim, claims, trial.widest));
    this.#times = claims.map(() => 0);
    this.#measured = claims.map(() => new Set());
  }

  run(claim: number, answer: boolean, situation: Situation): void {
    const { predicates } = this.#space.evaluator;
    const { needsMark, widest, isBuiltIn, code, remedy } = this.#trial;
    const { name } = this.#claims[claim]!;
    const hasMark = this.#isMarked[claim]!;
    if (needsMark && situation.step !== undefined) this.#testMeasure(claim, situation.step.change.after);
    let raises = listRaises(isBuiltIn ? Number.POSITIVE_INFINITY : this.#times[claim]! / (hasMark ? 1 : 10));
    if (!hasMark || raises.length > 1) {
      predicates.call(claim, situation, this.#lenses.watching());
      if (this.#lenses.hasRead && needsMark && !hasMark) throw refuseUnmarked(name, widest);
      // `util.inspect` and property descriptors get past the getters. So the far raise is tried in any case.
      if (!this.#lenses.hasRead) raises = raises.slice(-1);
    }
    if (raises.length > 1) this.#times[claim]!++;
    for (const by of raises.flatMap((raise) => this.#trial.raisingsOf(situation, raise))) {
      if (predicates.call(claim, situation, this.#lenses.raising(by)) === answer) continue;
      const problem = `distinguishes epochs: its answer changes with ${by.words}`;
      const where = showSituation(this.#space, situation);
      throw new ClaimRefusal(code, name, `the claim ${shown(name)} ${problem}\n  ${answer}  ${where}\n  ${remedy}`);
    }
  }

  /** A field that is computed from an epoch, such as `term % 2048`, falls in a few terms that no raise need hit. */
  #testMeasure(claim: number, observation: number): void {
    const { name, [epochOfView]: measure } = this.#claims[claim] as Claim<V> & MeasuringEpochs;
    if (measure === undefined || this.#measured[claim]!.has(observation)) return;
    this.#measured[claim]!.add(observation);
    const { observations, epochs } = this.#space;
    const [own, next, far] = [0, 1, farRaise].map((by) => {
      const view = this.#lenses.raising(raiseAll(by * epochs!.period)).view(observations.view(observation) as View);
      return [measure(view)].flat().map(Number);
    }) as [number[], number[], number[]];
    const isInStep = (value: number, i: number): boolean =>
      !Number.isFinite(value) || far[i] === value + (next[i]! - value) * farRaise;
    if (own.every(isInStep)) return;
    const problem = `does not rise in step with the epochs: it is ${shown(own)}, and ${shown(far)} with far higher ones`;
    const { code, remedy } = this.#trial;
    throw new ClaimRefusal(code, name, `the measure of the claim ${shown(name)} ${problem}\n  ${remedy}`);
  }
}
