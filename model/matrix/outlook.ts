/** What is known about a recovery that the searches for all epochs have left undecided. */

import { findLongestTimer } from "../catalogue/crises.ts";
import type { Entry } from "../catalogue/entry.ts";
import { modelOf, mustReturn, type RecoveryEvidence, recoveryIn, stayingIn } from "../catalogue/recoveries.ts";
import { countWalkSteps } from "../checker/decide/failover.ts";
import { hasRequests, listLongPauses, mostRequests } from "../checker/decide/inputs.ts";
import { findLongRun, type LongRun } from "../checker/decide/long-run.ts";
import { decideRunsWithinBounds } from "../checker/decide/runs-within-bounds.ts";
import type { Exploration, Limits, Progress, Scenario } from "../checker/index.ts";
import { asExplored } from "./answer.ts";
import { type RecoveryResult, recoveryOf } from "./cell-result.ts";
import { chooseEffort } from "./effort.ts";

/** A leader has lasted after this many of the longest timers. The least ticks are for a timeout that counts short timers. */
const lasting = { timers: 4, leastTicks: 30 } as const;

/**
 * Looks for a long run without a lasting leader, and searches within bounds with far more work. Yields progress.
 *
 * @returns the evidence with what was learned; or that of the new search, if it has decided the cell
 */
export function* addOutlook(
  asked: Entry,
  known: RecoveryResult,
  limits: Limits,
): Generator<Progress, RecoveryEvidence> {
  const { recovery } = known;
  if (recoveryOf(known).word !== "undecided" || limits.signal?.aborted === true) return recovery;
  const { entry } = recovery;
  const { model, parameters } = entry;
  const scenario = { ...entry.scenario, bounds: { ...asked.scenario.bounds, ...known.exploration?.scenario.bounds } };
  const triesRequests = !asked.given?.includes("requests") && hasRequests(model, recovery.exploration);
  const triesPause = scenario.missedTicks > 0 && !asked.given?.includes("missedTicks");
  const missedTicks = Math.max(scenario.missedTicks, triesPause ? listLongPauses(asked.scenario)[0] : 0);
  const walked = { ...scenario, missedTicks, bounds: {}, ...(triesRequests && { requests: mostRequests }) };
  const run = yield* walkLong(entry, walked, limits);
  const evidence = { ...recovery, ...(run && { longRun: { ...run, scenario: walked } }) };
  // Without time, nearly every election can go on forever, and no bound on epochs makes the states finite.
  if (run !== null && scenario.timing !== "timely") return evidence;

  const recorded = asked.recorded?.recovery && { claims: [], bounds: asked.recorded.recovery };
  const effort = chooseEffort(limits);
  // After a long run the cell has its answer, and a search can only turn that into a verdict.
  const statesUntilFailover = Math.max(limits.maxStates ?? 0, effort.statesUntilFailover! / (run === null ? 1 : 4));
  const options = { ...limits, parameters, recorded, choice: { ...effort, statesUntilFailover, facts: asked.facts } };
  const bounds = findChosenBounds(known.exploration);
  // As for *recovers*, the first request counts.
  const requests = Math.max(scenario.requests, Number(triesRequests));
  for (const most of new Set([requests, asked.scenario.requests])) {
    const exploration = yield* decideRunsWithinBounds(modelOf(entry), { ...scenario, requests: most }, options, bounds);
    if (exploration === null) continue;
    const found: RecoveryEvidence = {
      entry: asExplored(entry, exploration),
      exploration,
      recovery: recoveryIn(exploration),
      stays: stayingIn(exploration),
      ...(triesRequests && exploration.exhaustive && { withRequests: most }),
    };
    const { word } = recoveryOf({ ...known, recovery: found });
    // This search has had neither the further requests of the walks nor a longer pause.
    const isTooNarrow = word === "recovers" && (run !== null || triesPause);
    if (word !== "undecided" && !isTooNarrow) return found;
    if (found.recovery !== "undecided") return { ...evidence, wayBack: exploration.scenario };
  }
  return evidence;
}

/** Looks for a long run without a lasting leader, with the fairness of an entry. Yields progress. */
export function walkLong(entry: Entry, scenario: Scenario, limits: Limits): Generator<Progress, LongRun | null> {
  const { model, parameters } = entry;
  return findLongRun(model, scenario, {
    ...limits,
    parameters,
    lasting: Math.max(lasting.leastTicks, lasting.timers * findLongestTimer(model, scenario.nodes, parameters)),
    faultySteps: countWalkSteps(scenario),
    mustReturn: mustReturn(entry),
  });
}

function findChosenBounds(safety: Exploration | undefined): Scenario["bounds"] | undefined {
  return safety?.verdicts.find(({ verdict }) => verdict === "holds within bounds")?.bounds;
}
