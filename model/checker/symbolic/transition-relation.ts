/** The transition relation on sets of states, as chains of relations on the fields of a state vector. */

import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { GlobalAction } from "../semantics/global-actions.ts";
import { type GlobalTransition, type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import { timerArmed, timerDue } from "../state-space/cells.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { identity, type Relation, type Relations } from "./relations.ts";
import { emptyChannel, type VectorLayout } from "./state-vector.ts";
import type { TransitionGroup, TransitionGroups } from "./transition-groups.ts";

/** A part of the transition relation: it leads from sets of states in one environment to sets of states in another. */
export interface RelationStep {
  readonly kind: TransitionKind | GlobalTransition;
  /** Null for a transition of the whole cluster. */
  readonly group: TransitionGroup | null;
  readonly chain: number;
  /** A chain that allows the same states, and gives each as many targets. It may be shorter. */
  readonly guard: number;
  /** The environment afterwards, before history variables change. */
  readonly after: number;
  /** The number of the change of the process's observation, or 0 if it is the same. */
  readonly change: number;
  /** Whether it leads beyond a bound: such transitions are counted, but not taken. */
  readonly isBeyond: boolean;
}

/** Whether processes take a step by themselves: it is no tick, and no fault. */
export function isOwn({ kind }: Pick<RelationStep, "kind">): boolean {
  return kind === transitionKinds.free || kind === transitionKinds.cutOff;
}

/** The transition relation on sets of states: the counterpart of `StateSpace.expand`, which expands a single state. */
export class TransitionRelation<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #fields: VectorLayout<V>;
  readonly #events: TransitionGroups<V>;
  readonly #relations: Relations;
  /** The chains of the transitions of the whole cluster, by the cut on which messages wait, plus one. */
  readonly #chains = new Map<GlobalAction, (readonly number[])[]>();
  /** The relations of ticks on cores. Chains share their ends only if they have the same functions. */
  readonly #onCores = new Map<string, Relation>();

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

  /**
   * The parts of the relation that apply in an environment, as far as they are learned. If the space has symmetry, a
   * first fault that hits one process hits only the last.
   */
  of(environment: number): readonly RelationStep[] {
    const { environments, symmetry, size } = this.#space;
    const cut = environments.cutIn[environment]!;
    const steps: RelationStep[] = [];
    // The states before the first fault are the same set under all names. So any one victim stands for the others.
    const hasOneVictim =
      symmetry !== null && Object.values(environments.struck(environment)).every((times) => times === 0);
    for (const { kind, after, forgets } of this.#space.localKinds(environment)) {
      for (const event of this.#events.byKind[kind]!) {
        if (hasOneVictim && after !== environment && event.position !== size - 1) continue;
        if (!this.isAllowedUnder(cut, event)) continue;
        const { chain, guard, forgetting, change, isBeyond } = event;
        steps.push({ kind, group: event, chain: forgets ? forgetting : chain, guard, after, change, isBeyond });
      }
    }
    for (const action of this.#space.globalActions(environment)) {
      const after = environments.afterAction(environment, action);
      for (const chain of this.#chainsOf(action, environment)) {
        steps.push({ kind: action.kind, group: null, chain, guard: chain, after, change: 0, isBeyond: false });
      }
    }
    return steps;
  }

  /** The chain that allows only states without messages in flight. */
  get whereNoMessages(): number {
    const { channels } = this.#fields;
    return this.#relations.chain(channels.flatMap((channel, field) => (channel === null ? [] : [[field, whereEmpty]])));
  }

  /** Whether a cut, or -1 for none, allows a group: messages over a cut link are dropped, and only these. */
  isAllowedUnder(cut: number, { kind, position, from }: TransitionGroup): boolean {
    const { cuts } = this.#space.environments;
    const isOverCut = cut >= 0 && from >= 0 && ((cuts[cut]!.unheard[position]! >> from) & 1) === 1;
    return isOverCut === (kind === transitionKinds.cutOff);
  }

  /** The chains of a transition of the whole cluster in an environment that allows it. */
  #chainsOf(action: GlobalAction, environment: number): readonly number[] {
    const { environments, scenario } = this.#space;
    const index = scenario.cutMessages === "wait" ? environments.cutIn[environment]! + 1 : 0;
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
        const key = `${position} ${ticks} ${timers}`;
        if (!this.#onCores.has(key)) this.#onCores.set(key, this.#core(position, ticks, timers));
        return [this.#fields.coreOf[position]!, this.#onCores.get(key)!];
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
