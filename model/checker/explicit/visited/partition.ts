import { grown, reserved } from "../../util/int-arrays.ts";
import type { DiskStore, Spillable } from "./disk.ts";
import { HashTable } from "./hash-table.ts";
import type { Layout } from "./packing.ts";
import { repack, theWorkplace, type Workplace } from "./workplace.ts";

/**
 * One partition of the visited set: its packed states in the order of their discovery.
 *
 * @remarks
 * Many waiting states are merged in one pass over the partition: see `workplace.ts`. This needs no hash table. One is built
 * only if few states come at a time, as in a small or a deep search, or if no code may be compiled.
 */
export class Partition implements Spillable {
  /** How many states the partition has. */
  count = 0;
  /** How many states the partition had at the end of each level. */
  levels: number[] = [];
  /** The sleep set of each state of the level that is being discovered: see `expansion/sleep-sets.ts`. */
  sleepSets: Int32Array;
  /** The sleep set of each state of the level that is being expanded. */
  sleepSetsBefore: Int32Array;
  /** The first bits of the hashes of all its states: see `Layout`. */
  readonly prefix: number;
  /** Whether its arrays grow in place, in memory that was reserved for the size that a partition usually reaches. */
  readonly isReserved: boolean;
  readonly #mayCompile: boolean;
  readonly #table: HashTable;
  /** What passes for few states have cost since many states came, as a number of states that were read. */
  #wasted = 0;
  readonly #disk: DiskStore | null;
  /** The packed states; null if they are on disk. */
  #words: Int32Array | null;
  /** The blocks on disk that hold the first {@link #written} words. */
  #blocks: number[] = [];
  #written = 0;

  /**
   * @param stride - how many words a packed state has
   * @param prefix - the first bits of the hashes of all its states
   * @param room - for how many states there is room at once; if it is more than 0, memory is
   *   reserved for as many as the partition usually has before it is divided
   * @param disk - where its states may be stored, if there is a disk
   */
  constructor(stride: number, prefix: number, mayCompile: boolean, room = 0, disk: DiskStore | null = null) {
    this.prefix = prefix;
    this.#disk = disk;
    this.#mayCompile = mayCompile;
    this.isReserved = room > 0;
    this.#words = this.#wordsOf(stride, room);
    this.#table = new HashTable(this.isReserved);
    this.sleepSets = room > 0 ? reserved("int32", 0, mostReserved) : new Int32Array(64);
    this.sleepSetsBefore = room > 0 ? reserved("int32", 0, mostReserved) : new Int32Array(64);
  }

