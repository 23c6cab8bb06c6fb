/** The hash table by which states are merged one by one into a partition of the visited set. */
import { grown, reserved } from "../../util/int-arrays.ts";

/**
 * How full a table gets before it grows. With linear probing, a fuller table costs more in probes
 * than it saves in memory.
 */
const maxLoad = 3 / 4;

/** The longest table of two-byte numbers. */
const mostNarrow = 2 ** 16;

/** How many states a partition may have if the numbers in its table are to take two bytes. */
export const mostStates: number = maxLoad * mostNarrow;

/**
 * Finds the numbers of packed states that are stored elsewhere: open addressing, linear probing.
 *
 * @remarks
 * A partition is usually divided before it has 2^16 states, so that a number takes two bytes. The table is between one
 * half and three quarters full, which is 2.7 to 4 bytes for each state.
 */
export class HashTable {
  /** How many states it has: always the first ones. */
  size = 0;
  /** An entry is the number of a state plus one, or 0 if it is free. */
  #entries: Uint16Array | Int32Array = new Uint16Array(0);
  readonly #mayReserve: boolean;
  #reserved: Uint16Array | null = null;

  /** @param mayReserve - whether a large table grows in place, in memory that is reserved for it */
  constructor(mayReserve: boolean) {
    this.#mayReserve = mayReserve;
  }

  get bytes(): number {
    return this.#entries.byteLength;
  }

  /** Forgets all states. */
  clear(): void {
    this.size = 0;
    this.#entries = new Uint16Array(0);
  }

  /** Ensures that it has the first `count` states of `words`, and room for one more. */
  catchUp(words: Int32Array, count: number, stride: number): void {
    if (count >= this.#entries.length * maxLoad) {
      this.#entries = this.#emptyEntries(lengthFor(count + 1));
      this.size = 0;
    }
    while (this.size < count) this.numberOf(words, words, this.size * stride, stride);
  }

  /** The number of the state that begins at `source[at]`. A new one gets the next number, and the caller must append it to `words`. */
  numberOf(words: Int32Array, source: Int32Array, at: number, stride: number): number {
    const entries = this.#entries;
    const { length } = entries;
    let hash = 0;
    for (let w = 0; w < stride; w++) hash = finished(Math.imul(hash ^ source[at + w]!, 0x9e3779b1));
    let slot = length <= mostNarrow ? Math.imul(hash >>> 16, length) >>> 16 : (hash >>> 1) % length;
    for (; entries[slot] !== 0; slot = slot + 1 === length ? 0 : slot + 1) {
      const number = entries[slot]! - 1;
      let w = 0;
      while (w < stride && words[number * stride + w] === source[at + w]) w++;
      if (w === stride) return number;
    }
    entries[slot] = this.size + 1;
    return this.size++;
  }

  #emptyEntries(length: number): Uint16Array | Int32Array {
    if (length > mostNarrow) return new Int32Array(length);
    if (!this.#mayReserve || length <= mostUnreserved) return new Uint16Array(length);
    this.#reserved = grown("uint16", this.#reserved ?? reserved("uint16", length, mostNarrow), length);
    return this.#reserved.subarray(0, length).fill(0);
  }
}

/** Mixes the high bits of a hash, which differ most, into the low ones. */
function finished(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return mixed ^ (mixed >>> 13);
}

/** Reserved memory is taken in pages, so none is reserved for a table that fits one. */
const mostUnreserved = 2 ** 11;

/**
 * The length of a table for `states` states: a power of two, or from 2^15 on also one and a half
 * times a power of two. Powers of two alone would leave too many entries of a large table empty.
 */
function lengthFor(states: number): number {
  let length = 64;
  while (length * maxLoad < states) {
    length = length % 3 === 0 ? (length / 3) * 4 : length < 2 ** 15 ? length * 2 : (length / 2) * 3;
  }
  return length;
}
