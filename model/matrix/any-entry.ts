/** Decides a cell that is not recorded: one of a user's protocol, or one with other options. */

import { livenessKinds } from "../../spec/claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../spec/claims/election.ts";
import { oneLeadsForGood } from "../../spec/claims/recovery.ts";
import type { Model } from "../../spec/model.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { exploringOnFifo } from "../catalogue/explore-entry.ts";
import { needsRuns, steppingDownClaims } from "../catalogue/leaders.ts";
import { lookedAtForRecovery, modelOf, type RecoveryEvidence, recoveryIn, stayingIn } from "../catalogue/recoveries.ts";
import { type ChoiceOptions, statesOfFirstLevels, usualStatesUntilFailover } from "../checker/decide/choice-options.ts";
import { addRefutations, findSource, isRefutable, listRefutations } from "../checker/decide/decision.ts";
import { createFacts } from "../checker/decide/facts.ts";
import { raiseBounds } from "../checker/decide/failover.ts";
import { hasRequests, listLongPauses, mostRequests } from "../checker/decide/inputs.ts";
import { isFinished } from "../checker/decide/judge.ts";
import { isReplacedInWalks } from "../checker/decide/replacement.ts";
import {
  type Decision,
  deciding,
  type Exploration,
  type Limits,
  type Progress,
  type Scenario,
  type Verdict,
} from "../checker/index.ts";
import { decideWithAcceptance } from "./accepted-leader.ts";
import { type Answer, asExplored, asWhole, without } from "./answer.ts";
import { decideRecovery } from "./cell.ts";
import { recoveryOf } from "./cell-result.ts";
import { joinClaims, takePart } from "./joint-claims.ts";
import { addRuns, type Trial } from "./trial.ts";

/** The default of `--max-states` in `matrix` and `docs`. */
export const usualStatesOfACell = 100_000;

/** How many times the usual work is wanted. Below 1, no search goes beyond the limit on states. */
function measureEffort({ maxStates = usualStatesOfACell }: Limits): number {
  return maxStates / usualStatesOfACell;
}

/** How `decide` spends the effort. With `keepsLimit`, no search goes beyond the limit on states. */
export function chooseEffort(limits: Limits, keepsLimit = false): ChoiceOptions {
  const effort = measureEffort(limits);
  const statesUntilFailover = effort < 1 || keepsLimit ? limits.maxStates : effort * usualStatesUntilFailover;
  return { goesOnAtLimit: true, statesUntilFailover };
}

/** The words for a protocol that does not recover, with the worst one last. */
const failures: readonly string[] = ["loops", "refused", "stuck"];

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
export function* decideClaims(
  model: Model,
  { scenario, parameters, given = [], facts }: Entry,
  limits: Limits,
  { testsBounds = true, isTooLarge = false }: { readonly testsBounds?: boolean; readonly isTooLarge?: boolean } = {},
): Generator<Progress, Decision> {
  const tries = { triesRequests: !given.includes("requests"), triesLongPause: !given.includes("missedTicks") };
  const decision = yield* deciding(model, scenario, {
    ...limits,
    ...tries,
    parameters,
    testsBounds,
    choice: { ...chooseEffort(limits, isTooLarge), facts },
  });
  const lifted = yield* liftBoundsWithRequests(model, decision, limits);
  // A cell has one mark for the runs with and without requests, so a bound that cuts off either counts.
  const verdicts = lifted.verdicts.map(
    (one): Verdict => (isCutWithRequests(one) ? { ...one, verdict: "holds within bounds" } : one),
  );
  return { ...lifted, verdicts };
}

/** Whether a bound has cut off runs with requests, and no others. */
export function isCutWithRequests({ withRequests }: Verdict): boolean {
  return withRequests !== undefined && withRequests.withinBounds > withRequests.same;
}

