/**
 * The cores of cells as numbers. A step depends on the core and on the message that arrives, not on
 * the rest of the inbox. So it is computed once for all cells with this core.
 */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type Cell, statuses, withInbox } from "../semantics/cell.ts";
import type { Transitions } from "../semantics/transitions.ts";
import { Integers, IntTable } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";
import { NumberedLists } from "../util/numbered-lists.ts";

/** Stands for the envelope if none arrives: the steps are the time-outs. */
export const noEnvelope = -1;

/** The number of integers of a step before its sends. */
export const stepHeader = 6;

/**
 * Numbers cores, and keeps their steps. A core belongs to one position.
 *
 * @remarks
 * Raft with three processes has 11 cells for each core under a partition, and 756 on a slow network.
 */
export class Cores<V extends Vocabulary> {
  /**
   * Lists of steps. A list begins with its length. Each step has the core afterwards, the batch that the process sends
   * to itself or -1, `from`, `label` and `call` of its `Transition`, the number of sends, and for each send the
   * receiver's position and the batch.
   */
  readonly steps: Integers = new Integers();

  readonly #transitions: Transitions<V>;
  readonly #batches: NumberedLists;
  readonly #keys = new NumberedLists();
  /** By core. */
  readonly #values: Cell[] = [];
  readonly #afterTick = new IntTable();
  /** By core, and envelope plus one. */
  readonly #stepsFrom = new PairMap();

  constructor(transitions: Transitions<V>, batches: NumberedLists) {
    this.#transitions = transitions;
    this.#batches = batches;
  }

  /** The number of the core of a cell. */
  numberOf(position: number, cell: Cell): number {
    const { configuration, status, local, overwritten, timers } = cell;
    const key = [position, configuration, statuses.indexOf(status), local, overwritten];
    for (let i = 0; i < timers.length; i++) key.push(timers[i]![0], timers[i]![1]);
    const number = this.#keys.numberOf(key);
    if (number === this.#values.length) this.#values.push(withInbox(cell, []));
    return number;
  }

  /** A core as a cell with an empty inbox. */
  at(core: number): Cell {
    return this.#values[core]!;
  }

  /** The core after a tick passed. */
  afterTick(position: number, core: number): number {
    const known = this.#afterTick.get(core);
    return known >= 0 ? known : this.#afterTick.set(core, this.numberOf(position, ticked(this.at(core))));
  }

  /** The index in {@link steps} at which the steps of a process that is up begin, at the arrival of an envelope. */
  stepsFrom(position: number, core: number, envelope: number): number {
    const known = this.#stepsFrom.get(core, envelope + 1);
    return known >= 0 ? known : this.#addSteps(position, core, envelope);
  }

  #addSteps(position: number, core: number, envelope: number): number {
    const found = this.#transitions.stepsOfCore(this.at(core), position, envelope === noEnvelope ? null : envelope);
    const { steps } = this;
    const start = steps.length;
    steps.push(found.length);
    for (const { target, sends, from, label, call } of found) {
      steps.push(this.numberOf(position, target));
      steps.push(target.inbox.length === 0 ? -1 : this.#batches.numberOf(target.inbox));
      steps.push(from);
      steps.push(label);
      steps.push(call!);
      steps.push(sends.size);
      sends.forEach((envelopes, to) => {
        steps.push(to);
        steps.push(this.#batches.numberOf(envelopes));
      });
    }
    this.#stepsFrom.add(core, envelope + 1, start);
    return start;
  }
}

/** A cell after a tick passed. */
function ticked(cell: Cell): Cell {
  return { ...cell, timers: cell.timers.map(([timer, remainder]) => [timer, remainder - 1] as const) };
}
