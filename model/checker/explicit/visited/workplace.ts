/**
 * Merges many waiting states into a partition of the visited set by compiled code, in one pass over the partition.
 *
 * @remarks
 * The waiting states get a hash table, not the stored ones. Each stored state is looked up in it, and the waiting states
 * that none of them finds are new: delayed duplicate detection. A bit for each hash
 * answers nearly all look-ups, without a branch that the processor cannot predict. States are still compared whole.
 *
 * All partitions are copied to the same memory, piece by piece, so that it stays in the cache. On the raft-election
 * reference model this is as fast as a hash table of the stored states was, and takes 3 bytes less for each state.
 */
import { type ArrayInMemory, compiled } from "../../util/webassembly/index.ts";
import { ifThereIsRoom, runtime } from "../../util/webassembly/runtime.ts";
import { hashFactors } from "./hash.ts";
import type { Layout } from "./packing.ts";

/** How many states are merged in one pass at most, and how many integers they may take. */
const mostWaiting = 2 ** 14;
const waitingLength = 2 ** 16;

/** How many words of stored states are read at once. */
const pieceLength = 2 ** 13;

/** The parts of the memory, in 32-bit integers. */
const waitingAt = 0;
const wordsAt = waitingAt + waitingLength;
const sleepSetsAt = wordsAt + pieceLength;
const tableAt = sleepSetsAt + mostWaiting;
const marksAt = tableAt + 2 * mostWaiting;
const candidatesAt = marksAt + mostWaiting;
const isKnownAt = candidatesAt + pieceLength / 2;
const pages = Math.ceil((isKnownAt + mostWaiting / 4) / 2 ** 14);

/**
 * The arrays of the compiled functions. For each waiting state, `table` has 4 to 8 entries and `marks` 32 to 64 bits. An
 * entry is the number of a waiting state plus one, or 0.
 */
const arrays: Readonly<Record<string, ArrayInMemory>> = {
  waiting: { kind: "int32", at: 4 * waitingAt },
  words: { kind: "int32", at: 4 * wordsAt },
  sleepSets: { kind: "int32", at: 4 * sleepSetsAt },
  table: { kind: "uint16", at: 4 * tableAt },
  marks: { kind: "int32", at: 4 * marksAt },
  candidates: { kind: "uint16", at: 4 * candidatesAt },
  isKnown: { kind: "uint8", at: 4 * isKnownAt },
};

/** A partition as it is read and written here. */
interface Contents {
  readonly words: Int32Array;
  readonly sleepSets: Int32Array;
  readonly newFrom: number;
  count: number;
  makeRoom(count: number, stride: number): void;
}

/** The memory in which states are merged, and the code for it. */
export class Workplace {
  readonly #memory = new runtime!.Memory({ initial: pages });
  readonly #integers = new Int32Array(this.#memory.buffer);
  /** By the number of words of a state. */
  readonly #code: Code[] = [];
  readonly #hashing = new WeakMap<Layout, (count: number) => void>();
  #repacking: (Omit<Repacking, "prefix"> & { run(length: number, prefix: number): number }) | null = null;

  /** See `Partition.merge`. */
  merge(partition: Contents, stride: number, waiting: readonly Int32Array[]): void {
    const most = Math.min(mostWaiting, Math.floor(waitingLength / (stride + 1))) * (stride + 1);
    let length = 0;
    for (const states of waiting) {
      for (let at = 0; at < states.length; at += most) {
        const part = states.subarray(at, at + most);
        if (length + part.length > most) {
          this.#pass(partition, stride, length / (stride + 1));
          length = 0;
        }
        this.#integers.set(part, waitingAt + length);
        length += part.length;
      }
    }
    if (length > 0) this.#pass(partition, stride, length / (stride + 1));
  }

