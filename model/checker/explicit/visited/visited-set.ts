import type { Arena } from "../../util/webassembly/arena.ts";
import { type Disk, DiskStore } from "./disk.ts";
import { divided } from "./division.ts";
import { partitionOf } from "./hash.ts";
import { mostStates } from "./hash-table.ts";
import {
  BufferMemory,
  type Buffers,
  roomFor,
  type StateMessage,
  type StateRouter,
  usualSizes,
  type VisitedSizes,
} from "./insert-buffers.ts";
import { Layout, type PackedStates } from "./packing.ts";
import { mostPrefixBits, mostReservedBits, Partition } from "./partition.ts";

/**
 * The visited set. It is exact: the packed states themselves are stored and compared, not their
 * hashes.
 *
 * @remarks
 * A large set is divided into partitions by hash. States are not looked up one by one. They wait in
 * a buffer in front of their partition until it is full. Then the whole buffer is merged at once.
 */
export class VisitedSet {
  #layout: Layout;
  /** By number, which is the first bits of the hash; null if the partition belongs to another worker. */
  #numbered: readonly (Partition | null)[];
  #partitions: readonly Partition[];
  #bits = 0;
  #buffers: Buffers;
  #memory = new BufferMemory(null);
  #router: StateRouter | null = null;
  #room = 0;
  readonly #fields: Int32Array;
  readonly #onNew: OnNew;
  readonly #sizes: VisitedSizes;
  readonly #mayCompile: boolean;
  readonly #disk: DiskStore | null;
  /** Whether states are being moved from the only partition to others, so that none of them is new. */
  #isDividing = false;
  #size = 0;
  /**
   * How many states all workers had together at the last call of {@link prepare}, and how many of
   * them were new since the call before.
   */
  #sizeBefore = 0;
  #foundBefore = 0;

  /**
   * @param fields - how many fields a state has
   * @param onNew - called for new states
   * @param sizes - {@link usualSizes} by default
   * @param mayCompile - whether code may be compiled
   * @param disk - stores the states that have no room in memory
   */
  constructor(fields: number, onNew: OnNew, sizes: VisitedSizes = usualSizes, mayCompile = true, disk?: Disk) {
    this.#sizes = sizes;
    this.#disk = disk === undefined ? null : new DiskStore(disk);
    this.#mayCompile = mayCompile;
    this.#fields = new Int32Array(fields);
    this.#layout = Layout.for(new Int32Array(fields).fill(1000), 0);
    this.#partitions = [this.#emptyPartition(0)];
    this.#numbered = this.#partitions;
    this.#buffers = this.#emptyBuffers();
    this.#onNew = onNew;
  }

  /** Moves the buffers to an arena, so that compiled code can write to them. */
  moveBuffers(arena: Arena): void {
    this.flush();
    this.#memory = new BufferMemory(arena);
    this.#buffers = this.#emptyBuffers();
  }

  /** The buffers in which states wait to be merged. */
  get buffers(): Buffers {
    return this.#buffers;
  }

  /** The partitions that belong to this worker. They are sometimes divided between two levels. */
  get partitions(): readonly Partition[] {
    return this.#partitions;
  }

  /** How many fields a state has. */
  get fields(): number {
    return this.#fields.length;
  }

  /** How many states are in the set, without those that wait in buffers. */
  get size(): number {
    return this.#size;
  }

  /** Puts a state into the buffer of its partition. */
  add(fields: Int32Array, sleepSet = 0): void {
    const { layout, ends } = this.#buffers;
    const { values: waiting } = this.#buffers.waiting;
    const { values: fill } = this.#buffers.fill;
    const partition = this.#bits === 0 ? 0 : partitionOf(layout.hashOf(fields), this.#bits);
    const to = fill[partition]!;
    if (!layout.pack(fields, waiting, to)) {
      const copy = fields.slice();
      this.widen(copy);
      this.add(copy, sleepSet);
      return;
    }
    waiting[to + layout.words] = sleepSet;
    fill[partition] = to + layout.words + 1;
    if (fill[partition] >= ends.values[partition]!) this.#merge(partition);
  }

