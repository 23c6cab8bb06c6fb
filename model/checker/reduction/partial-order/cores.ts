/**
 * What can happen to one process, whatever its inbox is: for the partial-order reduction.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Cell } from "../../semantics/cell.ts";
import { forgotten } from "../../semantics/faults.ts";
import { budgetNames, budgetOf } from "../../semantics/scenario.ts";
import { timings } from "../../semantics/timings.ts";
import type { Action } from "../../semantics/trace-types.ts";
import { transitionKinds } from "../../semantics/transition-kinds.ts";
import { type EnabledAction, type Transition, Transitions } from "../../semantics/transitions.ts";
import type { LimitWatch } from "../../state-space/limits.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { canonical } from "../../util/canonical-json.ts";
import { InputError } from "../../util/errors.ts";
import { Interner } from "../../util/interner.ts";

/** The need of a tick: a bit of its own, beside those of the budgets and that of a partition in force. */
export const tickBit: number = 2 << budgetNames.length;

/** The kinds of transitions of a process that spend a budget, with the bit of that budget. */
const costly = [
  [transitionKinds.request, 1 << budgetOf.requests],
  [transitionKinds.crash, 1 << budgetOf.crashes],
  [transitionKinds.crashForEver, 1 << budgetOf.crashes],
  [transitionKinds.restart, 1 << budgetOf.restarts],
  [transitionKinds.amnesia, 1 << budgetOf.amnesia],
] as const;

/** One possible outcome of something that happens to a core. */
export interface Outcome {
  /** The core afterwards. */
  readonly core: number;
  readonly isBeyond: boolean;
  readonly toSelf: readonly number[];
  /** The envelopes that are sent to others, by position of the receiver. */
  readonly toOthers: ReadonlyMap<number, readonly number[]>;
}

/** Something that can happen to a core. */
export interface Occurrence {
  /** The same event has the same name at every core. */
  readonly name: string;
  /** The label of its transitions, or -1 if none is known. */
  readonly label: number;
  /** The envelope that arrives, or -1. */
  readonly envelope: number;
  /** What must be left for it: bits of budgets, one of which is enough, or {@link tickBit}; 0 if it needs nothing. */
  readonly need: number;
  /**
   * All possible outcomes; `null` if the protocol gives no valid answer. The error is reported if
   * this happens in a reachable state.
   */
  readonly outcomes: readonly Outcome[] | null;
}

interface Core {
  readonly position: number;
  /** Its inbox is empty. */
  readonly cell: Cell;
  readonly observation: number;
}

/**
 * Computes and stores everything that can happen to a *core*: a cell without its inbox.
 *
 * @remarks
 * Events at a core are the arrival of an envelope and everything that needs no message. Together
 * they are all that a process can ever do. A core may be unreachable, and so may the arrival of an
 * envelope at it. So an error that the protocol throws here is no error of the protocol.
 */
