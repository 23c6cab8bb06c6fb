import type { StateMessage } from "../visited/insert-buffers.ts";
import { Layout } from "../visited/packing.ts";
import type { VisitedSet } from "../visited/visited-set.ts";
import { readAt, ringHeader, ringWords, type SharedMemory, words } from "./shared-memory.ts";

/**
 * Sends states from the worker that found them to the worker that owns their partition.
 *
 * @remarks
 * Each ordered pair of workers has a ring buffer that one of them writes and the other reads, so
 * that no lock is needed: one counter says how much was written, another how much was read. A
 * message says how many integers its states take, to which of how many partitions they belong, and
 * in which layout they are packed. The receiver merges the states directly from the ring buffer.
 * Sending never waits: states that have no room are kept until {@link StateExchange.exchange} finds
 * room for them.
 */
export class StateExchange {
  readonly #me: number;
  readonly #memory: SharedMemory;
  readonly #words: Int32Array;
  readonly #control: Int32Array;
  /** By worker: the messages that are still to be written. */
  readonly #kept: StateMessage[][];
  /** How many integers the states of these messages take. */
  #keptWords = 0;
  readonly #layouts: (Layout | undefined)[];
  /** How many integers a message has before its states. */
  readonly #header: number;

  constructor(memory: SharedMemory, me: number) {
    this.#me = me;
    this.#memory = memory;
    this.#control = new Int32Array(memory.control);
    this.#words = new Int32Array(memory.mail);
    this.#kept = Array.from({ length: memory.members }, () => []);
    this.#layouts = Array.from({ length: memory.members });
    this.#header = 4 + memory.fields;
  }

  /** Sends states to a worker, in several messages if they are many. */
  send(to: number, { states, layout, partition, bits }: StateMessage): void {
    const stride = layout.words + 1;
    const most = Math.floor(mostInMessage / stride) * stride;
    for (let at = 0; at < states.length; at += most) {
      const message = { states: states.subarray(at, at + most), layout, partition, bits };
      const kept = this.#kept[to]!;
      if (kept.length === 0 && this.#write(to, message)) continue;
      kept.push({ ...message, states: message.states.slice() });
      this.#keptWords += message.states.length;
    }
  }

  /** Whether so many states are kept that other workers should receive some before this one finds more. */
  get isCongested(): boolean {
    return this.#keptWords > mostKept;
  }

  /**
   * Sends the messages that were kept, and adds the states that arrived to `visited`.
   *
   * @param catchUp - called before arrived states are read: learns the numbers that other workers
   *   have given
   * @returns whether everything is sent
   */
  exchange(visited: VisitedSet, catchUp: () => void): boolean {
    for (let from = 0; from < this.#memory.members; from++) {
      if (from !== this.#me) this.#receive(from, visited, catchUp);
    }
    let isEmpty = true;
    for (const [to, kept] of this.#kept.entries()) {
      let sent = 0;
      for (; sent < kept.length && this.#write(to, kept[sent]!); sent++) this.#keptWords -= kept[sent]!.states.length;
      kept.splice(0, sent);
      if (kept.length > 0) isEmpty = false;
    }
    return isEmpty;
  }

  /** The index of the ring buffer of a pair, which begins with its two counters. These wrap around beyond 2^31. */
  #ringOf(from: number, to: number): number {
    return (from * this.#memory.members + to) * (ringHeader + ringWords);
  }

  #write(to: number, { layout, partition, bits, states }: StateMessage): boolean {
    const exchange = this.#words;
    const ring = this.#ringOf(this.#me, to);
    const written = exchange[ring]!;
    const length = this.#header + states.length;
    const place = written & (ringWords - 1);
    const skipped = place + length > ringWords ? ringWords - place : 0;
    const taken = (written - Atomics.load(exchange, ring + readAt)) | 0;
    if (taken + skipped + length > ringWords) return false;
    if (skipped > 0) exchange[ring + ringHeader + place] = wrapAround;
    const at = ring + ringHeader + (skipped > 0 ? 0 : place);
    exchange[at] = states.length;
    exchange[at + 1] = bits;
    exchange[at + 2] = partition;
    exchange[at + 3] = layout.prefixBits;
    for (let i = 0; i < layout.fields; i++) exchange[at + 4 + i] = layout.widthOf(i);
    exchange.set(states, at + this.#header);
    Atomics.store(exchange, ring, (written + skipped + length) | 0);
    this.#wake(to);
    return true;
  }

  #receive(from: number, visited: VisitedSet, catchUp: () => void): void {
    const exchange = this.#words;
    const ring = this.#ringOf(from, this.#me);
    const written = Atomics.load(exchange, ring);
    let read = exchange[ring + readAt]!;
    if (read === written) return;
    catchUp();
    while (read !== written) {
      const place = read & (ringWords - 1);
      const at = ring + ringHeader + place;
      const length = exchange[at]!;
      if (length === wrapAround) {
        read = (read + ringWords - place) | 0;
        continue;
      }
      const begin = at + this.#header;
      visited.receive({
        states: exchange.subarray(begin, begin + length),
        layout: this.#layoutAt(from, at + 3),
        partition: exchange[at + 2]!,
        bits: exchange[at + 1]!,
      });
      read = (read + this.#header + length) | 0;
      Atomics.store(exchange, ring + readAt, read);
    }
    this.#wake(from);
  }

  /** The layout in which the states of a worker are packed. It is usually the same as before. */
  #layoutAt(from: number, at: number): Layout {
    const known = this.#layouts[from];
    if (known !== undefined && this.#isAt(known, at)) return known;
    const widths = this.#words.subarray(at + 1, at + 1 + this.#memory.fields);
    const layout = new Layout(Array.from(widths), this.#words[at]!);
    this.#layouts[from] = layout;
    return layout;
  }

  #isAt(layout: Layout, at: number): boolean {
    for (let i = 0; i < layout.fields; i++) if (this.#words[at + 1 + i] !== layout.widthOf(i)) return false;
    return this.#words[at] === layout.prefixBits;
  }

  /** Wakes a worker that waits. */
  #wake(worker: number): void {
    Atomics.add(this.#control, words.wakeUps + worker, 1);
    Atomics.notify(this.#control, words.wakeUps + worker);
  }
}

/**
 * Marks the place in a ring buffer after which there is no room for the next message before the
 * end: the message is at the beginning.
 */
const wrapAround = -1;

/** How many integers the states of a message take at most. More states are sent in several messages. */
const mostInMessage = ringWords / 16;
/**
 * How many integers are kept, or slightly more: 128 MB. Buffers fill evenly, so that most are full
 * at the same time. With 16 MB, two workers that found 60 million states in twenty seconds waited
 * 1.5 seconds for each other.
 */
const mostKept = 1 << 25;
