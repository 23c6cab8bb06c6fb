/** The cells as numbers, with their transitions compiled to integers and all that the hot loop reads of them. */

import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Envelope as SeenEnvelope } from "../../../spec/world.ts";
import { type Cell, cellOf, keyOf, withInbox } from "../semantics/cell.ts";
import { forgotten } from "../semantics/faults.ts";
import { findMeasure } from "../semantics/measures.ts";
import { networks } from "../semantics/networks.ts";
import type { ProtocolCache } from "../semantics/protocol-cache.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Timing } from "../semantics/timings.ts";
import { kindCount, type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import { type EnabledAction, labels, sentBeforeCrash, type Transition, Transitions } from "../semantics/transitions.ts";
import { InputError, said, shown } from "../util/errors.ts";
import { IntTable } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";
import type { Register } from "../util/interner.ts";
import { Cores, noEnvelope, stepHeader } from "./cores.ts";
import { Inboxes } from "./inboxes.ts";
import type { Observations } from "./observations.ts";

/** Flag of a compiled transition: its target is beyond a bound. */
export const beyondBound: number = 1 << 16;

/** Flag of a compiled transition: it is another outcome of the same step as the one before it, with other durations of timers. */
export const otherOutcome: number = 1 << 17;

/** Mask of a compiled transition's flags: the position of the arriving message's sender plus one, or 0. */
export const senderMask: number = 0xffff;

/** The number of integers of a compiled transition before its sends. */
export const transitionHeader = 5;

/** Bits of `clock`: a timer of the process is at zero, a timer is armed, and the first bit of the senders. */
export const timerDue = 1;
export const timerArmed = 2;
export const sendersFrom = 2;

/** The number of the change between two observations of a process, as `ClaimEvaluator.changeOf` gives it. */
export type ChangeOf = (position: number, before: number, after: number, call: number, sent: number) => number;

/** The numbered cells of the process at one position; the arrays are indexed by cell. */
class CellTable {
  readonly coreOf: number[] = [];
  readonly inboxOf: number[] = [];
  readonly observation: number[] = [];
  /** 1 if the cell exceeds a bound. */
  readonly beyond: number[] = [];
  /** The number of messages in flight to the process. */
  readonly inFlight: number[] = [];
  /**
   * What decides whether time may pass, as bits: {@link timerDue}, {@link timerArmed}, and from
   * {@link sendersFrom} on the positions that have sent the messages in flight to the process.
   */
  readonly clock: number[] = [];
  /** By kind: the index in `Cells.code` at which the compiled transitions begin, or -1 if they are not compiled yet. */
  readonly transitions: readonly IntTable[] = Array.from({ length: kindCount }, () => new IntTable());
  readonly afterTick: IntTable = new IntTable();
  readonly forgotten: IntTable = new IntTable();
  /** By cell and batch: the cell after the batch. */
  readonly afterBatch: PairMap = new PairMap();
  /** By core and inbox: the cell. */
  readonly numbers: PairMap = new PairMap();
  /** Set if several workers share the numbers: see {@link Register.shareBy}. */
  enter: ((key: string) => void) | null = null;

  get size(): number {
    return this.coreOf.length;
  }
}

/**
 * The cells and their transitions: the transition relation of one process at a
 * time, computed once per distinct cell and stored as integers.
 */
export class Cells<V extends Vocabulary> {
  readonly tables: readonly CellTable[];
  readonly cores: Cores<V>;
  readonly inboxes: Inboxes<V>;
  /**
   * The compiled transitions. A list starts with its length. Each transition has the
   * target, the flags, the change, the label, the number of sends, and for each send
   * the receiver's position and the batch of envelopes.
   */
  code: Int32Array = new Int32Array(1 << 12);

  readonly #protocol: ProtocolCache<V>;
  readonly #observations: Observations<V>;
  readonly #bounds: readonly (readonly [name: string, measure: (state: V["State"]) => number, most: number])[];
  readonly #timing: Timing;
  readonly #keepsMessages: boolean;
  readonly #changeOf: ChangeOf;
  readonly #transitionsOf: Transitions<V>;
  /** By core: the first cell that has it. */
  readonly #firstWith = new IntTable();
  #end = 0;

  constructor(
    model: Model<V>,
    scenario: Scenario,
    protocol: ProtocolCache<V>,
    observations: Observations<V>,
    changeOf: ChangeOf,
    timing: Timing,
  ) {
    this.#protocol = protocol;
    this.#observations = observations;
    this.#timing = timing;
    this.#keepsMessages = networks[scenario.network].keeps;
    this.#changeOf = changeOf;
    this.#transitionsOf = new Transitions(scenario, protocol, timing);
    this.#bounds = Object.entries(scenario.bounds).flatMap(([name, most]) => {
      const measure = findMeasure(model, name);
      return measure === undefined ? [] : [[name, measure, most] as const];
    });
    this.inboxes = new Inboxes(protocol, this.#transitionsOf);
    this.cores = new Cores(this.#transitionsOf, this.inboxes.batches);
    this.tables = Array.from({ length: scenario.nodes }, () => new CellTable());
  }

  /** The number of distinct cells, all positions together. */
  get size(): number {
    return this.tables.reduce((sum, table) => sum + table.size, 0);
  }

  /** The numbered cells, by position. */
  get registers(): readonly Register[] {
    return this.tables.map((table, position) => {
      const partsOf = (cell: Cell): [core: number, inbox: number] => [
        this.cores.numberOf(position, cell),
        this.inboxes.numberOf(cell.inbox),
      ];
      return {
        keys: () => table.coreOf.map((_, number) => keyOf(this.cell(position, number))),
        has: (key) => table.numbers.get(...partsOf(cellOf(key))) >= 0,
        learn: (key) => this.#add(position, ...partsOf(cellOf(key))),
        shareBy: (enter) => {
          table.enter = enter;
        },
      };
    });
  }

  /** A cell as a value, which is made for each call. */
  cell(position: number, number: number): Cell {
    return withInbox(this.core(position, number), this.inboxes.at(this.tables[position]!.inboxOf[number]!));
  }

  /** A cell without its inbox. */
  core(position: number, number: number): Cell {
    return this.cores.at(this.tables[position]!.coreOf[number]!);
  }

  /** The cells of all processes before any has started: a list for each initial state of the configuration. */
  waiting(configuration: number): readonly (readonly number[])[] {
    const empty = { configuration, status: "waiting", overwritten: -1, timers: [], inbox: [] } as const;
    return this.#protocol
      .beginnings(configuration)
      .map((locals) => locals.map((local, position) => this.numberOf(position, { ...empty, local })));
  }

  /** The number of a cell whose inbox may not be in canonical order yet. */
  number(position: number, cell: Cell): number {
    return this.joined(position, this.cores.numberOf(position, cell), this.inboxes.holding(cell.inbox));
  }

  /** The index in {@link code} at which the compiled transitions of a kind begin. */
  compiled(kind: TransitionKind, position: number, number: number): number {
    const starts = this.tables[position]!.transitions[kind]!;
    const known = starts.get(number);
    return known >= 0 ? known : starts.set(number, this.#compile(kind, position, number));
  }

  /** The transitions of a kind, in the order in which they are compiled. */
  transitions(kind: TransitionKind, position: number, number: number): readonly Transition[] {
    return this.#transitionsOf.of(kind, this.cell(position, number), position);
  }

  /** The enabled actions of a kind. No transition is compiled, and no target gets a number. */
  enabledActions(kind: TransitionKind, position: number, number: number): readonly EnabledAction[] {
    return this.#transitionsOf.enabledActions(kind, this.cell(position, number), position);
  }

  /** The number of a cell whose inbox is in canonical order. */
  numberOf(position: number, cell: Cell): number {
    return this.joined(position, this.cores.numberOf(position, cell), this.inboxes.numberOf(cell.inbox));
  }

  /** The number of the cell with a core and an inbox. */
  joined(position: number, core: number, inbox: number): number {
    const { numbers, enter } = this.tables[position]!;
    const known = numbers.get(core, inbox);
    if (known >= 0) return known;
    if (enter === null) return this.#add(position, core, inbox);
    enter(keyOf(withInbox(this.cores.at(core), this.inboxes.at(inbox))));
    return numbers.get(core, inbox);
  }

  /** The cell after some envelopes were sent to it. {@link Cells.afterBatch} stores this in tables. */
  afterSends(position: number, number: number, envelopes: readonly number[]): number {
    const { coreOf, inboxOf } = this.tables[position]!;
    const inbox = this.#transitionsOf.sent(this.inboxes.at(inboxOf[number]!), envelopes);
    return this.joined(position, coreOf[number]!, this.inboxes.numberOf(inbox));
  }

  /** The name of the first bound of the scenario that a cell exceeds; undefined if it exceeds none. */
  exceeded(cell: Cell): string | undefined {
    if (cell.status !== "up" && cell.status !== "waiting") return undefined;
    const state = this.#protocol.locals.value(cell.local);
    return this.#bounds.find(([name, measure, most]) => measured(name, measure, state) > most)?.[0];
  }

  /** The cell after a batch of envelopes was sent to it. */
  afterBatch(position: number, number: number, batch: number): number {
    const table = this.tables[position]!;
    const known = table.afterBatch.get(number, batch);
    return known >= 0 ? known : table.afterBatch.add(number, batch, this.withBatch(position, number, batch));
  }

  /** The same for a caller that stores the result itself. */
  withBatch(position: number, number: number, batch: number): number {
    const { coreOf, inboxOf } = this.tables[position]!;
    return this.joined(position, coreOf[number]!, this.inboxes.afterBatch(inboxOf[number]!, batch));
  }

  /** The cell after a tick passed. */
  afterTick(position: number, number: number): number {
    const table = this.tables[position]!;
    const known = table.afterTick.get(number);
    if (known >= 0) return known;
    const core = this.cores.afterTick(position, table.coreOf[number]!);
    return table.afterTick.set(number, this.joined(position, core, table.inboxOf[number]!));
  }

  /** The cell after the last budget for returns was spent: no crashed process can return any more. */
  afterForgetting(position: number, number: number): number {
    const table = this.tables[position]!;
    const known = table.forgotten.get(number);
    if (known >= 0) return known;
    return table.forgotten.set(number, this.numberOf(position, forgotten(this.cell(position, number))));
  }

  /** The messages in flight to a process, as claims see them. */
  inbox(position: number, number: number): readonly SeenEnvelope<V>[] {
    const { configuration, inbox } = this.cell(position, number);
    const to = this.#protocol.process(configuration, position);
    return inbox.map((envelope) => {
      const { from, message } = this.#protocol.envelopes.value(envelope);
      return { from: this.#protocol.process(configuration, from), to, message: this.#protocol.messages.value(message) };
    });
  }

  #compile(kind: TransitionKind, position: number, number: number): number {
    if (this.core(position, number).status === "up") {
      if (kind === transitionKinds.free) return this.#compose(position, number);
      if (kind === transitionKinds.cutOff && !this.#keepsMessages) return this.#composeCutOff(position, number);
    }
    const transitions = this.transitions(kind, position, number);
    const start = this.#end;
    this.#emit(transitions.length);
    for (let i = 0; i < transitions.length; i++) {
      const { target, sends, from, label, action, call } = transitions[i]!;
      const isOtherOutcome = i > 0 && transitions[i - 1]!.action === action;
      const sent = sentBeforeCrash(transitions[i]!);
      this.#emitHead(position, number, this.numberOf(position, target), from, label, isOtherOutcome, call, sent);
      this.#emit(sends.size);
      for (const [to, envelopes] of sends) {
        this.#emit(to);
        this.#emit(this.inboxes.batches.numberOf(envelopes));
      }
    }
    return start;
  }

  /** Compiles the free transitions of a process that is up from the steps of its core, in the order of `Transitions`. */
  #compose(position: number, number: number): number {
    const { arrivals } = this.inboxes;
    const inbox = this.tables[position]!.inboxOf[number]!;
    const from = this.inboxes.arrivalsFrom(inbox);
    const start = this.#end;
    this.#emit(0);
    let count = 0;
    for (let left = arrivals.at(from), at = from + 1; left > 0; left--, at += 2) {
      count += this.#emitSteps(position, number, arrivals.at(at), arrivals.at(at + 1));
    }
    count += this.#emitSteps(position, number, noEnvelope, inbox);
    this.code[start] = count;
    return start;
  }

  /** The same for the messages that a cut link drops. */
  #composeCutOff(position: number, number: number): number {
    const { arrivals } = this.inboxes;
    const { coreOf, inboxOf } = this.tables[position]!;
    const first = this.inboxes.arrivalsFrom(inboxOf[number]!);
    const start = this.#end;
    this.#emit(arrivals.at(first));
    for (let left = arrivals.at(first), at = first + 1; left > 0; left--, at += 2) {
      const envelope = arrivals.at(at);
      const after = this.joined(position, coreOf[number]!, arrivals.at(at + 1));
      this.#emitHead(
        position,
        number,
        after,
        this.#protocol.envelopes.value(envelope).from,
        labels.drop(envelope),
        false,
      );
      this.#emit(0);
    }
    return start;
  }

  /** Compiles the steps at the arrival of an envelope, which leaves `rest` in the inbox. Returns how many there are. */
  #emitSteps(position: number, number: number, envelope: number, rest: number): number {
    const { steps } = this.cores;
    const start = this.cores.stepsFrom(position, this.tables[position]!.coreOf[number]!, envelope);
    let lastLabel = -1;
    for (let left = steps.at(start), at = start + 1; left > 0; left--) {
      const toSelf = steps.at(at + 1);
      const label = steps.at(at + 3);
      const after = this.joined(position, steps.at(at), toSelf < 0 ? rest : this.inboxes.afterBatch(rest, toSelf));
      // The outcomes of one step share its label, and no other step of the cell has it.
      this.#emitHead(position, number, after, steps.at(at + 2), label, label === lastLabel, steps.at(at + 4));
      lastLabel = label;
      const end = at + stepHeader + 2 * steps.at(at + 5);
      for (at += 5; at < end; at++) this.#emit(steps.at(at));
    }
    return steps.at(start);
  }

  #emitHead(
    position: number,
    before: number,
    after: number,
    from: number,
    label: number,
    isOtherOutcome: boolean,
    call = -1,
    sent = -1,
  ): void {
    const { beyond, observation } = this.tables[position]!;
    this.#emit(after);
    this.#emit((from + 1) | (beyond[after] === 1 ? beyondBound : 0) | (isOtherOutcome ? otherOutcome : 0));
    this.#emit(this.#changeOf(position, observation[before]!, observation[after]!, call, sent));
    this.#emit(label);
  }

  #emit(integer: number): void {
    if (this.#end === this.code.length) {
      const longer = new Int32Array(this.code.length * 2);
      longer.set(this.code);
      this.code = longer;
    }
    this.code[this.#end++] = integer;
  }

  /** Gives a new cell the next number. What depends on the core alone is copied from the first cell with this core. */
  #add(position: number, core: number, inbox: number): number {
    const table = this.tables[position]!;
    const number = table.size;
    const first = this.#firstWith.get(core);
    const value = this.cores.at(core);
    const observation = first < 0 ? this.#observations.of(value, position) : table.observation[first]!;
    const isBeyond = first < 0 ? this.exceeded(value) !== undefined : table.beyond[first] === 1;
    const timers = first < 0 ? this.#timerBits(value) : table.clock[first]! & (timerDue | timerArmed);
    if (first < 0) this.#firstWith.set(core, number);
    table.coreOf.push(core);
    table.inboxOf.push(inbox);
    table.observation.push(observation);
    table.beyond.push(isBeyond ? 1 : 0);
    table.inFlight.push(this.inboxes.lengthOf(inbox));
    table.clock.push(timers | (this.inboxes.sendersOf(inbox) << sendersFrom));
    return table.numbers.add(core, inbox, number);
  }

  #timerBits({ timers }: Cell): number {
    const isDue = timers.some(([, remainder]) => this.#timing.due(remainder));
    return (isDue ? timerDue : 0) | (timers.length > 0 ? timerArmed : 0);
  }
}

/** The value of a bounded measure in a state. It must be a number: a state could never exceed the bound otherwise. */
function measured<S>(name: string, measure: (state: S) => number, state: S): number {
  let value: unknown;
  try {
    value = measure(state);
  } catch (error) {
    throw new InputError(
      "bound-throws",
      `the bound ${shown(name)} threw ${said(error)}\n  in the state ${shown(state)}\n  Make it answer a number for every local state.`,
    );
  }
  if (typeof value === "number" && !Number.isNaN(value)) return value;
  throw new InputError(
    "bound-answer",
    `the bound ${shown(name)} answered ${shown(value)}\n  in the state ${shown(state)}\n  Make it answer a number for every local state.`,
  );
}
