/** The transitions of one process at a time, on cells: docs/reference/semantics.md in code. */

import type { Effect } from "../../../spec/effect.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type ArmedTimer, type Cell, withTimer } from "./cell.ts";
import { crashKinds, mayCrash } from "./crashing.ts";
import { crashed, crashedWithLostWrite, lost, overwrittenBy, prefixes, restarted } from "./faults.ts";
import type { Network, SenderOf } from "./networks.ts";
import { networks, Reach } from "./networks.ts";
import type { NumberedEvent, ProtocolCache, StepResult } from "./protocol-cache.ts";
import type { Scenario } from "./scenario.ts";
import type { Timing } from "./timings.ts";
import { timings } from "./timings.ts";
import type { Action, StepAction } from "./trace-types.ts";
import { kindsIn, type StepName, type TransitionKind, tornSteps, transitionKinds } from "./transition-kinds.ts";

/** The labels of transitions: an arrival has one for its envelope, a time-out one for its timer. */
export const labels: Readonly<Record<"deliver" | "drop" | "timeout", (of: number) => number> & { other: number }> = {
  deliver: (envelope: number): number => envelope * 4,
  drop: (envelope: number): number => envelope * 4 + 1,
  timeout: (timer: number): number => timer * 4 + 2,
  other: 3,
};

/** The envelope that a transition with this label takes from the inbox, or -1. */
export function consumedBy(label: number): number {
  return (label & 3) < 2 ? label >> 2 : -1;
}

/** What a label says of its transition. A free transition with the label `other` is a start. */
export function stepOf(label: number): "deliver" | "drop" | "timeout" | "other" {
  return (["deliver", "drop", "timeout", "other"] as const)[label & 3]!;
}

/** A transition of one process from one of its cells: its own step, or a fault that affects it. */
export interface Transition {
  readonly target: Cell;
  /** The envelopes that it sends to other processes, by the receiver's position, in the order of sending. */
  readonly sends: ReadonlyMap<number, readonly number[]>;
  /** The position of the sender of the message that arrives, or -1 if none does. */
  readonly from: number;
  /** A number for the action: the same number if the process takes the same action from another cell. */
  readonly label: number;
  readonly action: Action;
  readonly effects: readonly Effect[];
  /** The call of the reducer, as its index in the log of calls; absent for a crash between steps and for a drop. */
  readonly call?: number;
}

/** Turns a step of the reducer into transitions: the step is taken, or the process crashes in the middle of it. */
type Take = (
  cell: Cell,
  position: number,
  event: NumberedEvent,
  action: StepAction,
  label?: number,
  from?: number,
) => readonly Transition[];

/** An action that is possible in a cell. Its outcomes are computed only when `transitions` is called. */
export interface EnabledAction {
  /** The position of the sender of the message that arrives, or -1 if none does. */
  readonly from: number;
  /** A transition for each possible outcome; calls the reducer if this step is not known yet. */
  transitions(): readonly Transition[];
}

/**
 * The transition relation of one process at a time, on cells: its own steps, and
 * the faults that affect it. Other parts of the explorer store its results in
 * tables.
 */
export class Transitions<V extends Vocabulary> {
  readonly #protocol: ProtocolCache<V>;
  readonly #network: Network;
  readonly #timing: Timing;
  readonly #reach: Reach;
  readonly #senderOf: SenderOf;
  /** Whether writes can be lost, so that a cell must hold the durable value that was overwritten. */
  readonly #losesWrites: boolean;
  /** By configuration and position: whether the process may crash; `null` if all may. */
  readonly #crashing: readonly (readonly boolean[])[] | null;
  readonly #take: Take = (...step) => this.#steps(...step);

  constructor(scenario: Scenario, protocol: ProtocolCache<V>, timing: Timing = timings[scenario.timing]) {
    this.#protocol = protocol;
    this.#network = networks[scenario.network];
    this.#timing = timing;
    this.#reach = new Reach(scenario.links, protocol.configurations);
    this.#losesWrites = scenario.lostWrites > 0;
    this.#crashing = mayCrash(scenario, protocol.configurations);
    this.#senderOf = (envelope) => protocol.envelopes.value(envelope).from;
  }

