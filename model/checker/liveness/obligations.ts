/**
 * Defines what fairness requires of a run: each transition is an event, and an obligation is a set
 * of events, and one of them must occur.
 */
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { GlobalTransition, TransitionId } from "../semantics/transition-kinds.ts";
import { globalTransitions, type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import { stepOf } from "../semantics/transitions.ts";
import { otherOutcome, transitionHeader } from "../state-space/cells.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { IntTable } from "../util/int-arrays.ts";

/**
 * A transition as fairness sees it. All faults and requests are one event, because no run is obliged
 * to have any, but for restarts, which can be required.
 */
export interface Event {
  readonly type: "arrival" | "timeout" | "start" | "tick" | "heal" | "fault";
  /**
   * The same for the same thing wherever it can happen: which message to which process, which timer
   * of which process.
   */
  readonly key: string;
  /** The position of the process whose step it is, or -1 if it belongs to none. */
  readonly process: number;
  /**
   * For an arrival under relative epochs: whether the message has epochs, so that its key is valid
   * until they are lowered.
   */
  readonly hasEpochs: boolean;
  /** Whether the epochs are lowered in the state to which the transition leads. */
  readonly lowers: boolean;
}

/** The number of the event that represents all faults. */
export const faultEvent = 0;

/** The values of all events that are no arrivals of messages with epochs. */
const plain = { hasEpochs: false, lowers: false } as const;
const returnOf = "return/";
const faulty: Event = { type: "fault", key: "fault", process: -1, ...plain };

/** Whether an event is the restart of a process with its disk. */
export function isReturn({ key }: Pick<Event, "key">): boolean {
  return key.startsWith(returnOf);
}

/**
 * Numbers the events of transitions.
 *
 * @remarks
 * The code of a transition is twice the number of its event. It is one more if the transition is
 * another outcome of the same step as the transition before it, with another duration of a timer.
 * The outcomes of a step are adjacent.
 */
export class Events<V extends Vocabulary> {
  readonly all: Event[] = [faulty];

  readonly #space: StateSpace<V>;
  readonly #numbers = new Map<string, number>();
  /** By position: the events of transitions that need no budget, by label; and the event of a restart. */
  readonly #free: readonly IntTable[];
  readonly #restarts: number[] = [];
  /** The codes of ticks and of healing, once they have occurred. */
  readonly #globalCodes = new Map<GlobalTransition, number>();
  /** By code: the code if epochs are lowered. */
  readonly #loweringCodes = new IntTable();

  constructor(space: StateSpace<V>) {
    this.#space = space;
    this.#free = space.cells.tables.map(() => new IntTable());
  }

  /** The code of a transition from a state. */
  codeOf(state: Int32Array, { kind, position, index }: TransitionId): number {
    if (kind < 0) return this.codeOfGlobal(kind as GlobalTransition);
    const { cells } = this.#space;
    let at = cells.compiled(kind as TransitionKind, position, state[position]!) + 1;
    for (let i = 0; i < index; i++) at += transitionHeader + 2 * cells.code[at + 4]!;
    return this.codeOfLocal(kind as TransitionKind, position, cells.code[at + 3]!, cells.code[at + 1]!);
  }

  /** The code of a transition of the whole cluster. */
  codeOfGlobal(kind: GlobalTransition): number {
    if (kind === globalTransitions.tick) return this.#codeOfGlobal(kind, "tick");
    if (kind === globalTransitions.heal) return this.#codeOfGlobal(kind, "heal");
    // Cuts, late ticks, and ticks that one process misses or makes alone.
    return faultEvent * 2;
  }

  /** The code of a transition of one process, by the label and the flags with which it is compiled. */
  codeOfLocal(kind: TransitionKind, position: number, label: number, flags: number): number {
    let event = faultEvent;
    if (kind === transitionKinds.free || kind === transitionKinds.cutOff) {
      event = this.#free[position]!.get(label);
      if (event < 0) event = this.#free[position]!.set(label, this.#number(this.#eventOf(position, label)));
    } else if (kind === transitionKinds.restart) {
      event = this.#restarts[position] ??= this.#number({ ...faulty, key: `${returnOf}${position}` });
    }
    return event * 2 + ((flags & otherOutcome) === 0 ? 0 : 1);
  }

  /** The code of the same transition if it leads to a state whose epochs are lowered. */
  lowering(code: number): number {
    const known = this.#loweringCodes.get(code);
    if (known >= 0) return known;
    return this.#loweringCodes.set(code, this.#number({ ...this.all[code >> 1]!, lowers: true }) * 2 + (code & 1));
  }

  #codeOfGlobal(kind: GlobalTransition, type: "tick" | "heal"): number {
    let code = this.#globalCodes.get(kind);
    if (code === undefined) {
      code = this.#number({ type, key: type, process: -1, ...plain }) * 2;
      this.#globalCodes.set(kind, code);
    }
    return code;
  }

  /** The event of a transition that needs no budget. */
  #eventOf(position: number, label: number): Event {
    const step = stepOf(label);
    switch (step) {
      case "deliver":
      case "drop": {
        const process = step === "deliver" ? position : -1;
        return { type: "arrival", key: arrivalKey(position, label), process, ...this.#ofArrival(label) };
      }
      case "timeout":
        return { type: "timeout", key: `timeout/${position}/${label}`, process: position, ...plain };
      case "other":
        return { type: "start", key: `start/${position}`, process: position, ...plain };
    }
  }

  #ofArrival(label: number): Pick<Event, "hasEpochs" | "lowers"> {
    const { normalisation, epochs, protocol } = this.#space;
    if (normalisation === null || epochs === null) return plain;
    const { message } = protocol.envelopes.value(label >> 2);
    return { hasEpochs: epochs.ofMessage(message).least !== Number.POSITIVE_INFINITY, lowers: false };
  }

  #number(event: Event): number {
    if (event.type === "fault" && !event.lowers && event.key === faulty.key) return faultEvent;
    const key = `${event.key}/${event.process}${event.lowers ? "/lowers" : ""}`;
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.all.length);
    return this.all.push(event) - 1;
  }
}

