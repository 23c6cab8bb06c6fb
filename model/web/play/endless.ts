/** Decides for the current state whether the cluster always returns to one leader in infinite runs. */

import { type Claim, isLiveness, type LivenessClaim } from "../../../spec/claim.ts";
import { withClaims } from "../../catalogue/leaders.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { isRefusal } from "../../checker/decide/attempt.ts";
import { isFinished } from "../../checker/decide/judge.ts";
import type { Exploration, Progress, Verdict } from "../../checker/index.ts";
import { allowForAll } from "../../checker/reduction/epochs/allowed.ts";
import { placesOf } from "./address.ts";
import { wayAlong } from "./along.ts";
import { algorithms, boundsFrom, type Game, gameOf, type Setting } from "./game.ts";
import type { EndlessFinding, Question, Report } from "./lookahead.ts";

/** The claims about infinite runs: those of the crisis matrix, and those of the algorithm. */
export function endlessClaims({ algorithm }: Pick<Setting, "algorithm">): readonly LivenessClaim[] {
  const own = algorithms[algorithm]!.model.claims.filter((claim: Claim) => isLiveness(claim));
  return withClaims({ claims: recoveryClaims() }, own) as readonly LivenessClaim[];
}

/**
 * Whether a claim can be decided from any state.
 *
 * @remarks
 * An `eventually` claim also depends on the steps before the state.
 */
export function isAboutWhatFollows({ kind }: Pick<Claim, "kind">): boolean {
  return kind === "eventuallyAlways" || kind === "alwaysEventually" || kind === "recoverable";
}

/** Answers a question about infinite runs. */
export function* lookAtRuns({ id, setting, codes, maxStates }: Question): Generator<Report> {
  const game = gameOf(setting);
  const claims = endlessClaims(setting).filter(isAboutWhatFollows);
  const relative = allowForAll(game.algorithm.model, game.scenario, claims);
  const snapshot = game.simulation.snapshot(placesOf(game, codes).at(-1)!);
  const bounds = boundsFrom(game.algorithm, snapshot);
  const ways = [...(relative === null ? [] : [{ bounds: {}, way: relative }]), { bounds, way: null }];
  let report: Report = { id, states: 0, depth: 0, found: [], end: "limit", bounds: {}, endless: [] };
  for (const { bounds, way } of ways) {
    const asked = gameOf(setting, bounds, claims);
    const options = { maxStates, generate: false, ...way };
    let step: IteratorResult<Progress, Exploration>;
    try {
      const search = asked.simulation.exploringFrom(placesOf(asked, codes).at(-1)!, options);
      for (step = search.next(); step.done !== true; step = search.next()) {
        yield { ...report, states: step.value.states, depth: step.value.depth, end: null };
      }
    } catch (error) {
      // Nobody has asked for relative epochs. If a claim rules them out, the bounds are left.
      if (way !== null && isRefusal(error)) continue;
      throw error;
    }
    const { states, depth, verdicts, cut } = step.value;
    const known = report.endless?.filter(isDecided) ?? [];
    const endless = verdicts.map((verdict) => {
      return known.find(({ claim }) => claim === verdict.claim) ?? findingOf(game, codes, verdict);
    });
    report = {
      ...report,
      states,
      depth,
      end: isFinished(step.value) ? "all" : "limit",
      endless,
      bounds: cut > 0 ? bounds : {},
    };
    if (endless.every(isDecided)) break;
  }
  yield report;
}

function isDecided({ verdict }: EndlessFinding): boolean {
  return verdict !== "undecided";
}

function findingOf(game: Game, codes: readonly string[], { claim, verdict, liveness, trace }: Verdict): EndlessFinding {
  const isAlmostSure = liveness?.almostSurely === true;
  if (trace === undefined) return { claim, verdict, isAlmostSure };
  return { claim, verdict, isAlmostSure, run: wayAlong(game, codes, trace) };
}
