/** Merges wide gaps between epochs in sets of states. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { none, type States } from "./decision-diagrams.ts";
import type { SetShifts } from "./shifts.ts";
import type { StateSets } from "./state-sets.ts";

/**
 * Replaces each gap of `widest` or more by all widths from `widest` to {@link full}. The last stands for all wider ones.
 *
 * @remarks
 * A search does this after ticks and faults only. In between, a state with a full gap takes the same steps as one with a
 * wider gap, if the gap stays at least `widest`: the protocol treats all such gaps alike (`reduction/epochs/gaps.ts`).
 * {@link staysWide} checks that. Then every run of the protocol is a run of the stored states, in which the adversary
 * chooses the widths. The reverse is not true, so these states show no violation.
 */
export class SetGaps<V extends Vocabulary> {
  /** The width that stands for all greater ones. */
  full: number;
  readonly #widest: number;
  readonly #sets: StateSets<V>;
  readonly #shifts: SetShifts<V>;

  constructor(sets: StateSets<V>, shifts: SetShifts<V>, widest: number) {
    this.#sets = sets;
    this.#shifts = shifts;
    this.#widest = widest;
    this.full = widest + 1;
  }

  /** The states that stand for some lowered ones. */
  merging(states: States): Generator<false, States> {
    return this.#sets.mapping(states, (root) => this.#widen(this.#narrow(root)));
  }

  /**
   * Whether no full gap gets narrower than `widest` before it is merged again.
   *
   * @param merged - states that {@link merging} has returned
   * @param following - gives all states from some states on, up to and with those after the next tick or fault
   */
  *staysWide(merged: States, following: (states: States) => Generator<false, States>): Generator<false, boolean> {
    const sets = this.#sets;
    const reaches = (epoch: number): boolean => [...merged.values()].some((root) => this.#reaches(root, epoch));
    for (let epoch = this.full; reaches(epoch); epoch++) {
      const later = yield* following(yield* sets.mapping(merged, (root) => this.#withGap(root, epoch, this.full)));
      const wide = yield* sets.mapping(later, (root) => this.#without(root, epoch - this.#widest + 1, epoch));
      if ((yield* sets.subtracting(later, wide)).size > 0) return false;
    }
    return true;
  }

  /** Makes each wide gap `widest`. */
  #narrow(given: number): number {
    const { diagrams } = this.#sets;
    const widest = this.#widest;
    let root = given;
    for (let epoch = widest + 1; this.#reaches(root, epoch); ) {
      const wide = this.#withGap(root, epoch, widest + 1);
      root = diagrams.union(diagrams.minus(root, wide), this.#move(wide, epoch, -1));
      epoch = wide === none ? epoch + 1 : Math.max(widest + 1, epoch - 1);
    }
    return root;
  }

  /** Adds the states with wider gaps. The highest gaps come first, so that the others keep their places. */
  #widen(given: number): number {
    const widest = this.#widest;
    let [root, epoch] = [given, widest];
    while (this.#reaches(root, epoch)) epoch++;
    while (--epoch >= widest) {
      const wide = this.#withGap(root, epoch, widest);
      for (let by = 1; widest + by <= this.full; by++)
        root = this.#sets.diagrams.union(root, this.#move(wide, epoch, by));
    }
    return root;
  }

  /** Whether a state has this epoch or a higher one. */
  #reaches(root: number, epoch: number): boolean {
    return this.#without(root, epoch, Number.POSITIVE_INFINITY) !== root;
  }

  /** The states that have an epoch, and a gap of at least this width below it. */
  #withGap(root: number, epoch: number, width: number): number {
    const wide = this.#without(root, epoch - width + 1, epoch);
    return this.#sets.diagrams.minus(wide, this.#without(wide, epoch, epoch + 1));
  }

  /** The states without any epoch from `from` to below `to`. */
  #without(root: number, from: number, to: number): number {
    const chain = this.#shifts.findChain(`without ${from} ${to}`, (epoch) => epoch < from || epoch >= to);
    return this.#sets.relations.domain(root, chain);
  }

  /** Shifts all epochs from one on. */
  #move(root: number, from: number, by: number): number {
    const shifts = this.#shifts;
    const chain = shifts.findChain(
      `move ${from} ${by}`,
      () => true,
      (part, value) => shifts.epochs.replaced(part, value, (epoch) => (epoch < from ? epoch : epoch + by)),
    );
    return this.#sets.relations.image(root, chain);
  }
}