/**
 * The key of an arrival. It is the same whether the message is received or dropped: their labels
 * differ, the envelope does not.
 */
function arrivalKey(position: number, label: number): string {
  return `arrival/${position}/${label >> 2}`;
}

/** The obligations in a graph, by number. Each one is a set of events, and one of them must occur. */
export interface Obligations {
  /**
   * By obligation: whether it is strong. A strong one must be met if it is enabled infinitely
   * often, a weak one only if it is enabled in every state from some moment on.
   */
  readonly isStrong: readonly boolean[];
  /** By event: the obligations that it meets. */
  readonly ofEvent: readonly (readonly number[])[];
  /**
   * By obligation: whether it is to deliver a message that has epochs.
   *
   * @remarks
   * If epochs are lowered again and again, no such message stays in flight: the least epoch of the
   * state would be no higher than that of the message. So a run that lowers epochs forever meets
   * these obligations, whatever names the message has before and after.
   */
  readonly hasEpochs: readonly boolean[];
  /** By event: whether it lowers epochs. */
  readonly lowers: readonly boolean[];
}

const classOf: Readonly<Record<Exclude<Event["type"], "fault">, keyof Omit<Fairness, "returns">>> = {
  arrival: "deliveries",
  timeout: "timers",
  start: "starts",
  tick: "time",
  heal: "healing",
};

/** The obligations that a fairness assumption creates for the events of a graph. */
export function obligationsOf(events: readonly Event[], fairness: Fairness): Obligations {
  const numbers = new Map<string, number>();
  const isStrong: boolean[] = [];
  const withEpochs: boolean[] = [];
  const obligationsFor = (key: string, obligation: string, hasEpochs = false): readonly number[] => {
    if (obligation === "none") return [];
    const known = numbers.get(key);
    if (known !== undefined) return [known];
    numbers.set(key, isStrong.length);
    withEpochs.push(hasEpochs);
    return [isStrong.push(obligation === "strong") - 1];
  };
  const ofEvent = events.map(({ type, key, process, hasEpochs }) => {
    if (isReturn({ key })) return obligationsFor(key, fairness.returns ?? "none");
    if (type === "fault") return [];
    const own = obligationsFor(key, fairness[classOf[type]], hasEpochs);
    return process < 0 ? own : [...own, ...obligationsFor(`process/${process}`, fairness.processes)];
  });
  return { isStrong, ofEvent, hasEpochs: withEpochs, lowers: events.map(({ lowers }) => lowers) };
}
