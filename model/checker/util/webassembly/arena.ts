import { growingMemory, type Memory } from "./runtime.ts";

/** Arrays of 32-bit integers in one memory, which compiled functions read and write. */
export class Arena {
  readonly memory: Memory;
  /** It grows whenever an array is created, moved or lengthened. */
  version = 0;
  readonly #arrays: ArenaArray[] = [];
  /** The free blocks before {@link #end}, by address. No two of them touch. */
  readonly #free: Block[] = [];
  #end = 0;

  constructor(memory: Memory = growingMemory(fewestPages)) {
    this.memory = memory;
  }

  /** An array of `length` zeros. */
  array(length: number): ArenaArray {
    const array = new ArenaArray(this, length);
    this.#arrays.push(array);
    return array;
  }

  /** A block for `length` zeros. For an {@link ArenaArray} only. */
  allocate(length: number): Block {
    this.version++;
    const size = Math.ceil(length / 16) * lineBytes;
    const i = this.#free.findIndex(({ from, to }) => to - from >= size);
    if (i < 0) return this.#append(size);
    const { from, to } = this.#free[i]!;
    if (to - from > size) this.#free[i] = { from: from + size, to };
    else this.#free.splice(i, 1);
    new Uint8Array(this.memory.buffer, from, size).fill(0);
    return { from, to: from + size };
  }

  /** Frees a block, and forgets an array if it is not used any more. For an {@link ArenaArray} only. */
  free({ from, to }: Block, discarded?: ArenaArray): void {
    const next = this.#free.findIndex((block) => block.from > from);
    const i = next < 0 ? this.#free.length : next;
    const before = this.#free[i - 1];
    const after = this.#free[i];
    const joinsBefore = before?.to === from;
    const joinsAfter = after?.from === to;
    const block = { from: joinsBefore ? before.from : from, to: joinsAfter ? after.to : to };
    this.#free.splice(joinsBefore ? i - 1 : i, (joinsBefore ? 1 : 0) + (joinsAfter ? 1 : 0), block);
    if (discarded !== undefined) this.#arrays.splice(this.#arrays.indexOf(discarded), 1);
  }

  #append(size: number): Block {
    const from = this.#end;
    const { byteLength } = this.memory.buffer;
    const missing = from + size - byteLength;
    if (missing > 0) {
      // Growing takes longer than to read a megabyte, and memory takes no room before it is used.
      this.#grow(Math.ceil(Math.max(missing, Math.min(byteLength, mostAhead)) / pageBytes));
      for (const array of this.#arrays) array.find();
    }
    this.#end += size;
    return { from, to: from + size };
  }

  #grow(pages: number): void {
    try {
      this.memory.grow(pages);
    } catch (cause) {
      // What the runtime says of an array without room. A search then ends with what it has found.
      throw new RangeError("Array buffer allocation failed: the tables of a search cannot grow", { cause });
    }
  }
}

/** A part of the memory, in bytes. */
interface Block {
  readonly from: number;
  readonly to: number;
}

/** An array in an {@link Arena}. */
export class ArenaArray {
  /** Its integers. The array is replaced whenever the memory grows, so do not keep it. */
  values!: Int32Array;
  readonly #arena: Arena;
  #length: number;
  #block: Block;

  constructor(arena: Arena, length: number) {
    this.#arena = arena;
    this.#length = length;
    this.#block = arena.allocate(length);
    this.find();
  }

  /** Where it begins, in bytes. */
  get at(): number {
    return this.#block.from;
  }

  /** Gives the array at least this length. Its integers stay, and new ones are 0. */
  lengthen(length: number): void {
    if (length <= this.#length) return;
    const old = this.#block;
    this.#arena.version++;
    if (4 * length > old.to - old.from) {
      // With room to grow, so that many small steps do not copy it each time.
      this.#block = this.#arena.allocate(Math.max(length, 2 * this.#length));
      const { buffer } = this.#arena.memory;
      new Int32Array(buffer, this.at, length).set(new Int32Array(buffer, old.from, this.#length));
      this.#arena.free(old);
    }
    this.#length = length;
    this.find();
  }

  /** Frees its memory. The array is not used any more. */
  discard(): void {
    this.#arena.free(this.#block, this);
    this.values = new Int32Array(0);
  }

  /** Creates {@link values} for the present memory. */
  find(): void {
    this.values = new Int32Array(this.#arena.memory.buffer, this.at, this.#length);
  }
}

/** A list of integers in an {@link Arena}. */
export class ArenaList {
  readonly array: ArenaArray;
  length = 0;

  constructor(arena: Arena) {
    this.array = arena.array(1 << 10);
  }

  at(index: number): number {
    return this.array.values[index]!;
  }

  /** Appends zeros, and returns the index of the first one. */
  extend(count: number): number {
    this.length += count;
    if (this.length > this.array.values.length) this.array.lengthen(2 * this.length);
    return this.length - count;
  }

  push(value: number): void {
    if (this.length === this.array.values.length) this.array.lengthen(2 * this.length);
    this.array.values[this.length++] = value;
  }
}

/** A copy of a list that grows elsewhere. */
export class ArenaCopy {
  readonly array: ArenaArray;
  readonly #original: readonly number[];
  #copied = 0;

  constructor(arena: Arena, original: readonly number[]) {
    this.array = arena.array(64);
    this.#original = original;
  }

  /** Copies what was added since the last time. */
  refresh(): void {
    const { length } = this.#original;
    if (length === this.#copied) return;
    this.array.lengthen(length);
    const { values } = this.array;
    for (let i = this.#copied; i < length; i++) values[i] = this.#original[i]!;
    this.#copied = length;
  }
}

const pageBytes = 2 ** 16;

/** A cache line: blocks begin and end with one. */
const lineBytes = 64;

/** How many pages an arena has in the beginning: 1 MB. */
const fewestPages = 16;

/** How many bytes an arena grows at most beyond what is needed: 64 MB. */
const mostAhead = 2 ** 26;