  /** An array for `states` states of `stride` words, which can grow with the partition. */
  #wordsOf(stride: number, states: number): Int32Array {
    return this.isReserved
      ? reserved("int32", states * stride, mostReserved * stride)
      : new Int32Array(Math.max(64, states) * stride);
  }

  /** The packed states, one after the other; valid until more are merged. */
  get words(): Int32Array {
    return this.#words ?? this.#disk!.peek(this.#blocks, this.#written);
  }

  bytes(stride: number): number {
    return this.#words === null ? 0 : 4 * this.count * stride + this.#table.bytes;
  }

  spill(stride: number): boolean {
    const words = this.words.subarray(0, this.count * stride);
    if (this.#disk === null || !this.#disk.write(this.#blocks, words, this.#written)) return false;
    this.#written = words.length;
    this.#words = null;
    this.#table.clear();
    return true;
  }

  /** Frees its blocks on disk. The partition is not used any more. */
  discard(): void {
    this.#disk?.remove(this, this.#blocks);
    this.#blocks = [];
  }

  /** Packs all states in another layout, in the same order. */
  repack(from: Layout, to: Layout): void {
    const { words: narrow, count, prefix } = this;
    // In the same memory if possible: the memory of an array is not freed before the next garbage collection.
    const words = this.isReserved && to.words === from.words ? narrow : this.#wordsOf(to.words, count);
    repack(narrow.subarray(0, count * from.words), words, { from, to, prefix }, this.#mayCompile);
    this.#table.clear();
    this.#words = words;
    this.#written = 0;
  }

  /** The number of the first state of the level that is being discovered. */
  get newFrom(): number {
    return this.levels.at(-1) ?? 0;
  }

  /**
   * Adds those of the waiting states that are new. Each state is followed by its sleep set. If
   * a state was already discovered in this level, its sleep set becomes the intersection of both.
   */
  merge(waiting: readonly Int32Array[], stride: number): void {
    const arriving = waiting.reduce((sum, { length }) => sum + length, 0) / (stride + 1);
    const workplace = this.#workplaceFor(arriving);
    if (workplace !== null) workplace.merge(this, stride, waiting);
    else for (const states of waiting) this.#mergeOneByOne(states, stride);
  }

  /**
   * The workplace, if so many states are to be merged there.
   *
   * @remarks
   * A few states are merged there, too, until this has cost as much as it would to complete the hash table. So the
   * last levels of a large search need no tables, and a long row of small levels does not read all states for each.
   */
  #workplaceFor(arriving: number): Workplace | null {
    if (!this.#mayCompile) return null;
    const cost = this.count + costOfPass;
    this.#wasted = arriving * costOfLookUp >= cost ? 0 : this.#wasted + cost;
    const isOnDisk = this.#words === null;
    return isOnDisk || this.#wasted <= (this.count - this.#table.size) * costOfLookUp ? theWorkplace() : null;
  }

  #mergeOneByOne(waiting: Int32Array, stride: number): void {
    const { newFrom } = this;
    this.makeRoom(this.count + waiting.length / (stride + 1), stride);
    const { words, sleepSets } = this;
    for (let at = 0; at < waiting.length; at += stride + 1) {
      this.#table.catchUp(words, this.count, stride);
      const number = this.#table.numberOf(words, waiting, at, stride);
      if (number === this.count) {
        for (let w = 0; w < stride; w++) words[number * stride + w] = waiting[at + w]!;
        sleepSets[this.count++ - newFrom] = waiting[at + stride]!;
      } else if (number >= newFrom) sleepSets[number - newFrom]! &= waiting[at + stride]!;
    }
  }

  /** Ensures that there is room for `count` states. */
  makeRoom(count: number, stride: number): void {
    this.#words = grown("int32", this.words, count * stride);
    this.sleepSets = grown("int32", this.sleepSets, count - this.newFrom);
  }

  /** Appends a state that is known to be new. */
  append(source: Int32Array, at: number, stride: number): void {
    const end = this.count++ * stride;
    let { words } = this;
    if (end + stride > words.length) words = this.#words = grown("int32", words, end + stride);
    for (let w = 0; w < stride; w++) words[end + w] = source[at + w]!;
  }

  /**
   * Stores the sleep set of the state that was appended last. The state belongs to the level that
   * is expanded next.
   */
  appendSleepSet(sleepSet: number): void {
    const number = this.count - 1 - this.newFrom;
    if (number === this.sleepSetsBefore.length) this.sleepSetsBefore = grown("int32", this.sleepSetsBefore, number + 1);
    this.sleepSetsBefore[number] = sleepSet;
  }

  /** Ends a level: states that are added later belong to the next one. */
  endLevel(): void {
    // The sleep sets of the previous level are not needed any more: their array is reused.
    const free = this.sleepSetsBefore;
    this.sleepSetsBefore = this.sleepSets;
    this.sleepSets = free;
    this.levels.push(this.count);
  }

  /**
   * Empties the partition before it is filled with some of its own states. They are read from its
   * arrays while {@link append} writes them there: this is safe, since they keep their order.
   */
  restart(): void {
    this.count = 0;
    this.levels = [];
    this.#table.clear();
  }
}

/** How many states a pass reads in the time of a look-up in the hash table, and in the time that it needs to begin. */
const costOfLookUp = 48;
const costOfPass = 4_000;

/** For how many states memory is reserved. Reserved memory is not taken before it is used. */
const mostReserved = 2 ** 16;

/** How many bits of a hash are in the prefix at most. */
export const mostPrefixBits: number = 8;

/**
 * Memory is reserved for up to 2^12 partitions. Each partition has up to four arrays, and each array has
 * a used and an unused part. Linux lets a process have at most 65,530 such memory areas.
 */
export const mostReservedBits: number = 12;
