import { Integers } from "./int-arrays.ts";

/**
 * Gives equal lists of 32-bit integers the same number, from 0 on. It is exact: lists are compared, not their hashes.
 *
 * @remarks
 * It does what an `Interner` does, but writes no keys and keeps no objects. Keys of cells and of their parts took a
 * twentieth of the time of the matrix.
 */
export class NumberedLists {
  /** The lists, one after the other. */
  readonly #integers = new Integers();
  /** By list: where it begins. It ends where the next one begins. */
  readonly #starts = new Integers();
  readonly #hashes = new Integers();
  /** The numbers of the lists plus one, by hash, with linear probing; 0 if free. At most half of them are in use. */
  #slots = new Int32Array(1 << 8);

  constructor() {
    this.#starts.push(0);
  }

  /** How many lists there are. */
  get size(): number {
    return this.#hashes.length;
  }

  /** The number of a list. A new one gets the next number. */
  numberOf(list: readonly number[]): number {
    let hash = list.length;
    for (let i = 0; i < list.length; i++) {
      hash = Math.imul(hash ^ list[i]!, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    const slots = this.#slots;
    const mask = slots.length - 1;
    let slot = hash & mask;
    for (; slots[slot] !== 0; slot = (slot + 1) & mask) {
      const number = slots[slot]! - 1;
      if (this.#hashes.at(number) === hash && this.#isEqual(number, list)) return number;
    }
    for (let i = 0; i < list.length; i++) this.#integers.push(list[i]!);
    this.#starts.push(this.#integers.length);
    this.#hashes.push(hash);
    slots[slot] = this.size;
    if (2 * this.size > mask) this.#grow();
    return this.size - 1;
  }

  /** A copy of the list with a number. */
  at(number: number): number[] {
    const list: number[] = [];
    const end = this.#starts.at(number + 1);
    for (let at = this.#starts.at(number); at < end; at++) list.push(this.#integers.at(at));
    return list;
  }

  /** How many integers a list has. */
  lengthOf(number: number): number {
    return this.#starts.at(number + 1) - this.#starts.at(number);
  }

  #isEqual(number: number, list: readonly number[]): boolean {
    if (this.lengthOf(number) !== list.length) return false;
    const start = this.#starts.at(number);
    for (let i = 0; i < list.length; i++) if (this.#integers.at(start + i) !== list[i]) return false;
    return true;
  }

  #grow(): void {
    const slots = new Int32Array(2 * this.#slots.length);
    const mask = slots.length - 1;
    this.#slots = slots;
    for (let number = 0; number < this.size; number++) {
      let slot = this.#hashes.at(number) & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = number + 1;
    }
  }
}