export class Cores<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #transitions: Transitions<V>;
  readonly #limits: LimitWatch<V> | null;
  readonly #cores = new Interner<Core>();
  readonly #arrivals: Map<number, Occurrence>[] = [];
  readonly #others: (readonly Occurrence[] | undefined)[] = [];

  /** @param limits - checked while the protocol is called */
  constructor(space: StateSpace<V>, limits: LimitWatch<V> | null = null) {
    this.#space = space;
    this.#limits = limits;
    this.#transitions = new Transitions(space.scenario, space.protocol);
  }

  get size(): number {
    return this.#cores.size;
  }

  /** The number of a cell's core. */
  of(position: number, cell: Cell): number {
    const { configuration, status, local, timers } = cell;
    const key = `${position}/${configuration}/${status}/${local}/${timers.join(";")}`;
    return this.#cores.number(key, () => {
      const bare: Cell = { ...cell, inbox: [] };
      return { position, cell: bare, observation: this.#space.observations.of(bare, position) };
    });
  }

  core(number: number): Core {
    return this.#cores.value(number);
  }

  /** The position of the sender of an envelope. */
  senderOf(envelope: number): number {
    return this.#space.protocol.envelopes.value(envelope).from;
  }

  /** The arrival of an envelope at a core; undefined if it cannot arrive there. */
  arrival(number: number, envelope: number): Occurrence | undefined {
    this.#limits?.check();
    const { cell, position } = this.core(number);
    if (cell.status !== "up") return undefined;
    this.#arrivals[number] ??= new Map();
    const known = this.#arrivals[number].get(envelope);
    if (known !== undefined) return known;
    const [enabled] = this.#transitions.enabledActions(transitionKinds.free, { ...cell, inbox: [envelope] }, position);
    const { outcomes, label } = this.#outcomesOf(position, enabled!, envelope);
    const occurrence = { name: `arrival ${envelope}`, label, envelope, need: 0, outcomes };
    this.#arrivals[number].set(envelope, occurrence);
    return occurrence;
  }

  /** Everything that can happen to a core without a message. */
  others(number: number): readonly Occurrence[] {
    return (this.#others[number] ??= this.#findOthers(number));
  }

  #findOthers(number: number): readonly Occurrence[] {
    const { cell, position } = this.core(number);
    const found: Occurrence[] = [];
    const add = (enabledActions: readonly EnabledAction[], need: number): void => {
      for (const enabled of enabledActions) {
        const { outcomes, label, action } = this.#outcomesOf(position, enabled, -1);
        found.push({ name: action === null ? "" : canonical(action), label, envelope: -1, need, outcomes });
      }
    };
    const become = (name: string, after: Cell, need: number): void => {
      const outcome = this.#outcomeOf(position, after, -1, new Map());
      found.push({ name, label: -1, envelope: -1, need, outcomes: outcome === null ? null : [outcome] });
    };
    add(this.#transitions.enabledActions(transitionKinds.free, cell, position), 0);
    for (const [kind, need] of costly) add(this.#transitions.enabledActions(kind, cell, position), need);
    const returns = (1 << budgetOf.restarts) | (1 << budgetOf.amnesia);
    if (cell.status === "down") become("forgetting", forgotten(cell), returns);
    const timing = timings[this.#space.scenario.timing];
    if (timing.ticks && cell.timers.length > 0 && !cell.timers.some(([, remainder]) => timing.due(remainder))) {
      const timers = cell.timers.map(([timer, remainder]) => [timer, remainder - 1] as const);
      become("tick", { ...cell, timers }, tickBit);
    }
    return found;
  }

  #outcomesOf(
    position: number,
    enabled: EnabledAction,
    envelope: number,
  ): { readonly outcomes: readonly Outcome[] | null; readonly label: number; readonly action: Action | null } {
    let transitions: readonly Transition[];
    try {
      transitions = enabled.transitions();
    } catch (error) {
      if (isInputError(error)) return { outcomes: null, label: -1, action: null };
      throw error;
    }
    const outcomes = transitions.map(({ target, sends }) => this.#outcomeOf(position, target, envelope, sends));
    const isWhole = (all: readonly (Outcome | null)[]): all is readonly Outcome[] => !all.includes(null);
    const [{ label, action }] = transitions as [Transition];
    return { outcomes: isWhole(outcomes) ? outcomes : null, label, action };
  }

  #outcomeOf(
    position: number,
    target: Cell,
    envelope: number,
    toOthers: ReadonlyMap<number, readonly number[]>,
  ): Outcome | null {
    try {
      // If messages stay in flight, the one that arrived is still in the inbox, and was not sent by this step.
      const stays = this.#space.scenario.network === "duplicating";
      const toSelf = stays ? target.inbox.filter((other) => other !== envelope) : target.inbox;
      const isBeyond = this.#space.cells.exceeded(target) !== undefined;
      return { core: this.of(position, target), isBeyond, toSelf, toOthers };
    } catch (error) {
      if (isInputError(error)) return null;
      throw error;
    }
  }
}

/** Whether an error is the fault of a protocol, a bound or a claim, not of the explorer. */
export function isInputError(error: unknown): boolean {
  return error instanceof InputError;
}
