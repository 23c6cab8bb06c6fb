/** Lays out a global state as a vector of small fields, so that sets of states have small decision diagrams. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Cell } from "../semantics/cell.ts";
import type { Inbox, Network, SenderOf } from "../semantics/networks.ts";
import { networks } from "../semantics/networks.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { Interner } from "../util/interner.ts";

/** The messages in flight from one process to another, as a field of a vector. */
export interface Channel {
  readonly to: number;
  readonly from: number;
  readonly contents: Interner<Inbox>;
}

/** The number of an empty channel. */
export const emptyChannel = 0;

/**
 * The layout of a state as a vector: for each process its *core*, which is its cell without its
 * inbox, and for each channel the messages in flight.
 *
 * @remarks
 * A process changes another one only by putting a message into one channel. So sets of states are
 * close to products of sets of fields, and their diagrams are small. With whole cells as fields,
 * the raft-election reference model has 7,074 values of fields. With cores and channels it has 250.
 *
 * **Order of fields.** Each process is followed by all channels between it and the processes before
 * it, in both directions. If all channels to a process were next to it instead, the diagram of all
 * states would have five times the nodes, and the search would take three times as long.
 *
 * The core of a process comes after the channels between it and the first process. This takes a
 * tenth less time than a core after all of its channels. With four or more processes it also takes
 * less time than a core before them. The channels from a process to itself come first: they are
 * nearly always empty, which saves a level of nodes for each.
 *
 * A core has the number of the cell with this core and an empty inbox.
 */
export class VectorLayout<V extends Vocabulary> {
  /** By position: the field of its core. */
  readonly coreOf: readonly number[];
  /** By field: the position whose core it is, or -1. */
  readonly positionOf: readonly number[];
  /** By field: its channel, or null. */
  readonly channels: readonly (Channel | null)[];
  readonly network: Network;
  readonly senderOf: SenderOf;
  /** The most messages that one channel has held. */
  longestQueue = 0;

  readonly #space: StateSpace<V>;
  /** By receiver and sender. */
  readonly #channelOf: readonly (readonly number[])[];
  /** By field and value: the envelopes that may arrive next. Finding them reads the whole queue. */
  readonly #deliverable: (readonly number[])[][];

  /**
   * @param areCoresFirst - whether each core comes before all channels of its process, as `Closure` needs it. The
   * channels from a process to itself come last then
   */
  constructor(space: StateSpace<V>, areCoresFirst = false) {
    this.#space = space;
    this.network = networks[space.scenario.network];
    this.senderOf = (envelope) => space.protocol.envelopes.value(envelope).from;
    const channels: (Channel | null)[] = [];
    const positionOf: number[] = [];
    const coreOf: number[] = [];
    const channelOf: number[][] = Array.from({ length: space.size }, () => []);
    const add = (to: number, from: number): void => {
      const contents = new Interner<Inbox>();
      contents.number("", () => []);
      channelOf[to]![from] = channels.length;
      channels.push({ to, from, contents });
      positionOf.push(-1);
    };
    const addCore = (position: number): void => {
      coreOf.push(channels.length);
      channels.push(null);
      positionOf.push(position);
    };
    for (let i = 0; i < space.size && !areCoresFirst; i++) add(i, i);
    for (let i = 0; i < space.size; i++) {
      if (areCoresFirst) addCore(i);
      for (let j = 0; j < i; j++) {
        add(i, j);
        add(j, i);
        if (j === 0 && !areCoresFirst) addCore(i);
      }
      if (i === 0 && !areCoresFirst) addCore(i);
    }
    for (let i = 0; i < space.size && areCoresFirst; i++) add(i, i);
    this.coreOf = coreOf;
    this.positionOf = positionOf;
    this.channels = channels;
    this.#channelOf = channelOf;
    this.#deliverable = channels.map(() => []);
  }

  /** The number of fields. */
  get length(): number {
    return this.channels.length;
  }

  /** The number of different values in all fields together. */
  get values(): number {
    const inChannels = this.channels.reduce((sum, channel) => sum + (channel?.contents.size ?? 0), 0);
    return inChannels + this.#space.cells.size;
  }

  /** The field of the channel from a sender to a receiver. */
  channelOf(to: number, from: number): number {
    return this.#channelOf[to]![from]!;
  }

  /** The core of a cell, which may have any inbox. */
  core(position: number, cell: Cell): number {
    return this.#space.cells.number(position, { ...cell, inbox: [] });
  }

  /** The number of the contents of a channel. */
  contents(field: number, inbox: Inbox): number {
    this.longestQueue = Math.max(this.longestQueue, inbox.length);
    return this.channels[field]!.contents.number(inbox.join(), () => inbox);
  }

  /** The envelopes that may arrive next if a channel has this value. */
  deliverable(field: number, value: number): readonly number[] {
    const known = this.#deliverable[field]!;
    return (known[value] ??= this.network.deliverable(this.channels[field]!.contents.value(value), this.senderOf));
  }

  /** The number of messages in flight if a field has this value. */
  inFlight(field: number, value: number): number {
    return this.channels[field]?.contents.value(value).length ?? 0;
  }

  /** The messages of an inbox that one process sent. */
  sentBy(sender: number, inbox: Inbox): Inbox {
    return inbox.filter((envelope) => this.senderOf(envelope) === sender);
  }

  /** Converts the cells of a state to a vector. */
  vectorOf(cells: ArrayLike<number>): Int32Array {
    const vector = new Int32Array(this.length);
    for (const [field, channel] of this.channels.entries()) {
      const position = channel?.to ?? this.positionOf[field]!;
      const cell = this.#space.cells.cell(position, cells[position]!);
      vector[field] =
        channel === null ? this.core(position, cell) : this.contents(field, this.sentBy(channel.from, cell.inbox));
    }
    return vector;
  }

  /** Converts a vector to the cells of a state. */
  cellsOf(vector: ArrayLike<number>): Int32Array {
    const { cells } = this.#space;
    return Int32Array.from(this.coreOf, (field, position) => {
      const inbox = this.#channelOf[position]!.flatMap((channel) => {
        return this.channels[channel]!.contents.value(vector[channel]!);
      });
      return cells.number(position, { ...cells.cell(position, vector[field]!), inbox });
    });
  }
}
