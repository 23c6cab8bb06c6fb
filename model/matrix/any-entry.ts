/**
 * Decides a row that is not recorded: one of a user's protocol, or one with other options.
 *
 * @remarks
 * `decideAnyEntry` asks the pipeline three questions, in this order:
 *
 * 1. How many can lead? The protocol's own claims share this search if they need no other states.
 * 2. Do the protocol's own claims hold?
 * 3. Does it recover? If that stays undecided, the cell gets an *outlook*: a long run without a lasting leader (*may
 *    loop*), or a way to one leader from every state within bounds (*can recover*).
 *
 * All three read one graph in all epochs, if the model declares its epochs: `expectQuestions` names their claims, and the
 * first question builds it. The pipeline makes further searches only for the claims to which that graph does not say yes.
 *
 * On the way, the entry takes three forms. `given` has the fault of its crisis. `asked` has that fault long enough to
 * replace a leader. `widened` also has the requests or further ticks that two leaders have needed, if any.
 *
 * Every search keeps the scenario in which it ran, and every answer names its search. So the command that a report
 * prints for a counterexample finds the same run. A wider scenario must not hide a failure of the given one.
 *
 * For example, two processes lead only after a request, so `widened` has `requests: 1`. Whether epochs tell them apart,
 * and whether the protocol recovers, are then asked with that request. But the request may also be the only way out of
 * a state without a leader. So recovery is decided in `asked`, too, and the cell is *stuck* if either scenario is.
 */

import { atMostOneLeads, somebodyLeads } from "../../spec/claims/election.ts";
import type { Model } from "../../spec/model.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { exploringOnFifo } from "../catalogue/explore-entry.ts";
import { needsRuns } from "../catalogue/leaders.ts";
import { type RecoveryEvidence, steppingDownClaimsFor } from "../catalogue/recoveries.ts";
import {
  asWidest,
  createFacts,
  EpochGraphs,
  findWiderScenario,
  hasRequests,
  isAskedWithRequests,
  isRefutable,
  isRefuted,
  lengthenFault,
  raiseBounds,
  replaceResults,
} from "../checker/decide/index.ts";
import type {
  ClaimResult,
  DecideOptions,
  Decision,
  Exploration,
  Limits,
  Progress,
  Scenario,
  Verdict,
} from "../checker/index.ts";
import { type Answer, asExplored, without } from "./answer.ts";
import { decideRecoveryOf, expectRecovery } from "./any-recovery.ts";
import { decideWithStore } from "./assumed-restart.ts";
import { chooseOptions, limitTime } from "./effort.ts";
import { joinClaims, takePart } from "./joint-claims.ts";

interface Manner extends Pick<DecideOptions, "testsBounds" | "recorded"> {
  readonly isTooLarge?: boolean;
}

/**
 * Decides the claims of a model in the scenario of an entry. What the user has not set is also tried in greater amounts.
 * With `isTooLarge`, no search goes beyond the limit on states: that was already tried in vain for other claims.
 */
export function* decideClaims(
  model: Model,
  entry: Entry,
  limit: () => Limits,
  { testsBounds = true, isTooLarge = false, recorded }: Manner = {},
): Generator<Progress, Decision> {
  const options = chooseOptions(model, entry, limit(), { keepsLimit: isTooLarge && recorded === undefined });
  return countRequests(model, entry, yield* decideWithStore(model, entry, { ...options, testsBounds, recorded }));
}

/**
 * A cell has one mark for the runs with and without requests. So a claim only holds within bounds unless both kinds of
 * run were decided. If the user has set the number of requests, the cell stands for that number.
 */
function countRequests(model: Model, { given = [] }: Entry, decision: Decision): Decision {
  const needsRequest = !given.includes("requests") && decision.scenario.requests === 0 && hasRequests(model, decision);
  const verdicts = decision.verdicts.map((one): ClaimResult => {
    if (one.verdict !== "holds" || !isAskedWithRequests(one)) return one;
    const isOpen = isCutWithRequests(one) || (needsRequest && (one.withRequests?.same ?? 0) === 0);
    return isOpen ? { ...one, verdict: "holds within bounds", isWholeWithoutRequests: true } : one;
  });
  return { ...decision, verdicts };
}

/** Whether runs with requests, and no others, were cut off: by a bound, or by code that cannot be followed in all terms. */
export function isCutWithRequests({ withRequests }: Verdict): boolean {
  if (withRequests === undefined) return false;
  const { obstacle, same } = withRequests;
  return obstacle !== undefined || (same === 0 && countRequestsWithinBounds(withRequests) > 0);
}

