/** Tests claims that read epochs with many other epochs, or refuses them if nobody has vouched for them. */
import type { Claim } from "../../../../spec/claim.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { ClaimTest, Situation } from "../../state-space/predicates.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { ClaimRefusal, shown } from "../../util/errors.ts";
import { showSituation } from "../claim-check.ts";
import { listRaises, type Raising } from "./gaps.ts";
import type { EpochLenses } from "./lenses.ts";

/** How claims are tested. */
export interface ShiftTrial {
  /** The other epochs of a situation for a raise by this number. */
  raisingsOf(situation: Situation, by: number): readonly Raising[];
  /** Whether a claim without the mark `relativeEpochs` is refused as soon as it reads an epoch. */
  readonly needsMark: boolean;
  /** Whether the tests of this repository try the small raises, so that a search need not. */
  readonly isBuiltIn: boolean;
  readonly code: string;
  readonly remedy: string;
}

/** Whether a claim has the mark `relativeEpochs`, or is the witness of one that has it. */
export function isMarked<V extends Vocabulary>({ name }: Claim<V>, claims: readonly Claim<V>[]): boolean {
  return claims.some((claim) => claim.relativeEpochs === true && [claim.name, claim.witness?.name].includes(name));
}

/** The error for a claim that reads an epoch and has no mark. */
export function refuseUnmarked(name: string): ClaimRefusal {
  const remedy = "If it depends only on differences between epochs, give it relativeEpochs: true.";
  return new ClaimRefusal("epochs-unmarked", name, `the claim ${shown(name)} reads an epoch\n  ${remedy}`);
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
    this.#isMarked = claims.map((claim) => isMarked(claim, claims));
    this.#times = claims.map(() => 0);
  }

  run(claim: number, answer: boolean, situation: Situation): void {
    const { predicates } = this.#space.evaluator;
    const { needsMark, isBuiltIn, code, remedy } = this.#trial;
    const { name } = this.#claims[claim]!;
    const hasMark = this.#isMarked[claim]!;
    let raises = listRaises(isBuiltIn ? Number.POSITIVE_INFINITY : this.#times[claim]! / (hasMark ? 1 : 10));
    if (!hasMark || raises.length > 1) {
      this.#lenses.hasRead = false;
      predicates.call(claim, situation, this.#lenses.watching);
      if (this.#lenses.hasRead && needsMark && !hasMark) throw refuseUnmarked(name);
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
