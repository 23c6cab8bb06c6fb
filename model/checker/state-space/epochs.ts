/** The epochs in cells, and cells with all epochs shifted: the basis of the reductions by epochs. */

import type { Epochs, Shift } from "../../../spec/epochs.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { ProtocolCache } from "../semantics/protocol-cache.ts";
import { canonical, frozen } from "../util/canonical-json.ts";
import { InputError, said, shown } from "../util/errors.ts";
import { PairMap } from "../util/int-maps.ts";
import type { Interner } from "../util/interner.ts";
import { CellImages } from "./cell-images.ts";
import type { Cells } from "./cells.ts";

/** The least and the greatest epoch in a value; infinity and minus infinity if it has none. */
export interface Range {
  readonly least: number;
  readonly greatest: number;
}

const none: Range = { least: Number.POSITIVE_INFINITY, greatest: Number.NEGATIVE_INFINITY };

/** The kinds of values that may have epochs. */
export type Part = "state" | "message" | "durable";

/** A value that may have epochs, by its number. */
export type NumberedValue = readonly [part: Part, value: number];

/**
 * Called with the epochs of each value, and with each shift of it, once each; values
 * are given by their numbers. `again` computes the same for another value.
 */
export interface EpochsListener {
  range(part: Part, number: number, range: Range, again: (other: number) => Range): void;
  shift(part: Part | "history", number: number, after: number, again: (other: number) => number): void;
}

/**
 * Finds the epochs in cells and shifts them, as the model declares them. Each
 * result is computed once.
 *
 * @remarks
 * A process that can never return has no state, and so no epochs: only processes
 * that can still act and messages in flight have epochs.
 */
