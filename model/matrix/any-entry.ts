/** Decides a cell that is not recorded: one of a user's protocol, or one with other options. */

import { atMostOneLeads } from "../../spec/claims/election.ts";
import type { Model } from "../../spec/model.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { exploringOnFifo } from "../catalogue/explore-entry.ts";
import { needsRuns, steppingDownClaims } from "../catalogue/leaders.ts";
import {
  modelOf,
  type RecoveryEvidence,
  recovering,
  recoveryClaimsFor,
  recoveryIn,
  stayingIn,
} from "../catalogue/recoveries.ts";
import { isRefusal } from "../checker/decide/attempt.ts";
import { usualStatesUntilFailover } from "../checker/decide/choice-options.ts";
import { findSource, isRefutable } from "../checker/decide/decision.ts";
import { raiseBounds } from "../checker/decide/failover.ts";
import { decideInSets } from "../checker/decide/in-sets.ts";
import { hasRequests } from "../checker/decide/inputs.ts";
import { type Decision, deciding, type Exploration, exploring, type Limits, type Progress } from "../checker/index.ts";
import { allowForAll } from "../checker/reduction/epochs/allowed.ts";
import { type Answer, asExplored, without } from "./answer.ts";
import { recoveryOf } from "./cell-result.ts";
import { addRuns, type Trial } from "./trial.ts";

/** The default of `--max-states` in `matrix` and `docs`. */
export const usualStatesOfACell = 100_000;

/** How many times the usual work is wanted. Below 1, no search goes beyond the limit on states. */
function measureEffort({ maxStates = usualStatesOfACell }: Limits): number {
  return maxStates / usualStatesOfACell;
}

/** The last resort for each question, in seconds. Work is counted, but even a few states may be very large. */
const mostSeconds = 120;

/** A signal that is also set after this many seconds, counted from the first time that it is read. */
export function withinSeconds(seconds: number, signal: Limits["signal"]): { readonly aborted: boolean } {
  let end = 0;
  return {
    get aborted() {
      end ||= performance.now() + seconds * 1000;
      return signal?.aborted === true || performance.now() > end;
    },
  };
}

/**
 * Decides the claims of a model in the scenario of an entry. What the user has not set is also tried in greater amounts.
 * With `isTooLarge`, no search goes beyond the limit on states: that was already tried in vain for other claims.
 */
export function decideClaims(
  model: Model,
  { scenario, parameters, given = [] }: Entry,
  limits: Limits,
  { testsBounds = true, isTooLarge = false }: { readonly testsBounds?: boolean; readonly isTooLarge?: boolean } = {},
): Generator<Progress, Decision> {
  const tries = { triesRequests: !given.includes("requests"), triesLongPause: !given.includes("missedTicks") };
  const effort = measureEffort(limits);
  const statesUntilFailover = effort < 1 || isTooLarge ? limits.maxStates : effort * usualStatesUntilFailover;
  return deciding(model, scenario, {
    ...limits,
    ...tries,
    parameters,
    testsBounds,
    choice: { goesOnAtLimit: true, statesUntilFailover },
  });
}

/** Decides how many can lead, the protocol's own claims and, if asked, whether it recovers. Yields progress. */
export function* decideAnyEntry(asked: Entry, isRecoveryAsked: boolean, limits: Limits): Generator<Progress, Answer> {
  const seconds = mostSeconds * Math.max(1, measureEffort(limits));
  const limit = (): Limits => ({ ...limits, signal: withinSeconds(seconds, limits.signal) });
  const { model, parameters } = asked;
  let widened = asked;
  let decision = yield* decideClaims(model, asked, limit());
  // If two lead only with requests or in a longer pause, all else is asked about that scenario.
  const { requests, missedTicks } = (findSource(atMostOneLeads().name, decision.trial) ?? asked).scenario;
  const earlier = decision.trial?.refutations ?? [];
  if (requests > asked.scenario.requests || missedTicks > asked.scenario.missedTicks) {
    widened = { ...asked, scenario: { ...asked.scenario, requests, missedTicks } };
    decision = yield* decideClaims(model, { ...widened, given: ["requests", "missedTicks"] }, limit());
  }
  const isTooLarge =
    widened === asked && decision.verdicts.some((one) => isRefutable(one) && one.verdict === "undecided");
  const own = asked.own === undefined ? undefined : yield* decideClaims(asked.own, asked, limit(), { isTooLarge });
  const { trial: tried, ...first } = decision;
  const { verdicts, stopped } = first;
  const whole: Exploration = tried?.inAllEpochs ?? tried?.raised ?? first;
  const exploration = { ...first, ...whole, verdicts, stopped: stopped ?? whole.stopped };
  const entry = asExplored(widened, exploration);
  const easier = exploringOnFifo(model, exploration, { ...limit(), parameters });
  const safety = { exploration, onFifo: easier === null ? null : yield* easier };
  const isMissing = ({ verdicts: [one] }: Exploration): boolean =>
    verdicts.some(({ claim, verdict }) => claim === one!.claim && verdict !== "violated");
  const refutations = [...(tried?.refutations ?? []), ...(widened === asked ? [] : earlier.filter(isMissing))];
  let trial: Trial = { isUnearned: false, refutations, runs: [] };
  const answer = (): Answer => ({ safety, trial, ...(own && { own }) });
  if (limits.signal?.aborted === true) return answer();

  // Infinite runs say nothing on a duplicating network: see `recoveryScenarioOf`.
  const { scenario, relativeEpochs = false } = entry;
  const isFenced = needsRuns(verdicts);
  if (isFenced && exploration.stopped === null && exploration.cut > 0 && scenario.network !== "duplicating") {
    const stepping = changed(model, { claims: steppingDownClaims(scenario.nodes) });
    const beyond = yield* exploring(stepping, raiseBounds(scenario), { ...limit(), parameters, relativeEpochs });
    if (beyond.verdicts.some(({ verdict }) => verdict === "violated")) trial = addRuns(trial, beyond);
  }
  if (isRecoveryAsked) {
    const found = yield* recoveringWithRequests(entry, limits);
    if (widened === asked || found.recovery === "never again") return { ...answer(), recovery: without(found) };
    // A request or a longer pause may be the only way out of a state in which the given scenario is stuck.
    const faults = { requests: asked.scenario.requests, missedTicks: asked.scenario.missedTicks };
    const narrow = { ...entry, scenario: { ...scenario, ...faults } };
    const given = yield* recovering(narrow, limits, { claims: recoveryClaimsFor(narrow) });
    if (given.recovery !== "never again") return { ...answer(), recovery: without(found) };
    trial = addRuns(trial, found.exploration);
    return { ...answer(), recovery: without(given) };
  }
  if (isFenced)
    trial = addRuns(trial, (yield* recovering(entry, limits, { isShown: false, isTimed: false })).exploration);
  return answer();
}

