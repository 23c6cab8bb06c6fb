import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { TransitionId } from "../../semantics/transition-kinds.ts";
import { transitionKinds } from "../../semantics/transition-kinds.ts";
import { transitionHeader } from "../../state-space/cells.ts";
import type { LimitWatch } from "../../state-space/limits.ts";
import type { OnSilentStep, SilentSteps } from "../../state-space/representatives.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { haveSameEntries } from "../../util/int-arrays.ts";
import { type Confluence, partitionBit } from "./confluence.ts";
import type { Futures } from "./futures.ts";

/** After this many silent transitions in a row, the state that has been reached is stored. */
const maxSilentSteps = 10_000;

/**
 * Takes silent transitions until there are none left: always the first one of the first process
 * that has any.
 *
 * @remarks
 * Silent transitions may form a cycle. R. P. Brent's method detects it ("An improved Monte Carlo
 * factorization algorithm", 1980): each state is compared with a marked one, and the mark moves to
 * the current state after 1, 2, 4, ... transitions. The cycle is then followed once more and left
 * at its least state, so that the result does not depend on where it was entered.
 */
export class ConfluentSteps<V extends Vocabulary> implements SilentSteps {
  readonly #space: StateSpace<V>;
  readonly #futures: Futures<V>;
  readonly #confluence: Confluence<V>;
  readonly #mark: Int32Array;
  readonly #limits: LimitWatch<V> | null;

  /** @param limits - checked while silent transitions are taken */
  constructor(
    space: StateSpace<V>,
    futures: Futures<V>,
    confluence: Confluence<V>,
    limits: LimitWatch<V> | null = null,
  ) {
    this.#limits = limits;
    this.#space = space;
    this.#futures = futures;
    this.#confluence = confluence;
    this.#mark = new Int32Array(space.size + 1);
  }

  takeFrom(state: Int32Array, onStep?: OnSilentStep): void {
    // An initial state may be beyond a bound. Then transitions of other processes lead beyond it, too, and are cut.
    if (this.#space.isBeyond(state.subarray(0, this.#space.size))) return;
    let nextMark = 1;
    for (let count = 0; count < maxSilentSteps; count++) {
      if (count === nextMark) {
        this.#mark.set(state);
        nextMark *= 2;
      }
      if (!this.#step(state, onStep)) return;
      this.#limits?.check(count);
      if (count >= 1 && haveSameEntries(state, this.#mark)) {
        this.#leaveCycle(state, onStep);
        return;
      }
    }
  }

  /** Lists the silent transitions of a state. */
  *silent(state: Int32Array): Generator<TransitionId, void> {
    const { size, environments } = this.#space;
    const spendable = environments.spendable[state[size]!]!;
    const situation = environments.cutIn[state[size]!]! >= 0 ? spendable | partitionBit : spendable;
    const coming = this.#futures.of(state, spendable);
    for (let position = 0; position < size; position++) {
      for (const index of this.#confluence.silent(position, state[position]!, coming[position]!, situation)) {
        if (this.#mayTake(state, position, index)) yield { kind: transitionKinds.free, position, index };
      }
    }
  }

  /** Takes one silent transition, in place; returns whether there was one. */
  #step(state: Int32Array, onStep?: OnSilentStep): boolean {
    for (const transition of this.silent(state)) {
      this.#take(state, transition);
      onStep?.(transition, state);
      return true;
    }
    return false;
  }

  /** Takes the given silent transition, in place. */
  #take(state: Int32Array, { position, index }: TransitionId): void {
    const { cells } = this.#space;
    const at = this.#place(position, state[position]!, index);
    const end = at + transitionHeader + 2 * cells.code[at + 4]!;
    const target = cells.code[at]!;
    for (let send = at + transitionHeader; send < end; send += 2) {
      const to = cells.code[send]!;
      state[to] = cells.afterBatch(to, state[to]!, cells.code[send + 1]!);
    }
    state[position] = target;
  }

  /**
   * Whether a transition changes the state and, over the network `set`, sends no message that is in
   * flight already.
   */
  #mayTake(state: Int32Array, position: number, index: number): boolean {
    const { cells, scenario } = this.#space;
    const at = this.#place(position, state[position]!, index);
    const end = at + transitionHeader + 2 * cells.code[at + 4]!;
    let isChange = cells.code[at] !== state[position];
    for (let send = at + transitionHeader; send < end; send += 2) {
      const to = cells.code[send]!;
      const batch = cells.code[send + 1]!;
      if (scenario.network === "set" && this.#isInFlight(to, state[to]!, batch)) return false;
      isChange ||= cells.afterBatch(to, state[to]!, batch) !== state[to];
    }
    return isChange;
  }

  /** The offset in the compiled transitions at which a free transition of a cell starts. */
  #place(position: number, cell: number, index: number): number {
    const { cells } = this.#space;
    let at = cells.compiled(transitionKinds.free, position, cell) + 1;
    for (let i = 0; i < index; i++) at += transitionHeader + 2 * cells.code[at + 4]!;
    return at;
  }

  #isInFlight(position: number, cell: number, batch: number): boolean {
    const { cells } = this.#space;
    const inbox = this.#futures.sets.in(this.#futures.inboxOf(position, cell));
    return cells.inboxes.batches.at(batch).some((envelope) => inbox.has(envelope));
  }

  /** Follows a cycle of silent transitions once, and stops at its least state. */
  #leaveCycle(state: Int32Array, onStep?: OnSilentStep): void {
    const start = state.slice();
    const least = state.slice();
    do {
      this.#step(state, onStep);
      if (isLess(state, least)) least.set(state);
    } while (!haveSameEntries(state, start));
    while (!haveSameEntries(state, least)) this.#step(state, onStep);
  }
}

function isLess(a: Int32Array, b: Int32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i]! < b[i]!;
  return false;
}