/** If a search in all epochs has replaced the bounds without requests, tries the same with them. Yields progress. */
function* liftBoundsWithRequests(model: Model, given: Decision, limits: Limits): Generator<Progress, Decision> {
  const cut = given.verdicts.filter(isCutWithRequests);
  const whole = given.trial?.inAllEpochs;
  if (whole === undefined || cut.length === 0) return given;
  const claims = cut.map(({ claim }) => claim);
  const requests = Math.max(...cut.map(({ withRequests }) => withRequests!.withinBounds));
  const choice = { ...chooseEffort(limits, true), from: 0 };
  const options = { ...limits, parameters: given.parameters, claims, choice, findsDeadEnd: false };
  const found = yield* deciding(model, { ...whole.scenario, requests }, options);
  const verdicts = given.verdicts.map((one): Verdict => {
    const there = found.verdicts.find(({ claim }) => claim === one.claim);
    if (!cut.includes(one) || there?.verdict !== "holds") return one;
    return {
      ...one,
      ...(there.liveness && { liveness: there.liveness }),
      withRequests: { same: requests, withinBounds: requests },
    };
  });
  const violated = claims.flatMap((name) => listRefutations(findSource(name, found.trial) ?? found, [name]));
  return addRefutations({ ...given, verdicts }, violated);
}

/** The limits of a search in a longer pause, which is not expected to end for a large protocol. */
function shorten(limits: Limits): Limits {
  return { ...limits, maxStates: Math.ceil((limits.maxStates ?? usualStatesOfACell) / 5) };
}

/**
 * Looks for counterexamples in the longer pause in which two lead, and in those that walks have tried. Walks cannot
 * refute a claim about infinite runs. Yields progress.
 */
export function* refuteInWider(
  model: Model,
  given: Decision,
  wider: Scenario,
  limits: Limits,
): Generator<Progress, Decision> {
  const { scenario, parameters } = given;
  const longer = given.longPauses === undefined ? [] : listLongPauses(scenario);
  let decision = given;
  for (const missedTicks of [wider.missedTicks, ...longer.filter((ticks) => ticks > wider.missedTicks)]) {
    const claims = decision.verdicts
      .filter((one) => isRefutable(one) && livenessKinds.some((kind) => kind === one.kind))
      .map(({ claim }) => claim);
    if (missedTicks <= scenario.missedTicks || claims.length === 0) continue;
    const most = missedTicks === wider.missedTicks ? limits : shorten(limits);
    const choice = chooseEffort(most, true);
    const options = { ...most, parameters, claims, choice, triesRequests: false, findsDeadEnd: false };
    const found = yield* deciding(model, { ...scenario, requests: wider.requests, missedTicks }, options);
    const violated = claims.flatMap((name) => listRefutations(findSource(name, found.trial) ?? found, [name]));
    decision = { ...addRefutations(decision, violated), longPauses: { ...given.longPauses, liveness: missedTicks } };
    if (!isFinished(found)) break;
  }
  return decision;
}