/** Whether a verdict says nothing about the requests that a model has, not even within bounds. */
export function lacksRequests(model: Model, search: Exploration, { withRequests }: Verdict): boolean {
  const most = withRequests === undefined ? 0 : countRequestsWithinBounds(withRequests);
  return search.scenario.requests === 0 && most === 0 && hasRequests(model, search);
}

/** With how many requests a claim holds within any bounds. */
function countRequestsWithinBounds({ withinBounds, narrower }: NonNullable<Verdict["withRequests"]>): number {
  return Math.max(withinBounds, narrower?.requests ?? 0);
}

/** The entry with enough ticks to replace a leader. Yields progress. */
export function* lengthenEntry(
  entry: Entry,
  limits: Limits,
): Generator<Progress, Entry & Pick<Answer, "isFaultHarmless">> {
  const { model, scenario, parameters, fault, recorded, facts = createFacts() } = entry;
  if (fault === undefined) return entry;
  const found = yield* lengthenFault({ model, options: { ...limits, parameters }, facts }, scenario, fault);
  if (found !== null) return { ...entry, scenario: found };
  // Walks that see nothing are no reason to test less than an expected table has.
  const ticks = Math.max(scenario[fault.budget]!, recorded?.faults?.[fault.budget] ?? 0);
  // A pause has a note of its own if it is harmless.
  const isPause = fault.budget === "missedTicks";
  return { ...entry, scenario: { ...scenario, [fault.budget]: ticks }, ...(!isPause && { isFaultHarmless: true }) };
}

/** The entry in a scenario of which no harder form is tried. */
function fix(entry: Entry, scenario: Scenario): Entry {
  return { ...entry, scenario, given: ["requests"], fault: entry.fault && { ...entry.fault, longer: [] } };
}

/** A row while it is decided. */
interface Row {
  readonly asked: Entry;
  /** The limits of one question. */
  readonly limit: () => Limits;
}

/** The answer to the first question. */
interface Leaders {
  readonly widened: Entry;
  readonly decision: Decision;
  /** Set if the protocol's own claims have shared the search. */
  readonly own?: Decision;
}

/** Decides how many can lead, the protocol's own claims and, if asked, whether it recovers. Yields progress. */
export function* decideAnyEntry(given: Entry, isRecoveryAsked: boolean, limits: Limits): Generator<Progress, Answer> {
  const lengthened = yield* lengthenEntry(given, limits);
  const asked = { ...lengthened, graphs: expectQuestions(lengthened, isRecoveryAsked) };
  // A table that is compared with a file must not depend on how busy the machine is.
  const row = { asked, limit: (): Limits => (asked.recorded === undefined ? limitTime(limits) : limits) };
  const leaders = yield* decideLeaders(row);
  const own = yield* decideOwnClaims(row, leaders);
  if (own !== undefined) asked.onClaims?.(own);

  const exploration = asWidest(leaders.decision);
  // If nobody leads within the bounds, they say nothing about the number of leaders.
  const isUnearned = exploration.verdicts.some(
    ({ claim, verdict }) => claim === somebodyLeads.name && verdict === "undecided",
  );
  const easier = exploringOnFifo(asked.model, exploration, { ...row.limit(), parameters: asked.parameters });
  const answer: Answer = {
    safety: { exploration, onFifo: easier === null ? null : yield* easier },
    ...(isUnearned && { isUnearned }),
    ...(own && { own }),
    ...(asked.isFaultHarmless && { isFaultHarmless: asked.isFaultHarmless }),
  };
  if (!isRecoveryAsked || limits.signal?.aborted === true) return answer;
  const beyond = yield* lookBeyondBounds(row, leaders.widened, exploration);
  const { recovery, others } = yield* decideRecovery(row, leaders.widened, exploration);
  const stepping = [...beyond, ...others];
  return { ...answer, recovery: without(recovery), ...(stepping.length > 0 && { stepping }) };
}

/** Graphs in all epochs that have the claims of all questions, whichever is asked first. */
function expectQuestions(entry: Entry, isRecoveryAsked: boolean): EpochGraphs {
  const graphs = new EpochGraphs().expect(entry.model);
  if (entry.own !== undefined) graphs.expect(entry.own);
  if (isRecoveryAsked) expectRecovery(graphs, entry);
  return graphs;
}

