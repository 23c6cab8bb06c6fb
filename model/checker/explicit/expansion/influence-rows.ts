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
 * They are in one flat array with a row for each influence. Few influences are frequent, so their rows stay in the cache.
 */
export class InfluenceRows {
  /** How long a table is at most: 64 MB. */
  static readonly mostIntegers: number = 1 << 24;

  /**
   * For a cell and an influence: its {@link Effect}, with one added to the cell afterwards, or 0 if it is not known yet.
   * The first entry of a row belongs to no cell and stays empty: it is read for cells beyond the end of the rows.
   */
  table: ArenaArray;
  /** How many bits of an index are the number of the cell plus one. */
  bits = 6;
  /** The influences that have a number. */
  readonly influences: Influence[] = Array(withoutPlace + 1).fill({ batch: -1, forgets: false });
  readonly #arena: Arena;
  readonly #width: 1 | 2;
  readonly #effectOn: (cell: number, influence: number) => Effect;
  readonly #numbers = new Map([[0, noInfluence]]);

  /**
   * @param width - how many integers an entry has: 1 without the transitions that remain
   * @param effectOn - what an influence does to a cell
   */
  constructor(arena: Arena, width: 1 | 2, effectOn: (cell: number, influence: number) => Effect) {
    this.#arena = arena;
    this.#effectOn = effectOn;
    this.#width = width;
    this.table = arena.array((this.influences.length * width) << this.bits);
  }

  /** What a cell becomes under an influence, which is stored if there is room; -1 if the influence has no place. */
  add(cell: number, influence: number): number {
    if (influence === withoutPlace) return -1;
    const { after, survivors } = this.#effectOn(cell, influence);
    if ((cell + 1) >> this.bits !== 0 && !this.#lengthenRows(32 - Math.clz32(cell + 1))) return after;
    const at = ((influence << this.bits) + cell + 1) * this.#width;
    this.table.values[at] = after + 1;
    if (this.#width === 2) this.table.values[at + 1] = survivors;
    return after;
  }

  /** The number of an influence, as compiled code reads it; a special one if there is no room for another row. */
  numberOf(batch: number, forgets: boolean): number {
    const key = 2 * (batch + 1) + (forgets ? 1 : 0);
    return this.#numbers.get(key) ?? this.#addRow(key, { batch, forgets });
  }

  #addRow(key: number, influence: Influence): number {
    const length = (this.influences.length + 1) * this.#width * 2 ** this.bits;
    if (length > InfluenceRows.mostIntegers) return withoutPlace;
    this.table.lengthen(length);
    this.#numbers.set(key, this.influences.length);
    return this.influences.push(influence) - 1;
  }

  /** Gives each row 2^`bits` entries. Returns whether there was room. */
  #lengthenRows(bits: number): boolean {
    const length = this.influences.length * this.#width * 2 ** bits;
    if (length > InfluenceRows.mostIntegers) return false;
    const { table } = this;
    this.table = this.#arena.array(length);
    spreadOut(table.values, this.table.values, this.bits + this.#width - 1, bits + this.#width - 1);
    table.discard();
    this.bits = bits;
    return true;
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
