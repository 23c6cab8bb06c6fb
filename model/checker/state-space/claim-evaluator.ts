/** Evaluates claims and history variables on states and steps, as rarely as possible. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { ProtocolCache } from "../semantics/protocol-cache.ts";
import { bitsOf, eachOf } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";
import type { Cells } from "./cells.ts";
import { type Decided, isAboutSteps } from "./claims.ts";
import type { Environments } from "./environments.ts";
import { HistoryValues } from "./histories.ts";
import type { Change, Observations, ReadSet } from "./observations.ts";
import { Predicates } from "./predicates.ts";
import { StateClaims } from "./state-claims.ts";
import { StepClaims } from "./step-claims.ts";

/**
 * The claims of one exploration. Sets of claims are numbers with a bit for each claim.
 *
 * @remarks
 * A predicate is called once for all states or steps that look the same to it. What it reads is not
 * declared, but recorded when it is called: see {@link StateClaims} and {@link StepClaims}.
 */
export class ClaimEvaluator<V extends Vocabulary> {
  /** The history variables of the claims. */
  readonly historyValues: HistoryValues<V>;
  readonly predicates: Predicates<V>;
  /** The claims about steps, decided or not. */
  readonly aboutSteps: number;
  /** How changes have changed the history variables so far, in the order in which this was computed. */
  readonly moved: (readonly [historyValues: number, change: number, after: number])[] = [];

  readonly #claims: readonly Claim<V>[];
  readonly #environments: Environments;
  readonly #observations: Observations<V>;
  readonly #states: StateClaims<V>;
  readonly #steps: StepClaims<V>;
  /** Whether claims about steps or history variables read what changes. If not, the number of every change is 0. */
  readonly readsChanges: boolean;
  readonly #changes: Change[] = [{ position: -1, before: -1, after: -1, call: -1, sent: -1 }];
  /** By change: the same change without its call, which is all that history variables see; 0 if they see nothing. */
  readonly #plain: number[] = [0];
  /** By the observations before and after it. An observation belongs to one position. */
  readonly #changeNumbers = new PairMap();
  /** The changes with calls, by the observation before and the call; for torn steps by all their fields. */
  readonly #callNumbers = new PairMap();
  readonly #tornNumbers = new Map<string, number>();
  /** The history variables after a change, by their values before it and by change. */
  readonly #afterChange = new PairMap();

  constructor(
    claims: readonly Claim<V>[],
    protocol: ProtocolCache<V>,
    size: number,
    environments: Environments,
    observations: Observations<V>,
    readSet: ReadSet,
  ) {
    this.#claims = claims;
    this.#environments = environments;
    this.#observations = observations;
    this.historyValues = new HistoryValues(claims, readSet);
    const hasHistories = this.historyValues.histories.length > 0;
    this.aboutSteps = bitsOf(claims, isAboutSteps);
    this.readsChanges = hasHistories || this.aboutSteps !== 0;
    const predicates = new Predicates(claims, protocol, environments, observations, this.historyValues, readSet);
    this.predicates = predicates;
    this.#states = new StateClaims(claims, size, environments, observations, predicates);
    this.#steps = new StepClaims(claims, this.#changes, hasHistories, environments, predicates, this.#plain);
    this.reopen();
  }

  /** Sets the cells, which need the evaluator themselves; call it once, before anything else. */
  attach(cells: Cells<V>): void {
    this.predicates.attach(cells);
    this.#states.attach(cells);
  }

  /** What claims have read so far: see {@link Predicates.reads}. */
  get reads(): Predicates<V>["reads"] {
    return this.predicates.reads;
  }

  /** By change, whether it needs an evaluation: see {@link StepClaims.due}. */
  get due(): Uint8Array {
    return this.#steps.due;
  }

  /** See {@link StepClaims.dueVersion}. */
  get dueVersion(): number {
    return this.#steps.dueVersion;
  }

  /** The claims that are not decided yet. */
  get open(): number {
    return this.#states.open | this.#steps.open;
  }

