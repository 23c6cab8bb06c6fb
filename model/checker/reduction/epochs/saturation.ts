/**
 * Saturation: wide gaps between epochs are stored as equally wide.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { CellImages } from "../../state-space/cell-images.ts";
import type { NumberedValue, Part, Shifting } from "../../state-space/epochs.ts";
import type { GapAbstraction } from "../../state-space/representatives.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { IntTable } from "../../util/int-arrays.ts";
import { PairMap } from "../../util/int-maps.ts";
import { Interner } from "../../util/interner.ts";
import { ascending, mayCloseGap, openingsIn, storedWays, widening } from "./gaps.ts";
import { HistoryEpochs } from "./history-epochs.ts";

/** The way in which no epoch changes. */
const asItIs = -1;

/**
 * Stores a gap of `widest` or more between two neighbouring epochs as `widest`.
 *
 * @remarks
 * A stored state has its least epoch at 0. It represents all states that differ from it by a shift
 * of all epochs, and by wider gaps wherever its gap is `widest`.
 *
 * **Transitions** are those of the stored state. A step may make a wide gap narrower. The gap
 * afterwards may then be as wide as computed or wider, and each width up to `widest` is a successor
 * of its own: one of the {@link Saturation.ways}. Outcomes of a step that differ only in the
 * durations of timers have the same ways.
 *
 * **Theorem.** Every run of the protocol is a run of the stored states.
 *
 * **Proof.** The representative of the first state of the run is stored. The representative of a
 * state s can take each transition of s, because the protocol treats all wide gaps alike
 * (`gaps.ts`), and one of its successors represents the state after the transition. The rest is by
 * induction. ∎ This is an existential abstraction: Clarke, Grumberg and Long, "Model Checking and
 * Abstraction", 1994.
 *
 * **History variables** are part of the state, so their epochs count for the gaps, too. They forget the epochs below
 * all those of the cells, as with relative epochs. One that keeps every epoch makes the states infinite again.
 *
 * **Pinned epochs.** A process without a disk begins with its first epoch again. So the epochs from 0 up to that one can
 * be made a part of every state. They have no wide gap between them, and so keep their numbers.
 *
 * **Fairness is preserved.** At each moment the same things can happen in both runs. Timers,
 * processes, time and healing have the same names in both, so the same obligations exist and are
 * met. A message has its epochs in its name. While no epoch is renamed, one name is one message. If
 * epochs are renamed again and again, no obligation is assumed for such messages. This allows more
 * runs, never fewer.
 *
 * **Probabilities are preserved.** The width of a gap is settled before a duration is drawn, so the
 * adversary chooses it together with everything else that is not random. Each outcome of a
 * transition that a run takes infinitely often then occurs infinitely often with probability 1, and
 * the run stays in an end component of the stored states. If no end component breaks a claim, no
 * run breaks it, except runs of probability 0.
 *
 * **Not every run of the stored states is real.** A gap that gets narrower by one forever and never
 * closes is a run of the stored states, but of no protocol. So counterexamples use only the steps that
 * are stored in one way: see `liveness/drifting.ts`.
 *
 * **`recoverable` is not preserved**: a path back among the stored states need not exist in the
 * protocol. It holds if its predicate becomes true again and again, surely or almost surely, in the
 * fair runs. A fair run continues from every state, so the predicate can then be reached.
 */
export class Saturation<V extends Vocabulary> implements GapAbstraction {
  /** Gaps of this width or more are not distinguished: an integer of at least 2. */
  readonly widest: number;
  readonly #space: StateSpace<V>;
  readonly #shifting: Shifting<V>;
  /** Sets of epochs by number, each in ascending order without duplicates. */
  readonly #sets = new Interner<readonly number[]>();
  /** By position and cell: the number of the set of its epochs. */
  readonly #setOf: readonly IntTable[];
  /** The same by core, and by inbox. */
  readonly #setOfCore = new Map<number, number>();
  readonly #setOfInbox = new Map<number, number>();
  /** By two sets: the number of their union. */
  readonly #unions = new PairMap();
  /** By the sets of a state and of its successor: an index into {@link Saturation.#stored}. */
  readonly #storing = new PairMap();
  /** The ways to store epochs: for each way the number of a renaming, or {@link asItIs}. */
  readonly #stored: (readonly number[])[] = [];
  /** New epochs by the old ones. */
  readonly #renamings = new Interner<ReadonlyMap<number, number>>();
  /** By the set of epochs in a state: the renamings that widen its gaps. */
  readonly #widenings: (readonly number[])[] = [];
  /** By position, for a cell and a renaming: the cell afterwards. */
  readonly #renamed: readonly PairMap[];
  /** The mappings are renamings. */
  readonly #images: CellImages<V>;
  /** By a value and new epochs: the value with these epochs. */
  readonly #values = new Map<string, number>();
  /** The set of the pinned epochs, or -1. */
  readonly #pinned: number;
  /** `null` if there are no history variables. */
  readonly #histories: HistoryEpochs<V> | null;
  /** By the set of epochs in the cells, and the values of the history variables: the set of the whole state. */
  readonly #withHistories = new PairMap();
  /** A state before its epochs are renamed. */
  readonly #before: Int32Array;