/** The most requests that are tried, as in `check`. */
const mostRequests = 3;

/** Decides whether an entry recovers. If the model declares requests and the user has set no number, a few are tried. */
function* recoveringWithRequests(entry: Entry, limits: Limits): Generator<Progress, RecoveryEvidence> {
  const decideWith = function* (asked: Entry): Generator<Progress, RecoveryEvidence> {
    return yield* addSets(yield* addRelativeEpochs(yield* recovering(asked, limits), limits), limits);
  };
  let worst = yield* decideWith(entry);
  if (entry.given?.includes("requests") || !hasRequests(entry.model, worst.exploration)) return worst;
  const wordOf = (recovery: RecoveryEvidence): string => recoveryOf({ recovery }).word;
  const rank = (recovery: RecoveryEvidence): number => ["loops", "refused", "stuck"].indexOf(wordOf(recovery));
  let last = worst;
  let withRequests = entry.scenario.requests;
  for (let requests = withRequests + 1; requests <= mostRequests; requests++) {
    if (last.exploration.stopped !== null || worst.recovery === "never again") break;
    const more = { ...entry, scenario: { ...entry.scenario, requests } };
    // The first request decides whether the cell may say that it recovers, so it gets every search.
    last = yield* requests === 1 && wordOf(worst) === "recovers" ? decideWith(more) : recovering(more, limits);
    if (rank(last) > rank(worst)) worst = last;
    if (wordOf(last) === "recovers") withRequests = requests;
  }
  return wordOf(worst) === "recovers" ? { ...worst, withRequests } : worst;
}

/** Tries relative epochs if recovery is undecided. The search for safety may have ended before it came to them. */
function* addRelativeEpochs(found: RecoveryEvidence, limits: Limits): Generator<Progress, RecoveryEvidence> {
  const { model, scenario, relativeEpochs } = found.entry;
  // Without ticks, messages pile up, and the search would not end.
  const mayEnd = relativeEpochs !== true && scenario.timing === "timely";
  const isPossible = mayEnd && allowForAll(model, scenario, modelOf(found.entry).claims) !== null;
  if (!isPossible || recoveryOf({ recovery: found }).word !== "undecided") return found;
  try {
    const entry = { ...found.entry, relativeEpochs: true, scenario: { ...scenario, bounds: {} } };
    const { maxStates = usualStatesOfACell, ...others } = limits;
    // A look that is long keeps to the limit of states.
    const recovery = yield* recovering(
      { ...entry, lookForRecovery: { relativeEpochs: true, isLong: true } },
      { ...others, maxStates },
    );
    return recoveryOf({ recovery }).word === "undecided" ? found : { ...recovery, entry };
  } catch (error) {
    if (isRefusal(error)) return found;
    throw error;
  }
}

/** The time for diagrams in each cell, in milliseconds. Their counted work can take four times as long as it says. */
const timeForSets = 10_000;

/** Tries diagrams if recovery is undecided. Where epochs can drift apart, they would not end. */
function* addSets(found: RecoveryEvidence, limits: Limits): Generator<Progress, RecoveryEvidence> {
  const { maxStates: _, ...others } = limits;
  const { model, scenario, parameters } = found.entry;
  const hasEpochs = model.epochs !== undefined;
  const mayEnd = hasEpochs
    ? scenario.restarts + scenario.amnesia + scenario.partitions === 0
    : found.exploration.cut === 0 && !("inflight" in scenario.bounds);
  const isOpen = recoveryOf({ recovery: found }).word === "undecided" && measureEffort(limits) >= 1;
  if (!isOpen || !mayEnd || scenario.timing !== "timely") return found;
  const asked = modelOf(found.entry);
  const effort = { now: () => performance.now(), patience: timeForSets * measureEffort(limits) };
  const whole = hasEpochs ? { ...scenario, bounds: {} } : scenario;
  const exploration = yield* decideInSets(asked, asked.claims, whole, { ...others, parameters }, effort);
  if (exploration === null) return found;
  const entry = asExplored(found.entry, exploration);
  return { entry, exploration, recovery: recoveryIn(exploration), stays: stayingIn(exploration) };
}
