/** Groups the transitions of single processes, so that one relation on sets of states represents many of them. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Cell } from "../semantics/cell.ts";
import {
  duplicating,
  kindCount,
  returning,
  type TransitionKind,
  transitionKinds,
} from "../semantics/transition-kinds.ts";
import { consumedBy, sentBeforeCrash, type Transition, Transitions } from "../semantics/transitions.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { Relation, Relations, Targets } from "./relations.ts";
import type { VectorLayout } from "./state-vector.ts";

/**
 * A group of transitions of one process that differ only in its core before and after.
 *
 * @remarks
 * They receive the same message, send the same messages, and have the same change of observation.
 */
export interface TransitionGroup {
  readonly kind: TransitionKind;
  readonly position: number;
  /** The position of the sender of the message that arrives, or -1. */
  readonly from: number;
  /** The label of their action. */
  readonly label: number;
  /** The envelopes that they send, by the position of the receiver. */
  readonly sends: readonly (readonly [to: number, envelopes: readonly number[]])[];
  /** By core: the cores afterwards. Several differ in the durations of timers, and the shortest come first. */
  readonly targets: readonly (number | readonly number[])[];
  /** The number of the change of observation, or 0. */
  readonly change: number;
  /** Whether they lead beyond a bound: then they are counted, but not taken. */
  readonly isBeyond: boolean;
  readonly chain: number;
  /** The chain without what is sent: it allows the same states, and gives each as many targets. */
  readonly guard: number;
  /** The chain that also forgets all processes that are down. */
  readonly forgetting: number;
}

/** A call of the protocol takes about as long as this much work on diagrams. */
const workOfLearning = 100;

/** A transition from a core: its group, and the core afterwards. */
export interface CoreStep {
  readonly group: TransitionGroup;
  readonly after: number;
}

/**
 * One way to draw the durations of timers: the process at this position always draws its shortest, and all others their
 * longest. `null` stands for all durations.
 */
export type Draw = number | null;

/** The core after a step of a group under a draw; null if the group has no step from the core. */
export function findOutcome(draw: number, { position, targets }: TransitionGroup, core: number): number | null {
  const outcomes = targets[core] ?? null;
  return outcomes === null || typeof outcomes === "number" ? outcomes : outcomes.at(position === draw ? 0 : -1)!;
}

/** What happens to the envelope of a transition. */
type Fate = "stays" | "take" | "lose";

/** A group with its relation on cores, which grows as new cores are found. */
interface GrowingGroup extends TransitionGroup {
  readonly targets: (number | number[])[];
}

/**
 * The transition groups of a state space.
 *
 * @remarks
 * They are learned from the cores and messages that occur together in some state. The protocol is
 * never called for other combinations.
 */
export class TransitionGroups<V extends Vocabulary> {
  /** By kind, in the order in which they were learned. */
  readonly byKind: readonly (readonly TransitionGroup[])[];

  /** The cores with new transitions: what was computed from their relations must be computed again. */
  readonly #grown: (readonly [field: number, core: number])[] = [];

  readonly #byKind: GrowingGroup[][] = Array.from({ length: kindCount }, () => []);
  readonly #byKey = new Map<string, GrowingGroup>();
  readonly #learned = new Map<string, readonly CoreStep[]>();
  readonly #onChannels = new Map<string, Relation>();
  /** By group and draw. */
  readonly #drawn = new Map<TransitionGroup, number[]>();
  readonly #space: StateSpace<V>;
  readonly #fields: VectorLayout<V>;
  readonly #relations: Relations;
  readonly #transitions: Transitions<V>;
  /** By position: the relation on cores that forgets all processes that are down. */
  readonly #forget: readonly Relation[];
  readonly #isBounded: boolean;

  /** @param isBounded - whether the bounds of the scenario apply */
  constructor(space: StateSpace<V>, fields: VectorLayout<V>, relations: Relations, isBounded = true) {
    this.#isBounded = isBounded;
    this.byKind = this.#byKind;
    this.#space = space;
    this.#fields = fields;
    this.#relations = relations;
    this.#transitions = new Transitions(space.scenario, space.protocol);
    this.#forget = fields.coreOf.map((_, position) => (core) => space.cells.afterForgetting(position, core));
  }