  /** Merges the states that were copied here. */
  #pass(partition: Contents, stride: number, arriving: number): void {
    const integers = this.#integers;
    const { enter, find, collect } = (this.#code[stride] ??= this.#codeFor(stride));
    const { words, sleepSets, count, newFrom } = partition;
    const bits = Math.max(10, 32 - Math.clz32(arriving - 1));
    integers.fill(0, tableAt, tableAt + (2 << bits));
    integers.fill(0, marksAt, marksAt + (1 << bits));
    integers.fill(0, isKnownAt, isKnownAt + (1 << bits) / 4);
    const different = enter(arriving, bits);
    for (let from = 0, to = 0; from < count; from = to) {
      const hasSleepSets = from >= newFrom;
      to = Math.min(hasSleepSets ? count : newFrom, from + Math.floor(pieceLength / stride));
      integers.set(words.subarray(from * stride, to * stride), wordsAt);
      if (hasSleepSets) integers.set(sleepSets.subarray(from - newFrom, to - newFrom), sleepSetsAt);
      find(to - from, bits);
      if (hasSleepSets) sleepSets.set(integers.subarray(sleepSetsAt, sleepSetsAt + to - from), from - newFrom);
    }
    const added = collect(different);
    partition.makeRoom(count + added, stride);
    partition.words.set(integers.subarray(waitingAt, waitingAt + added * stride), count * stride);
    partition.sleepSets.set(integers.subarray(sleepSetsAt, sleepSetsAt + added), count - newFrom);
    partition.count += added;
  }

