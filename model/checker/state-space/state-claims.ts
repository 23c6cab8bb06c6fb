/** Evaluates the claims about states, once for all states that look the same to them. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { eachOf } from "../util/int-arrays.ts";
import { VectorMap } from "../util/int-maps.ts";
import type { Cells } from "./cells.ts";
import type { Decided } from "./claims.ts";
import type { Environments } from "./environments.ts";
import { LookMap, maxStored } from "./looks.ts";
import type { Observations } from "./observations.ts";
import type { Predicates, Situation } from "./predicates.ts";

/**
 * The claims about states. Sets of claims are numbers with a bit for each claim.
 *
 * @remarks
 * An answer is stored by what the predicate has read. If it read projections only (status and
 * leadership), the answer is true of all states with the same projections and history variables. If
 * it read local states as well, it is true of all states with the same observations. If it read
 * messages or faults, it is not stored. This is sound because a predicate is a function of what it
 * reads: if all of that is equal, it reads the same again and returns the same.
 */
export class StateClaims<V extends Vocabulary> {
  /** The claims that are not decided yet. */
  open = 0;
  /** Whether a claim has read faults or the partition in a state that did not decide it. */
  dependsOnFaults = false;
  /** What the tests of a reduction depend on besides what claims read, as a number. Answers are stored by it too. */
  variantOf: ((vector: ArrayLike<number>) => number) | null = null;

  readonly #claims: readonly Claim<V>[];
  readonly #size: number;
  readonly #environments: Environments;
  readonly #observations: Observations<V>;
  readonly #predicates: Predicates<V>;
  #cells!: Cells<V>;

  /** By projections, and by observations, each with the history variables: the claims that decide nothing there. */
  readonly #byProjections: VectorMap;
  readonly #byObservations: VectorMap;
  /** The keys of the last state for these two. */
  readonly #projected: Int32Array;
  readonly #observed: Int32Array;
  /** By look and by the claims that were asked: those that a state decides. */
  #answers!: LookMap<V>;

  /** The claims that decide nothing in any state with the projections and history variables of the last one. */
  #closedByProjections = 0;

  constructor(
    claims: readonly Claim<V>[],
    size: number,
    environments: Environments,
    observations: Observations<V>,
    predicates: Predicates<V>,
  ) {
    this.#claims = claims;
    this.#size = size;
    this.#environments = environments;
    this.#observations = observations;
    this.#predicates = predicates;
    this.#byProjections = new VectorMap(size + 2);
    this.#byObservations = new VectorMap(size + 2);
    this.#projected = new Int32Array(size + 2);
    this.#observed = new Int32Array(size + 2);
  }

  /** Sets the cells; call it once, before anything else. */
  attach(cells: Cells<V>): void {
    this.#cells = cells;
    this.#answers = new LookMap(cells, this.#observations, this.#predicates.reads);
  }

  /** See {@link ClaimEvaluator.evaluateState}. */
  evaluate(vector: ArrayLike<number>, environment: number, decided: Decided): boolean {
    if (this.open === 0) return true;
    const found = this.decidedBy(this.open, vector, environment);
    const closed = this.#closedByProjections;
    if (found !== 0) {
      this.open &= ~found;
      eachOf(found, decided);
    }
    return (this.open & ~closed) === 0;
  }

  /** Which of these claims a state decides. */
  decidedBy(claims: number, vector: ArrayLike<number>, environment: number): number {
    this.#setKeys(vector, environment);
    this.#closedByProjections = Math.max(0, this.#byProjections.get(this.#projected));
    let left = claims & ~this.#closedByProjections;
    if (left !== 0) left &= ~Math.max(0, this.#byObservations.get(this.#observed));
    if (left === 0) return 0;

    const situation: Situation = { vector, environment };
    const { lastRead } = this.#predicates;
    let [found, byProjections, byObservations] = [0, 0, 0];
    for (; left !== 0; left &= left - 1) {
      const claim = 31 - Math.clz32(left & -left);
      const isDecisive = this.#predicates.ask(claim, situation) === (this.#claims[claim]!.kind !== "always");
      if (isDecisive) found |= 1 << claim;
      else if (lastRead.environment) this.dependsOnFaults = true;
      else if (lastRead.inbox) continue;
      else if (lastRead.state) byObservations |= 1 << claim;
      else byProjections |= 1 << claim;
    }
    this.#closedByProjections |= byProjections;
    if ((byProjections | byObservations) === 0) return found;
    this.#store(byProjections, byObservations);
    for (const image of situation.renamed ?? []) {
      this.#setKeys(image.vector, image.environment);
      this.#store(byProjections, byObservations);
    }
    return found;
  }

  #setKeys(vector: ArrayLike<number>, environment: number): void {
    const projected = this.#projected;
    const observed = this.#observed;
    const size = this.#size;
    projected[size] = observed[size] = this.#environments.historyValues[environment]!;
    if (this.variantOf !== null) projected[size + 1] = observed[size + 1] = this.variantOf(vector);
    for (let i = 0; i < size; i++) {
      observed[i] = this.#cells.tables[i]!.observation[vector[i]!]!;
      projected[i] = this.#observations.projection[observed[i]!]!;
    }
  }

  /** Stores that some more claims decide nothing in states with the current keys. */
  #store(byProjections: number, byObservations: number): void {
    const add = (map: VectorMap, key: Int32Array, claims: number): void =>
      void map.set(key, Math.max(0, map.get(key)) | claims);
    if (byProjections !== 0) add(this.#byProjections, this.#projected, byProjections);
    if (byObservations !== 0 && this.#byObservations.size < maxStored)
      add(this.#byObservations, this.#observed, byObservations);
  }

  /**
   * See {@link ClaimEvaluator.checkedByState}.
   *
   * @remarks
   * Claims that are true of a state are stored, too, since most states of a graph look like another one. For Raft
   * under a partition, predicates took two fifths of the time without this.
   */
  answer(claims: number, vector: ArrayLike<number>, environment: number): number {
    const known = this.#answers.get(vector, environment, claims, this.variantOf?.(vector) ?? 0);
    if (known >= 0) return known;
    const found = this.decidedBy(claims, vector, environment);
    this.#answers.setLast(found);
    return found;
  }
}
