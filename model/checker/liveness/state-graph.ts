/** Builds the graph of all reachable states and transitions that liveness claims and costs are decided on. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { TransitionId } from "../semantics/transition-kinds.ts";
import type { Progress } from "../state-space/limits.ts";
import { countLearning, type Limits, limitReached, pace as usualPace } from "../state-space/limits.ts";
import type { OnSilentStep } from "../state-space/representatives.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import type { Path } from "../trace/path.ts";
import { Integers } from "../util/int-arrays.ts";
import { NumberedStates } from "../util/numbered-states.ts";
import { EdgeFinder, type LabelOf, type OnChange } from "./edges.ts";
import { type Event, Events } from "./obligations.ts";

/** Why a graph is incomplete: see `Exploration`. */
export type Unfinished = "states" | "cells" | "memory" | "interrupted";

/** The default limit of states. It is lower than that of a search because edges take much more memory than states. */
export const mostGraphStates = 4_000_000;

/** Chooses the part of the state space that the graph contains: all of it by default. */
export interface Scope {
  /** Gives the states with which the graph begins, as `StateSpace.initial` does. Default: the initial states. */
  initial?(take: (vector: Int32Array, environment: number) => void): Generator<void, void>;
  /**
   * Overwrites a state with its representative.
   *
   * @returns what is added to the label of an edge that leads there
   */
  canonicalise(state: Int32Array, onStep?: OnSilentStep): number;
  /** Whether the successors of a state are left out; `answer` holds the claims that are true in it. */
  isEnd(answer: number): boolean;
  /** Whether a successor counts as beyond a bound, although it is not. By default none does. */
  isOutside?(state: Int32Array, event: Event): boolean;
  /** The answers for a new state, in place of those of the claims that {@link Graph.build} is given. */
  answer?(state: Int32Array): number;
  /** Gets each step that a claim or a history variable can see, before its successor is replaced by a representative. */
  readonly onChange?: OnChange;
  /** After how many states the graph reports progress and checks its limits; as in other searches by default. */
  readonly pace?: number;
  /** With saturation: whether a step that may close a wide gap counts as beyond a bound; `false` by default. */
  readonly keepsGaps?: boolean;
  /** With other beginnings than the initial states: a path of representatives from an initial state to one of them. */
  pathTo?(beginning: Int32Array): Path;
}

/** The whole state space. */
export const everything: Scope = { canonicalise: () => 0, isEnd: () => false };

/** The target of an edge that leads beyond a bound. */
export const beyond = -1;

/**
 * The reachable states and all transitions between them, as numbers.
 *
 * @remarks
 * States are numbered breadth first, so a smaller number is never farther from the initial states.
 * A state that was not expanded, because of a limit or the bound on depth, has no edges and a
 * number of `expanded` or more. A state at which the scope ends also has no edges, but it counts as
 * expanded.
 */
export class Graph<V extends Vocabulary> {
  readonly space: StateSpace<V>;
  readonly events: Events<V>;
  /** The number of states. */
  size = 0;
  /** The states below this number are initial. */
  initial = 0;
  /** The states below this number have all their edges. */
  expanded = 0;
  /** The number of successors beyond a bound, without those of states that are too deep. */
  cut = 0;
  /** Why the graph is incomplete, or null. Bounds do not count as a reason. */
  unfinished: Unfinished | null = null;
  /** Whether some step has several outcomes, which differ in the duration of a timer. */
  hasChoices = false;
  /** With saturation: whether some step may close a wide gap. Then not every path is a run of the protocol. */
  mayCloseGaps = false;
  /** By state: where its edges begin. They end where those of the next state begin. */
  offsets: Int32Array = new Int32Array(0);
  /** By edge: the state that it leads to, or {@link beyond}. */
  targets: Int32Array = new Int32Array(0);
  /** By edge: its code, see {@link Events}. */
  codes: Int32Array = new Int32Array(0);
  /** By edge: its label, if the graph has labels. */
  labels: Int32Array = new Int32Array(0);
  /** By state: which of the requested claims are true in it, as bits. */
  answers: Int32Array = new Int32Array(0);
  /** By initial state: the greatest label of the silent steps that lead to it. */
  readonly initialLabels: number[] = [];

  readonly #states: NumberedStates;
  /** By depth, from 1 on: the number of the first state with this distance from the initial ones. */
  readonly #levels: number[] = [];
  readonly #label: LabelOf | null;
  readonly scope: Scope;

  /** @param label - computes an integer for each edge */
  constructor(space: StateSpace<V>, label: LabelOf | null = null, scope: Scope = everything) {
    this.space = space;
    this.#label = label;
    this.scope = scope;
    this.events = new Events(space);
    this.#states = new NumberedStates(space.size + 1);
  }

  /** Gives the states with which the graph begins, some perhaps more than once. */
  beginnings(take: (vector: Int32Array, environment: number) => void): Generator<void, void> {
    return this.scope.initial?.(take) ?? this.space.initial(take);
  }

  /** Whether some successors of a state are missing. Edges with a 1 in `dead` do not count. */
  isOpen(state: number, dead: Uint8Array | null = null): boolean {
    if (state >= this.expanded) return true;
    for (let edge = this.offsets[state]!; edge < this.offsets[state + 1]!; edge++) {
      if (this.targets[edge] === beyond && dead?.[edge] !== 1) return true;
    }
    return false;
  }

