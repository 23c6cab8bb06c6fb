/** Explores the states that can follow the current one. It runs in a worker of the page, and reports its progress. */

import { isFinished } from "../../checker/decide/index.ts";
import type { Scenario, VerdictName } from "../../checker/index.ts";
import type { Mark } from "../../matrix/marks.ts";
import { placesOf } from "./address.ts";
import { type Way, wayAlong } from "./along.ts";
import { boundsFrom, gameOf, type Setting } from "./game.ts";

/** A question about what can follow the end of a run. */
export interface Question {
  readonly id: number;
  readonly setting: Setting;
  /** The steps of the run, from `codesOf`. */
  readonly codes: readonly string[];
  readonly maxStates: number;
  readonly about: Topic;
  /** The only claim to check; all claims by default. */
  readonly claim?: string | null;
}

/**
 * The subject of a question:
 *
 * - `steps`: the states and steps that can follow
 * - `beginning`: the same from every initial state. The traces start with the number of their initial state
 * - `runs`: infinite runs
 * - `row`: the cells of the map
 */
export type Topic = "steps" | "beginning" | "runs" | "row";

/** A claim that can be violated, and a shortest trace to the violation. */
export interface WithinReach extends Way {
  readonly claim: string;
}

/** The result for a claim about infinite runs. */
export interface EndlessFinding {
  readonly claim: string;
  readonly verdict: VerdictName;
  /** Whether it holds with probability 1, but not in every fair run. */
  readonly isAlmostSure: boolean;
  /** The run that violates it. */
  readonly run?: Way;
}

/** A cell for a user's protocol. */
export interface OwnCell {
  /** The name of its crisis, as it is typed. */
  readonly fault: string;
  readonly mark: Mark;
  readonly recovery: Mark;
  /** The run that shows the worse line; the beginning if both are good. */
  readonly address: string;
  readonly explored: string;
}

/** The results so far. */
export interface Report {
  readonly id: number;
  readonly states: number;
  /** All states at most this many steps ahead were explored. */
  readonly depth: number;
  readonly found: readonly WithinReach[];
  /** `all`: all states that can follow were explored, up to the bounds. */
  readonly end: "all" | "limit" | null;
  /** The bounds that cut states off. */
  readonly bounds: Readonly<Record<string, number>>;
  /** The results for infinite runs, if the question was about them. */
  readonly endless?: readonly EndlessFinding[];
  /** The cells that are done, if the question was about the row. */
  readonly cells?: readonly OwnCell[];
  /** The reason for a failure, if there was one. */
  readonly problem?: string;
}

/** Answers a question, and yields the results so far from time to time. */
export function* lookAhead({ id, setting, codes, maxStates, about, claim: asked }: Question): Generator<Report> {
  const game = gameOf(setting);
  const here = placesOf(game, codes).at(-1)!;
  const own = setting.changes?.["bounds"] as Scenario["bounds"] | undefined;
  const bounds = own ?? boundsFrom(game.algorithm, game.simulation.snapshot(here));
  const claims = game.simulation.claims.filter(({ name }) => (asked ?? name) === name);
  const bounded = gameOf(setting, bounds, claims);
  const from = about === "beginning" ? null : codes;
  // Symmetry can only be used from an initial state. Later, the processes differ from each other.
  const symmetry = setting.changes?.["symmetry"] === true && codes.length === 1;
  const found = new Map<string, WithinReach>();
  // The command line serves the page with a policy that forbids compiled code. So the page never uses it.
  const search = bounded.simulation.exploringFrom(from && placesOf(bounded, from).at(-1)!, {
    maxStates,
    symmetry,
    generate: false,
  });
  for (;;) {
    const { done, value } = search.next();
    if (done === true) {
      for (const { claim, trace } of value.verdicts) {
        if (trace !== undefined && !found.has(claim)) found.set(claim, { claim, ...wayAlong(game, from, trace) });
      }
      const { states, depth, cut } = value;
      const end = isFinished(value) ? "all" : "limit";
      yield { id, states, depth, found: [...found.values()], end, bounds: cut > 0 ? bounds : {} };
      return;
    }
    // Ask for a trace at once, because the exploration changes its tables when it continues.
    for (const { claim, trace } of value.violations ?? []) {
      if (found.has(claim)) continue;
      const shown = trace();
      if (shown !== undefined) found.set(claim, { claim, ...wayAlong(game, from, shown) });
    }
    yield { id, states: value.states, depth: value.depth, found: [...found.values()], end: null, bounds: {} };
  }
}
