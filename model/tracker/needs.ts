/**
 * How wide the gaps of the graph must be, and which epochs must keep their numbers.
 *
 * The graph stores a gap of `widest` or more between two epochs as `widest`. A call may rely on that if it only tells
 * smaller differences apart, and raises no epoch across such a gap. But gaps are merged only between transitions, and one
 * transition has several calls. An earlier call may have raised an epoch, and so have used up a part of the gap:
 *
 *     init → start step ↘        ↗ leadership                      ↘
 *                         state                                      claims, history variables
 *                  step ↗        ↘ durable → init of a down process ↗
 *
 * **Invariant.** On each way through this picture, `widest` is above the sum of all raises, and above the reach of each call
 * plus the raises before it.
 *
 * **Example.** A step of Raft raises the term by 1, and nothing has a reach above 0. So `widest` is 2. If `init` and the
 * start step each add 1 after a restart, a step has a raise of 2, and a process that goes down in it is seen with one more.
 * So `widest` is 4.
 */
import type { Tolerance, Uses } from "./sealed.ts";

/** The kinds of call. A `claim` is a predicate or a history variable, and raises nothing. */
export type Kind = "init" | "start" | "step" | "durable" | "leadership" | "claim";

/** Beyond this, the graph is hardly ever small enough. */
export const tolerance: Tolerance & { readonly raise: number } = { special: 8, reach: 7, raise: 7 };

/** What all calls so far need. */
export class Needs {
  /** The highest epoch that keeps its number; -1 if none does. */
  pinned = -1;
  readonly #raise: Record<Kind, number> = { init: 0, start: 0, step: 0, durable: 0, leadership: 0, claim: 0 };
  readonly #reach: Record<Kind, number> = { ...this.#raise };

  /** Whether a call needs nothing new. */
  covers(kind: Kind, { special, reach, raise }: Uses): boolean {
    return special <= this.pinned && reach <= this.#reach[kind] && raise <= this.#raise[kind];
  }

  add(kind: Kind, { special, reach, raise }: Uses): void {
    this.pinned = Math.max(this.pinned, special);
    this.#reach[kind] = Math.max(this.#reach[kind], reach);
    this.#raise[kind] = Math.max(this.#raise[kind], raise);
  }

  /** The width from which on gaps are alike: at least 2. */
  get widest(): number {
    const raise = this.#raise;
    const reach = this.#reach;
    const inState = Math.max(raise.step, raise.init + raise.start);
    const onDisk = inState + raise.durable;
    const inViews = Math.max(onDisk + raise.init, inState + raise.leadership);
    const distinguished = [
      reach.step,
      raise.init + reach.start,
      inState + reach.durable,
      inState + reach.leadership,
      onDisk + reach.init,
      inViews + reach.claim,
    ];
    return 1 + Math.max(1, ...distinguished);
  }
}
