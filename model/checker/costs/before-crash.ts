/** Explores the states before the only crash of a scenario, if costs are counted from this crash. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { GraphPath } from "../liveness/graph-search.ts";
import type { Graph } from "../liveness/state-graph.ts";
import type { TransitionId } from "../semantics/transition-kinds.ts";
import type { Progress, Stopped } from "../state-space/limits.ts";
import { type Limits, limitReached, pace } from "../state-space/limits.ts";
import { canonicalise, type Representatives } from "../state-space/representatives.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import { concretised, GrowingPath, type Path, pathBack } from "../trace/path.ts";
import { Integers } from "../util/int-arrays.ts";
import { StateMap } from "../util/int-maps.ts";
import { crashes } from "./charges.ts";

/** The predecessor of an initial state. */
const none = -1;

/**
 * The states before the only crash, and all states to which this crash can lead if it starts an
 * election.
 *
 * @remarks
 * No costs are counted before the crash, so edges are not stored. Each state has only one
 * predecessor stored with it. This takes much less memory than a graph, and there are far more
 * states than a graph has room for. If a crash starts no election, the states after it are skipped,
 * because there is no second crash.
 */
export class StatesBeforeCrash<V extends Vocabulary> {
  /** The states after a crash that starts an election, each once. */
  readonly starts: Int32Array[] = [];
  /** The number of states before the crash. */
  size = 0;
  /** The number of transitions from these states. */
  edges = 0;
  /** The number of successors beyond a bound. */
  cut = 0;
  /** Why the exploration is incomplete, or null. Bounds do not count as a reason. */
  unfinished: Stopped = null;

  readonly #space: StateSpace<V>;
  readonly #isAtRest: boolean;
  readonly #fields: number;
  readonly #states = new Integers();
  /** By state: the number of a predecessor, or {@link none}. */
  readonly #parents = new Integers();
  /** By index in {@link StatesBeforeCrash.starts}: the number of the state in which the crash occurs. */
  readonly #crashed: number[] = [];

  /** @param isAtRest - whether the crash counts only if no message is in flight */
  constructor(space: StateSpace<V>, isAtRest: boolean) {
    this.#space = space;
    this.#isAtRest = isAtRest;
    this.#fields = space.size + 1;
  }

  /** Whether all states and transitions were found. */
  get isWhole(): boolean {
    return this.unfinished === null && this.cut === 0;
  }

  /** Passes on each state after the crash, as {@link StateSpace.initial} does with initial states. */
  *initial(take: (vector: Int32Array, environment: number) => void): Generator<void, void> {
    const { size } = this.#space;
    for (const state of this.starts) {
      take(state.subarray(0, size), state[size]!);
      yield;
    }
  }

