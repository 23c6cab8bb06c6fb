import type { Arena, ArenaArray } from "../../util/webassembly/arena.ts";

/** What happens to a cell while another process acts, or when time passes. */
export interface Influence {
  /** The batch that arrives, or -1. */
  readonly batch: number;
  /** Whether no crashed process can return afterwards. */
  readonly forgets: boolean;
}

/** What an influence does to a cell: the cell afterwards, and the transitions that remain (see `surviving`). */
export interface Effect {
  readonly after: number;
  readonly survivors: number;
}

/** The influences that have the same number at each position. */
export const noInfluence = 0;
export const tickInfluence = 1;
/** Any influence that has no place in the rows: nothing is stored for it, so that a look-up finds nothing. */
const withoutPlace = 2;

/**
 * The cells of one position after each influence, in the form in which compiled code looks them up.
 *
 * @remarks
 * They are in one flat array, ordered by cell first. So all entries of the current cell are in one or two cache lines.
 */
export class InfluenceRows {
  /**
   * For a cell and an influence: its {@link Effect}, with one added to the cell afterwards, or 0 if it is not known yet.
   * The first row belongs to no cell and stays empty: it is read for cells that have no row.
   */
  table: ArenaArray;
  /** How many bits of an index are the number of the influence. */
  bits = 3;
  /** The influences that have a number. */
  readonly influences: Influence[] = Array(withoutPlace + 1).fill({ batch: -1, forgets: false });
  readonly #arena: Arena;
  readonly #most: number;
  readonly #effectOn: (cell: number, influence: number) => Effect;
  readonly #numbers = new Map([[0, noInfluence]]);

  /**
   * @param most - how many entries the table has at most: up to 2^24
   * @param effectOn - what an influence does to a cell
   */
  constructor(arena: Arena, most: number, effectOn: (cell: number, influence: number) => Effect) {
    this.#arena = arena;
    this.#most = most;
    this.#effectOn = effectOn;
    this.table = arena.array(64 * 2 ** (this.bits + 1));
  }

  /** How many rows there are, with the first one. */
  get count(): number {
    return this.table.values.length >> (this.bits + 1);
  }

  /** Where the table has the entry for a cell and an influence. */
  placeOf(cell: number, influence: number): number {
    return 2 * (((cell + 1) << this.bits) + influence);
  }

  /** What a cell becomes under an influence, which is stored if there is room; -1 if the influence has no place. */
  after(cell: number, influence: number): number {
    if (influence === withoutPlace) return -1;
    const known = cell + 1 < this.count ? this.table.values[this.placeOf(cell, influence)]! : 0;
    return known !== 0 ? known - 1 : this.#add(cell, influence);
  }

  #add(cell: number, influence: number): number {
    const { after, survivors } = this.#effectOn(cell, influence);
    if (cell + 1 >= this.count) {
      if (!this.#hasRoom(cell, influence)) return after;
      this.#makeRoom(cell, influence);
    }
    const at = this.placeOf(cell, influence);
    this.table.values[at] = after + 1;
    this.table.values[at + 1] = survivors;
    return after;
  }

  /** The number of an influence, as compiled code reads it; a special one if the rows have no room for more influences. */
  numberOf(batch: number, forgets: boolean): number {
    const key = 2 * (batch + 1) + (forgets ? 1 : 0);
    let number = this.#numbers.get(key);
    if (number === undefined) {
      number = this.influences.push({ batch, forgets }) - 1;
      this.#numbers.set(key, number);
    }
    if (number >>> this.bits === 0) return number;
    if (!this.#hasRoom(-1, number)) return withoutPlace;
    this.#makeRoom(-1, number);
    return number;
  }

  /** Whether the rows have room for an entry, or may grow so far: with more influences, each cell takes more of it. */
  #hasRoom(cell: number, influence: number): boolean {
    const bits = Math.max(this.bits, 32 - Math.clz32(influence));
    const rowBits = 32 - Math.clz32(Math.max(cell + 1, this.count - 1));
    return 2 ** (bits + rowBits + 1) <= this.#most;
  }

  #makeRoom(cell: number, influence: number): void {
    const { table, bits: was } = this;
    const bits = Math.max(was, 32 - Math.clz32(influence));
    const count = Math.max(this.count, 2 ** (32 - Math.clz32(cell + 1)));
    if (bits === was) {
      if (count > this.count) table.lengthen(count << (bits + 1));
      return;
    }
    this.table = this.#arena.array(count << (bits + 1));
    spreadOut(table.values, this.table.values, was + 1, bits + 1);
    table.discard();
    this.bits = bits;
  }
}

/**
 * Copies a table to one with longer rows: of 2^`is` entries, and not of 2^`was`.
 *
 * @remarks
 * A loop, since `set` makes a native call, which costs more than copying so few numbers.
 */
export function spreadOut(from: Int32Array, to: Int32Array, was: number, is: number): void {
  const mask = (1 << was) - 1;
  for (let i = 0; i < from.length; i++) if (from[i] !== 0) to[((i >>> was) << is) | (i & mask)] = from[i]!;
}