/** The first question. If two lead only with requests or in a longer fault, all else is asked about that scenario. */
function* decideLeaders({ asked, limit }: Row): Generator<Progress, Leaders> {
  const { model } = asked;
  const joint = asked.own === undefined ? null : joinClaims(model, asked.own);
  const { leaders: ofLeaders, own: ofOwn } = asked.recorded ?? {};
  const ofBoth =
    joint === null || ofOwn === undefined
      ? ofLeaders
      : { ...ofOwn, claims: [...ofOwn.claims, ...(ofLeaders?.claims ?? [])] };
  const both = yield* decideClaims(joint ?? model, asked, limit, { recorded: ofBoth });
  const first = joint === null ? both : takePart(both, model);
  const own = joint === null ? {} : { own: takePart(both, asked.own!) };
  const wider = findWiderScenario(asked.scenario, first, atMostOneLeads().name);
  if (wider === null) return { widened: asked, decision: first, ...own };

  // If two lead without a request, one may still give them the same epoch.
  const fixed = { ...fix(asked, wider), ...(wider.requests === 0 && { given: asked.given ?? [] }) };
  const again = yield* decideClaims(model, fixed, limit, { recorded: ofLeaders });
  // A wider scenario must not hide a counterexample of the given one.
  const isMissing = ({ claim }: Verdict): boolean =>
    !again.verdicts.some((one) => one.claim === claim && isRefuted(one));
  const decision = replaceResults(again, first.verdicts.filter(isRefuted).filter(isMissing));
  return {
    widened: { ...asked, scenario: wider },
    decision: { ...decision, ...(both.longPauses && { longPauses: both.longPauses }) },
    ...own,
  };
}

/** The second question; `undefined` if the protocol has no claims. */
function* decideOwnClaims({ asked, limit }: Row, leaders: Leaders): Generator<Progress, Decision | undefined> {
  if (asked.own === undefined) return undefined;
  const { widened, decision } = leaders;
  const isTooLarge =
    widened === asked && decision.verdicts.some((one) => isRefutable(one) && one.verdict === "undecided");
  return leaders.own ?? (yield* decideClaims(asked.own, asked, limit, { isTooLarge, recorded: asked.recorded?.own }));
}

/** If epochs tell two leaders apart within bounds, looks for an old leader that stays just beyond them. */
function* lookBeyondBounds(
  { limit }: Row,
  widened: Entry,
  exploration: Decision,
): Generator<Progress, readonly Decision[]> {
  const entry = asExplored(widened, exploration);
  const { model, scenario } = entry;
  const isCut = exploration.stopped === null && exploration.cut > 0;
  // Infinite runs say nothing on a duplicating network: see `scenarioOf`.
  if (!needsRuns(exploration.verdicts) || !isCut || scenario.network === "duplicating") return [];
  const stepping = changed(model, { claims: steppingDownClaimsFor(entry) });
  const manner = { testsBounds: false, isTooLarge: true };
  const beyond = yield* decideClaims(stepping, fix(entry, raiseBounds(scenario)), limit, manner);
  return beyond.verdicts.some(isRefuted) ? [beyond] : [];
}

/** The third question. If its answer is from the given scenario, the search in the wider one is among the `others`. */
function* decideRecovery(
  { asked, limit }: Row,
  widened: Entry,
  exploration: Decision,
): Generator<Progress, { readonly recovery: RecoveryEvidence; readonly others: readonly Decision[] }> {
  const entry = keepRecordedBounds(asExplored(widened, exploration), asked);
  const { scenario } = entry;
  const found = yield* decideRecoveryOf(entry, limit());
  if (widened === asked || found.recovery === "never again") return { recovery: found, others: [] };
  // A request or a longer pause may be the only way out of a state in which the given scenario is stuck.
  const given = yield* decideRecoveryOf(fix(entry, { ...asked.scenario, bounds: scenario.bounds }), limit(), true);
  if (given.recovery !== "never again") return { recovery: found, others: [] };
  return { recovery: given, others: [found.exploration] };
}

/** The bounds of an expected table add to the default ones, which a verdict on safety for all terms has dropped. */
function keepRecordedBounds(entry: Entry, { scenario }: Entry): Entry {
  const { recorded } = entry;
  if (recorded?.recovery === undefined) return entry;
  return { ...entry, recorded: { ...recorded, recovery: { ...scenario.bounds, ...recorded.recovery } } };
}
