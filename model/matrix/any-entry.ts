/** Decides a cell that is not recorded: one of a user's protocol, or one with other options. */

import { livenessKinds } from "../../spec/claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../spec/claims/election.ts";
import type { Model } from "../../spec/model.ts";
import { leastTicks } from "../catalogue/crises.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { exploringOnFifo } from "../catalogue/explore-entry.ts";
import { needsRuns, steppingDownClaims } from "../catalogue/leaders.ts";
import { addRefutations, findSource, isRefutable, listRefutations } from "../checker/decide/decision.ts";
import { raiseBounds } from "../checker/decide/failover.ts";
import { listLongPauses } from "../checker/decide/inputs.ts";
import { isFinished } from "../checker/decide/judge.ts";
import {
  type DecideOptions,
  type Decision,
  deciding,
  type Exploration,
  type Limits,
  type Progress,
  type Scenario,
  type Verdict,
} from "../checker/index.ts";
import { type Answer, asExplored, asWhole, without } from "./answer.ts";
import { decideRecoveryOf, recoveringInLongPauses, recoveringWithRequests } from "./any-recovery.ts";
import { chooseEffort, limitTime, shorten } from "./effort.ts";
import { joinClaims, takePart } from "./joint-claims.ts";
import { lengthenFault } from "./lengthen.ts";
import { addOutlook } from "./outlook.ts";
import { addRuns, type Trial } from "./trial.ts";

interface Manner extends Pick<DecideOptions, "testsBounds" | "recorded"> {
  readonly isTooLarge?: boolean;
}

/**
 * Decides the claims of a model in the scenario of an entry. What the user has not set is also tried in greater amounts.
 * With `isTooLarge`, no search goes beyond the limit on states: that was already tried in vain for other claims.
 */
export function* decideClaims(
  model: Model,
  { scenario, parameters, given = [], facts, fitted }: Entry,
  limits: Limits,
  { testsBounds = true, isTooLarge = false, recorded }: Manner = {},
): Generator<Progress, Decision> {
  const tries = { triesRequests: !given.includes("requests"), triesLongPause: !given.includes("missedTicks") };
  const decision = yield* deciding(model, scenario, {
    ...limits,
    ...tries,
    parameters,
    testsBounds,
    recorded,
    shortFault: fitted && leastTicks[fitted],
    choice: { ...chooseEffort(limits, isTooLarge && recorded === undefined), facts },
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
    const { notTested: _, ...tested } = one;
    return {
      ...(there.liveness && !there.notTested ? tested : one),
      ...(there.liveness && { liveness: there.liveness }),
      withRequests: { same: requests, withinBounds: requests },
    };
  });
  const violated = claims.flatMap((name) => listRefutations(findSource(name, found.trial) ?? found, [name]));
  return addRefutations({ ...given, verdicts }, violated);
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
export function* decideAnyEntry(row: Entry, isRecoveryAsked: boolean, limits: Limits): Generator<Progress, Answer> {
  const asked = yield* lengthenFault(row, limits);
  // A table that is compared with a file must not depend on how busy the machine is.
  const limit = (): Limits => (asked.recorded === undefined ? limitTime(limits) : limits);
  const { model, parameters } = asked;
  let widened = asked;
  const joint = asked.own === undefined ? null : joinClaims(model, asked.own);
  const { leaders: ofLeaders, own: ofOwn } = asked.recorded ?? {};
  const ofBoth =
    joint === null || ofOwn === undefined
      ? ofLeaders
      : { ...ofOwn, claims: [...ofOwn.claims, ...(ofLeaders?.claims ?? [])] };
  const both = yield* decideClaims(joint ?? model, asked, limit(), { recorded: ofBoth });
  let decision = joint === null ? both : takePart(both, model);
  // If two lead only with requests or in a longer pause, all else is asked about that scenario.
  const { requests, missedTicks } = (findSource(atMostOneLeads().name, decision.trial) ?? asked).scenario;
  const earlier = decision.trial?.refutations ?? [];
  if (requests > asked.scenario.requests || missedTicks > asked.scenario.missedTicks) {
    widened = { ...asked, scenario: { ...asked.scenario, requests, missedTicks } };
    decision = yield* decideClaims(model, { ...widened, given: ["requests", "missedTicks"] }, limit(), {
      recorded: ofLeaders,
    });
  }
  const isTooLarge =
    widened === asked && decision.verdicts.some((one) => isRefutable(one) && one.verdict === "undecided");
  const ownAsAsked =
    asked.own &&
    (joint === null
      ? yield* decideClaims(asked.own, asked, limit(), { isTooLarge, recorded: ofOwn })
      : takePart(both, asked.own));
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
  const answer = (): Answer => ({
    safety,
    trial,
    ...(own && { own }),
    ...(asked.isFaultHarmless && { isFaultHarmless: true }),
  });
  if (limits.signal?.aborted === true) return answer();

  // Infinite runs say nothing on a duplicating network: see `scenarioOf`.
  const { scenario } = entry;
  const isFenced = needsRuns(verdicts);
  if (isFenced && exploration.stopped === null && exploration.cut > 0 && scenario.network !== "duplicating") {
    const stepping = changed(model, { claims: steppingDownClaims(scenario.nodes) });
    const raised: Entry = { ...entry, scenario: raiseBounds(scenario), given: ["requests", "missedTicks"] };
    const beyond = yield* decideClaims(stepping, raised, limit(), { testsBounds: false, isTooLarge: true });
    if (beyond.verdicts.some(({ verdict }) => verdict === "violated")) trial = addRuns(trial, asWhole(beyond));
  }
  if (isRecoveryAsked) {
    // The recorded bounds take the place of searches that cannot end. A bug often stops the growth, and then they can.
    const isBrief = asked.recorded?.recovery !== undefined && exploration.growth !== undefined;
    const usual = yield* recoveringWithRequests(entry, isBrief && !model.epochs ? shorten(limits) : limit(), isBrief);
    const longer = both.longPauses === undefined ? [] : listLongPauses(asked.scenario);
    const { found: inAllEpochs, tried: ticks } = yield* recoveringInLongPauses(entry, usual, longer, limit());
    const found = yield* addOutlook(widened, { recovery: inAllEpochs, exploration, trial }, limit());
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