  /** @param pinned - the highest epoch that keeps its number; none by default */
  constructor(space: StateSpace<V>, epochs: Shifting<V>, widest: number, pinned = -1) {
    this.#pinned = pinned < 0 ? -1 : this.#numberOf(Array.from({ length: pinned + 1 }, (_, epoch) => epoch));
    this.#histories = space.evaluator.historyValues.histories.length === 0 ? null : new HistoryEpochs(space);
    this.#before = new Int32Array(space.size + 1);
    this.#space = space;
    this.#shifting = epochs;
    this.widest = widest;
    this.#setOf = space.cells.tables.map(() => new IntTable());
    this.#renamed = space.cells.tables.map(() => new PairMap());
    this.#images = epochs.images((renaming, part, value) => this.#valueAfter(renaming, part, value));
  }

  ways(before: number | null, after: ArrayLike<number>): readonly number[] | null {
    const renamings = this.#waysBetween(before, this.setIn(after));
    return renamings.length === 1 && renamings[0] === asItIs ? null : renamings;
  }

  store(renaming: number, after: Int32Array): boolean {
    if (renaming === asItIs) return false;
    const { normalisation, size } = this.#space;
    const isWatched = normalisation?.forgetting != null;
    if (isWatched) this.#before.set(after);
    this.#rename(renaming, after);
    if (isWatched && after[size] !== this.#before[size]) normalisation.watch(this.#before, after);
    return true;
  }

  #rename(renaming: number, state: Int32Array): void {
    const { size } = this.#space;
    for (let i = 0; i < size; i++) state[i] = this.#cellAfter(renaming, i, state[i]!);
    if (this.#histories === null) return;
    state[size] = this.#histories.rename(state[size]!, renaming, this.#renamings.value(renaming));
  }

  merge(state: Int32Array): void {
    this.store(this.#waysBetween(null, this.setIn(state))[0]!, state);
  }

  mayClose(before: ArrayLike<number>, after: ArrayLike<number>): boolean {
    return mayCloseGap(this.#sets.value(this.setIn(before)), this.#sets.value(this.setIn(after)), this.widest);
  }

  /** The ways to store epochs, by the sets of epochs before and after a step. */
  #waysBetween(before: number | null, after: number): readonly number[] {
    const key = before === null ? 0 : before + 1;
    const known = this.#storing.get(key, after);
    return this.#stored[known >= 0 ? known : this.#storing.add(key, after, this.#addWays(before, after))]!;
  }

  #addWays(before: number | null, after: number): number {
    const epochs = this.#sets.value(after);
    const openings = before === null ? [] : openingsIn(this.#sets.value(before), this.widest);
    const paths = storedWays(epochs, openings, this.widest).map((stored) =>
      stored.every((epoch, i) => epoch === epochs[i]) ? asItIs : this.#renaming(epochs, stored),
    );
    return this.#stored.push(paths) - 1;
  }

  /** The same state with wider gaps: by 1 in each gap of the full width, and by 1,000 in all of them. */
  widened(state: Int32Array): readonly Int32Array[] {
    const set = this.setIn(state);
    return (this.#widenings[set] ??= this.#wideningsOf(this.#sets.value(set))).map((renaming) => {
      const wider = state.slice();
      this.#rename(renaming, wider);
      return wider;
    });
  }

  /** The epochs of a state, in ascending order. */
  listEpochs(state: ArrayLike<number>): readonly number[] {
    return this.#sets.value(this.setIn(state));
  }

  /** The epochs of a state below which a gap may be wider than it is stored. */
  listOpenings(state: ArrayLike<number>): readonly number[] {
    return openingsIn(this.listEpochs(state), this.widest);
  }

  /** The renamings that widen the gaps of a set of epochs. */
  #wideningsOf(epochs: readonly number[]): readonly number[] {
    const openings = openingsIn(epochs, this.widest);
    if (openings.length === 0) return [];
    const wider = (some: readonly number[], by: number): number =>
      this.#renaming(
        epochs,
        epochs.map((epoch) => some.reduce((moved, opening) => widening(opening, by)(moved), epoch)),
      );
    return [...openings.map((opening) => wider([opening], 1)), wider(openings.toReversed(), 1_000)];
  }

  /** The number of the renaming that replaces some epochs, each by the one at the same place. */
  #renaming(epochs: readonly number[], others: readonly number[]): number {
    return this.#renamings.number(
      `${epochs.join()}/${others.join()}`,
      () => new Map(epochs.map((epoch, i) => [epoch, others[i]!] as const)),
    );
  }

  setIn(state: ArrayLike<number>): number {
    const ofCells = this.setInCells(state);
    if (this.#histories === null) return ofCells;
    const values = this.#space.environments.historyValues[state[this.#space.size]!]!;
    const known = this.#withHistories.get(ofCells, values);
    if (known >= 0) return known;
    const epochs = this.#sets.value(ofCells);
    const remembered = this.#histories.list(values).filter((epoch) => epoch >= (epochs[0] ?? 0));
    return this.#withHistories.add(ofCells, values, this.#numberOf([...epochs, ...remembered]));
  }

  /** The number of the set of epochs in a state, without those of its history variables. */
  setInCells(vector: ArrayLike<number>): number {
    let all = this.#pinned;
    for (let i = 0; i < this.#setOf.length; i++) {
      const known = this.#setOf[i]!.get(vector[i]!);
      const set = known >= 0 ? known : this.#addSetOf(i, vector[i]!);
      all = all < 0 || all === set ? set : this.#union(all, set);
    }
    return all;
  }

  #addSetOf(position: number, cell: number): number {
    const { coreOf, inboxOf } = this.#space.cells.tables[position]!;
    const inbox = inboxOf[cell]!;
    const core = coreOf[cell]!;
    if (!this.#setOfInbox.has(inbox))
      this.#setOfInbox.set(inbox, this.#setOfValues(this.#shifting.valuesInInbox(inbox)));
    if (!this.#setOfCore.has(core)) this.#setOfCore.set(core, this.#setOfValues(this.#shifting.valuesInCore(core)));
    return this.#setOf[position]!.set(cell, this.#union(this.#setOfInbox.get(inbox)!, this.#setOfCore.get(core)!));
  }

  #setOfValues(values: readonly NumberedValue[]): number {
    // With symmetry, this tests that the epochs of a value do not depend on its names.
    for (const [part, value] of values) this.#shifting.ofValue(part, value);
    return this.#numberOf(values.flatMap(([part, value]) => this.#shifting.epochsOf(part, value)));
  }

  #union(a: number, b: number): number {
    const known = this.#unions.get(a, b);
    return known >= 0 ? known : this.#unions.add(a, b, this.#numberOf(this.#sets.value(a).concat(this.#sets.value(b))));
  }

  /** The number of the set of some epochs. */
  #numberOf(epochs: readonly number[]): number {
    const set = ascending(epochs);
    return this.#sets.number(set.join(), () => set);
  }

  #cellAfter(renaming: number, position: number, cell: number): number {
    const renamed = this.#renamed[position]!;
    const known = renamed.get(cell, renaming);
    return known >= 0 ? known : renamed.add(cell, renaming, this.#images.of(renaming, position, cell));
  }

  #valueAfter(renaming: number, part: Part, value: number): number {
    const names = this.#renamings.value(renaming);
    const moved = (epoch: number): number => names.get(epoch)!;
    const key = `${part}/${value}/${this.#shifting.epochsOf(part, value).map(moved)}`;
    const known = this.#values.get(key);
    if (known !== undefined) return known;
    const after = this.#shifting.replaced(part, value, moved);
    this.#values.set(key, after);
    this.#shifting.listener?.shift(part, value, after, (other) => this.#valueAfter(renaming, part, other));
    return after;
  }
}
