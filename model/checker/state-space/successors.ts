import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { GlobalTransition } from "../semantics/transition-kinds.ts";
import { type TransitionId, type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import { beyondBound, senderMask, transitionHeader } from "./cells.ts";
import type { StateSpace, SuccessorVisitor } from "./state-space.ts";

/** Gets the successors of a state one by one. */
export interface SuccessorSink {
  /**
   * Called for each successor. `next` is overwritten after the call; `change` is the
   * number of the change, or 0 if nothing reads it.
   */
  take(next: Int32Array, environment: number, change: number, transition: TransitionId): void;
  /** Called for a successor beyond a bound: `next` as in `take`, or `null` if the acting process alone exceeds the bound. */
  beyond(transition: TransitionId, next: Int32Array | null): void;
}

/**
 * Applies compiled transitions one by one, and gives each successor with its
 * {@link TransitionId} to a {@link SuccessorSink}.
 *
 * @remarks
 * It needs no compiled code. Breadth-first search applies whole batches instead
 * where it can (`explicit/expansion/batch.ts`), which is faster.
 */
export class SuccessorEnumerator<V extends Vocabulary> implements SuccessorVisitor {
  readonly #space: StateSpace<V>;
  readonly #sink: SuccessorSink;
  readonly #next: Int32Array;
  readonly #isBounded: boolean;

  /** @param isBounded - `false` to treat successors beyond a bound like all others; `true` by default */
  constructor(space: StateSpace<V>, sink: SuccessorSink, { isBounded = true }: { readonly isBounded?: boolean } = {}) {
    this.#space = space;
    this.#isBounded = isBounded;
    this.#sink = sink;
    this.#next = new Int32Array(space.size);
  }

  local(
    kind: TransitionKind,
    position: number,
    start: number,
    others: Int32Array,
    environment: number,
    unheard: number,
  ): boolean {
    const { cells } = this.#space;
    const { code } = cells;
    const next = this.#next;
    let any = false;
    let at = start + 1;
    for (let index = 0; index < code[start]!; index++) {
      const target = code[at]!;
      const flags = code[at + 1]!;
      const change = code[at + 2]!;
      const sends = at + transitionHeader;
      at = sends + 2 * code[at + 4]!;
      const isOverCut = ((unheard << 1) >> (flags & senderMask)) & 1;
      if (isOverCut !== (kind === transitionKinds.cutOff ? 1 : 0)) continue;
      any = true;
      if (this.#isBounded && (flags & beyondBound) !== 0) {
        this.#sink.beyond({ kind, position, index }, null);
        continue;
      }
      // A loop, since `set` makes a native call, which costs more than copying so few numbers.
      for (let i = 0; i < next.length; i++) next[i] = others[i]!;
      next[position] = target;
      for (let send = sends; send < at; send += 2) {
        const to = code[send]!;
        next[to] = cells.afterBatch(to, next[to]!, code[send + 1]!);
      }
      this.#give(next, environment, change, { kind, position, index });
    }
    return any;
  }

  global(kind: GlobalTransition, index: number, next: Int32Array, environment: number): void {
    this.#give(next, environment, 0, { kind, position: -1, index });
  }

  #give(next: Int32Array, environment: number, change: number, transition: TransitionId): void {
    if (this.#isBounded && this.#space.isBeyond(next)) this.#sink.beyond(transition, next);
    else {
      const after = change === 0 ? environment : this.#space.evaluator.afterChange(environment, change);
      this.#sink.take(next, after, change, transition);
    }
  }
}

/** The steps from a state that violate a claim about steps. States have the environment behind the cells. */
export function listViolatingSteps<V extends Vocabulary>(
  space: StateSpace<V>,
  state: Int32Array,
  claim: number,
): readonly { readonly transition: TransitionId; readonly after: Int32Array }[] {
  const steps: { transition: TransitionId; after: Int32Array; change: number }[] = [];
  const visitor = new SuccessorEnumerator(space, {
    take: (next, environment, change, transition) => {
      if (change !== 0) steps.push({ transition, after: Int32Array.of(...next, environment), change });
    },
    beyond: () => {},
  });
  const { evaluator, size } = space;
  space.expand(state.subarray(0, size), state[size]!, visitor);
  return steps.filter(
    ({ change, after }) => evaluator.violatedByStep(1 << claim, change, state, after, after[size]!) !== 0,
  );
}
