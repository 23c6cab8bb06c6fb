/** The short searches with requests, and what they say about each claim. */

import type { Model } from "../../../spec/model.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { asymmetryOf } from "../reduction/symmetry/asymmetry.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { ProtocolCache } from "../semantics/protocol-cache.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { Attempt, isRefusal, unlessRefused } from "./attempt.ts";
import { measureEffort, statesOfFirstLevels, withoutFarSearch } from "./choice-options.ts";
import { addRefutations, type Decision, isRefutable, keepOnly } from "./decision.ts";
import { mostStatesForAProbe } from "./failover.ts";
import type { Harder } from "./harder.ts";
import type { Inquiry } from "./inquiry.ts";
import { isFinished } from "./judge.ts";
import { share } from "./test-bounds.ts";

/** A harder scenario with its results. Of searches, the first says how far it got; walks give only counterexamples. */
export interface Tried extends Harder {
  readonly searches: readonly Exploration[];
}

/** The greatest limit of a search with requests. */
export const mostStatesWithRequests = 200_000;

/** The counted milliseconds for one with relative epochs. Its states may be few, and the tests of its claims many. */
const mostWorkWithRequests = 1_000;

/**
 * One more request gives at least about this many times the states. A search that is not expected to end can only find
 * runs, so it uses the real epochs. With relative ones each state costs far more, since the claims are tested with others.
 */
const leastGrowth = 4;

/** A search with a request needs about this many times the states to get as deep as the one without. */
const usualGrowth = 10;

/** {@link searchFirstRequest} may have this many times the states of a cell, and this many counted milliseconds. */
const reachOfFirstRequest = 15;
const mostWorkWithFirstRequest = 5_000;

/** Whether some process can get a request. */
export function hasRequests(
  model: Model,
  { scenario, parameters }: Pick<Exploration, "scenario" | "parameters">,
): boolean {
  if (model.requests === undefined) return false;
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const protocol = new ProtocolCache(model, configurations);
  return configurations.some(({ processes }, i) =>
    processes.some((_, position) => protocol.requests(i, position).length > 0),
  );
}

/** The most states of a short search with requests. */
export function limitWithRequests({ options: { maxStates = mostStatesWithRequests }, decision }: Inquiry): number {
  return Math.min(maxStates, mostStatesWithRequests, Math.max(mostStatesForAProbe, usualGrowth * decision!.states));
}

/** The searches with one more request. Yields progress. */
export function* searchWithRequests(
  inquiry: Inquiry,
  scenario: Scenario,
  claims: readonly string[],
  tried: readonly Tried[],
): Generator<Progress, readonly Exploration[]> {
  const { model, decision } = inquiry;
  const before = listSearches(tried).at(-1);
  const isRelative = inquiry.options.relativeEpochs === true && inquiry.options.saturation === undefined;
  const { symmetry = false, ...common } = share(inquiry.options);
  const maxStates = limitWithRequests(inquiry);
  const options = { ...common, claims, maxStates, staysAfter: false };
  if (isRelative && leastGrowth * (before?.states ?? 0) > maxStates)
    return [yield* exploring(model, scenario, { ...options, findsGrowth: false })];
  const relative = isRelative ? yield* exploreRelatively(model, scenario, { ...options, symmetry }) : null;
  if (relative === null) return [yield* chooseSearch(inquiry, scenario, options, before ?? decision!)];
  // A claim whose history variable has forgotten epochs may be violated with the real ones.
  // These also get further for the same work.
  const withheld = relative.verdicts.filter(({ verdict, witnessOf }) => verdict === "undecided" && !witnessOf);
  if (withheld.length === 0) return [relative];
  const names = withheld.map(({ claim }) => claim);
  return [relative, yield* exploring(model, scenario, { ...options, claims: names, findsGrowth: false })];
}

/**
 * Looks further for a counterexample with one request, if the short searches have not ended. Yields progress.
 *
 * @remarks
 * A request multiplies the states, so a short search may not get as deep as the search without requests. This one is
 * breadth first, and only for claims about states and steps. Each of its states costs far less than one of a graph.
 */