  /**
   * Adds states that another worker has sent: see {@link StateRouter.send}.
   *
   * @remarks
   * They are merged directly from the array in which they arrive. When they were copied into the
   * buffers first, two workers needed 3 % more processor time.
   */
  receive({ states, layout, partition, bits }: StateMessage): void {
    const { words } = layout;
    const joined = this.#layout.joined(layout);
    if (joined !== this.#layout) this.#repack(joined);
    if (this.#layout.isLike(layout) && bits === this.#bits) {
      // The partition is copied to merge them, so its waiting states are merged, too.
      this.#mergeInto(this.#numbered[partition]!, [states, this.#taken(partition)]);
      return;
    }
    const state = new Int32Array(this.#fields.length);
    for (let at = 0; at < states.length; at += words + 1) {
      layout.unpack(states, at, partition >>> (bits - layout.prefixBits), state);
      this.add(state, states[at + words]!);
    }
  }

  /**
   * Begins to share the states with other workers: keeps those that belong to this worker, and
   * sends all others. It yields after each level of the states so far, and the caller must end that
   * level before it continues.
   */
  *share(router: StateRouter): Generator<void, void> {
    this.flush();
    this.#router = router;
    this.#sizeBefore = 0;
    this.#foundBefore = 0;
    yield* this.#moving(sharedBits);
  }

  /** Puts all states into 2^`bits` new partitions. It yields after each level, like {@link share}. */
  *#moving(bits: number): Generator<void, void> {
    const whole = this.#partitions;
    const from = this.#layout;
    const prefixBits = Math.min(bits, mostPrefixBits);
    const to = Layout.for(this.#layout.greatest(this.#partitions), prefixBits);
    const levels = whole[0]!.levels.length;
    this.#bits = bits;
    this.#size = 0;
    this.#layout = to;
    this.#setNumbered(
      Array.from({ length: 2 ** bits }, (_, p) =>
        this.#ownerOf(p) === (this.#router?.me ?? 0) ? this.#emptyPartition(p >>> (bits - prefixBits), 64) : null,
      ),
    );
    this.#buffers = this.#emptyBuffers();
    for (let level = 0; level < levels; level++) {
      for (const partition of whole) this.#addLevel(partition, from, level);
      yield;
    }
  }

  #addLevel({ levels, words, prefix, sleepSetsBefore }: Partition, layout: Layout, level: number): void {
    const state = new Int32Array(this.#fields.length);
    const start = level === 0 ? 0 : levels[level - 1]!;
    for (let i = start; i < levels[level]!; i++) {
      layout.unpack(words, i * layout.words, prefix, state);
      this.add(state, level === levels.length - 1 ? sleepSetsBefore[i - start] : 0);
    }
  }

  /** Merges or sends everything that waits. */
  flush(): void {
    for (const _ of this.flushing()) {
      // Nothing to do between two buffers.
    }
  }

  /**
   * Does the same as {@link flush}, but yields every few buffers, so that the caller can receive
   * states of other workers.
   */
  *flushing(): Generator<void, void> {
    // States for other workers are sent first. States that arrive in the meantime are then
    // merged together with those that wait here. If the states are repacked in the meantime, all
    // buffers are flushed by that.
    for (const isOurs of [false, true]) {
      for (let p = 0; p < this.#numbered.length; p++) {
        if ((this.#numbered[p] !== null) === isOurs) this.#merge(p);
        if ((p & 7) === 7) yield;
      }
    }
  }

  /** Merges or sends the states in full buffers. */
  mergeFull(): void {
    const { fill, ends } = this.#buffers;
    for (let p = 0; p < this.#numbered.length; p++) if (fill.values[p]! >= ends.values[p]!) this.#merge(p);
  }

  /** Ends a level: the states that were added since the last one are the next frontier. */
  endLevel(): void {
    this.flush();
    for (const partition of this.#partitions) partition.endLevel();
  }

  /**
   * Divides the partitions if the next level may make them too large. Call it between two levels.
   *
   * @param size - how many states there are, including those of other workers, so that all workers
   *   divide at the same time
   */
  prepare(size: number = this.#size): void {
    const found = size - this.#sizeBefore;
    // The growth of the last level predicts that of the next. So partitions are divided before they are too large.
    const expected = size + Math.min((found * found) / Math.max(this.#foundBefore, 1), 3 * size);
    this.#sizeBefore = size;
    this.#foundBefore = found;
    const { length } = this.#numbered;
    if (expected > this.#sizes.divided * length && this.#bits < mostBits) {
      // After a division the first part keeps the memory of the whole partition. With more
      // parts, more memory stays unused.
      const bits = Math.ceil(Math.log2(expected / (mostStates * length)));
      if (this.#bits > 0) this.#divide(Math.min(Math.max(bits, 1), mostBits - this.#bits));
      else {
        this.#isDividing = true;
        for (const _ of this.#moving(Math.min(Math.max(bits, firstBits), mostBits))) this.endLevel();
        this.#isDividing = false;
      }
      this.#buffers = this.#emptyBuffers();
    } else if (this.#roomNow > 1.5 * this.#room) this.#buffers = this.#emptyBuffers();
  }

  /** The states of a level. Each is written to the same array. */
  *ofLevel(level: number): Generator<Int32Array> {
    const state = new Int32Array(this.fields);
    for (const partition of this.#partitions) {
      const { levels, prefix } = partition;
      for (let i = level === 0 ? 0 : levels[level - 1]!; i < levels[level]!; i++) {
        this.#layout.unpack(partition.words, i * this.#layout.words, prefix, state);
        yield state;
      }
    }
  }

  /** How many states a level has; 0 if it is not complete. */
  sizeOfLevel(level: number): number {
    return this.#partitions.reduce((sum, { levels }) => {
      const start = level === 0 ? 0 : levels[level - 1]!;
      return sum + (levels[level] ?? start) - start;
    }, 0);
  }

  /** Changes to a layout with room for `fields`. */
  widen(fields: Int32Array): void {
    this.flush();
    // Early in a search, numbers soon double again, and each layout needs code of its own.
    const spareBits = this.#size < earlyStates ? 1 : 0;
    const addRoom = (value: number): number => Math.min(value * 2 ** spareBits, 2 ** 31 - 1);
    const most = this.#layout.greatest(this.#partitions).map((value, i) => addRoom(Math.max(value, fields[i]!)));
    this.#repack(Layout.for(most, this.#layout.prefixBits));
  }

  /** Changes to a wider layout: all states are packed again, in the same order. */
  #repack(to: Layout): void {
    this.flush();
    const from = this.#layout;
    this.#layout = to;
    for (const partition of this.#partitions) {
      partition.repack(from, to);
      this.#disk?.spillIfFull(partition, to.words);
    }
    this.#buffers = this.#emptyBuffers();
  }

  /**
   * Which worker owns a partition. The first bits of the hash decide, so that all parts of a
   * divided partition stay with their worker.
   */
  #ownerOf(partition: number): number {
    return this.#router === null ? 0 : (partition >>> (this.#bits - sharedBits)) % this.#router.workers;
  }

  #setNumbered(numbered: readonly (Partition | null)[]): void {
    this.#numbered = numbered;
    this.#partitions = numbered.filter((partition) => partition !== null);
  }

  /** How many states each buffer would have room for if the buffers were created now. */
  get #roomNow(): number {
    return roomFor(this.#sizes, (this.#router?.workers ?? 1) * this.#size, this.#numbered.length, this.#layout);
  }

  #emptyBuffers(): Buffers {
    this.#room = this.#roomNow;
    const isSent = this.#numbered.map((partition) => partition === null);
    return this.#memory.buffers(this.#layout, this.#bits, this.#room, this.#sizes.buffered, isSent);
  }

  #emptyPartition(prefix: number, room = 0): Partition {
    // A partition that may be moved to disk must free its memory then, and not keep it reserved.
    const isReserved = this.#disk === null && this.#bits <= mostReservedBits;
    return new Partition(this.#layout.words, prefix, this.#mayCompile, isReserved ? room : 0, this.#disk);
  }

  #merge(number: number): void {
    const states = this.#taken(number);
    if (states.length === 0) return;
    const partition = this.#numbered[number]!;
    if (partition !== null) this.#mergeInto(partition, [states]);
    else
      this.#router!.send(this.#ownerOf(number), { states, layout: this.#layout, partition: number, bits: this.#bits });
  }

  /** Empties a buffer, and returns its states. They stay there until others are added. */
  #taken(number: number): Int32Array {
    const { waiting, fill, length } = this.#buffers;
    const begin = number * length;
    const end = fill.values[number]!;
    fill.values[number] = begin;
    return waiting.values.subarray(begin, end);
  }

  #mergeInto(partition: Partition, states: readonly Int32Array[]): void {
    const known = partition.count;
    partition.merge(states, this.#layout.words);
    if (partition.count > known) {
      this.#size += partition.count - known;
      if (!this.#isDividing) this.#onNew(partition, this.#layout, known, partition.count);
    }
    this.#disk?.spillIfFull(partition, this.#layout.words);
  }

  /** Divides every partition by `bits` more bits of the hash. */
  #divide(bits: number): void {
    this.#bits += bits;
    const whole = [...this.#numbered];
    const parts = 2 ** bits;
    const division = {
      parts,
      bits: this.#bits,
      layout: this.#layout,
      mayCompile: this.#mayCompile,
      emptyPartition: (prefix: number, room: number) => this.#emptyPartition(prefix, room),
      disk: this.#disk,
    };
    const all: (Partition | null)[] = [];
    this.#partitions = [];
    this.#numbered = [];
    // Removed one by one, so that the memory of a partition can be freed before the next is divided.
    for (let next = whole.shift(); next !== undefined; next = whole.shift()) {
      all.push(...(next === null ? Array(parts).fill(null) : divided(next, division)));
      next?.discard();
    }
    this.#setNumbered(all);
  }
}

/** Called for new states: those from number `from` up to `to` of a partition. */
export type OnNew = (partition: PackedStates, layout: Layout, from: number, to: number) => void;

/** Up to so many states, a wider layout has a spare bit in each field: Raft under a partition takes 3 % less time. */
const earlyStates = 1 << 17;

/** The first division makes 2^6 partitions: every division takes time, and many small partitions cost little. */
const firstBits = 6;

/** With several workers there are 2^8 partitions from the beginning, which are distributed among them. */
const sharedBits = 8;

/** There are at most 2^16 partitions: enough for a few billion states. */
const mostBits = 16;