/** Decides how many can lead, the protocol's own claims and, if asked, whether it recovers. Yields progress. */
export function* decideAnyEntry(asked: Entry, isRecoveryAsked: boolean, limits: Limits): Generator<Progress, Answer> {
  const seconds = mostSeconds * Math.max(1, measureEffort(limits));
  const limit = (): Limits => ({ ...limits, signal: withinSeconds(seconds, limits.signal) });
  const { model, parameters } = asked;
  let widened = asked;
  const joint = asked.own === undefined ? null : joinClaims(model, asked.own);
  const both = yield* decideClaims(joint ?? model, asked, limit());
  let decision = joint === null ? both : takePart(both, model);
  // If two lead only with requests or in a longer pause, all else is asked about that scenario.
  const { requests, missedTicks } = (findSource(atMostOneLeads().name, decision.trial) ?? asked).scenario;
  const earlier = decision.trial?.refutations ?? [];
  if (requests > asked.scenario.requests || missedTicks > asked.scenario.missedTicks) {
    widened = { ...asked, scenario: { ...asked.scenario, requests, missedTicks } };
    decision = yield* decideClaims(model, { ...widened, given: ["requests", "missedTicks"] }, limit());
  }
  const isTooLarge =
    widened === asked && decision.verdicts.some((one) => isRefutable(one) && one.verdict === "undecided");
  const ownAsAsked =
    asked.own &&
    (joint === null ? yield* decideClaims(asked.own, asked, limit(), { isTooLarge }) : takePart(both, asked.own));
  let own = ownAsAsked && (yield* refuteInWider(asked.own!, ownAsAsked, widened.scenario, limit()));
  const { trial: tried, verdicts } = decision;
  const exploration = asWhole(decision);
  const entry = asExplored(widened, exploration);
  const easier = exploringOnFifo(model, exploration, { ...limit(), parameters });
  let safety = { exploration, onFifo: easier === null ? null : yield* easier };
  const isMissing = ({ verdicts: [one] }: Exploration): boolean =>
    verdicts.some(({ claim, verdict }) => claim === one!.claim && verdict !== "violated");
  const refutations = [...(tried?.refutations ?? []), ...(widened === asked ? [] : earlier.filter(isMissing))];
  // If nobody leads within the bounds, they say nothing about the number of leaders.
  const isUnearned = verdicts.some(({ claim, verdict }) => claim === somebodyLeads.name && verdict === "undecided");
  let trial: Trial = { isUnearned, refutations, runs: [] };
  const answer = (): Answer => ({ safety, trial, ...(own && { own }) });
  if (limits.signal?.aborted === true) return answer();

  // Infinite runs say nothing on a duplicating network: see `recoveryScenarioOf`.
  const { scenario } = entry;
  const isFenced = needsRuns(verdicts);
  if (isFenced && exploration.stopped === null && exploration.cut > 0 && scenario.network !== "duplicating") {
    const stepping = changed(model, { claims: steppingDownClaims(scenario.nodes) });
    const raised: Entry = { ...entry, scenario: raiseBounds(scenario), given: ["requests", "missedTicks"] };
    const beyond = yield* decideClaims(stepping, raised, limit(), { testsBounds: false, isTooLarge: true });
    if (beyond.verdicts.some(({ verdict }) => verdict === "violated")) trial = addRuns(trial, asWhole(beyond));
  }
  if (isRecoveryAsked) {
    const usual = yield* recoveringWithRequests(entry, limit());
    const longer = both.longPauses === undefined ? [] : listLongPauses(asked.scenario);
    const { found, tried: ticks } = yield* recoveringInLongPauses(entry, usual, longer, limit());
    if (ticks > scenario.missedTicks) {
      const noted: Decision = { ...exploration, longPauses: { ...both.longPauses, recovery: ticks } };
      safety = { ...safety, exploration: noted };
      own &&= { ...own, longPauses: { ...own.longPauses, recovery: ticks } };
    }
    if (widened === asked || found.recovery === "never again") return { ...answer(), recovery: without(found) };
    // A request or a longer pause may be the only way out of a state in which the given scenario is stuck.
    const faults = { requests: asked.scenario.requests, missedTicks: asked.scenario.missedTicks };
    const narrow = { ...entry, scenario: { ...scenario, ...faults } };
    const given = yield* decideRecoveryOf(narrow, limit(), true);
    if (given.recovery !== "never again") return { ...answer(), recovery: without(found) };
    trial = addRuns(trial, found.exploration);
    return { ...answer(), recovery: without(given) };
  }
  if (isFenced) trial = addRuns(trial, (yield* decideRecoveryOf(entry, limit(), true)).exploration);
  return answer();
}

/**
 * If an entry recovers, looks for a longer pause after which it does not. A search that stays undecided counts if only
 * a longer pause is seen to replace a leader. Yields progress.
 *
 * @returns the evidence that counts, and the ticks of the longest pause that was tried
 */
