/** Stores results by what claims have seen of states. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { VectorMap } from "../util/int-maps.ts";
import type { Cells } from "./cells.ts";
import type { Observations } from "./observations.ts";
import type { Predicates } from "./predicates.ts";

/** For how many looks results are stored. If each state has its own look, storing more would need memory and save nothing. */
export const maxStored: number = 1 << 20;

/**
 * A map from the looks of states to integers of at least 0.
 *
 * @remarks
 * The look of a state is its environment and the projections of its processes. Once a claim has read a local state,
 * observations replace the projections, and all that was stored is dropped. Once a claim has read messages, nothing is
 * stored any more. So the claims that were evaluated on a state give the same answers for every state with its look.
 */
export class LookMap<V extends Vocabulary> {
  readonly #cells: Cells<V>;
  readonly #projections: readonly number[];
  readonly #reads: Predicates<V>["reads"];
  /** The look that was asked for last, and its variant. */
  readonly #key: Int32Array;
  #map: VectorMap;
  #hasObservations = false;

  constructor(cells: Cells<V>, { projection }: Observations<V>, reads: Predicates<V>["reads"]) {
    this.#cells = cells;
    this.#projections = projection;
    this.#reads = reads;
    this.#key = new Int32Array(cells.tables.length + 3);
    this.#map = new VectorMap(this.#key.length);
  }

  /**
   * The value for a state, or -1.
   *
   * @param claims - the claims that the value is about
   * @param variant - anything else that the value depends on
   */
  get(vector: ArrayLike<number>, environment: number, claims: number, variant: number): number {
    const { states, inboxOf } = this.#reads;
    if (inboxOf >= 0) return -1;
    const key = this.#key;
    if (states !== this.#hasObservations) {
      this.#hasObservations = states;
      this.#map = new VectorMap(key.length);
    }
    const { tables } = this.#cells;
    for (let i = 0; i < tables.length; i++) {
      const observation = tables[i]!.observation[vector[i]!]!;
      key[i] = states ? observation : this.#projections[observation]!;
    }
    key[tables.length] = environment;
    key[tables.length + 1] = claims;
    key[tables.length + 2] = variant;
    return this.#map.get(key);
  }

  /** Sets the value for the state and the variant of the last call of {@link get}. */
  setLast(value: number): void {
    if (this.#map.size < maxStored) this.#map.set(this.#key, value);
  }
}
