/** Makes `decide` give up soon on a model without end, and at the same point on every machine. */
import type { Model } from "../../../../spec/model.ts";
import type { ChoiceOptions } from "../../decide/choice-options.ts";
import { type Decision, decide, deciding, type Scenario } from "../../index.ts";

/** A clock on which the same time passes between any two readings. */
export function createClock(stepMilliseconds: number): () => number {
  let milliseconds = 0;
  return () => {
    milliseconds += stepMilliseconds;
    return milliseconds;
  };
}

/** Decides with a low limit for each search. */
export function decideQuickly(model: Model, scenario: Scenario, choice: ChoiceOptions = {}): Decision {
  return decide(model, scenario, {
    maxStates: 1_000,
    choice: { now: createClock(100), goesOnAtLimit: true, ...choice },
  });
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
  const choice = { now: createClock(100), hasWalks: false };
  const search = deciding(model, scenario, { testsBounds: true, memory, choice });
  for (;;) {
    const next = search.next();
    if (next.done === true) return next.value;
    states = next.value.states;
  }
}
