import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { transitionKinds } from "../../semantics/transition-kinds.ts";
import { consumedBy } from "../../semantics/transitions.ts";
import {
  beyondBound,
  senderMask,
  sendersFrom,
  timerArmed,
  timerDue,
  transitionHeader,
} from "../../state-space/cells.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { type Arena, type ArenaArray, ArenaList } from "../../util/webassembly/arena.ts";
import { EnvironmentTable } from "./environment-table.ts";
import { type Effect, InfluenceRows, noInfluence, spreadOut, tickInfluence } from "./influence-rows.ts";
import { commuting, marksSentBy, sleepBits, surviving, type TransitionList, takenBy } from "./sleep-sets.ts";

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

  /** @param arena - has the tables */
  constructor(space: StateSpace<V>, arena: Arena, hasSleepSets: boolean) {
    const { size, scenario } = space;
    this.#space = space;
    this.#arena = arena;
    this.#isOrdered = scenario.network === "fifo";
    this.#isSet = scenario.network === "set";
    this.bits = hasSleepSets ? sleepBits(size) : 0;
    this.stride = transitionEntryHeader + size - 1;
    const positions = Array.from({ length: size }, (_, position) => position);
    this.code = new ArenaList(arena);
    this.starts = positions.map(() => arena.array(64));
    this.rows = positions.map(
      (position) =>
        new InfluenceRows(arena, hasSleepSets ? 2 : 1, (cell, influence) => this.#effect(position, cell, influence)),
    );
    this.#lists = positions.map(() => []);
    this.environments = new EnvironmentTable(space, arena);
  }

  /** See {@link EnvironmentTable.recordOf}. */
  recordOf(environment: number): number {
    const start = this.environments.recordOf(environment);
    if (start >= 0) this.#widen(this.environments.records.at(start));
    return start;
  }

  /** Where the list of a cell begins. */
  startOf(position: number, cell: number, menu: number): number {
    return this.starts[position]!.values[(cell << this.menuBits) | menu]! - 1;
  }

  /** Ensures that there is a start for each cell and environment so far, so that compiled code never reads beyond an end. */
  makeRoom(): void {
    const { cells, environments, size } = this.#space;
    this.environments.starts.lengthen(powerAbove(environments.size));
    for (let i = 0; i < size; i++) this.starts[i]!.lengthen(powerAbove(cells.tables[i]!.size) << this.menuBits);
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

  /** Makes the list of a cell, and returns where it begins. */
  addList(position: number, cell: number, menu: number): number {
    const { cells, environments } = this.#space;
    const { cut, kinds } = this.environments.menus[menu]!;
    const unheard = cut < 0 ? 0 : environments.cuts[cut]!.unheard[position]!;
    const start = this.code.extend(listHeader);
    let beyond = 0;
    for (let number = 0; number < kinds.length; number++) {
      const { kind, forgets } = kinds[number]!;
      const first = cells.compiled(kind, position, cell);
      const { code } = cells;
      for (let left = code[first]!, at = first + 1; left > 0; left--, at += transitionHeader + 2 * code[at + 4]!) {
        const isOverCut = (((unheard << 1) >> (code[at + 1]! & senderMask)) & 1) === 1;
        if (isOverCut !== (kind === transitionKinds.cutOff)) continue;
        if ((code[at + 1]! & beyondBound) === 0) this.#addTransition(position, at, number, forgets);
        else beyond++;
      }
    }
    const clock = cells.tables[position]!.clock[cell]!;
    const isAwaited = ((clock >> sendersFrom) & ~this.#space.waitingSenders(position, cut)) !== 0;
    const { values } = this.code.array;
    values[start] = (this.code.length - start - listHeader) / this.stride;
    values[start + 1] = beyond;
    values[start + 4] = (((clock & timerDue) === 0 ? 0 : 1) | (isAwaited ? 1 << awaitedFrom : 0)) << position;
    values[start + 5] = (clock & timerArmed) === 0 ? 0 : 1 << position;
    // States with a cut have no sleep sets: which of their transitions are possible depends on it.
    if (this.bits > 0 && cut < 0) this.#addSleepMasks(position, cell, menu, start);
    this.starts[position]!.values[(cell << this.menuBits) | menu] = start + 1;
    this.rows[position]!.add(cell, noInfluence);
    return start;
  }

  /** Appends the transition that begins at `at` in the code of the cells. `kind` is its number on the menu. */
  #addTransition(position: number, at: number, kind: number, forgets: boolean): void {
    const { code } = this.#space.cells;
    const start = this.code.extend(this.stride);
    const { array } = this.code;
    array.values[start] = code[at]!;
    array.values[start + 1] = kind << kindShift;
    array.values[start + 2] = code[at + 2]!;
    if (code[at + 4] === 0 && !forgets) return;
    for (let to = 0; to < this.rows.length; to++) {
      if (to === position) continue;
      const influence = this.rows[to]!.numberOf(batchTo(code, at, to), forgets);
      array.values[start + influenceOn(position, to)] = influence;
    }
  }

  /** Completes the list that begins at `start` with what sleep sets need. */
  #addSleepMasks(position: number, cell: number, menu: number, start: number): void {
    const { cells } = this.#space;
    const { values } = this.code.array;
    const list = this.#listOf(position, cell);
    const listOf = (other: number): TransitionList => this.#listOf(position, other);
    // All lists come first, because making them can replace the code array.
    for (let i = 0; i < list.length; i++) listOf(cells.code[list[i]!]!);
    values[start + 2] = this.#sleepable(position, cell, menu);
    for (let i = 0, at = start + listHeader; i < list.length; i++, at += this.stride) {
      if (this.#isSet) {
        values[start + 3]! |= marksSentBy(cells.code, list[i]!, cells.inboxes.batches);
        values[at + 1] = takenBy(cells.code, list[i]!, position);
      }
      const before = (1 << Math.min(i, this.bits)) - 1;
      values[at + 3] = (before << 16) | commuting(cells.code, list, i, listOf, this.#isOrdered, this.bits);
    }
  }

  #effect(position: number, cell: number, influence: number): Effect {
    const { cells } = this.#space;
    if (influence === noInfluence) return { after: cell, survivors: (1 << this.bits) - 1 };
    if (influence === tickInfluence) return { after: cells.afterTick(position, cell), survivors: 0 };
    const { batch, forgets } = this.rows[position]!.influences[influence]!;
    const remaining = forgets ? cells.afterForgetting(position, cell) : cell;
    const after = batch < 0 ? remaining : cells.withBatch(position, remaining, batch);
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
 * of those beyond a bound, a mask of those that may be in sleep sets, the marks of what they send, and two for the clock.
 * The first has the bit of the position if a timer is due and, from {@link awaitedFrom} on, if a message is in flight.
 * The second has it if a timer is armed.
 */
export const listHeader = 6;
export const awaitedFrom = 16;

/**
 * How many integers a transition has before its influences: the target; {@link takenBy} and, from bit {@link kindShift}
 * on, the number of its kind on the menu; the change; and the mask for the sleep set after it.
 */
export const transitionEntryHeader = 4;
export const kindShift = 21;

/** The index of the influence of a process on another one, from the beginning of a transition. */
export function influenceOn(position: number, other: number): number {
  return transitionEntryHeader + (other < position ? other : other - 1);
}

/** The least power of two above a number. */
function powerAbove(number: number): number {
  return 1 << (32 - Math.clz32(number));
}

/** The batch that a transition sends to a position, or -1. */
function batchTo(code: Int32Array, at: number, to: number): number {
  for (let i = 0; i < code[at + 4]!; i++) {
    if (code[at + transitionHeader + 2 * i] === to) return code[at + transitionHeader + 2 * i + 1]!;
  }
  return -1;
}