export class Shifting<V extends Vocabulary> {
  /** By part: the value after a shift. */
  readonly #epochs: Readonly<Record<Part, (value: never, shift: Shift) => unknown>>;
  readonly #protocol: ProtocolCache<V>;
  readonly #cells: Cells<V>;
  readonly #ranges: Readonly<Record<Part, Range[]>> = { state: [], message: [], durable: [] };
  /** The value after a shift, by value and {@link keyOf} the shift. */
  readonly #values: Readonly<Record<Part, PairMap>> = {
    state: new PairMap(),
    message: new PairMap(),
    durable: new PairMap(),
  };
  /** By position, two numbers for each cell: the least epoch plus one, or 0 if it is not known yet; and the greatest. */
  readonly #extremes: Float64Array[];
  /** By core and by inbox, computed on first use. */
  readonly #rangesOfCores = new Map<number, Range>();
  readonly #rangesOfInboxes = new Map<number, Range>();
  /** The mappings are the {@link keyOf} of shifts. */
  readonly #images: CellImages<V>;
  /** By position: the cell after a shift, by cell and {@link keyOf} the shift. */
  readonly #shifted: readonly PairMap[];
  /** By part and value, computed on first use. */
  readonly #epochsInValue: Readonly<Record<Part, (readonly number[])[]>> = { state: [], message: [], durable: [] };

  constructor(model: Model<V>, epochs: Epochs<V>, protocol: ProtocolCache<V>, cells: Cells<V>) {
    const size = cells.tables.length;
    this.#epochs = {
      state: (value: V["State"], shift) => epochs.state(value, shift, size),
      message: (value: V["Message"], shift) => epochs.message(value, shift, size),
      durable: (value: V["Durable"], shift) =>
        epochs.durable === undefined ? value : epochs.durable(value, shift, size),
    };
    this.#protocol = protocol;
    this.#cells = cells;
    this.#extremes = cells.tables.map(() => new Float64Array(64));
    this.#images = this.images((key, part, value) => this.value(part, value, key % 2 === 0 ? -key / 2 : (key - 1) / 2));
    this.#shifted = cells.tables.map(() => new PairMap());
    this.name = model.protocol.name;
    this.period = periodOf(epochs, cells.tables.length);
  }

  /** The name of the protocol. */
  readonly name: string;
  /** Epochs are shifted by multiples of this number. */
  readonly period: number;
  /** Set by symmetry reduction before the first result: it checks that a renaming of processes leaves epochs alone. */
  listener: EpochsListener | null = null;

  /** The epochs in a message, by its number. */
  ofMessage(number: number): Range {
    return this.ofValue("message", number);
  }

  /** The difference between the greatest and the least epoch of a state; 0 if there are none. */
  spread(vector: ArrayLike<number>): number {
    let { least, greatest } = none;
    for (let i = 0; i < this.#extremes.length; i++) {
      const cell = vector[i]!;
      const extremes = this.#extremesWith(i, cell);
      if (extremes[2 * cell]! < least) least = extremes[2 * cell]!;
      if (extremes[2 * cell + 1]! > greatest) greatest = extremes[2 * cell + 1]!;
    }
    return Math.max(0, greatest - least + 1);
  }

  /** The least epoch of a state; 0 if there is none. */
  least(vector: ArrayLike<number>): number {
    let { least } = none;
    for (let i = 0; i < this.#extremes.length; i++) {
      const own = this.#extremesWith(i, vector[i]!)[2 * vector[i]!]!;
      if (own < least) least = own;
    }
    return least === none.least ? 0 : least - 1;
  }

  /** The least and greatest epochs of the cells at a position, with those of this cell. */
  #extremesWith(position: number, cell: number): Float64Array {
    const known = this.#extremes[position]!;
    return 2 * cell < known.length && known[2 * cell] !== 0 ? known : this.#note(position, cell);
  }

  #note(position: number, cell: number): Float64Array {
    const { coreOf, inboxOf } = this.#cells.tables[position]!;
    const inbox = inboxOf[cell]!;
    const core = coreOf[cell]!;
    let ofInbox = this.#rangesOfInboxes.get(inbox);
    if (ofInbox === undefined) this.#rangesOfInboxes.set(inbox, (ofInbox = this.#rangeOf(this.valuesInInbox(inbox))));
    let ofCore = this.#rangesOfCores.get(core);
    if (ofCore === undefined) this.#rangesOfCores.set(core, (ofCore = this.#rangeOf(this.valuesInCore(core))));
    if (2 * cell >= this.#extremes[position]!.length) {
      const longer = new Float64Array(4 * cell);
      longer.set(this.#extremes[position]!);
      this.#extremes[position] = longer;
    }
    const extremes = this.#extremes[position]!;
    extremes[2 * cell] = Math.min(ofInbox.least, ofCore.least) + 1;
    extremes[2 * cell + 1] = Math.max(ofInbox.greatest, ofCore.greatest);
    return extremes;
  }

  /** The cell with `by` added to all its epochs; `by` may be negative. */
  cell(position: number, number: number, by: number): number {
    if (by === 0) return number;
    const key = keyOf(by);
    const known = this.#shifted[position]!.get(number, key);
    return known >= 0 ? known : this.#shifted[position]!.add(number, key, this.#images.of(key, position, number));
  }

  /** The number of a value with each of its epochs replaced; the result is not stored. */
  replaced(part: Part, number: number, shift: Shift): number {
    const values = this.#interner(part);
    const text = this.text(part, values.value(number), shift);
    return values.number(text, () => frozen(text));
  }

  /** The epochs in a value, by its number, as often as they occur. */
  epochsOf(part: Part, number: number): readonly number[] {
    return (this.#epochsInValue[part][number] ??= this.epochsIn(part, this.#interner(part).value(number)));
  }

  /** The images of cells under numbered mappings of the values that may have epochs. */
  images(imageOf: (mapping: number, part: Part, value: number) => number): CellImages<V> {
    return new CellImages(this.#cells, {
      core: (mapping, core) => {
        const { status, local, overwritten } = core;
        const of = (part: Part, value: number): number => imageOf(mapping, part, value);
        return {
          ...core,
          local: status === "gone" ? local : of(status === "down" ? "durable" : "state", local),
          overwritten: overwritten < 0 ? overwritten : of("durable", overwritten),
        };
      },
      envelope: (mapping, envelope) => {
        const { from, message } = this.#protocol.envelopes.value(envelope);
        return this.#protocol.envelope(from, imageOf(mapping, "message", message));
      },
    });
  }

  /** The number of a value after `by` was added to all its epochs; `by` may be negative. */
  value(part: Part, number: number, by: number): number {
    if (by === 0) return number;
    const key = keyOf(by);
    const known = this.#values[part].get(number, key);
    if (known >= 0) return known;
    const after = this.replaced(part, number, shiftBy(by));
    this.#values[part].add(number, key, after);
    this.listener?.shift(part, number, after, (other) => this.value(part, other, by));
    return after;
  }

  /** The canonical text of a value with its epochs shifted. */
  text(part: Part, value: unknown, shift: Shift): string {
    return shiftedText(`epochs.${part}`, () => this.#epochs[part](value as never, shift), value);
  }

  #rangeOf(values: readonly NumberedValue[]): Range {
    return joined(values.map(([part, value]) => this.ofValue(part, value)));
  }

  /** The messages in an inbox. */
  valuesInInbox(number: number): readonly NumberedValue[] {
    const inbox = this.#cells.inboxes.at(number);
    return inbox.map((envelope) => ["message", this.#protocol.envelopes.value(envelope).message]);
  }

  /** The values in a core that may have epochs. */
  valuesInCore(core: number): readonly NumberedValue[] {
    const { status, local, overwritten } = this.#cells.cores.at(core);
    const found: NumberedValue[] = [];
    if (status !== "gone") found.push([status === "down" ? "durable" : "state", local]);
    if (overwritten >= 0) found.push(["durable", overwritten]);
    return found;
  }

  /** The epochs in a value, by its number. */
  ofValue(part: Part, number: number): Range {
    const known = this.#ranges[part][number];
    if (known !== undefined) return known;
    const found = joined(this.epochsOf(part, number).map((epoch) => ({ least: epoch, greatest: epoch })));
    this.#ranges[part][number] = found;
    this.listener?.range(part, number, found, (other) => this.ofValue(part, other));
    return found;
  }

  #interner(part: Part): Interner<unknown> {
    const { locals, messages, durables } = this.#protocol;
    return part === "state" ? locals : part === "message" ? messages : durables;
  }

  /** The epochs in a value, as often as they occur. */
  epochsIn(part: Part, value: unknown): readonly number[] {
    const found: number[] = [];
    const text = this.text(part, value, (epoch) => {
      found.push(epoch);
      return epoch;
    });
    const strange = found.find((epoch) => !Number.isInteger(epoch) || epoch < 0);
    if (strange !== undefined) throw wrong(`epochs.${part}`, `${shown(strange)} is not an epoch`, value);
    if (text !== canonical(value)) throw wrong(`epochs.${part}`, "a shift by 0 changes it", value);
    return found;
  }
}

