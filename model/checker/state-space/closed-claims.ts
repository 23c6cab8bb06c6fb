/** Caches which claims a state cannot decide. The key has only the parts of the state that the claim has read. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { PairMap, VectorMap } from "../util/int-maps.ts";
import type { HistoryValues } from "./histories.ts";
import type { ReadSet } from "./observations.ts";

/**
 * The claims that decide nothing, by the projections of a state, by the value of one history variable, or by both.
 *
 * @remarks
 * There are far fewer of these than combinations of projections with all history variables.
 */
export class ClosedClaims<V extends Vocabulary> {
  readonly #historyValues: HistoryValues<V>;
  /** By claim: the number of its history variable, or -1. */
  readonly #historyOf: readonly number[];
  /** Numbers the projections of all processes together, from 1 on. */
  readonly #numbers: VectorMap;
  /** The claims as bits, by that number and by a value plus one. Each is 0 if it was not read. */
  readonly #closed = new PairMap();
  /** Those of the last call of {@link lookUp}. */
  #projections = 0;
  #values: readonly number[] = [];

  constructor(claims: readonly Claim<V>[], size: number, historyValues: HistoryValues<V>) {
    this.#historyValues = historyValues;
    this.#historyOf = claims.map(({ history }) =>
      history === undefined ? -1 : historyValues.histories.indexOf(history),
    );
    this.#numbers = new VectorMap(size);
  }

  /** The claims that are known to decide nothing in the states with these projections and history values. */
  lookUp(projections: Int32Array, historyValues: number): number {
    const known = this.#numbers.getOrAdd(projections, this.#numbers.size + 1);
    this.#projections = known < 0 ? this.#numbers.size : known;
    this.#values = this.#historyValues.parts(historyValues);
    let claims = this.#closed.bits(this.#projections, 0);
    for (let i = 0; i < this.#values.length; i++) {
      const value = this.#values[i]! + 1;
      claims |= this.#closed.bits(0, value) | this.#closed.bits(this.#projections, value);
    }
    return claims;
  }

  /** Adds a claim to those of the last call of {@link lookUp}. It has read no local states, messages or faults. */
  add(claim: number, { world, history }: ReadSet): void {
    const which = history ? this.#historyOf[claim]! : -1;
    const value = which < 0 ? 0 : this.#values[which]! + 1;
    const projections = world || value === 0 ? this.#projections : 0;
    this.#closed.set(projections, value, this.#closed.bits(projections, value) | (1 << claim));
  }
}
