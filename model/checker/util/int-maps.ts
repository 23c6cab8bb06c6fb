/** Exact hash maps whose keys are integers: pairs, vectors and states. */

/**
 * A map from pairs of small integers to integers of at least 0. It is exact.
 *
 * @remarks
 * It uses open addressing with linear probing, and is at most half full. The hot loop reads it.
 */
export class PairMap {
  #entries = new Int32Array(3 * 256).fill(-1);
  #mask = 255;
  #size = 0;

  /** How many pairs are in the map. */
  get size(): number {
    return this.#size;
  }

  /** The value of the pair, or -1. */
  get(a: number, b: number): number {
    const entries = this.#entries;
    const mask = this.#mask;
    for (let slot = hashOf(a, b) & mask; ; slot = (slot + 1) & mask) {
      const at = slot * 3;
      const first = entries[at]!;
      if (first < 0) return -1;
      if (first === a && entries[at + 1] === b) return entries[at + 2]!;
    }
  }

  /** The value of the pair, or 0. */
  bits(a: number, b: number): number {
    return Math.max(0, this.get(a, b));
  }

  /** All pairs with their values, in no particular order. */
  *entries(): Generator<readonly [a: number, b: number, value: number], void> {
    const entries = this.#entries;
    for (let at = 0; at < entries.length; at += 3) {
      if (entries[at]! >= 0) yield [entries[at]!, entries[at + 1]!, entries[at + 2]!];
    }
  }

  /** Sets the value of a pair. */
  set(a: number, b: number, value: number): void {
    const mask = this.#mask;
    for (let slot = hashOf(a, b) & mask; this.#entries[slot * 3]! >= 0; slot = (slot + 1) & mask) {
      if (this.#entries[slot * 3] === a && this.#entries[slot * 3 + 1] === b) {
        this.#entries[slot * 3 + 2] = value;
        return;
      }
    }
    this.add(a, b, value);
  }

  /** Adds a pair that is not in the map yet, and returns its value. */
  add(a: number, b: number, value: number): number {
    if (++this.#size * 2 > this.#mask) this.#grow();
    this.#place(a, b, value);
    return value;
  }

  #place(a: number, b: number, value: number): void {
    const entries = this.#entries;
    let slot = hashOf(a, b) & this.#mask;
    while (entries[slot * 3]! >= 0) slot = (slot + 1) & this.#mask;
    entries[slot * 3] = a;
    entries[slot * 3 + 1] = b;
    entries[slot * 3 + 2] = value;
  }

  #grow(): void {
    const old = this.#entries;
    this.#mask = this.#mask * 2 + 1;
    this.#entries = new Int32Array((this.#mask + 1) * 3).fill(-1);
    for (let at = 0; at < old.length; at += 3) {
      if (old[at]! >= 0) this.#place(old[at]!, old[at + 1]!, old[at + 2]!);
    }
  }
}

function hashOf(a: number, b: number): number {
  const hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b);
  return hash ^ (hash >>> 15);
}

/**
 * A map from vectors of small integers to integers. It is exact: the vectors themselves are stored
 * and compared, not their hashes.
 *
 * @remarks
 * It uses open addressing with linear probing, and is at most half full. It is made for tables that
 * the hot loop reads: a look-up allocates nothing.
 */
export class VectorMap {
  readonly #length: number;
  #entries: Int32Array;
  #mask: number;
  #size = 0;

  /** @param length - how many integers a vector has */
  constructor(length: number, capacity = 64) {
    this.#length = length;
    this.#mask = capacity - 1;
    this.#entries = new Int32Array(capacity * (length + 1));
  }

  /** How many vectors are in the map. */
  get size(): number {
    return this.#size;
  }

  /** The value of `vector`, or -1. */
  get(vector: ArrayLike<number>): number {
    return this.#entries[this.#slot(vector) + this.#length]! - 1;
  }

