/** Tests claims that read epochs with many other epochs, or refuses them if nobody has vouched for them. */
import type { Claim } from "../../../../spec/claim.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { ClaimTest, Situation } from "../../state-space/predicates.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { ClaimRefusal, shown } from "../../util/errors.ts";
import { showSituation } from "../claim-check.ts";
import { isMarked, refuseUnmarked } from "./allowed.ts";
import { listRaises, type Raising } from "./gaps.ts";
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

  constructor(space: StateSpace<V>, claims: readonly Claim<V>[], lenses: EpochLenses<V>, trial: ShiftTrial) {
    this.#space = space;
    this.#claims = claims;
    this.#lenses = lenses;
    this.#trial = trial;
    this.#isMarked = claims.map((claim) => isMarked(claim, claims, trial.widest));
    this.#times = claims.map(() => 0);
  }

  run(claim: number, answer: boolean, situation: Situation): void {
    const { predicates } = this.#space.evaluator;
    const { needsMark, widest, isBuiltIn, code, remedy } = this.#trial;
    const { name } = this.#claims[claim]!;
    const hasMark = this.#isMarked[claim]!;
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
}
