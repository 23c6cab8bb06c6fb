/** The transition relation on sets of states, as chains of relations on the fields of a state vector. */

import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { GlobalAction } from "../semantics/global-actions.ts";
import { type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import { timerArmed, timerDue } from "../state-space/cells.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { States } from "./decision-diagrams.ts";
import { none } from "./decision-diagrams.ts";
import { identity, PairCounts, type Relation, type Relations } from "./relations.ts";
import { emptyChannel, type VectorLayout } from "./state-vector.ts";
import type { TransitionGroup, TransitionGroups } from "./transition-groups.ts";

/** A part of the transition relation: it leads from sets of states in one environment to sets of states in another. */
export interface RelationStep {
  readonly chain: number;
  /** The environment afterwards, before history variables change. */
  readonly after: number;
  /** The number of the change of the process's observation, or 0 if it is the same. */
  readonly change: number;
  /** Whether it leads beyond a bound: such transitions are counted, but not taken. */
  readonly isBeyond: boolean;
}

/** The transition relation on sets of states: the counterpart of `StateSpace.expand`, which expands a single state. */
export class TransitionRelation<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #fields: VectorLayout<V>;
  readonly #events: TransitionGroups<V>;
  readonly #relations: Relations;
  /** The chains of the transitions of the whole cluster, by the cut in force plus one. */
  readonly #chains = new Map<GlobalAction, (readonly number[])[]>();

  constructor(space: StateSpace<V>, fields: VectorLayout<V>, events: TransitionGroups<V>, relations: Relations) {
    this.#space = space;
    this.#fields = fields;
    this.#events = events;
    this.#relations = relations;
  }

  /** The kinds of transitions of one process that an environment allows. */
  kindsIn(environment: number): readonly TransitionKind[] {
    return this.#space.localKinds(environment).map(({ kind }) => kind);
  }

  /** The parts of the relation that apply in an environment, as far as they are learned. */
  of(environment: number): readonly RelationStep[] {
    const { environments } = this.#space;
    const cut = environments.cutIn[environment]!;
    const steps: RelationStep[] = [];
    for (const { kind, after, forgets } of this.#space.localKinds(environment)) {
      for (const event of this.#events.byKind[kind]!) {
        if (this.#isOverCut(cut, event) !== (kind === transitionKinds.cutOff)) continue;
        const { chain, forgetting, change, isBeyond } = event;
        steps.push({ chain: forgets ? forgetting : chain, after, change, isBeyond });
      }
    }
    for (const action of this.#space.globalActions(environment)) {
      const after = environments.afterAction(environment, action);
      for (const chain of this.#chainsOf(action, environment)) steps.push({ chain, after, change: 0, isBeyond: false });
    }
    return steps;
  }

  #isOverCut(cut: number, { position, from }: Pick<TransitionGroup, "position" | "from">): boolean {
    if (cut < 0 || from < 0) return false;
    return ((this.#space.environments.cuts[cut]!.unheard[position]! >> from) & 1) === 1;
  }

  /** The chains of a transition of the whole cluster in an environment that allows it. */
  #chainsOf(action: GlobalAction, environment: number): readonly number[] {
    const index = this.#space.environments.cutIn[environment]! + 1;
    let byCut = this.#chains.get(action);
    if (byCut === undefined) this.#chains.set(action, (byCut = []));
    return (byCut[index] ??= this.#makeChains(action, environment));
  }

  /**
   * Makes the chains of a transition of the whole cluster. A tick has one for each process that can
   * be the first with an armed timer, and a late tick one for each of these and for each channel
   * that can be the first with a message. So no tick is in two chains.
   */
  #makeChains(action: GlobalAction, environment: number): readonly number[] {
    if (action.ticking === 0) return [identity];
    const positionsIn = (bits: number): readonly number[] =>
      this.#fields.coreOf.flatMap((_, position) => (((bits >> position) & 1) === 1 ? [position] : []));
    const ticking = positionsIn(action.ticking);
    const quiet = positionsIn(action.quiet);
    const coresOf = (first: number): readonly (readonly [number, Relation])[] =>
      quiet.map((position) => {
        const ticks = ticking.includes(position);
        const timers = !ticks || position > first ? "any" : position === first ? "armed" : "unarmed";
        return [this.#fields.coreOf[position]!, this.#core(position, ticks, timers)];
      });
    const channels = this.#channelsTo(quiet, environment);
    const empty = (fields: readonly number[]): readonly (readonly [number, Relation])[] =>
      fields.map((field) => [field, whereEmpty]);
    const inFlight = action.isLate
      ? channels.map((field, i) => [...empty(channels.slice(0, i)), [field, whereNotEmpty] as const])
      : [empty(channels)];
    return ticking.flatMap((first) => {
      const cores = coresOf(first);
      return inFlight.map((conditions) => this.#relations.chain([...conditions, ...cores]));
    });
  }

  /**
   * Relates the cores with which a tick may pass, and whose timers are as given, to the
   * cores after it; to themselves if the clock of the process does not tick.
   */
  #core(position: number, ticks: boolean, timers: "armed" | "unarmed" | "any"): Relation {
    const { cells } = this.#space;
    const { clock } = cells.tables[position]!;
    return (core) => {
      const isArmed = (clock[core]! & timerArmed) !== 0;
      if ((clock[core]! & timerDue) !== 0 || (timers !== "any" && isArmed !== (timers === "armed"))) return null;
      return ticks ? cells.afterTick(position, core) : core;
    };
  }

  /** The fields of the channels to some processes, without those on which messages wait while time passes. */
  #channelsTo(positions: readonly number[], environment: number): readonly number[] {
    return this.#fields.channels.flatMap((channel, field) => {
      if (channel === null || !positions.includes(channel.to)) return [];
      const cut = this.#space.environments.cutIn[environment]!;
      return ((this.#space.waitingSenders(channel.to, cut) >> channel.from) & 1) === 1 ? [] : [field];
    });
  }
}

const whereEmpty: Relation = (value) => (value === emptyChannel ? value : null);
const whereNotEmpty: Relation = (value) => (value === emptyChannel ? null : value);

/** The numbers of transitions from some states. */
export interface StepCounts {
  /** Those within the bounds. */
  readonly transitions: number;
  /** Those that lead beyond a bound. */
  readonly cut: number;
  /** The number of states without any transition, not even one that leads beyond a bound. */
  readonly terminal: number;
}

/**
 * Counts the transitions from some states. The time depends on the nodes of the diagrams, not on the number of states.
 *
 * @param most - the greatest weight of a state within the bounds
 */
export function countSteps<V extends Vocabulary>(
  relations: Relations,
  steps: TransitionRelation<V>,
  states: States,
  most: number,
): StepCounts {
  const known = new PairCounts(relations.diagrams.count);
  const { diagrams } = relations;
  let transitions = 0;
  let cut = 0;
  let terminal = 0;
  for (const [environment, root] of states) {
    let left = root;
    for (const { chain, isBeyond } of steps.of(environment)) {
      const count = relations.pairs(root, chain, Number.POSITIVE_INFINITY, known);
      const taken = isBeyond ? 0 : relations.pairs(root, chain, most, known);
      transitions += taken;
      cut += count - taken;
      if (count > 0 && left !== none) left = diagrams.minus(left, relations.domain(left, chain));
    }
    terminal += diagrams.size(left);
  }
  return { transitions, cut, terminal };
}