/** The number by whose multiples the epochs of a cluster may be shifted. */
function periodOf<V extends Vocabulary>(epochs: Epochs<V>, size: number): number {
  const period = epochs.period?.(size) ?? 1;
  if (Number.isSafeInteger(period) && period >= 1) return period;
  throw new InputError(
    "epochs-period",
    `epochs.period gives ${shown(period)} for ${size} processes: give an integer of at least 1, by whose multiples epochs may be shifted`,
  );
}

/** The shift of all epochs by `by`. */
export function shiftBy(by: number): Shift {
  return (epoch) => epoch + by;
}

/** The key of a shift in tables: a number of at least 1. */
export function keyOf(by: number): number {
  return by < 0 ? -2 * by : 2 * by + 1;
}

/** The canonical text of a shifted value. */
export function shiftedText(what: string, shifted: () => unknown, value: unknown): string {
  try {
    return canonical(shifted());
  } catch (error) {
    throw wrong(what, `it threw ${said(error)}`, value);
  }
}

function joined(ranges: readonly Range[]): Range {
  return ranges.reduce(
    (all, { least, greatest }) => ({ least: Math.min(all.least, least), greatest: Math.max(all.greatest, greatest) }),
    none,
  );
}

function wrong(what: string, problem: string, value: unknown): InputError {
  return new InputError(
    "epochs-shift",
    `${what} is wrong: ${problem}\n    value   ${shown(value)}\n  Replace every epoch in the value, each an integer of at least 0, by shift(epoch), and change nothing else.`,
  );
}