export function* searchFirstRequest(
  inquiry: Inquiry,
  scenario: Scenario,
  claims: readonly string[],
): Generator<Progress, readonly Exploration[]> {
  const { model, options, decision, statesOfAFurtherSearch } = inquiry;
  const maxStates = Math.min(usualGrowth * decision!.states, reachOfFirstRequest * statesOfAFurtherSearch);
  const isQuickLook = measureEffort(options) < 1;
  if (isQuickLook || maxStates <= limitWithRequests(inquiry)) return [];
  const way = { claims, maxStates, symmetry: false, staysAfter: false, findsGrowth: false };
  const attempt = new Attempt(model, scenario, { ...share(options), ...way });
  const found = yield* attempt.spending(mostWorkWithFirstRequest);
  return [found.stopped === "interrupted" ? { ...found, stopped: "states" } : found];
}

function listSearches(tried: readonly Tried[], wanted: Harder["change"] = "requests"): readonly Exploration[] {
  return tried.flatMap(({ change, way, searches }) => (change === wanted && way === "search" ? searches[0]! : []));
}

/** With how many requests all states were searched for every claim that holds. */
export function countExplored({ verdicts }: Decision, tried: readonly Tried[]): number {
  const holding = verdicts.filter((one) => isRefutable(one) && one.verdict !== "undecided");
  const finished = listSearches(tried).findLast(isFinished)?.scenario.requests ?? 0;
  return Math.min(finished, ...holding.map((verdict) => countDecided(verdict, tried).same));
}

/** A decision in which each verdict says how far it was decided with requests. */
export function noteRequests(decision: Decision, tried: readonly Tried[]): Decision {
  const asked = tried.filter(({ change }) => change.startsWith("requests"));
  const requests = {
    explored: countExplored(decision, tried),
    tried: Math.max(0, ...asked.map(({ scenario }) => scenario.requests)),
  };
  if (requests.tried === 0) return { ...decision, requests };
  const searches = listSearches(tried);
  const all = asked.flatMap((one) => one.searches).flatMap(({ verdicts }) => verdicts);
  const suspected = all.filter(({ longRun }) => longRun !== undefined);
  const verdicts = decision.verdicts.map((own): Verdict => {
    // A search that has not ended cannot show that what is promised never happens.
    const last = searches.at(-1)?.verdicts.find(({ claim }) => claim === own.claim);
    if (isUnseen(own) && own.claimed && last?.verdict === "undecided") return { ...own, verdict: "undecided" };
    if (!isRefutable(own)) return own;
    const one = weakenLiveness(settleUntested(own, all), all);
    const { longRun, undeclared } = suspected.find(({ claim }) => claim === one.claim) ?? {};
    const counts = one.verdict === "undecided" ? {} : { withRequests: countDecided(one, tried) };
    return { ...(longRun && undeclared && { longRun, undeclared }), ...one, ...counts };
  });
  return { ...decision, verdicts, requests };
}

/**
 * Many states go to symmetry at once, which leaves a sixth of them with three processes.
 *
 * @param before - the search with one request fewer
 */
function* chooseSearch(
  { model, choice, ask }: Inquiry,
  scenario: Scenario,
  options: ExploreOptions & { readonly maxStates: number },
  before: Exploration,
): Generator<Progress, Exploration> {
  const least = leastGrowth * before.states;
  const isLargeAndFinite = before.stopped === null && !before.relativeEpochs && least > statesOfFirstLevels;
  if (isLargeAndFinite && asymmetryOf(model, scenario) === null) {
    const found = yield* unlessRefused(exploring(model, scenario, { ...options, symmetry: true, findsGrowth: false }));
    if (found !== null && (isFinished(found) || (before.symmetry && least > options.maxStates))) return found;
  }
  const statesUntilFailover = Math.min(withoutFarSearch, choice.statesUntilFailover ?? 0);
  const brief = { statesUntilFailover, from: Number.POSITIVE_INFINITY, goesOnAtLimit: true, hasWalks: false };
  return yield* ask(model, scenario, options, { ...choice, ...brief });
}

