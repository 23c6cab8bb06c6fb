/** Finds the edges that leave a state in the graph of all states. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import {
  type GlobalTransition,
  type TransitionId,
  type TransitionKind,
  transitionKinds,
} from "../semantics/transition-kinds.ts";
import { beyondBound, senderMask, transitionHeader } from "../state-space/cells.ts";
import type { StateSpace, SuccessorVisitor } from "../state-space/state-space.ts";
import type { Events } from "./obligations.ts";

/** Computes the label of a transition from a state. */
export type LabelOf = (state: Int32Array, transition: TransitionId) => number;

/**
 * Receives an edge.
 *
 * @param after - the state to which it leads, which is overwritten later; `null` beyond a bound
 * @param code - see {@link Events}
 * @param label - 0 without labels
 * @param isRenamed - whether the epochs in the state have other names than before
 */
export type TakeEdge = (after: Int32Array | null, code: number, label: number, isRenamed: boolean) => void;

/** Receives the number of a change, and the states before and after it. Both are overwritten later. */
export type OnChange = (change: number, before: Int32Array, after: Int32Array) => void;

/** What else a graph wants: see `Scope`. */
interface Wishes {
  readonly keepsGaps?: boolean;
  readonly onChange?: OnChange;
}

/** An outcome of a step that may be stored in other ways. */
interface Outcome {
  readonly after: Int32Array;
  readonly code: number;
  readonly label: number;
  readonly ways: readonly number[];
}

/**
 * Gives the edges of one state after the other, in the order in which `SuccessorEnumerator` gives successors.
 *
 * @remarks
 * No object is made for a transition: these were a
 * quarter of all that the construction of a graph allocated.
 *
 * With saturation, a successor may be stored in several ways. The width of a gap is settled before a step, and the
 * duration of a timer is drawn in the step. So each way has all outcomes of a step together, and the choice between
 * ways is not random.
 */
export class EdgeFinder<V extends Vocabulary> implements SuccessorVisitor {
  /** Whether a step was stored in several ways. */
  mayCloseGaps = false;
  readonly #space: StateSpace<V>;
  readonly #events: Events<V>;
  readonly #label: LabelOf | null;
  readonly #take: TakeEdge;
  readonly #isBounded: boolean;
  /** Whether a step that is stored in several ways counts as beyond a bound. */
  readonly #keepsGaps: boolean;
  readonly #onChange: OnChange | undefined;
  /** The state whose edges are wanted. */
  #from: Int32Array;
  /** With saturation: the set of its epochs. */
  #epochs = 0;
  /** The next state: its cells and its environment. */
  readonly #next: Int32Array;
  /** In how many ways the outcomes of the current step are stored, and those outcomes if there are several ways. */
  #ways = 1;
  #outcomes: Outcome[] = [];

  constructor(space: StateSpace<V>, events: Events<V>, label: LabelOf | null, wishes: Wishes, take: TakeEdge) {
    this.#keepsGaps = wishes.keepsGaps === true;
    this.#onChange = wishes.onChange;
    this.#space = space;
    this.#events = events;
    this.#label = label;
    this.#take = take;
    this.#isBounded = Object.keys(space.scenario.bounds).length > 0;
    this.#from = new Int32Array(space.size + 1);
    this.#next = new Int32Array(space.size + 1);
  }

  /** Finds the edges of a state, which is given as its cells and its environment. */
  edgesOf(state: Int32Array): void {
    const { size, saturation } = this.#space;
    this.#from = state;
    if (saturation !== null) this.#epochs = saturation.setIn(state);
    this.#space.expand(state, state[size]!, this);
    this.#endStep();
  }

  local(
    kind: TransitionKind,
    position: number,
    start: number,
    others: Int32Array,
    environment: number,
    unheard: number,
  ): boolean {
    const { cells, evaluator, size } = this.#space;
    const { code } = cells;
    const next = this.#next;
    const wantedOverCut = kind === transitionKinds.cutOff ? 1 : 0;
    let any = false;
    let at = start + 1;
    for (let index = 0; index < code[start]!; index++) {
      const target = code[at]!;
      const flags = code[at + 1]!;
      const change = code[at + 2]!;
      const event = this.#events.codeOfLocal(kind, position, code[at + 3]!, flags);
      const sends = at + transitionHeader;
      at = sends + 2 * code[at + 4]!;
      if ((((unheard << 1) >> (flags & senderMask)) & 1) !== wantedOverCut) continue;
      any = true;
      const label = this.#label === null ? 0 : this.#label(this.#from, { kind, position, index });
      if ((flags & beyondBound) !== 0) {
        this.#give(null, event, label);
        continue;
      }
      for (let i = 0; i < size; i++) next[i] = others[i]!;
      next[position] = target;
      for (let send = sends; send < at; send += 2) {
        const to = code[send]!;
        next[to] = cells.afterBatch(to, next[to]!, code[send + 1]!);
      }
      next[size] = environment;
      const isBeyond = this.#isBounded && this.#space.isBeyond(next);
      if (!isBeyond && change !== 0) {
        next[size] = evaluator.afterChange(environment, change);
        this.#onChange?.(change, this.#from, next);
      }
      this.#give(isBeyond ? null : next, event, label);
    }
    return any;
  }

  global(kind: GlobalTransition, index: number, after: Int32Array, environment: number): void {
    const next = this.#next;
    for (let i = 0; i < after.length; i++) next[i] = after[i]!;
    next[this.#space.size] = environment;
    const label = this.#label === null ? 0 : this.#label(this.#from, { kind, position: -1, index });
    const isBeyond = this.#isBounded && this.#space.isBeyond(next);
    this.#give(isBeyond ? null : next, this.#events.codeOfGlobal(kind), label);
  }

  #give(after: Int32Array | null, code: number, label: number): void {
    const { saturation } = this.#space;
    if (saturation === null) {
      this.#take(after, code, label, false);
      return;
    }
    const ways = after === null ? null : saturation.ways(this.#epochs, after);
    const count = ways?.length ?? 1;
    if ((code & 1) === 0) {
      this.#endStep();
      this.#ways = count;
    } else if (count !== this.#ways) {
      throw new Error("outcomes of a step differ in more than timers: the engine contradicts itself");
    }
    if (after === null || ways === null) this.#take(after, code, label, false);
    else if (count === 1) this.#take(after, code, label, saturation.store(ways[0]!, after));
    else if (this.#keepsGaps) this.#take(null, code, label, false);
    else this.#outcomes.push({ after: after.slice(), code, label, ways });
  }

  /** Passes on the outcomes of the last step, way by way. */
  #endStep(): void {
    if (this.#outcomes.length === 0) return;
    this.mayCloseGaps = true;
    const outcomes = this.#outcomes;
    this.#outcomes = [];
    const next = new Int32Array(this.#space.size + 1);
    for (let way = 0; way < this.#ways; way++) {
      for (const { after, code, label, ways } of outcomes) {
        next.set(after);
        this.#take(next, code, label, this.#space.saturation!.store(ways[way]!, next));
      }
    }
  }
}
