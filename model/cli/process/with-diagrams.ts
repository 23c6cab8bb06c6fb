/** Explores breadth first, and with decision diagrams if there turn out to be many states. */

import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import {
  type Exploration,
  type ExploreOptions,
  exploring,
  InputError,
  type Progress,
  type Scenario,
} from "../../checker/index.ts";

/** The number of states at which diagrams are tried by default. A smaller search would end soon anyway. */
export const manyStates = 1_500_000;

/**
 * Does the same as `exploring`, and tries the strategy `diagrams` if there are many states.
 *
 * @remarks
 * If timers can expire at any moment, messages are in flight on many links. Then diagrams may explore in seconds what
 * is too much for a search. They start from the beginning, and get one and a half times the time that the search took
 * so far. If they find as many states in that time, they continue, and otherwise the search does. Under timely timing
 * states have little in common, and diagrams are not tried.
 *
 * Measured on six models with timers that can expire at any moment, against a search that keeps its speed: on four,
 * diagrams were as fast up to 1.5 million states, and 1.3 to 12 times as fast in total (Raft with three and with four
 * processes, Raft with options, Stoller). On two, they were slower up to that point and stayed slower (Raft with a
 * crash, Paxos).
 *
 * States, transitions, verdicts and lengths of traces are the same either way. `strategy` in the result says which one
 * was used.
 *
 * @param options - for the strategy `breadth`
 * @param attempt - `from`: the number of states at which diagrams are tried, 1,500,000 by default; `milliseconds`: the
 * time in which they must find as many, one and a half times the time of the search by default
 */
export function* exploringWithDiagrams<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions = {},
  { from = manyStates, milliseconds }: { readonly from?: number; readonly milliseconds?: number } = {},
): Generator<Progress, Exploration> {
  const begun = performance.now();
  const search = exploring(model, scenario, options);
  let isTried = scenario.timing !== "asynchronous";
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value;
    yield value;
    if (isTried || value.states < from) continue;
    isTried = true;
    const rival = { states: value.states, milliseconds: milliseconds ?? 1.5 * (performance.now() - begun) };
    const found = yield* diagramsAgainst(rival, model, scenario, options);
    if (found !== null) return found;
  }
}

/** The result with diagrams; null if they cannot be used, or are slower than the search. */
function* diagramsAgainst<V extends Vocabulary>(
  rival: { readonly states: number; readonly milliseconds: number },
  model: Model<V>,
  scenario: Scenario,
  { crew: _, signal, ...options }: ExploreOptions,
): Generator<Progress, Exploration | null> {
  const end = performance.now() + rival.milliseconds;
  let isFaster = false;
  const untilEnd = {
    get aborted(): boolean {
      return signal?.aborted === true || (!isFaster && performance.now() > end);
    },
  };
  const attempt = exploring(model, scenario, { ...options, strategy: "diagrams", signal: untilEnd });
  try {
    for (;;) {
      const { done, value } = attempt.next();
      if (done === true) {
        // Whatever ends them once they are ahead, they have seen more than the search.
        const isFinished = value.stopped === null || value.stopped === "decided" || value.stopped === "violated";
        return isFaster || isFinished ? value : null;
      }
      isFaster ||= value.states >= rival.states;
      // The search has shown its violations, and shows new ones if it continues.
      yield { states: value.states, transitions: 0, depth: value.depth, frontier: value.frontier };
    }
  } catch (error) {
    // Diagrams refuse some claims, and some of them only after the claims were evaluated.
    if (error instanceof InputError) return null;
    throw error;
  }
}
