/** The steps of a counterexample as codes for an address. */
import type { Trace } from "../../checker/index.ts";
import { codesOf, placesOf } from "./address.ts";
import type { Game } from "./game.ts";
import { placesAlong, startOf } from "./given.ts";

/** The steps to a violation. */
export interface Way {
  readonly codes: readonly string[];
  /** For an infinite run, the number of steps before the part that repeats. If these are all, nothing happens later. */
  readonly repeatsFrom: number | null;
}

/**
 * The steps of a trace as codes.
 *
 * @param codes - the run that the trace continues; `null` if the trace starts in an initial state, whose number then
 * comes first
 */
export function wayAlong(game: Game, codes: readonly string[] | null, trace: Trace): Way {
  const here = codes === null ? [startOf(game, trace)] : placesOf(game, codes);
  const more = placesAlong(game, here.at(-1)!, trace.steps);
  if (more.length < trace.steps.length) throw new Error("a counterexample has a step that cannot be taken");
  return {
    codes: codesOf({ game, places: [...here, ...more] }).slice(codes === null ? 0 : here.length),
    repeatsFrom: trace.repeatsFrom ?? null,
  };
}
