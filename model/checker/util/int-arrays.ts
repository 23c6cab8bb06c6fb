/** Arrays of integers that grow, and small sets of integers as the bits of a number. */

const bytesOf = { int32: 4, uint16: 2 } as const;
type Kind = keyof typeof bytesOf;
interface ArrayOf {
  readonly int32: Int32Array;
  readonly uint16: Uint16Array;
}

/**
 * Whether this runtime can reserve memory without taking it. A page that is not isolated and an old
 * engine cannot.
 */
const mayReserve = typeof SharedArrayBuffer === "function" && "grow" in SharedArrayBuffer.prototype;

/**
 * An array of `length` zeros that can grow in place, up to `most` entries.
 *
 * @remarks
 * Growing in place leaves no old arrays behind. When arrays were copied to longer ones, the old
 * ones were more than half of the memory of an exploration of two million states, until they were
 * collected. An array that covers a growable buffer of any length is read twenty times more slowly
 * than one of a fixed length. So growing creates another array over the same buffer.
 */
export function reserved<K extends Kind>(kind: K, length: number, most: number): ArrayOf[K] {
  const bytes = bytesOf[kind];
  return mayReserve
    ? over(kind, new SharedArrayBuffer(length * bytes, { maxByteLength: Math.max(length, most) * bytes }), length)
    : over(kind, new ArrayBuffer(length * bytes), length);
}

/**
 * Returns the array itself if it has `needed` entries, and otherwise a longer one with the same
 * first entries. The longer one uses the same memory if that was reserved.
 */
export function grown<K extends Kind>(kind: K, array: ArrayOf[K], needed: number): ArrayOf[K] {
  if (needed <= array.length) return array;
  const { buffer } = array;
  // Growing takes time, and reserved memory takes no room before it is used.
  const length = Math.max(needed, array.length * 2);
  if (
    mayReserve &&
    buffer instanceof SharedArrayBuffer &&
    buffer.growable &&
    buffer.maxByteLength >= needed * bytesOf[kind]
  ) {
    const bytes = Math.min(buffer.maxByteLength, Math.max(buffer.byteLength, length * bytesOf[kind], leastGrown));
    if (bytes > buffer.byteLength) buffer.grow(bytes);
    return over(kind, buffer, Math.floor(bytes / bytesOf[kind]));
  }
  const longer = over(kind, new ArrayBuffer(Math.max(needed, Math.ceil(array.length * 1.5)) * bytesOf[kind]));
  longer.set(array);
  return longer;
}

/** To how many bytes an array grows at least if memory is reserved for it: each time takes longer than to copy as many. */
const leastGrown = 2 ** 17;

function over<K extends Kind>(kind: K, buffer: ArrayBuffer | SharedArrayBuffer, length?: number): ArrayOf[K] {
  return (kind === "int32" ? new Int32Array(buffer, 0, length) : new Uint16Array(buffer, 0, length)) as ArrayOf[K];
}

/** Whether two arrays of the same length have the same entries. */
export function haveSameEntries(a: Int32Array, b: Int32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** A growing list of integers in a typed array, because graphs have millions of edges. */
export class Integers {
  #values: Int32Array = new Int32Array(1 << 10);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** The integers so far. Do not keep the array: the list replaces it when it grows. */
  get values(): Int32Array {
    return this.#values.subarray(0, this.#length);
  }

  /** The integer at an index below the length. */
  at(index: number): number {
    return this.#values[index]!;
  }

  push(value: number): void {
    if (this.#length === this.#values.length) {
      const longer = new Int32Array(this.#length * 2);
      longer.set(this.#values);
      this.#values = longer;
    }
    this.#values[this.#length++] = value;
  }
}

/**
 * Integers of at least 0 by index, which may be set in any order.
 *
 * @remarks
 * The runtime turns a plain array with wide gaps into a hash map, and then reads all arrays at the same place in the code slowly.
 */
export class IntTable {
  /** Each value plus one, or 0. */
  #values: Int32Array = new Int32Array(16);

  /** The value at an index, or -1. */
  get(index: number): number {
    const values = this.#values;
    return index < values.length ? values[index]! - 1 : -1;
  }

  /** Sets the value at an index, and returns it. */
  set(index: number, value: number): number {
    if (index >= this.#values.length) this.#values = grown("int32", this.#values, 2 * index);
    this.#values[index] = value + 1;
    return value;
  }
}

/** The set of the indices of all values for which `isIn` is true, as the bits of an integer. */
export function bitsOf<T>(values: readonly T[], isIn: (value: T) => boolean): number {
  return values.reduce((bits, value, i) => (isIn(value) ? bits | (1 << i) : bits), 0);
}

/** Calls `take` with each number of such a set, in ascending order. */
export function eachOf(bits: number, take: (number: number) => void): void {
  for (let left = bits; left !== 0; left &= left - 1) take(31 - Math.clz32(left & -left));
}
