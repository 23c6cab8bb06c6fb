/** Makes `decide` give up soon on a model without end, and at the same point on every machine. */
import type { Model } from "../../../../spec/model.ts";
import type { Budget } from "../../decide/budget.ts";
import { type Decision, decide, deciding, type Scenario } from "../../index.ts";

/** The hunt finds most planted violations, and so would hide the faults of the searches. */
export const withoutHunt: Partial<Budget> = { moves: 0, longMoves: 0 };

/** The plain searches give way at once to the others. */
export const withoutBreadth: Partial<Budget> = { ...withoutHunt, first: 1, plain: 1 };

/** A clock on which the same time passes between any two readings. */
export function createClock(stepMilliseconds: number): () => number {
  let milliseconds = 0;
  return () => {
    milliseconds += stepMilliseconds;
    return milliseconds;
  };
}

/** Decides with a low limit for each search. */
export function decideQuickly(model: Model, scenario: Scenario, budget: Partial<Budget> = {}): Decision {
  return decide(model, scenario, { maxStates: 1_000, budget: { work: 100, patience: 1_000, ...budget } });
}

/**
 * Decides as `check` does with default bounds: it also searches beyond the bounds of the scenario.
 *
 * @remarks
 * The search in all epochs ignores `maxStates`, and takes ten seconds if it has no end. So the memory seems to be full
 * whenever a search has more than 5,000 states.
 */
export function decideBeyondBounds(model: Model, scenario: Scenario): Decision {
  let states = 0;
  const memory = (): number => {
    const isFull = states > 5_000;
    // The next search must not see the count of this one.
    states = 0;
    return isFull ? 1 : 0;
  };
  const search = deciding(model, scenario, { testsBounds: true, memory, budget: withoutHunt });
  for (;;) {
    const next = search.next();
    if (next.done === true) return next.value;
    states = next.value.states;
  }
}
