import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { transitionKinds } from "../../semantics/transition-kinds.ts";
import { consumedBy } from "../../semantics/transitions.ts";
import { beyondBound, senderMask, transitionHeader } from "../../state-space/cells.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { type Arena, type ArenaArray, ArenaList } from "../../util/webassembly/arena.ts";
import type { Layout } from "../visited/packing.ts";
import { EnvironmentTable } from "./environment-table.ts";
import { type Effect, InfluenceRows, noInfluence, spreadOut, tickInfluence } from "./influence-rows.ts";
import { commuting, sleepBits, surviving, type TransitionList } from "./sleep-sets.ts";

/**
 * The transitions of all cells, in the form in which compiled code reads them.
 *
 * @remarks
 * A cell has a list for each menu of transitions that an environment may allow, so that compiled code
 * needs no conditions for faults. When slower code took the transitions that cost a unit of a budget,
 * Raft with torn steps took a tenth longer.
 *
 * Each transition has an influence on every other position: none if it sends nothing there.
 * So sending takes a look-up for each position and no branch: see {@link InfluenceRows}.
 */
export class SuccessorTable<V extends Vocabulary> {
  /** The lists of transitions, one after the other. */
  readonly code: ArenaList;
  /** By position, for a cell and a menu: where the list begins, plus one; 0 if there is none yet. */
  readonly starts: ArenaArray[];
  /** How many bits of an index of `starts` are the number of the menu. */
  menuBits = 0;
  /** By position: what other processes and time do to cells. */
  readonly rows: readonly InfluenceRows[];
  /** How many transitions of each process may be in a sleep set. */
  readonly bits: number;
  /** How many integers a transition has. */
  readonly stride: number;
  readonly environments: EnvironmentTable<V>;

  readonly #space: StateSpace<V>;
  readonly #arena: Arena;
  readonly #lists: (TransitionList | undefined)[][];
  readonly #isOrdered: boolean;
  readonly #isSet: boolean;
  /**
   * Lists with transitions that may not be in sleep sets yet, since a claim has not been evaluated
   * for their change.
   */
  #pending: { readonly position: number; readonly cell: number; readonly menu: number }[] = [];

  /**
   * @param arena - has the tables
   * @param mostInRows - how many entries the rows of one position have at most: up to 2^24
   */
  constructor(space: StateSpace<V>, arena: Arena, mostInRows: number = usualMostInRows) {
    const { size, scenario } = space;
    this.#space = space;
    this.#arena = arena;
    this.#isOrdered = scenario.network === "fifo";
    this.#isSet = scenario.network === "set";
    // A bound on messages in flight, or on the distance between epochs, depends on all processes
    // at once: nothing commutes then.
    this.bits = space.isBoundedTogether ? 0 : sleepBits(size);
    this.stride = transitionEntryHeader + size - 1;
    const positions = Array.from({ length: size }, (_, position) => position);
    this.code = new ArenaList(arena);
    this.starts = positions.map(() => arena.array(64));
    this.rows = positions.map(
      (position) => new InfluenceRows(arena, mostInRows, (cell, influence) => this.#effect(position, cell, influence)),
    );
    this.#lists = positions.map(() => []);
    this.environments = new EnvironmentTable(space, arena);
  }

  /**
   * Makes all table entries that are needed to expand a state.
   *
   * @param onStep - called for each transition of one process with its change. The state afterwards, before
   *   history variables change, is in `next`
   */
  prepare(state: Int32Array, next: Int32Array = state.slice(), onStep: (change: number) => void = () => {}): void {
    const { size } = this.#space;
    const environment = state[size]!;
    const menu = this.environments.menuOf(environment);
    if (menu < 0) return;
    this.#widen(menu);
    for (let i = 0; i < size; i++) {
      this.#lengthen(i, state[i]! + 1);
      if (this.startOf(i, state[i]!, menu) < 0) this.#compile(i, state[i]!, menu);
    }
    for (let i = 0; i < size; i++) {
      const start = this.startOf(i, state[i]!, menu);
      for (let at = start + listHeader, left = this.code.at(start); left > 0; left--, at += this.stride) {
        next[i] = this.code.at(at);
        next[size] = this.environments.after(environment, this.code.at(at + 1) >>> kindShift);
        let isKnown = true;
        for (let to = 0; to < size; to++) {
          if (to === i) continue;
          next[to] = this.rows[to]!.after(state[to]!, this.code.at(at + influenceOn(i, to)));
          isKnown &&= next[to]! >= 0;
        }
        if (isKnown) onStep(this.code.at(at + 2));
      }
    }
    for (const action of this.#space.globalActions(environment)) {
      if (action.ticking === 0 || !this.#space.isPossible(action, state, environment)) continue;
      for (let i = 0; i < size; i++)
        if (((action.ticking >> i) & 1) === 1) this.rows[i]!.after(state[i]!, tickInfluence);
    }
  }

  /** Where the list of a cell begins. */
  startOf(position: number, cell: number, menu: number): number {
    return this.starts[position]!.values[(cell << this.menuBits) | menu]! - 1;
  }

  /**
   * Ensures that `starts` has an entry for each cell that fits the layout, so that compiled code
   * never reads beyond its end.
   */
  makeRoomFor(layout: Layout): void {
    this.environments.makeRoomFor(layout);
    for (const position of this.starts.keys()) this.#lengthen(position, 2 ** layout.widthOf(position));
  }

  /** Gives `starts` room for so many cells. */
  #lengthen(position: number, cells: number): void {
    this.starts[position]!.lengthen(cells << this.menuBits);
  }

  /** Gives `starts` room for one more menu. */
  #widen(menu: number): void {
    for (; menu >> this.menuBits !== 0; this.menuBits++) {
      for (const [position, starts] of this.starts.entries()) {
        const wider = this.#arena.array(2 * starts.values.length);
        spreadOut(starts.values, wider.values, this.menuBits, this.menuBits + 1);
        starts.discard();
        this.starts[position] = wider;
      }
    }
  }