  /** See {@link hashesOf}. */
  hashes(words: Int32Array, layout: Layout): Int32Array {
    if (!this.#hashing.has(layout)) this.#hashing.set(layout, this.#compiled(hashingOf(layout)));
    const count = words.length / layout.words;
    this.#integers.set(words, wordsAt);
    this.#hashing.get(layout)!(count);
    return this.#integers.subarray(sleepSetsAt, sleepSetsAt + count);
  }

  /** See {@link repack}. */
  repack(source: Int32Array, target: Int32Array, { from, to, prefix }: Repacking): void {
    if (this.#repacking?.from !== from || this.#repacking.to !== to) {
      this.#repacking = { from, to, run: this.#compiled(repackingOf(from, to)) };
    }
    const most = Math.floor(pieceLength / Math.max(from.words, to.words));
    for (let first = 0; first * from.words < source.length; first += most) {
      const piece = source.subarray(first * from.words, (first + most) * from.words);
      this.#integers.set(piece, wordsAt);
      const length = this.#repacking.run(piece.length, prefix);
      target.set(this.#integers.subarray(waitingAt, waitingAt + length), first * to.words);
    }
  }

  #codeFor(stride: number): Code {
    const { enter, find, collect } = mergingOf(stride);
    return { enter: this.#compiled(enter), find: this.#compiled(find), collect: this.#compiled(collect) };
  }

  #compiled<F>(source: string): F {
    return compiled<F>(source, { memory: this.#memory, arrays });
  }
}

let workplace: Workplace | null | undefined;

/** The only workplace, which is created when it is needed; null if there is no memory for it. */
export function theWorkplace(): Workplace | null {
  if (workplace === undefined) workplace = ifThereIsRoom(() => new Workplace());
  return workplace;
}

/** How many words {@link hashesOf} takes at most. */
export const mostHashed: number = pieceLength;

/** The hashes of packed states, without their prefixes. The array is overwritten later. */
export function hashesOf(words: Int32Array, layout: Layout, mayCompile: boolean): Int32Array {
  const place = mayCompile ? theWorkplace() : null;
  if (place !== null) return place.hashes(words, layout);
  return Int32Array.from({ length: words.length / layout.words }, (_, i) => layout.hashAt(words, i * layout.words));
}

/** Two layouts, and the prefix of the partition whose states change from one to the other. */
interface Repacking {
  readonly from: Layout;
  readonly to: Layout;
  readonly prefix: number;
}

/** Writes the states of `source` to `target` in another layout. Both may begin at the same place if states keep their length. */
export function repack(source: Int32Array, target: Int32Array, repacking: Repacking, mayCompile: boolean): void {
  const { from, to, prefix } = repacking;
  const place = mayCompile ? theWorkplace() : null;
  if (place !== null) {
    place.repack(source, target, repacking);
    return;
  }
  const state = new Int32Array(from.fields);
  for (let i = 0; i * from.words < source.length; i++) {
    from.unpack(source, i * from.words, prefix, state);
    to.pack(state, target, i * to.words);
  }
}

/** The three steps of a pass. The table and the marks have room for 2^`bits` states. */
interface Code {
  /** Enters the waiting states into the empty table, and removes duplicates. Returns how many are left. */
  enter(count: number, bits: number): number;
  /** Finds the waiting states that are among the stored ones in `words`, and intersects their sleep sets. */
  find(count: number, bits: number): void;
  /** Moves the other waiting states together, and their sleep sets to `sleepSets`. Returns how many there are. */
  collect(count: number): number;
}

function mergingOf(stride: number): Readonly<Record<keyof Code, string>> {
  const factors = hashFactors(stride);
  const each = (code: (w: number) => string, separator: string): string =>
    factors.map((_, w) => code(w)).join(separator);
  const read = (array: string): string => `const ${each((w) => `w${w} = ${array}[at + ${w}]`, ", ")};`;
  const sizes = "const shift = 27 - bits, last = (4 << bits) - 1;";
  const mark = `const mark = (${each((w) => `Math.imul(w${w}, ${factors[w]})`, " + ")}) >>> shift;`;
  const isAt = (number: string): string =>
    `(${each((w) => `waiting[${number} * ${stride + 1} + ${w}] ^ w${w}`, " | ")}) === 0`;
  // No branch asks whether a state is a duplicate. Each is written behind those that are kept, and a free entry of the
  // table stands for that copy.
  const enter = `function enter(count, bits) {
${sizes}
let kept = 0;
for (let at = 0, end = count * ${stride + 1}; at < end; at += ${stride + 1}) {
  ${read("waiting")} ${mark}
  const sleepSet = waiting[at + ${stride}];
  ${each((w) => `waiting[kept * ${stride + 1} + ${w}] = w${w};`, " ")}
  waiting[kept * ${stride + 1} + ${stride}] = sleepSet;
  marks[mark >>> 5] |= 1 << mark;
  for (let slot = mark >>> 3; 1; slot = (slot + 1) & last) {
    const entry = table[slot], isFree = entry === 0, number = entry - 1 + (-isFree & kept + 1);
    if (${isAt("number")}) {
      waiting[number * ${stride + 1} + ${stride}] &= sleepSet;
      table[slot] = number + 1;
      kept += isFree;
      break;
    }
  }
}
return kept;
}`;
  const find = `function find(count, bits) {
${sizes}
let marked = 0;
for (let at = 0, end = count * ${stride}; at < end; at += ${stride}) {
  ${read("words")} ${mark}
  candidates[marked] = at;
  marked += marks[mark >>> 5] >>> mark & 1;
}
for (let i = 0; i < marked; i++) {
  const at = candidates[i];
  ${read("words")} ${mark}
  for (let slot = mark >>> 3; table[slot] !== 0; slot = (slot + 1) & last) {
    const number = table[slot] - 1;
    if (${isAt("number")}) {
      isKnown[number] = 1;
      sleepSets[at / ${stride}] &= waiting[number * ${stride + 1} + ${stride}];
      break;
    }
  }
}
}`;
  const collect = `function collect(count) {
let added = 0;
for (let i = 0, at = 0; i < count; i++, at += ${stride + 1}) {
  ${read("waiting")}
  sleepSets[added] = waiting[at + ${stride}];
  ${each((w) => `waiting[added * ${stride} + ${w}] = w${w};`, " ")}
  added += 1 - isKnown[i];
}
return added;
}`;
  return { enter, find, collect };
}

/** A function that writes the states in `words` to `waiting` in another layout, and returns their length there. */
function repackingOf(from: Layout, to: Layout): string {
  const names = from.widths.map((_, i) => `f${i}`);
  return `function repack(length, prefix) {
let put = 0;
for (let at = 0; at < length; at += ${from.words}, put += ${to.words}) {
  ${from.readingOf(names)}
  ${Array.from({ length: to.words }, (_, w) => `waiting[put + ${w}] = ${to.packingOf(w, names)};`).join(" ")}
}
return put;
}`;
}

/** A function that writes the hashes of the states in `words` to where sleep sets are otherwise. */
function hashingOf(layout: Layout): string {
  return `function hash(count) {
for (let i = 0, at = 0; i < count; i++, at += ${layout.words}) {
  ${layout.packedHashingOf()}
  sleepSets[i] = hash;
}
}`;
}