function* recoveringInLongPauses(
  entry: Entry,
  usual: RecoveryEvidence,
  pauses: readonly number[],
  limits: Limits,
): Generator<Progress, { readonly found: RecoveryEvidence; readonly tried: number }> {
  const { model, scenario, parameters } = entry;
  const wordOf = (recovery: RecoveryEvidence): string => recoveryOf({ recovery }).word;
  const subject = { model, options: { ...limits, parameters }, choice: { facts: entry.facts ?? createFacts() } };
  const isReplaced = (missedTicks: number): Generator<Progress, boolean> =>
    isReplacedInWalks(subject, { ...scenario, missedTicks });
  let decided = scenario.missedTicks;
  if (wordOf(usual) !== "recovers") return { found: usual, tried: decided };
  for (const missedTicks of pauses.filter((ticks) => ticks > scenario.missedTicks)) {
    const long = { ...entry, scenario: { ...scenario, missedTicks } };
    let found = yield* decideRecoveryOf(long, shorten(limits), true);
    if (!["recovers", ...failures].includes(wordOf(found)) && !limits.signal?.aborted) {
      const isNeeded = !(yield* isReplaced(decided)) && (yield* isReplaced(pauses.at(-1)!));
      if (!isNeeded && !limits.signal?.aborted) return { found: usual, tried: missedTicks };
      found = yield* decideRecoveryOf(long, limits);
    }
    if (wordOf(found) !== "recovers") return { found, tried: missedTicks };
    decided = missedTicks;
  }
  return { found: usual, tried: decided };
}

/** Decides whether an entry recovers. If the model declares requests and the user has set no number, a few are tried. */
function* recoveringWithRequests(entry: Entry, limits: Limits): Generator<Progress, RecoveryEvidence> {
  let worst = yield* decideRecoveryOf(entry, limits);
  if (entry.given?.includes("requests") || !hasRequests(entry.model, worst.exploration)) return worst;
  const wordOf = (recovery: RecoveryEvidence): string => recoveryOf({ recovery }).word;
  const rank = (recovery: RecoveryEvidence): number => {
    const failure = failures.indexOf(wordOf(recovery));
    return failure >= 0 ? 2 + failure : Number(recovery.exploration.verdicts.some(({ longRun }) => longRun));
  };
  let last = worst;
  let withRequests = entry.scenario.requests;
  for (let requests = withRequests + 1; requests <= mostRequests; requests++) {
    if (last.exploration.stopped !== null || worst.recovery === "never again") break;
    const more = { ...entry, scenario: { ...entry.scenario, requests } };
    // The first request decides whether the cell may say that it recovers, so it gets every search.
    last = yield* decideRecoveryOf(more, limits, requests > 1 || wordOf(worst) !== "recovers");
    if (rank(last) > rank(worst)) worst = last;
    if (wordOf(last) === "recovers") withRequests = requests;
  }
  return wordOf(worst) === "recovers" ? { ...worst, withRequests } : worst;
}

/** Decides the claims of `check --recovers` in the scenario of an entry, with its number of requests. */
function* decideRecoveryOf(given: Entry, limits: Limits, keepsLimit = false): Generator<Progress, RecoveryEvidence> {
  const { lookForRecovery: _, ...plain } = given;
  const entry = lookedAtForRecovery(plain);
  const { scenario, parameters } = entry;
  const model = modelOf(entry);
  // The real epochs mostly have no end, so relative ones get their turn early.
  const isEarly = model.epochs !== undefined && scenario.timing === "timely";
  const choice = {
    ...chooseEffort(limits, keepsLimit),
    facts: given.facts,
    ...(isEarly && { from: statesOfFirstLevels }),
  };
  const options = { ...limits, parameters, staysAfter: true, testsBounds: true, triesRequests: false, choice };
  const refused = steppingDownClaims(scenario.nodes);
  const { trial, ...decision } = yield* decideWithAcceptance(
    { model, scenario, options, refused, bounds: {} },
    (asked) => deciding(asked, scenario, options),
  );
  const { verdicts } = decision;
  const { because } = decideRecovery({ recovery: verdicts, others: [], isUnearned: false, hasEpochs: true });
  const exploration = { ...decision, ...findSource(because ?? oneLeadsForGood().name, trial), verdicts };
  return {
    entry: asExplored(entry, exploration),
    exploration,
    recovery: recoveryIn(decision),
    stays: stayingIn(decision),
  };
}
