/** Buffers in front of the partitions of the visited set: states wait there until many of them are merged at once. */
import { type Arena, ArenaArray } from "../../util/webassembly/arena.ts";
import type { Layout } from "./packing.ts";

/** Sends states to the worker that owns their partition, if several workers search in parallel. */
export interface StateRouter {
  /** The number of this worker, from 0. */
  readonly me: number;
  /** How many workers there are. */
  readonly workers: number;
  /** Sends states to a worker. Their array is overwritten after the call. */
  send(to: number, message: StateMessage): void;
}

/** States of one partition, on their way to another worker. */
export interface StateMessage {
  /** Packed states, each followed by its sleep set. */
  readonly states: Int32Array;
  readonly layout: Layout;
  /** The number of the partition, of 2^`bits`. */
  readonly partition: number;
  readonly bits: number;
}

/** An array that may be moved. So `values` is read again for each use. */
export interface MovableArray {
  readonly values: Int32Array;
  /** Where it begins in the memory of its arena, in bytes; 0 outside an arena. */
  readonly at: number;
}

/**
 * The buffers, in the form that compiled code writes to. If the layout or the number of partitions
 * changes, a new object replaces this one.
 */
export interface Buffers {
  readonly layout: Layout;
  /** How many of the first bits of a hash are the number of the partition. */
  readonly partitionBits: number;
  /**
   * Packed states, each followed by its sleep set. Each partition has a section of the
   * same length, including partitions of other workers.
   */
  readonly waiting: MovableArray;
  /** How many integers each section has. */
  readonly length: number;
  /** By partition: the index at which the next state is written. */
  readonly fill: MovableArray;
  /** By partition: the index at which the section counts as full. {@link slack} more states have room behind it. */
  readonly ends: MovableArray;
}

/**
 * How many more states fit into a buffer that is full. One state may have that many successors, so
 * that compiled code checks the buffers once for each state, and not for each successor.
 */
export const slack = 256;

/**
 * Buffers of other workers' partitions are sent when they reach this share of the size at which own
 * buffers are merged. All buffers fill at the same rate. So a partition mostly gets the received
 * states and the waiting ones together, and is copied only once: merging them separately took half
 * as long again.
 */
const sentEarlier = 0.9;

/** The memory of the buffers: in an arena if compiled code writes to them, and otherwise in arrays of their own. */
export class BufferMemory {
  readonly #arena: Arena | null;
  readonly #arrays: MovableArray[] = [];

  constructor(arena: Arena | null) {
    this.#arena = arena;
  }

  /**
   * Creates empty buffers with room for `room` states each, in place of those that were created before.
   * They may get room for up to `mostRoom` later. `isSent` says which partitions belong to other workers.
   */
  buffers(layout: Layout, partitionBits: number, room: number, mostRoom: number, isSent: readonly boolean[]): Buffers {
    const stride = layout.words + 1;
    // In an arena, memory takes no room before it is used. So buffers stay where they are when they get more room.
    const mostPossible = Math.floor(mostWaiting / (isSent.length * stride)) - slack;
    const section = (this.#arena === null ? room : Math.max(room, Math.min(mostRoom, mostPossible))) + slack;
    const length = section * stride;
    const [waiting, fill, ends] = [isSent.length * length, isSent.length, isSent.length].map((all, i) =>
      this.#array(i, all),
    );
    for (const [p, sent] of isSent.entries()) {
      fill!.values[p] = p * length;
      ends!.values[p] = p * length + (sent ? Math.ceil(room * sentEarlier) : room) * stride;
    }
    return { layout, partitionBits, length, waiting: waiting!, fill: fill!, ends: ends! };
  }

  /** Array number `i`, with room for `length` integers. */
  #array(i: number, length: number): MovableArray {
    const known = this.#arrays[i];
    if (known !== undefined && known.values.length >= length) return known;
    if (known instanceof ArenaArray) known.discard();
    this.#arrays[i] = this.#arena === null ? { values: new Int32Array(length), at: 0 } : this.#arena.array(length);
    return this.#arrays[i];
  }
}

/** How many integers the buffers have at most if they need not have more: 1 GB. */
const mostWaiting: number = 2 ** 28;

/** Sizes of the partitions and buffers of a visited set. */
export interface VisitedSizes {
  /**
   * The average number of states in a partition at which all partitions are divided. The waiting states of a
   * partition then stay in the second-level cache with their table while they are merged.
   */
  readonly divided: number;
  /** The most states that wait in front of one partition before they are merged. */
  readonly buffered: number;
  /**
   * The most states that wait in front of all partitions together, unless a quarter of all stored
   * states is more. Each partition has room for at least 256 waiting states. With fewer,
   * partitions are read too often: with half the default, the raft-election reference model took 7 %
   * longer and saved less than a byte for each state.
   */
  readonly waiting: number;
}

/** The default sizes. Tests use smaller ones. */
export const usualSizes: VisitedSizes = { divided: 40_000, buffered: 1 << 13, waiting: 1 << 19 };

/** How many states the buffer of a partition has room for, if there are so many `states` and `partitions`. */
export function roomFor(
  { buffered, waiting }: VisitedSizes,
  states: number,
  partitions: number,
  { words }: Layout,
): number {
  const together = Math.min(Math.max(waiting, states / 4), mostWaiting / (words + 1));
  return Math.min(buffered, Math.max(Math.min(256, buffered), Math.floor(together / partitions)));
}
