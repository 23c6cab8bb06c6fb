/** Tests whether a measure of states can be raised again and again, by a search that climbs. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { choosingBy } from "../util/random.ts";
import type { StateSpace } from "./state-space.ts";
import { SuccessorEnumerator } from "./successors.ts";

/** The search gives up after this many steps without a new maximum. */
const mostStepsInVain = 4_000;

/** It also gives up at this many cells, which take about a second. */
const mostCells = 100_000;

/** The most steps of one attempt to rise above a state. */
const stepsOfAnAttempt = 100;

/** How many attempts from a state may fail before the search goes back to an earlier one. */
const attemptsFromAState = 3;

/** A measure that multiplies is not followed beyond this value: the states would fill the memory. */
const greatestValue = 100_000;

/** How many new maxima show that such a measure multiplies. */
const fewestRises = 10;

/**
 * Whether random walks, each from the highest state so far, reach `rises` new maxima of a measure. They keep to the
 * bounds of the scenario, and are the same in every call.
 */
export function keepsRising<V extends Vocabulary>(
  space: StateSpace<V>,
  measure: (state: Int32Array) => number,
  rises: number,
): boolean {
  const choose = choosingBy(1);
  let found: Int32Array[] = [];
  const take = (cells: Int32Array, environment: number): void => {
    found.push(Int32Array.of(...cells, environment));
  };
  space.initial(take).next();
  const path = found.slice(0, 1).map((state) => ({ state, value: measure(state), failures: 0 }));
  const visitor = new SuccessorEnumerator(space, { take, beyond: () => {} });
  let [best, risen, inVain] = [path[0]?.value ?? 0, 0, 0];
  while (path.length > 0 && inVain < mostStepsInVain && space.cells.size < mostCells) {
    const from = path.at(-1)!;
    let { state, value } = from;
    for (let step = 0; step < stepsOfAnAttempt && value <= from.value; step++) {
      inVain++;
      found = [];
      space.expand(state.subarray(0, space.size), state[space.size]!, visitor);
      if (found.length === 0) break;
      state = found[choose(found.length)]!;
      value = measure(state);
    }
    if (value > from.value) path.push({ state, value, failures: 0 });
    else if (++from.failures >= attemptsFromAState && path.length > 1) {
      // Going back counts against the earlier state too, so that a dead end is left for good.
      path.pop();
      path.at(-1)!.failures++;
    }
    if (value <= best) continue;
    [best, inVain] = [value, 0];
    if (++risen >= rises || best > greatestValue) return risen >= fewestRises;
  }
  return false;
}
