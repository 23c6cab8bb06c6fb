/** Aims random walks at the runs in which messages pile up. */

import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { GlobalAction } from "../semantics/global-actions.ts";
import { globalTransitions, type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { Choose } from "../util/random.ts";
import type { Aim, GlobalChoice, LocalChoices } from "./random-walk.ts";

type Choice = LocalChoices | GlobalChoice;

/** A walk takes one of the actions with the lowest rank. */
const ranks = { cut: 0, holdingTick: 1, tick: 2, step: 3, arrival: 4, arrivalAtVictim: 5, drop: 6, other: 7 } as const;

/** The most steps for each process before messages are held back. They are mostly enough for an election. */
const longestDelay = 30;

/**
 * Lets the cluster run for a while, and then delivers a message only if time cannot pass otherwise.
 *
 * @remarks
 * So all late ticks come in a row, one process is paused for all missed ticks, and a cut on which messages wait never
 * heals. Without time, one process receives nothing.
 */
export class HoldBack<V extends Vocabulary> implements Aim {
  readonly #space: StateSpace<V>;
  /** The steps that are left before messages are held back. */
  #delay = 0;
  /** Whether those steps may be faults. Some piles need a crash or a request first. */
  #hasEarlyFaults = false;
  /** The position of the process that is paused, or receives last. */
  #victim = 0;

  constructor(space: StateSpace<V>) {
    this.#space = space;
  }

  begin(choose: Choose): void {
    this.#delay = choose(longestDelay * this.#space.size);
    this.#hasEarlyFaults = choose(3) === 0;
    this.#victim = choose(this.#space.size);
  }

  pick(_state: Int32Array, choices: readonly Choice[], choose: Choose): Choice {
    const single = choices.flatMap((choice): readonly Choice[] =>
      "action" in choice ? [choice] : choice.enabledActions.map((one) => ({ ...choice, enabledActions: [one] })),
    );
    const ranked = single.map((choice) => (this.#delay > 0 ? this.#rankEarly(choice) : this.#rank(choice)));
    this.#delay--;
    const lowest = Math.min(...ranked);
    const best = single.filter((_, i) => ranked[i] === lowest);
    return best[choose(best.length)]!;
  }

  #rankEarly(choice: Choice): number {
    const isFault =
      "action" in choice ? choice.action.kind !== globalTransitions.tick : choice.kind !== transitionKinds.free;
    return isFault && !this.#hasEarlyFaults ? ranks.other : ranks.step;
  }

  #rank(choice: Choice): number {
    if ("action" in choice) return this.#rankGlobal(choice.action);
    return this.#rankLocal(choice.kind, choice.position, choice.enabledActions[0]!.from);
  }

  #rankGlobal({ kind, index }: GlobalAction): number {
    if (kind === globalTransitions.cut && this.#space.scenario.cutMessages === "wait") return ranks.cut;
    if (kind === globalTransitions.lateTick) return ranks.holdingTick;
    if (kind === globalTransitions.missedTick && index === this.#victim) return ranks.holdingTick;
    return kind === globalTransitions.tick ? ranks.tick : ranks.other;
  }

  /** @param from - the position of the sender; -1 if no message arrives */
  #rankLocal(kind: TransitionKind, position: number, from: number): number {
    if (kind === transitionKinds.cutOff) return ranks.drop;
    if (kind !== transitionKinds.free) return ranks.other;
    if (from < 0) return ranks.step;
    if (position === this.#victim) return ranks.arrivalAtVictim;
    // Without time, a timer can always run out, so nothing would ever arrive.
    return this.#space.scenario.timing === "timely" ? ranks.arrival : ranks.step;
  }
}
