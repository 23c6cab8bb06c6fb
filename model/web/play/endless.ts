/** Decides for the current state whether the cluster always returns to one leader in infinite runs. */

import type { Claim } from "../../../spec/claim.ts";
import { answering, asWidest, isFinished } from "../../checker/decide/index.ts";
import type { Verdict } from "../../checker/index.ts";
import { placesOf } from "./address.ts";
import { wayAlong } from "./along.ts";
import { boundsFrom, endlessClaims, type Game, gameOf } from "./game.ts";
import type { EndlessFinding, Question, Report } from "./lookahead.ts";

/**
 * Whether a claim can be decided from any state.
 *
 * @remarks
 * An `eventually` claim also depends on the steps before the state.
 */
export function isAboutWhatFollows({ kind }: Pick<Claim, "kind">): boolean {
  return kind === "eventuallyAlways" || kind === "alwaysEventually" || kind === "recoverable";
}

/** Answers a question about infinite runs as `matrix` does, but from the end of a run. */
export function* lookAtRuns({ id, setting, codes, maxStates }: Question): Generator<Report> {
  const game = gameOf(setting, {}, endlessClaims(setting).filter(isAboutWhatFollows));
  const { algorithm, simulation } = game;
  const here = placesOf(game, codes).at(-1)!;
  const scenario = { ...game.scenario, bounds: boundsFrom(algorithm, simulation.snapshot(here)) };
  const search = answering(simulation.modelFrom(here), scenario, {
    parameters: setting.changes?.["parameters"],
    maxStates,
    // The command line serves the page with a policy that forbids compiled code.
    generate: false,
    testsBounds: true,
    triesRequests: false,
    prefersPromised: null,
    effort: "cell",
  });
  const report: Report = { id, states: 0, depth: 0, found: [], end: null, bounds: {}, endless: [] };
  let step = search.next();
  for (; step.done !== true; step = search.next()) {
    yield { ...report, states: step.value.states, depth: step.value.depth };
  }
  const whole = asWidest(step.value);
  yield {
    ...report,
    states: whole.states,
    depth: whole.depth,
    end: isFinished(whole) ? "all" : "limit",
    bounds: whole.cut > 0 ? whole.scenario.bounds : {},
    endless: whole.verdicts.map((verdict) => findingOf(game, codes, verdict)),
  };
}

function findingOf(game: Game, codes: readonly string[], { claim, verdict, liveness, trace }: Verdict): EndlessFinding {
  const isAlmostSure = liveness?.almostSurely === true;
  if (trace === undefined) return { claim, verdict, isAlmostSure };
  return { claim, verdict, isAlmostSure, run: wayAlong(game, codes, trace) };
}