/** One search with relative epochs, since the real ones have no end; `null` if requests do not allow that. */
function* exploreRelatively(
  model: Model,
  scenario: Scenario,
  options: ExploreOptions,
): Generator<Progress, Exploration | null> {
  try {
    const attempt = new Attempt(model, scenario, { ...options, relativeEpochs: true, findsGrowth: false });
    yield* attempt.running(() => attempt.milliseconds > mostWorkWithRequests);
    const found = yield* attempt.ending();
    return found.stopped === "interrupted" ? { ...found, stopped: "states" } : found;
  } catch (error) {
    if (!isRefusal(error)) throw error;
    return options.symmetry === true
      ? yield* exploreRelatively(model, scenario, { ...options, symmetry: false })
      : null;
  }
}

/** With how many requests a claim was decided. A search that has ended may still leave it undecided, and walks decide nothing. */
export function countDecided(given: Verdict, tried: readonly Tried[]): NonNullable<Verdict["withRequests"]> {
  const read = (change: Harder["change"]): readonly (Verdict & { readonly requests: number })[] =>
    listSearches(tried, change).flatMap(({ verdicts, scenario: { requests } }) =>
      verdicts.filter(({ claim }) => claim === given.claim).map((one) => ({ ...one, requests })),
    );
  const isNarrower = ({ verdict, bounds = {} }: Verdict): boolean =>
    verdict === "holds within bounds" &&
    Object.entries(bounds).some(([name, most]) => most < (given.bounds?.[name] ?? Number.POSITIVE_INFINITY));
  const found = [...read("requests"), ...read("requests without bounds")].filter((one) => !isNarrower(one));
  const last = read("requests").at(-1);
  // More requests include the runs with fewer. Bounds that leave nothing out without requests may do so with them.
  return {
    same: found.findLast(({ verdict }) => verdict === "holds" || verdict === given.verdict)?.requests ?? 0,
    withinBounds: found.findLast(({ verdict }) => verdict.startsWith("holds"))?.requests ?? 0,
    ...(last && isNarrower(last) && { narrower: { requests: last.requests, bounds: last.bounds! } }),
  };
}

/** A claim about infinite runs that holds with requests may need luck with them, and may no longer be vacuous. */
function weakenLiveness(given: Verdict, found: readonly Verdict[]): Verdict {
  const { liveness } = given;
  if (liveness === undefined || given.verdict === "undecided") return given;
  const holding = found.filter(({ claim, verdict }) => claim === given.claim && verdict.startsWith("holds"));
  const all = [liveness, ...holding.flatMap((one) => one.liveness ?? [])];
  const almostSurely = all.some((one) => one.almostSurely);
  const vacuous = all.every((one) => one.vacuous === liveness.vacuous) ? liveness.vacuous : null;
  return { ...given, liveness: { ...liveness, almostSurely, vacuous } };
}

/** Whether what should happen sometimes has not been seen yet. */
export function isUnseen({ kind, verdict, notTested }: Verdict): boolean {
  return kind === "sometimes" && verdict !== "holds" && notTested === undefined;
}

/** Counts what a search with requests has seen. */
export function addSightings(decision: Decision, found: Exploration): Decision {
  const unseen = decision.verdicts.filter(isUnseen).map(({ claim }) => claim);
  const seen = found.verdicts.filter(({ claim, verdict }) => verdict === "holds" && unseen.includes(claim));
  return addRefutations(
    decision,
    seen.map((verdict) => keepOnly(found, verdict)),
  );
}

/**
 * The verdict on a claim that was not tested without requests. If requests reach its witness, only a search with
 * requests can say that it holds.
 *
 * @param found - the verdicts of all searches with requests
 */
function settleUntested(given: Verdict, found: readonly Verdict[]): Verdict {
  const { notTested, ...tested } = given;
  if (notTested === undefined) return given;
  const holding = found.filter(({ verdict }) => verdict.startsWith("holds"));
  if (holding.some((one) => one.claim === given.claim && (one.notTested ?? one.bounds) === undefined)) return tested;
  const isSeen = "witness" in notTested && holding.some(({ claim }) => claim === notTested.witness);
  const { claim, kind, claimed, under } = given;
  return isSeen ? { claim, kind, claimed, under, verdict: "undecided" } : given;
}