  /** Learns the transitions of a process with this core that need no message. */
  learnAlone(kind: TransitionKind, position: number, core: number): readonly CoreStep[] {
    return this.#once(`${kind} ${position} ${core}`, () =>
      this.#transitions
        .of(kind, this.#space.cells.cell(position, core), position)
        .map((transition) => this.#learn(kind, position, core, transition, -1)),
    );
  }

  /** Learns the transitions of a process with this core when an envelope arrives or is lost. */
  learnArrival(kind: TransitionKind, position: number, core: number, envelope: number): readonly CoreStep[] {
    return this.#once(`${kind} ${position} ${core} ${envelope}`, () =>
      this.#transitions
        .of(kind, { ...this.#space.cells.cell(position, core), inbox: [envelope] }, position)
        // Transitions that need no message are learned in `learnAlone`.
        .filter(({ from, label }) => from >= 0 || consumedBy(label) >= 0)
        .map((transition) => this.#learn(kind, position, core, transition, envelope)),
    );
  }

  /** The cores with new transitions since the last call, by field; some may occur twice. */
  takeGrown(): readonly (readonly [field: number, core: number])[] {
    return this.#grown.splice(0);
  }

  /** Whether some step has several outcomes, which differ in the durations of timers. */
  get hasChoices(): boolean {
    return this.byKind[transitionKinds.free]!.some(({ targets }) => targets.some(Array.isArray));
  }

  /** The chain of a group, with only the outcomes of a draw. The group must be complete. */
  chainUnder(draw: Draw, group: TransitionGroup): number {
    if (draw === null) return group.chain;
    const chains = this.#drawn.get(group) ?? [];
    this.#drawn.set(group, chains);
    const relations = this.#relations;
    const field = this.#fields.coreOf[group.position]!;
    return (chains[draw] ??= relations.replace(group.chain, field, (core) => findOutcome(draw, group, core)));
  }

  #once(key: string, learn: () => readonly CoreStep[]): readonly CoreStep[] {
    let steps = this.#learned.get(key);
    if (steps !== undefined) return steps;
    this.#learned.set(key, (steps = learn()));
    this.#relations.diagrams.cache.work += workOfLearning;
    return steps;
  }

  #learn(kind: TransitionKind, position: number, core: number, transition: Transition, envelope: number): CoreStep {
    const { cells, evaluator } = this.#space;
    const { target } = transition;
    const isBeyond = this.#isBounded && cells.exceeded(target) !== undefined;
    const toSelf = isBeyond ? [] : this.#sentToSelf(kind, position, target, envelope);
    const sends = isBeyond ? [] : [...transition.sends].sort(([a], [b]) => a - b);
    const after = isBeyond ? core : this.#fields.core(position, target);
    const { observation } = cells.tables[position]!;
    const [was, is] = [observation[core]!, observation[after]!];
    const change = isBeyond ? 0 : evaluator.changeOf(position, was, is, transition.call, sentBeforeCrash(transition));
    const { from, label } = transition;
    const key = [kind, position, from, label, envelope, isBeyond, change, toSelf.join("."), sends.join(";")].join("/");
    let group = this.#byKey.get(key);
    if (group === undefined) {
      const targets: (number | number[])[] = [];
      const links = [
        [this.#fields.coreOf[position]!, (value: number): Targets => targets[value] ?? null] as const,
        ...this.#linksOfChannels(kind, position, envelope, toSelf, sends),
      ];
      const others = this.#forget.flatMap((forget, other) =>
        other === position ? [] : [[this.#fields.coreOf[other]!, forget] as const],
      );
      const isReturn = returning.has(kind);
      const chain = this.#relations.chain(links);
      group = {
        kind,
        position,
        from,
        label,
        sends: [...sends, [position, toSelf]],
        change,
        isBeyond,
        chain,
        guard: this.#relations.chain([links[0]!, ...this.#linksOfChannels(kind, position, envelope, [], [], "stays")]),
        forgetting: isReturn ? this.#relations.chain([...links, ...others]) : chain,
        targets,
      };
      this.#byKey.set(key, group);
      this.#byKind[kind]!.push(group);
    }
    this.#grown.push([this.#fields.coreOf[position]!, core]);
    const known = group.targets[core];
    if (known === undefined) group.targets[core] = after;
    else if (typeof known === "number") group.targets[core] = [known, after];
    else known.push(after);
    return { group, after };
  }

  /**
   * The messages that a process has sent to itself, found in its inbox after a step before which it
   * had at most one envelope.
   */
  #sentToSelf(kind: TransitionKind, position: number, { inbox }: Cell, envelope: number): readonly number[] {
    const { network, senderOf } = this.#fields;
    const own = this.#fields.sentBy(position, inbox);
    if (envelope < 0 || senderOf(envelope) !== position) return own;
    // If the network absorbs copies, a copy that was sent leaves no trace here, and has no effect.
    const stays = duplicating.has(kind) || network.keeps;
    return stays ? own.slice(0, own.indexOf(envelope)).concat(own.slice(own.indexOf(envelope) + 1)) : own;
  }

  /** The changes of channels: an envelope leaves one, and others are added to those from the process. */
  #linksOfChannels(
    kind: TransitionKind,
    position: number,
    envelope: number,
    toSelf: readonly number[],
    sends: readonly (readonly [to: number, envelopes: readonly number[]])[],
    fate: Fate = duplicating.has(kind) ? "stays" : kind === transitionKinds.lose ? "lose" : "take",
  ): readonly (readonly [field: number, relation: Relation])[] {
    const changes = new Map<number, { leaves: number; sent: readonly number[] }>();
    for (const [to, sent] of sends) changes.set(this.#fields.channelOf(to, position), { leaves: -1, sent });
    if (toSelf.length > 0) changes.set(this.#fields.channelOf(position, position), { leaves: -1, sent: toSelf });
    if (envelope >= 0) {
      const field = this.#fields.channelOf(position, this.#fields.senderOf(envelope));
      changes.set(field, { leaves: envelope, sent: changes.get(field)?.sent ?? [] });
    }
    return [...changes].map(([field, { leaves, sent }]) => [field, this.#onChannel(field, leaves, fate, sent)]);
  }

  /** The relation on a channel that removes an envelope, unless it stays, and adds others. */
  #onChannel(field: number, leaves: number, fate: Fate, sent: readonly number[]): Relation {
    const key = `${field} ${leaves} ${fate} ${sent.join()}`;
    const known = this.#onChannels.get(key);
    if (known !== undefined) return known;
    const { network, senderOf, channels } = this.#fields;
    const targets: Targets[] = [];
    const become = (value: number): Targets => {
      let inbox = channels[field]!.contents.value(value);
      if (leaves >= 0) {
        if (!network.deliverable(inbox, senderOf).includes(leaves)) return null;
        if (fate !== "stays") inbox = network[fate](inbox, leaves);
      }
      for (const envelope of sent) inbox = network.send(inbox, envelope, senderOf);
      return this.#fields.contents(field, inbox);
    };
    const relation = (value: number): Targets => {
      const target = targets[value];
      if (target !== undefined) return target;
      while (targets.length < value) targets.push(undefined as unknown as Targets);
      return (targets[value] = become(value));
    };
    this.#onChannels.set(key, relation);
    return relation;
  }
}