  /** The transitions of a kind from a cell of the process at `position`, always in the same order. */
  of(kind: TransitionKind, cell: Cell, position: number): readonly Transition[] {
    return this.enabledActions(kind, cell, position).flatMap((enabled) => enabled.transitions());
  }

  /**
   * The enabled actions of a kind, in the order of {@link Transitions.of}. The reducer
   * is called only for crashes in the middle of a step.
   */
  enabledActions(kind: TransitionKind, cell: Cell, position: number): readonly EnabledAction[] {
    const isUp = cell.status === "up";
    if (this.#crashing !== null && crashKinds.has(kind) && !this.#crashing[cell.configuration]![position]!) return [];
    switch (kind) {
      case transitionKinds.free:
        return isUp || cell.status === "waiting"
          ? this.#stepsOf("free", cell, position, this.#take)
          : this.#drops(cell, position, "down");
      case transitionKinds.cutOff:
        return isUp ? this.#drops(cell, position, "cut") : [];
      case transitionKinds.lose:
        return this.#drops(cell, position, "lost");
      case transitionKinds.crash:
        return isUp ? [alone(() => [this.#crash(cell, position, true)])] : [];
      case transitionKinds.crashForEver:
        return isUp ? [alone(() => [this.#crash(cell, position, false)])] : [];
      case transitionKinds.crashLosing:
        return isUp && cell.overwritten >= 0 ? [alone(() => [this.#crashLosing(cell, position)])] : [];
      default: {
        const { step, torn } = tornSteps.find((row) => kindsIn(row).includes(kind))!;
        if (kind === transitionKinds[step]) return this.#stepsOf(step, cell, position, this.#take);
        const take: Take = (...taken) => this.#tears(kind === torn, ...taken);
        // A step that sends nothing has no middle. Only the reducer shows that, and a random walk must not choose such an action.
        return this.#stepsOf(step, cell, position, take).filter((enabled) => enabled.transitions().length > 0);
      }
    }
  }

  /** The steps of the reducer of one kind. */
  #stepsOf(step: StepName, cell: Cell, position: number, take: Take): readonly EnabledAction[] {
    switch (step) {
      case "free":
        return this.#freeSteps(cell, position, take);
      case "duplicate":
        return cell.status === "up" ? this.#deliveries(cell, position, true, take) : [];
      case "request":
        return this.#requests(cell, position, take);
      default:
        return this.#returns(step, cell, position, take);
    }
  }

  /** The steps that need no budget: start, deliveries, time-outs. */
  #freeSteps(cell: Cell, position: number, take: Take): readonly EnabledAction[] {
    if (cell.status === "up") {
      return [...this.#deliveries(cell, position, false, take), ...this.#timeouts(cell, position, take)];
    }
    if (cell.status !== "waiting") return [];
    const process = this.#protocol.process(cell.configuration, position);
    const started: Cell = { ...cell, status: "up" };
    return [alone(() => take(started, position, { type: "start" }, { type: "start", process }))];
  }

  #requests(cell: Cell, position: number, take: Take): readonly EnabledAction[] {
    if (cell.status !== "up") return [];
    const process = this.#protocol.process(cell.configuration, position);
    return this.#protocol
      .requests(cell.configuration, position)
      .map((request) =>
        alone(() => take(cell, position, { type: "request", request }, { type: "request", process, request })),
      );
  }

  /**
   * The messages that may arrive next.
   *
   * @param stays - whether the message will arrive once more: it stays in flight where it was, on a FIFO link at the
   *   head, so that no other message of its sender arrives between the two
   */
  #deliveries(cell: Cell, position: number, stays: boolean, take: Take): readonly EnabledAction[] {
    return this.#network.deliverable(cell.inbox, this.#senderOf).map((envelope) => ({
      from: this.#senderOf(envelope),
      transitions: () => {
        const before = stays ? cell : { ...cell, inbox: this.#network.take(cell.inbox, envelope) };
        return this.#delivery(before, position, envelope, stays ? "duplicate" : "deliver", take);
      },
    }));
  }

  /** The step at the arrival of a message. `before` is the cell without it. */
  #delivery(
    before: Cell,
    position: number,
    envelope: number,
    type: "deliver" | "duplicate",
    take: Take,
  ): readonly Transition[] {
    const action: StepAction = { type, ...this.#arrival(before, position, envelope) };
    const label = labels.deliver(envelope);
    return take(before, position, { type: "receive", envelope }, action, label, this.#senderOf(envelope));
  }

  /**
   * The steps of a process that is up and has an empty inbox: at the arrival of an envelope, or its time-outs if there
   * is none. With other messages in its inbox it takes the same steps, and these messages stay there.
   */
  stepsOfCore(core: Cell, position: number, envelope: number | null): readonly Transition[] {
    if (envelope !== null) return this.#delivery(core, position, envelope, "deliver", this.#take);
    return this.#timeouts(core, position, this.#take).flatMap((enabled) => enabled.transitions());
  }

  /** The envelopes of an inbox that may arrive next. */
  deliverable(inbox: readonly number[]): readonly number[] {
    return this.#network.deliverable(inbox, this.#senderOf);
  }

  /** An inbox after an envelope arrived. */
  taken(inbox: readonly number[], envelope: number): readonly number[] {
    return this.#network.take(inbox, envelope);
  }

  #timeouts(cell: Cell, position: number, take: Take): readonly EnabledAction[] {
    const { due, mayBeEarly } = this.#timing;
    const mayRunOut = ([timer, remainder]: ArmedTimer): boolean =>
      due(remainder) || mayBeEarly?.(remainder, this.#protocol.duration(cell.configuration, position, timer)) === true;
    return cell.timers.filter(mayRunOut).map(([timer]) =>
      alone(() => {
        const process = this.#protocol.process(cell.configuration, position);
        const disarmed = { ...cell, timers: cell.timers.filter(([other]) => other !== timer) };
        const action: StepAction = { type: "timeout", process, timer: this.#protocol.timerNames.value(timer) };
        return take(disarmed, position, { type: "timeout", timer }, action, labels.timeout(timer));
      }),
    );
  }

  #drops(cell: Cell, position: number, cause: "lost" | "down" | "cut"): readonly EnabledAction[] {
    // If messages stay in flight after they arrived, they do so in front of a crashed process or a cut link as well.
    if (this.#network.keeps && cause !== "lost") return [];
    return this.#network.deliverable(cell.inbox, this.#senderOf).map((envelope) => {
      const from = cause === "cut" ? this.#senderOf(envelope) : -1;
      return {
        from,
        transitions: () => [
          {
            target: lost(cell, envelope, this.#network),
            sends: new Map(),
            from,
            label: labels.drop(envelope),
            action: { type: "drop", ...this.#arrival(cell, position, envelope), cause },
            effects: [],
          },
        ],
      };
    });
  }

  #returns(type: "restart" | "amnesia", cell: Cell, position: number, take: Take): readonly EnabledAction[] {
    if (cell.status !== "down") return [];
    return [
      alone(() => {
        const process = this.#protocol.process(cell.configuration, position);
        const booted = this.#protocol.boot(cell.configuration, position, type === "restart" ? cell.local : -1);
        return take(restarted(cell, booted), position, { type: "start" }, { type, process });
      }),
    ];
  }

  #crash(cell: Cell, position: number, mayReturn: boolean): Transition {
    const durable = this.#protocol.durableOf(cell.configuration, position, cell.local);
    const process = this.#protocol.process(cell.configuration, position);
    return {
      target: crashed(cell, durable, mayReturn),
      sends: new Map(),
      from: -1,
      label: labels.other,
      action: { type: "crash", process },
      effects: [],
    };
  }

  /** A crash after which the last write is missing from the disk. */
  #crashLosing(cell: Cell, position: number): Transition {
    const process = this.#protocol.process(cell.configuration, position);
    return {
      target: crashedWithLostWrite(cell, true),
      sends: new Map(),
      from: -1,
      label: labels.other,
      action: { type: "lostWrite", process },
      effects: [],
    };
  }

  /** The crashes in the middle of a step: a transition for each number of messages sent, from none to all but one. */
  #tears(
    mayReturn: boolean,
    cell: Cell,
    position: number,
    event: NumberedEvent,
    step: StepAction,
    _label?: number,
    from = -1,
  ): readonly Transition[] {
    const { configuration } = cell;
    const result = this.#protocol.step(configuration, position, cell.local, event);
    const durable = this.#protocol.durableOf(configuration, position, result.local);
    const effects = result.effects.filter(({ type }) => type === "send");
    return prefixes(result.sends).map((sent) => {
      const toOthers = new Map<number, readonly number[]>();
      for (const [to, envelope] of sent) toOthers.set(to, [...(toOthers.get(to) ?? []), envelope]);
      const inbox = this.sent(cell.inbox, toOthers.get(position) ?? []);
      toOthers.delete(position);
      return {
        target: crashed({ ...cell, inbox }, durable, mayReturn),
        sends: this.#reach.of(configuration, position, toOthers),
        from,
        label: labels.other,
        action: { type: "tornStep", process: step.process, step, sent: sent.length, of: effects.length },
        effects: effects.slice(0, sent.length),
        call: result.call,
      };
    });
  }

  #arrival(cell: Cell, position: number, envelope: number): { process: number; from: number; message: unknown } {
    const { from, message } = this.#protocol.envelopes.value(envelope);
    return {
      process: this.#protocol.process(cell.configuration, position),
      from: this.#protocol.process(cell.configuration, from),
      message: this.#protocol.messages.value(message),
    };
  }

  /** The outcomes of a step of the reducer: a transition for each combination of durations of the timers that it sets. */
  #steps(
    cell: Cell,
    position: number,
    event: NumberedEvent,
    action: Action,
    label: number = labels.other,
    from = -1,
  ): readonly Transition[] {
    const { configuration, status } = cell;
    const result = this.#protocol.step(configuration, position, cell.local, event);
    const inbox = this.sent(cell.inbox, result.toSelf);
    const overwritten = this.#overwritten(cell, position, result.local);
    const sends = this.#reach.of(configuration, position, result.toOthers);
    return this.#armed(cell, position, result).map((timers) => ({
      target: { configuration, status, local: result.local, overwritten, timers, inbox },
      sends,
      from,
      label,
      action,
      effects: result.effects,
      call: result.call,
    }));
  }

  /** The durable value before the last write, after a step to the local state `after`. */
  #overwritten(cell: Cell, position: number, after: number): number {
    if (!this.#losesWrites) return -1;
    const durableOf = (local: number): number => this.#protocol.durableOf(cell.configuration, position, local);
    return overwrittenBy(durableOf(cell.local), durableOf(after), cell.overwritten);
  }

  /** The armed timers after a step, for each combination of possible durations. */
  #armed(cell: Cell, position: number, result: StepResult): readonly (readonly ArmedTimer[])[] {
    if (result.timers.size === 0) return [cell.timers];
    let outcomes: readonly (readonly ArmedTimer[])[] = [cell.timers.filter((armed) => !result.timers.has(armed[0]))];
    result.timers.forEach((isSet, timer) => {
      if (!isSet) return;
      const remainders = this.#timing.arm(this.#protocol.duration(cell.configuration, position, timer));
      outcomes = withTimer(outcomes, timer, remainders);
    });
    return outcomes;
  }

  /** An inbox after envelopes were sent to it, in this order. */
  sent(inbox: readonly number[], envelopes: readonly number[]): readonly number[] {
    return envelopes.reduce((grown, envelope) => this.#network.send(grown, envelope, this.#senderOf), inbox);
  }
}

/** An action in which no message arrives. */
function alone(transitions: () => readonly Transition[]): EnabledAction {
  return { from: -1, transitions };
}

/** For a crash in the middle of a step: the number of messages that were sent. Otherwise -1. */
export function sentBeforeCrash({ action }: Transition): number {
  return action.type === "tornStep" ? action.sent : -1;
}