  /** Sets the value of `vector`: an integer of at least 0. */
  set(vector: ArrayLike<number>, value: number): void {
    const slot = this.#slot(vector);
    if (this.#entries[slot + this.#length] === 0) this.#add(slot, vector, value);
    else this.#entries[slot + this.#length] = value + 1;
  }

  /** The value of `vector`, or -1 if it had none: then it has the given one from now on. */
  getOrAdd(vector: ArrayLike<number>, value: number): number {
    const slot = this.#slot(vector);
    const known = this.#entries[slot + this.#length]! - 1;
    if (known < 0) this.#add(slot, vector, value);
    return known;
  }

  #add(slot: number, vector: ArrayLike<number>, value: number): void {
    for (let i = 0; i < this.#length; i++) this.#entries[slot + i] = vector[i]!;
    this.#entries[slot + this.#length] = value + 1;
    if (++this.#size * 2 > this.#mask) this.#grow();
  }

  /** All vectors with their values, in no particular order. The array of a vector is overwritten by the next one. */
  *entries(): Generator<readonly [vector: Int32Array, value: number]> {
    const length = this.#length;
    const vector = new Int32Array(length);
    for (let at = 0; at < this.#entries.length; at += length + 1) {
      const value = this.#entries[at + length]! - 1;
      if (value < 0) continue;
      for (let i = 0; i < length; i++) vector[i] = this.#entries[at + i]!;
      yield [vector, value];
    }
  }

  /** The index of `vector`, or of the free entry where it would be. A free entry has the value 0. */
  #slot(vector: ArrayLike<number>): number {
    const length = this.#length;
    const stride = length + 1;
    const entries = this.#entries;
    let hash = 0;
    for (let i = 0; i < length; i++) hash = Math.imul(hash ^ vector[i]!, 0x9e3779b1) ^ (hash >>> 15);
    hash ^= hash >>> 16;
    let slot = hash & this.#mask;
    for (;;) {
      const at = slot * stride;
      if (entries[at + length] === 0) return at;
      let i = 0;
      while (i < length && entries[at + i] === vector[i]) i++;
      if (i === length) return at;
      slot = (slot + 1) & this.#mask;
    }
  }

  #grow(): void {
    const stride = this.#length + 1;
    const old = this.#entries;
    this.#mask = this.#mask * 2 + 1;
    this.#entries = new Int32Array((this.#mask + 1) * stride);
    const vector = new Int32Array(stride);
    for (let at = 0; at < old.length; at += stride) {
      if (old[at + this.#length] === 0) continue;
      for (let i = 0; i < stride; i++) vector[i] = old[at + i]!;
      const slot = this.#slot(vector);
      for (let i = 0; i < stride; i++) this.#entries[slot + i] = vector[i]!;
    }
  }
}

/** How many maps a {@link StateMap} consists of: a power of 2. */
const parts = 1 << 8;

/**
 * A map from states to small integers, for search strategies that must know at once whether a state
 * is new. It is exact.
 *
 * @remarks
 * It consists of many maps, chosen by hash, so that it grows in small steps. A single map that
 * doubles would allocate gigabytes at once, between two checks of the memory.
 */
export class StateMap {
  readonly #maps: readonly VectorMap[];
  #size = 0;

  /** @param length - how many fields a state has */
  constructor(length: number) {
    this.#maps = Array.from({ length: parts }, () => new VectorMap(length, 16));
  }

  /** How many states are in the map. */
  get size(): number {
    return this.#size;
  }

  /** The value of a state, or -1 if it is not in the map. */
  get(state: ArrayLike<number>): number {
    return this.#mapOf(state).get(state);
  }

  /** Sets the value of a state: an integer of at least 0. */
  set(state: ArrayLike<number>, value: number): void {
    const map = this.#mapOf(state);
    const before = map.size;
    map.set(state, value);
    this.#size += map.size - before;
  }

  /** The value of a state, or -1 if it had none: then it has the given one from now on. */
  getOrAdd(state: ArrayLike<number>, value: number): number {
    const known = this.#mapOf(state).getOrAdd(state, value);
    if (known < 0) this.#size++;
    return known;
  }

  /** All states with their values, in no particular order. The array of a state is overwritten by the next one. */
  *entries(): Generator<readonly [state: Int32Array, value: number]> {
    for (const map of this.#maps) yield* map.entries();
  }

  /**
   * This hash differs from the one within the maps. With the same hash, each map would use only a
   * part of its entries.
   */
  #mapOf(state: ArrayLike<number>): VectorMap {
    let hash = 0;
    for (let i = 0; i < state.length; i++) hash = Math.imul(hash + state[i]! + 1, 0x2c1b3c6d);
    return this.#maps[(hash ^ (hash >>> 17)) >>> 24]!;
  }
}