  /**
   * Call it between two levels: transitions whose claims have been evaluated since may be in sleep
   * sets from now on.
   */
  refreshSleepable(): void {
    const pending = this.#pending;
    this.#pending = [];
    for (const { position, cell, menu } of pending) {
      this.code.array.values[this.startOf(position, cell, menu) + 2] = this.#sleepable(position, cell, menu);
    }
  }

  /** The free transitions of a cell. */
  #listOf(position: number, cell: number): TransitionList {
    const known = this.#lists[position]![cell];
    if (known !== undefined) return known;
    const start = this.#space.cells.compiled(transitionKinds.free, position, cell);
    const { code } = this.#space.cells;
    const all: number[] = [];
    for (let left = code[start]!, at = start + 1; left > 0; left--) {
      if ((code[at + 1]! & beyondBound) === 0) all.push(at);
      at += transitionHeader + 2 * code[at + 4]!;
    }
    const lists = this.#lists[position]!;
    while (lists.length < cell) lists.push(undefined);
    // A copy has no room to grow, which would take more memory than most lists.
    return (lists[cell] = all.slice());
  }

  /**
   * Which transitions of a cell may be in sleep sets, as far as claims are concerned: those whose
   * change needs no further evaluation.
   */
  #sleepable(position: number, cell: number, menu: number): number {
    const { cells, evaluator } = this.#space;
    const list = this.#listOf(position, cell);
    let mask = 0;
    let isPending = false;
    for (let i = 0; i < list.length && i < this.bits; i++) {
      const change = cells.code[list[i]! + 2]!;
      if (evaluator.isClosedFor(change)) mask |= 1 << i;
      else isPending = true;
    }
    if (isPending && evaluator.mayStillClose) this.#pending.push({ position, cell, menu });
    return mask;
  }

  #compile(position: number, cell: number, menu: number): void {
    const { size, cells } = this.#space;
    const { cut, kinds } = this.environments.menus[menu]!;
    const { within, beyond } = this.#allowed(position, cell, menu);
    const list = this.#listOf(position, cell);
    const listOf = (other: number): TransitionList => this.#listOf(position, other);
    // States with a cut have no sleep sets: which of their transitions are possible depends on it.
    const maySleep = this.bits > 0 && cut < 0;
    // All lists come first, because making them can replace the code array.
    if (maySleep) for (const at of list) listOf(cells.code[at]!);
    const { code } = cells;
    const start = this.code.length;
    this.code.push(within.length);
    this.code.push(beyond);
    this.code.push(maySleep ? this.#sleepable(position, cell, menu) : 0);
    this.code.push(list.reduce((receivers, at) => receivers | receiversOf(code, at), 0));
    this.code.push(cells.tables[position]!.clock[cell]!);
    for (let i = 0; i < within.length; i++) {
      const { at, kind } = within[i]!;
      this.code.push(code[at]!);
      const sender = code[at + 1]! & senderMask;
      this.code.push((sender === 0 ? 0 : 1 << (sender - 1)) | (kind << kindShift));
      this.code.push(code[at + 2]!);
      const before = (1 << Math.min(i, this.bits)) - 1;
      const commutes = maySleep && kind === 0;
      this.code.push(commutes ? (before << 16) | commuting(code, list, i, listOf, this.#isOrdered, this.bits) : 0);
      for (let to = 0; to < size; to++) {
        if (to !== position) this.code.push(this.rows[to]!.numberOf(batchTo(code, at, to), kinds[kind]!.forgets));
      }
    }
    this.starts[position]!.values[(cell << this.menuBits) | menu] = start + 1;
    this.rows[position]!.after(cell, noInfluence);
  }

  #allowed(position: number, cell: number, menu: number): Allowed {
    const { cells, environments } = this.#space;
    const { cut, kinds } = this.environments.menus[menu]!;
    const unheard = cut < 0 ? 0 : environments.cuts[cut]!.unheard[position]!;
    const within: Allowed["within"] = [];
    let beyond = 0;
    for (let number = 0; number < kinds.length; number++) {
      const { kind } = kinds[number]!;
      const start = cells.compiled(kind, position, cell);
      const { code } = cells;
      for (let left = code[start]!, at = start + 1; left > 0; left--) {
        const isOverCut = (((unheard << 1) >> (code[at + 1]! & senderMask)) & 1) === 1;
        if (isOverCut === (kind === transitionKinds.cutOff)) {
          if ((code[at + 1]! & beyondBound) === 0) within.push({ at, kind: number });
          else beyond++;
        }
        at += transitionHeader + 2 * code[at + 4]!;
      }
    }
    return { within, beyond };
  }

  #effect(position: number, cell: number, influence: number): Effect {
    const { cells } = this.#space;
    if (influence === noInfluence) return { after: cell, survivors: (1 << this.bits) - 1 };
    if (influence === tickInfluence) return { after: cells.afterTick(position, cell), survivors: 0 };
    const { batch, forgets } = this.rows[position]!.influences[influence]!;
    const remaining = forgets ? cells.afterForgetting(position, cell) : cell;
    const after = batch < 0 ? remaining : cells.afterBatch(position, remaining, batch);
    if (this.bits === 0 || batch < 0 || forgets) return { after, survivors: 0 };
    const before = this.#listOf(position, cell);
    const then = this.#listOf(position, after);
    const arriving = this.#isSet ? cells.inboxes.batches.at(batch) : null;
    // If a transition takes a message from the set of messages and the same message is sent
    // again, the order decides whether it is still there.
    const isTouched = (label: number): boolean => arriving?.includes(consumedBy(label)) === true;
    return { after, survivors: surviving(cells.code, before, then, isTouched, this.bits) };
  }
}

