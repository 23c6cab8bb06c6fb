import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { TransitionId } from "../semantics/transition-kinds.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import type { Path } from "../trace/path.ts";
import { StateMap } from "../util/int-maps.ts";

/**
 * Depth-first search, with an exact set of the states that were found and a stack of those that
 * wait: the state that was found last is expanded next.
 *
 * @remarks
 * A state is pushed once, when it is found, and its claims are evaluated then. The path to the
 * state that is being expanded is stored separately. The state on top of the stack was found from
 * the last state of that path or from an earlier one.
 */
export class DepthFirstSearch<V extends Vocabulary> {
  readonly counts: DepthFirstCounts = { initial: 0, transitions: 0, cut: 0, terminal: 0, depth: 0 };
  readonly decisions: DepthFirstDecision[] = [];
  readonly seen: StateMap;
  /** How many states were found but not expanded, because they are too deep. */
  tooDeep = 0;

  readonly #space: StateSpace<V>;
  readonly #maxDepth: number;
  readonly #stack: {
    readonly state: Int32Array;
    readonly transition: TransitionId | null;
    readonly depth: number;
  }[] = [];
  readonly #pathStates: Int32Array[] = [];
  readonly #pathTransitions: TransitionId[] = [];

  /** @param maxDepth - the most steps of a path that is followed */
  constructor(space: StateSpace<V>, maxDepth: number) {
    this.#space = space;
    this.#maxDepth = maxDepth;
    this.seen = new StateMap(space.size + 1);
  }

  /** The length of the current path. */
  get depth(): number {
    return this.#pathStates.length - 1;
  }

  /** How many states wait to be expanded. */
  get waiting(): number {
    return this.#stack.length;
  }

  /** Runs to the end, unless the caller stops earlier. It yields after every state that was expanded. */
  *run(): Generator<void, void> {
    for (const _ of this.#space.initial((vector, environment, violated) => {
      this.#space.evaluator.decide(violated, (claim) =>
        this.#decide(claim, Int32Array.of(...vector, environment), null),
      );
      this.#visit(vector, environment, null);
    }))
      yield;
    this.counts.initial = this.seen.size;
    const visitor = new SuccessorEnumerator(this.#space, {
      take: (next, environment, change, transition) => {
        this.counts.transitions++;
        if (change !== 0) this.#evaluateStep(change, next, environment, transition);
        this.#visit(next, environment, transition);
      },
      beyond: () => {
        this.counts.cut++;
      },
    });
    for (;;) {
      const next = this.#stack.pop();
      if (next === undefined) return;
      const { state, transition, depth } = next;
      this.#pathStates.length = depth;
      this.#pathStates.push(state);
      this.#pathTransitions.length = Math.max(0, depth - 1);
      if (transition !== null) this.#pathTransitions.push(transition);
      const hasSuccessors = this.#space.expand(state.subarray(0, this.#space.size), state[this.#space.size]!, visitor);
      if (!hasSuccessors) this.counts.terminal++;
      yield;
    }
  }

  /** Handles a state that was found: if it is new, evaluates its claims and pushes it. */
  #visit(vector: Int32Array, environment: number, transition: TransitionId | null): void {
    const { size, evaluator } = this.#space;
    const state = new Int32Array(size + 1);
    state.set(vector);
    state[size] = environment;
    const mark = this.seen.get(state);
    if (mark === marks.expanded) return;
    const depth = this.#pathStates.length;
    this.counts.depth = Math.max(this.counts.depth, depth);
    const isTooDeep = depth >= this.#maxDepth;
    if (mark < 0) {
      evaluator.evaluateState(state, environment, (claim) => this.#decide(claim, state, transition));
      if (isTooDeep) this.tooDeep++;
    } else if (isTooDeep) {
      return;
    } else {
      // On another path it was too deep; on this one it is not.
      this.tooDeep--;
    }
    this.seen.set(state, isTooDeep ? marks.tooDeep : marks.expanded);
    if (!isTooDeep) this.#stack.push({ state, transition, depth });
  }

  #evaluateStep(change: number, next: Int32Array, environment: number, transition: TransitionId): void {
    const { evaluator } = this.#space;
    if (!evaluator.needsEvaluation(change, environment)) return;
    const before = this.#pathStates.at(-1)!;
    evaluator.evaluateStep(change, before, next, environment, (claim) => {
      this.#decide(claim, Int32Array.of(...next, environment), transition);
    });
  }

  #decide(claim: number, state: Int32Array, transition: TransitionId | null): void {
    const transitions = transition === null ? [] : [...this.#pathTransitions, transition];
    this.decisions.push({ claim, path: { states: [...this.#pathStates, state], transitions } });
  }

  /** Every state that was expanded, in no particular order. The array is overwritten by the next one. */
  *expanded(): Generator<Int32Array> {
    const waiting = new StateMap(this.#space.size + 1);
    for (const { state } of this.#stack) waiting.set(state, 0);
    for (const [state, mark] of this.seen.entries()) {
      if (mark === marks.expanded && waiting.get(state) < 0) yield state;
    }
  }
}

/** What is stored for each state that was found: whether it was expanded or will be, or whether it was too deep. */
const marks = { tooDeep: 0, expanded: 1 } as const;

/** A decided claim, with the path that decides it. */
export interface DepthFirstDecision {
  readonly claim: number;
  readonly path: Path;
}

/** The counts so far, as in breadth-first search; `depth` is the length of the longest path that was followed. */
export interface DepthFirstCounts {
  initial: number;
  transitions: number;
  cut: number;
  terminal: number;
  depth: number;
}