  /** Explores these states breadth first. */
  *explore(limits: Limits): Generator<Progress, void> {
    const space = this.#space;
    const numbers = new StateMap(this.#fields);
    const knownStarts = new StateMap(this.#fields);
    const found = new Int32Array(this.#fields);
    const state = new Int32Array(this.#fields);
    let [expanded, isCounted] = [0, false];
    const setFound = (cells: Int32Array, environment: number): void => {
      found.set(cells);
      found[space.size] = environment;
      canonicalise(this.#representatives, found);
    };
    const addState = (parent: number): void => {
      if (numbers.get(found) >= 0) return;
      numbers.set(found, numbers.size);
      for (let i = 0; i < this.#fields; i++) this.#states.push(found[i]!);
      this.#parents.push(parent);
    };
    const addStart = (): void => {
      if (this.#isGoal(found) || knownStarts.get(found) >= 0) return;
      knownStarts.set(found, this.starts.length);
      this.starts.push(found.slice());
      this.#crashed.push(expanded);
    };
    const isLeftOut = ({ kind }: TransitionId): boolean => crashes.includes(kind) && !isCounted;
    const visitor = new SuccessorEnumerator(space, {
      take: (next, environment, _change, transition) => {
        if (isLeftOut(transition)) return;
        this.edges++;
        setFound(next, environment);
        if (crashes.includes(transition.kind)) addStart();
        else addState(expanded);
      },
      beyond: (transition) => {
        if (!isLeftOut(transition)) this.cut++;
      },
    });
    const progress = (): Progress => {
      return { states: numbers.size, transitions: this.edges, depth: 0, frontier: numbers.size - expanded };
    };
    let given = 0;
    const begin = (vector: Int32Array, environment: number): void => {
      setFound(vector, environment);
      addState(none);
    };
    for (const _ of space.initial(begin)) if (++given % pace === 0) yield progress();
    for (; this.unfinished === null && expanded < numbers.size; expanded++) {
      for (let i = 0; i < this.#fields; i++) state[i] = this.#states.at(expanded * this.#fields + i);
      isCounted = this.#isGoal(state) && (!this.#isAtRest || space.inFlight(state.subarray(0, space.size)) === 0);
      space.expand(state.subarray(0, space.size), state[space.size]!, visitor);
      if (expanded % pace !== 0) continue;
      yield progress();
      this.unfinished = limitReached(space, numbers.size, limits);
    }
    this.size = numbers.size;
  }

  /** A shortest path to one of {@link StatesBeforeCrash.starts}, with the crash as its last transition. */
  pathTo(start: Int32Array): Path {
    const at = this.starts.findIndex((other) => other.every((field, i) => field === start[i]));
    const numbers: number[] = [];
    for (let number = this.#crashed[at]!; number !== none; number = this.#parents.at(number)) numbers.unshift(number);
    const end = { state: start, before: null, depth: numbers.length };
    return pathBack(this.#space, this.#representatives, end, (depth) => [this.#stateOf(numbers[depth]!)]);
  }

  #stateOf(number: number): Int32Array {
    return this.#states.values.slice(number * this.#fields, (number + 1) * this.#fields);
  }

  get #representatives(): Representatives {
    const { normalisation, symmetry } = this.#space;
    return { normalisation: normalisation ?? undefined, symmetry: symmetry ?? undefined };
  }

  #isGoal(state: Int32Array): boolean {
    const { evaluator, size } = this.#space;
    return evaluator.checkedByState(1, state.subarray(0, size), state[size]!) !== 0;
  }
}

/** The number of steps of a path after which a state of the graph is reached. */
interface Arrival {
  /** Right after the edge that leads to the state. */
  readonly afterEdge: number;
  /** After the silent steps that follow this edge. */
  readonly afterSilentSteps: number;
}

/**
 * The path that the protocol takes along a path through the graph, with all silent steps.
 *
 * @param before - the states before the graph; `null` if the graph begins with the initial states
 * @returns the path, and where on it each state of the graph is reached
 */
export function concretisedCount<V extends Vocabulary>(
  graph: Graph<V>,
  { states: numbers, edges }: GraphPath,
  before: StatesBeforeCrash<V> | null,
): { readonly path: Path; readonly arrivals: readonly Arrival[] } {
  const { space, scope } = graph;
  const first = beginningFor(graph, numbers[0]!);
  const path = new GrowingPath(before?.pathTo(first) ?? { states: [first], transitions: [] });
  const arrivals: Arrival[] = [];
  const arrive = (): void => {
    const afterEdge = path.transitions.length;
    path.addSilentSteps((state, onStep) => scope.canonicalise(state, onStep));
    arrivals.push({ afterEdge, afterSilentSteps: path.transitions.length });
  };
  arrive();
  for (const [i, edge] of edges.entries()) {
    const { transition, after } = graph.transitionOf(numbers[i]!, edge);
    // Relative epochs are turned into real ones at the end, along the states that were stored.
    path.add(transition, space.normalisation === null ? after : graph.stateOf(numbers[i + 1]!));
    arrive();
  }
  return { path: concretised(space, path), arrivals };
}

/**
 * A state with which the graph begins, and whose representative has the given number. If there are
 * several, it is one whose silent steps cost the most.
 */
function beginningFor<V extends Vocabulary>(graph: Graph<V>, number: number): Int32Array {
  const { space, scope } = graph;
  const wanted = graph.stateOf(number);
  // With relative epochs there are no silent steps.
  if (space.normalisation !== null) return wanted;
  const found: { readonly state: Int32Array; readonly cost: number }[] = [];
  const consider = (vector: Int32Array, environment: number): void => {
    const state = Int32Array.of(...vector, environment);
    const representative = state.slice();
    const cost = scope.canonicalise(representative);
    if (representative.every((field, i) => field === wanted[i])) found.push({ state, cost });
  };
  for (const _ of graph.beginnings(consider));
  const worst = found.sort((one, other) => other.cost - one.cost)[0];
  if (worst === undefined) throw new Error("a path begins with no initial state: the engine contradicts itself");
  return worst.state;
}