  /** The distance of a state from the initial ones. */
  depthOf(state: number): number {
    return this.#levels.findLastIndex((first) => first <= state) + 1;
  }

  /** A state as its cells and its environment. */
  stateOf(number: number): Int32Array {
    return this.#states.at(number);
  }

  /**
   * Finds the transition of an edge by expanding its state again. `after` is the successor before
   * it is replaced by its representative.
   */
  transitionOf(state: number, edge: number): { readonly transition: TransitionId; readonly after: Int32Array } {
    let left = edge - this.offsets[state]!;
    let found: { readonly transition: TransitionId; readonly after: Int32Array } | null = null;
    const vector = this.stateOf(state);
    const count = (transition: TransitionId, next: ArrayLike<number> | null, environment: number): void => {
      if (left-- === 0) found = { transition, after: Int32Array.of(...Array.from(next ?? []), environment) };
    };
    const visitor = new SuccessorEnumerator(this.space, {
      take: (next, environment, _change, transition) => count(transition, next, environment),
      beyond: (transition) => count(transition, null, -1),
    });
    this.space.expand(vector.subarray(0, this.space.size), vector[this.space.size]!, visitor);
    if (found === null) throw new Error("an edge is no transition any more: the engine contradicts itself");
    return found;
  }

  /**
   * Finds all states and edges, breadth first.
   *
   * @param claims - the claims to evaluate in each state, as bits
   */
  *build(claims: number, limits: Limits): Generator<Progress, void> {
    const { space, scope, events } = this;
    const { normalisation, saturation, symmetry, size } = space;
    const { pace = usualPace } = scope;
    const states = this.#states;
    const [offsets, targets, codes, answers] = [new Integers(), new Integers(), new Integers(), new Integers()];
    const labels = new Integers();
    /** For the last state that was numbered: by how much its epochs were lowered, and the label of its silent steps. */
    let [lowered, silentLabel] = [0, 0];
    const numberOf = (found: Int32Array): number => {
      // With saturation, the least epoch is 0 already.
      lowered = normalisation === null || saturation !== null ? 0 : normalisation.normalise(found);
      symmetry?.canonicalise(found);
      silentLabel = scope.canonicalise(found);
      const number = states.numberOf(found);
      if (number === answers.length)
        answers.push(scope.answer?.(found) ?? space.evaluator.checkedByState(claims, found, found[size]!));
      return number;
    };
    const progress = (depth: number): Progress => {
      return {
        states: states.size,
        transitions: targets.length,
        depth,
        frontier: states.size - this.expanded,
        work: countLearning(space),
      };
    };
    const isStopped = (): boolean => {
      const stopped = limitReached(space, states.size, { maxStates: mostGraphStates, ...limits });
      this.unfinished = stopped as Unfinished | null;
      return stopped !== null;
    };

    let given = 0;
    const begin = (found: Int32Array): void => {
      const number = numberOf(found);
      this.initialLabels[number] = Math.max(this.initialLabels[number] ?? 0, silentLabel);
    };
    const beginStored = (vector: Int32Array, environment: number): void => {
      const state = Int32Array.of(...vector, environment);
      for (const way of saturation?.ways(null, state) ?? [null]) {
        const found = state.slice();
        if (way !== null) saturation?.store(way, found);
        begin(found);
      }
    };
    for (const _ of this.beginnings(beginStored)) {
      if (++given % pace !== 0) continue;
      yield progress(0);
      if (isStopped()) break;
    }
    this.initial = states.size;
    const edges = new EdgeFinder(space, events, this.#label, scope, (after, own, label, hasOtherNames) => {
      const isOutside = after === null || scope.isOutside?.(after, events.all[own >> 1]!) === true;
      const target = isOutside ? beyond : numberOf(after);
      if (target === beyond) this.cut++;
      const isRenamed = hasOtherNames || lowered > 0;
      const code = isRenamed && target !== beyond ? events.lowering(own) : own;
      if ((code & 1) === 1) this.hasChoices = true;
      targets.push(target);
      codes.push(code);
      if (this.#label !== null) labels.push(label + (target === beyond ? 0 : silentLabel));
    });
    const state = new Int32Array(size + 1);
    const deepest = space.scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY;
    let [depth, endOfLevel] = [0, this.initial];
    this.#levels.push(endOfLevel);
    offsets.push(0);
    while (this.unfinished === null && this.expanded < states.size && depth < deepest) {
      states.read(this.expanded, state);
      if (!scope.isEnd(answers.at(this.expanded))) edges.edgesOf(state);
      offsets.push(targets.length);
      if (++this.expanded === endOfLevel) {
        depth++;
        endOfLevel = states.size;
        this.#levels.push(endOfLevel);
      }
      if (this.expanded % pace === 0) {
        yield progress(depth);
        isStopped();
      }
    }
    this.size = states.size;
    this.mayCloseGaps = edges.mayCloseGaps;
    this.offsets = offsets.values;
    this.targets = targets.values;
    this.codes = codes.values;
    this.labels = labels.values;
    this.answers = answers.values;
  }
}

/** Whether the graph has all states and edges. */
export function isWhole<V extends Vocabulary>({ unfinished, expanded, size, cut }: Graph<V>): boolean {
  return unfinished === null && expanded === size && cut === 0;
}