/**
 * How many integers stand before the transitions of a list: the number of transitions, the number
 * of those beyond a bound, a mask of those that may be in sleep sets, the receivers, and the clock of the cell.
 */
export const listHeader = 5;

/**
 * How many integers a transition has before its influences: the target; the bit of the sender and, from bit {@link kindShift}
 * on, the number of its kind on the menu; the change; and the mask for the sleep set after it.
 */
export const transitionEntryHeader = 4;
export const kindShift = 16;

/** The index of the influence of a process on another one, from the beginning of a transition. */
export function influenceOn(position: number, other: number): number {
  return transitionEntryHeader + (other < position ? other : other - 1);
}

/** Transitions on a menu: where each begins in the code of the cells, and its kind; and how many others are beyond a bound. */
interface Allowed {
  readonly within: { readonly at: number; readonly kind: number }[];
  readonly beyond: number;
}

/** How many entries the rows of one position have at most, in all: 64 MB. */
const usualMostInRows = 1 << 24;

/** The positions to which a transition sends, as bits. */
function receiversOf(code: Int32Array, at: number): number {
  let receivers = 0;
  for (let i = 0; i < code[at + 4]!; i++) receivers |= 1 << code[at + transitionHeader + 2 * i]!;
  return receivers;
}

/** The batch that a transition sends to a position, or -1. */
function batchTo(code: Int32Array, at: number, to: number): number {
  for (let i = 0; i < code[at + 4]!; i++) {
    if (code[at + transitionHeader + 2 * i] === to) return code[at + transitionHeader + 2 * i + 1]!;
  }
  return -1;
}
