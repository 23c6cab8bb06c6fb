/** The search that comes before all rows, so that a common bug is reported within seconds. */

import { isLiveness } from "../../spec/claim.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { listPromises } from "../catalogue/promised.ts";
import { measureEffort, searchWithin } from "../checker/decide/index.ts";
import { type Exploration, InputError, type Limits, type Progress } from "../checker/index.ts";
import { findForeign } from "../checker/semantics/foreign.ts";

/** In counted milliseconds. That is enough for one or two million states. */
const mostWork = 3_000;

/** Looks breadth first for a violation of the promises about states and steps. Yields progress. */
export function* searchEarly(entry: Entry, limits: Limits): Generator<Progress, Exploration | null> {
  const { own, scenario, parameters } = entry;
  // After an error, another program answers no more, and all other rows would be lost.
  if (own === undefined || findForeign(own.protocol) !== undefined) return null;
  try {
    const promises = listPromises(entry).filter((claim) => !isLiveness(claim));
    if (promises.length === 0) return null;
    const { maxStates: _, ...unlimited } = limits;
    const options = {
      ...(measureEffort(limits) < 1 ? limits : unlimited),
      parameters,
      endAtViolation: true,
      findsGrowth: false,
    };
    return yield* searchWithin(changed(own, { claims: promises }), scenario, options, { work: mostWork });
  } catch (error) {
    // The rows report a faulty protocol, each with its own faults.
    if (error instanceof InputError) return null;
    throw error;
  }
}
