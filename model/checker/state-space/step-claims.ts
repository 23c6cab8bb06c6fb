/** Evaluates the claims about steps, once for all steps that look the same to them. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { eachOf } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";
import { type Decided, isAboutSteps } from "./claims.ts";
import type { Environments } from "./environments.ts";
import type { Change } from "./observations.ts";
import type { Predicates, Situation } from "./predicates.ts";

/**
 * The claims about steps. Sets of claims are numbers with a bit for each claim.
 *
 * @remarks
 * A claim is *closed* for a change if it holds for every step with that change, because its predicate
 * has read nothing but the change, or the change and history variables.
 */
export class StepClaims<V extends Vocabulary> {
  /** The claims that are not decided yet. */
  open = 0;
  /**
   * By change: 0 if it needs no evaluation any more, 1 if it was never evaluated, and 2 if it may need
   * an evaluation in each step, or changes history variables.
   */
  due: Uint8Array = new Uint8Array(64);
  /** It grows whenever {@link due} changes. */
  dueVersion = 0;

  readonly #claims: readonly Claim<V>[];
  readonly #changes: readonly Change[];
  readonly #hasHistories: boolean;
  readonly #environments: Environments;
  readonly #predicates: Predicates<V>;
  /** By change: the same change without its call; 0 if its observations are equal. */
  readonly #plain: readonly number[];
  /** By change: the claims that are closed for it. Change 0 is none at all. */
  readonly #closed: number[] = [-1];
  /** By values of all history variables and change: the claims that are closed for both together. */
  readonly #closedWithHistory = new PairMap();

  constructor(
    claims: readonly Claim<V>[],
    changes: readonly Change[],
    hasHistories: boolean,
    environments: Environments,
    predicates: Predicates<V>,
    plain: readonly number[],
  ) {
    this.#claims = claims;
    this.#changes = changes;
    this.#hasHistories = hasHistories;
    this.#environments = environments;
    this.#predicates = predicates;
    this.#plain = plain;
  }

  /** Replaces the claims that are open. */
  setOpen(claims: number): void {
    this.open = claims;
    for (let change = 0; change < this.#closed.length; change++) this.#updateDue(change);
  }

  /** Adds the next change. */
  add(change: number): void {
    this.#closed.push(0);
    this.#updateDue(change);
  }

  /** See {@link ClaimEvaluator.closedChanges}. */
  *closedChanges(): Generator<readonly [change: Change, historyValues: number, claims: number], void> {
    for (let i = 1; i < this.#changes.length; i++) {
      if (this.#closed[i] !== 0 && this.#plain[i] === i) yield [this.#changes[i]!, -1, this.#closed[i]!];
    }
    for (const [historyValues, change, claims] of this.#closedWithHistory.entries()) {
      if (claims !== 0 && this.#plain[change] === change) yield [this.#changes[change]!, historyValues, claims];
    }
  }

  /** See {@link ClaimEvaluator.needsEvaluation}. */
  needsEvaluation(change: number, environment: number): boolean {
    const left = this.open & ~this.#closed[change]!;
    if (left === 0) return false;
    return (left & ~this.#closedWithHistory.bits(this.#environments.historyValues[environment]!, change)) !== 0;
  }

  /** See {@link ClaimEvaluator.isClosedFor}. */
  isClosedFor(change: number): boolean {
    return change === 0 || (!this.#movesHistories(change) && (this.open & ~this.#closed[change]!) === 0);
  }

  /** See {@link ClaimEvaluator.evaluateStep}. */
  evaluate(
    change: number,
    before: ArrayLike<number>,
    vector: ArrayLike<number>,
    environment: number,
    decided: Decided,
  ): void {
    const violated = this.violatedBy(this.open, change, before, vector, environment);
    if (violated !== 0) this.setOpen(this.open & ~violated);
    eachOf(violated, decided);
  }

  /** Which of these claims a step violates. */
  violatedBy(
    claims: number,
    change: number,
    before: ArrayLike<number>,
    vector: ArrayLike<number>,
    environment: number,
  ): number {
    const historyValues = this.#environments.historyValues[environment]!;
    const plain = this.#plain[change]!;
    // Without its call, a torn step is an ordinary crash. A claim may hold for that just because it has no event.
    const isTorn = this.#changes[change]!.sent >= 0;
    if (plain !== 0 && plain !== change && !isTorn) {
      // What holds without a look at the call holds for every call.
      this.#closed[change]! |= this.#closed[plain]!;
      const closed = this.#closedWithHistory.bits(historyValues, plain);
      if (closed !== 0)
        this.#closedWithHistory.set(
          historyValues,
          change,
          this.#closedWithHistory.bits(historyValues, change) | closed,
        );
    }
    let left = claims & ~this.#closed[change]! & ~this.#closedWithHistory.bits(historyValues, change);
    const situation: Situation = {
      vector,
      environment,
      step: { before, change: this.#changes[change]!, number: change },
    };
    const { lastRead } = this.#predicates;
    let violated = 0;
    for (; left !== 0; left &= left - 1) {
      const claim = 31 - Math.clz32(left & -left);
      if (!this.#predicates.ask(claim, situation)) violated |= 1 << claim;
      else if (!lastRead.world && !lastRead.inbox) {
        for (const alike of [situation, ...(situation.renamed ?? [])]) this.#close(1 << claim, alike);
      }
    }
    this.#updateDue(change, true);
    return violated;
  }

  /** Closes a claim for a change. A checkpoint holds only changes without calls, so it is closed for that one too. */
  #close(claim: number, { step, environment }: Situation): void {
    const { lastRead } = this.#predicates;
    const plain = lastRead.step ? 0 : this.#plain[step!.number]!;
    const values = this.#environments.historyValues[environment]!;
    for (const change of plain === 0 ? [step!.number] : [step!.number, plain]) {
      if (lastRead.history)
        this.#closedWithHistory.set(values, change, this.#closedWithHistory.bits(values, change) | claim);
      else this.#closed[change]! |= claim;
      this.#updateDue(change);
    }
  }

  /** See {@link ClaimEvaluator.violatedByStart}. */
  violatedByStart(claims: number, change: number, before: Int32Array, vector: Int32Array, environment: number): number {
    const situation = { vector, environment, step: { before, change: this.#changes[change]!, number: change } };
    let violated = 0;
    eachOf(claims, (claim) => {
      if (!this.#predicates.askUntested(claim, situation)) violated |= 1 << claim;
    });
    return violated;
  }

  /** See {@link ClaimEvaluator.holdsAnywhere}. */
  holdAnywhere(before: number, after: number): boolean {
    return this.#claims.every(
      (claim, number) => !isAboutSteps(claim) || this.#predicates.holdsAnywhere(number, before, after),
    );
  }

  #movesHistories(change: number): boolean {
    return this.#hasHistories && this.#plain[change] !== 0;
  }

  #updateDue(change: number, wasEvaluated = false): void {
    if (change >= this.due.length) {
      const longer = new Uint8Array(2 * this.due.length);
      longer.set(this.due);
      this.due = longer;
    }
    const isEachTime = wasEvaluated || this.due[change] === 2 || this.#movesHistories(change);
    const due = this.isClosedFor(change) ? 0 : isEachTime ? 2 : 1;
    if (this.due[change] !== due) this.dueVersion++;
    this.due[change] = due;
  }
}