  /** Closes claims that were decided elsewhere. */
  close(claims: number): void {
    this.#states.open &= ~claims;
    if ((this.#steps.open & claims) !== 0) this.#steps.setOpen(this.#steps.open & ~claims);
  }

  /** Opens all claims again, for another run; answers that are stored stay valid. */
  reopen(): void {
    // No single state and no step decides a claim about infinite runs.
    this.#states.open = bitsOf(this.#claims, (claim) => !isAboutSteps(claim) && !isLiveness(claim));
    this.#steps.setOpen(this.aboutSteps);
  }

  /** See {@link StateClaims.variantOf}. */
  storeAnswersBy(variantOf: (vector: ArrayLike<number>) => number): void {
    this.#states.variantOf = variantOf;
  }

  /**
   * The number of a {@link Change}; 0 if nothing reads it.
   *
   * @remarks
   * It does not depend on whether claims are still open: a claim that is decided is evaluated again on
   * a shorter trace.
   */
  changeOf(position: number, before: number, after: number, call = -1, sent = -1): number {
    if (!this.readsChanges) return 0;
    if (call < 0 || this.aboutSteps === 0) {
      if (before === after) return 0;
      const known = this.#changeNumbers.get(before, after);
      if (known >= 0) return known;
      return this.#changeNumbers.add(before, after, this.#add({ position, before, after, call: -1, sent: -1 }));
    }
    const torn = sent < 0 ? null : `${before}/${after}/${call}/${sent}`;
    const known = torn === null ? this.#callNumbers.get(before, call) : (this.#tornNumbers.get(torn) ?? -1);
    if (known >= 0) return known;
    const number = this.#add({ position, before, after, call, sent }, this.changeOf(position, before, after));
    if (torn === null) this.#callNumbers.add(before, call, number);
    else this.#tornNumbers.set(torn, number);
    return number;
  }

  #add(change: Change, plain: number = this.#changes.length): number {
    const number = this.#changes.push(change) - 1;
    this.#plain.push(plain);
    this.#steps.add(number);
    return number;
  }

  /** The change with this number. */
  change(number: number): Change {
    return this.#changes[number]!;
  }

  /** The environment after a change, which may change history variables. */
  afterChange(environment: number, change: number): number {
    if (this.historyValues.histories.length === 0) return environment;
    const values = this.#environments.historyValues[environment]!;
    const after = this.historyValuesAfter(values, change);
    return after === values ? environment : this.#environments.withHistoryValues(environment, after);
  }

  /** Whether {@link afterChange} can answer without calling a history variable. */
  isChangeKnown(environment: number, change: number): boolean {
    const plain = this.historyValues.histories.length === 0 ? 0 : this.#plain[change]!;
    return plain === 0 || this.#afterChange.get(this.#environments.historyValues[environment]!, plain) >= 0;
  }

  /** The environment after a change if it is known, and no claim has to see the change there; otherwise -1. */
  knownAfterChange(environment: number, change: number): number {
    if (this.isClosedFor(change)) return environment;
    if (!this.isChangeKnown(environment, change)) return -1;
    const after = this.afterChange(environment, change);
    return this.needsEvaluation(change, after) ? -1 : after;
  }

  /** The values of all history variables after a change, by number. */
  historyValuesAfter(values: number, change: number): number {
    const plain = this.#plain[change]!;
    if (plain === 0) return values;
    const known = this.#afterChange.get(values, plain);
    return known >= 0 ? known : this.#move(values, plain);
  }

  #move(values: number, change: number): number {
    const { before, after } = this.#changes[change]!;
    const views = () => [this.#observations.view(before), this.#observations.view(after)] as const;
    const found = this.historyValues.moved(values, views, change);
    this.#afterChange.add(values, change, found);
    this.moved.push([values, change, found]);
    return found;
  }

  /**
   * The changes for which some claims hold, whatever the rest of the state is, with these claims:
   * either for certain values of the history variables, or for any (-1).
   */
  closedChanges(): Generator<readonly [change: Change, historyValues: number, claims: number], void> {
    return this.#steps.closedChanges();
  }

  /** Whether a claim must be evaluated for a change, because it may read more than the change. */
  needsEvaluation(change: number, environment: number): boolean {
    return this.#steps.needsEvaluation(change, environment);
  }

  /** Whether a change needs no evaluation in any step: no claim about steps is open for it, and no history variable sees it. */
  isClosedFor(change: number): boolean {
    return this.#steps.isClosedFor(change);
  }

  /** Whether more changes may get closed during the exploration. */
  get mayStillClose(): boolean {
    return this.historyValues.histories.length === 0;
  }

  /** See {@link StateClaims.dependsOnFaults}. */
  get dependsOnFaults(): boolean {
    return this.#states.dependsOnFaults;
  }

  /** Evaluates the open claims on a step from the state `before` to the state `vector`, and reports those that it violates. */
  evaluateStep(
    change: number,
    before: ArrayLike<number>,
    vector: ArrayLike<number>,
    environment: number,
    decided: Decided,
  ): void {
    this.#steps.evaluate(change, before, vector, environment, decided);
  }

  /** Which of these claims a step violates. */
  violatedByStep(
    claims: number,
    change: number,
    before: ArrayLike<number>,
    vector: ArrayLike<number>,
    environment: number,
  ): number {
    return this.#steps.violatedBy(claims, change, before, vector, environment);
  }

  /** Which claims the first step of a process violates, if all start together. Every such step is asked, so nothing is stored. */
  violatedByStart(change: number, before: Int32Array, vector: Int32Array, environment: number): number {
    return this.#steps.violatedByStart(this.aboutSteps, change, before, vector, environment);
  }

  /** Closes those of some claims that are open, and reports them. */
  decide(claims: number, decided: Decided): void {
    const open = claims & this.open;
    this.close(open);
    eachOf(open, decided);
  }

  /**
   * Evaluates the open claims on a state, and reports those that it decides.
   *
   * @returns whether no claim needs an evaluation in other states with the same projections and history variables
   */
  evaluateState(vector: ArrayLike<number>, environment: number, decided: Decided): boolean {
    return this.#states.evaluate(vector, environment, decided);
  }

  /** Which of these claims a state decides. */
  decidedByState(claims: number, vector: ArrayLike<number>, environment: number): number {
    return this.#states.decidedBy(claims, vector, environment);
  }

  /** Like {@link decidedByState}, for a caller that asks the same claims of all states. */
  checkedByState(claims: number, vector: ArrayLike<number>, environment: number): number {
    return this.#states.answer(claims, vector, environment);
  }

  /**
   * Whether all claims about steps hold for a change from one observation to another, whatever the rest
   * of the state is. The change may be impossible, so its answers are not stored.
   */
  holdsAnywhere(before: number, after: number): boolean {
    return this.#steps.holdAnywhere(before, after);
  }
}
