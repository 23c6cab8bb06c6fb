/** Tries what a scenario leaves out although the model has it: requests, and a pause that outlasts a counted timeout. */
import { isClaimed } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { asymmetryOf } from "../reduction/symmetry/asymmetry.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { ProtocolCache } from "../semantics/protocol-cache.ts";
import { circumstances, type Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { Attempt, isRefusal, unlessRefused } from "./attempt.ts";
import { statesOfFirstLevels, withoutFarSearch } from "./choice-options.ts";
import { addRefutations, type Decision, isRefutable, keepOnly, listRefutations } from "./decision.ts";
import { countWalkSteps, mostStatesForAProbe } from "./failover.ts";
import type { Inquiry } from "./inquiry.ts";
import { isFinished } from "./judge.ts";
import { refuteBeyondBounds } from "./refute.ts";
import { isReplacedInWalks } from "./replacement.ts";
import { share } from "./test-bounds.ts";

/** The most requests in one run. */
export const mostRequests = 3;

/** The ticks of a fault that outlasts several timers in a row, or a small count of them. */
export function lengthen(ticks: number): number {
  return 12 + 3 * ticks;
}

/** The ticks of the two longer pauses that are tried after that of a scenario. */
export function listLongPauses({ missedTicks }: Scenario): readonly [number, number] {
  return [lengthen(missedTicks), lengthen(lengthen(missedTicks))];
}

/** The greatest limit of a search with requests. */
const mostStatesWithRequests = 200_000;

/** The counted milliseconds for one with relative epochs. Its states may be few, and the tests of its claims many. */
const mostWorkWithRequests = 1_000;

/**
 * One more request gives at least about this many times the states. A search that is not expected to end can only find
 * runs, so it uses the real epochs. With relative ones each state costs far more, since the claims are tested with others.
 */
const leastGrowth = 4;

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

/** Looks for counterexamples with one request, and with more while all states can be seen; then by walks. Yields progress. */
export function* tryRequests(inquiry: Inquiry, given: Decision): Generator<Progress, Decision> {
  const { model, choice } = inquiry;
  const shared = share(inquiry.options);
  const isRelative = inquiry.options.relativeEpochs === true && inquiry.options.saturation === undefined;
  const { scenario } = given.trial?.raised ?? given;
  const { symmetry = false, maxStates: limit = mostStatesWithRequests, ...common } = shared;
  const maxStates = Math.min(limit, mostStatesWithRequests, Math.max(mostStatesForAProbe, 10 * given.states));
  let decision = given;
  let tried = 0;
  let mayEnd = true;
  const searches: Exploration[] = [];
  const inRealEpochs: Exploration[] = [];
  const open = (): readonly string[] =>
    shared.signal?.aborted
      ? []
      : decision.verdicts.filter((one) => isRefutable(one) || isUnseen(one)).map(({ claim }) => claim);
  for (let claims = open(); claims.length > 0 && mayEnd && tried < mostRequests; claims = open()) {
    const options = { ...common, claims, maxStates, staysAfter: false };
    const asked = { ...scenario, requests: ++tried };
    const isTooLarge = isRelative && leastGrowth * (searches.at(-1)?.states ?? 0) > maxStates;
    const relative =
      isRelative && !isTooLarge ? yield* exploreRelatively(model, asked, { ...options, symmetry }) : null;
    const found = isTooLarge
      ? yield* exploring(model, asked, { ...options, findsGrowth: false })
      : (relative ?? (yield* searchWithRequests(inquiry, asked, options, searches.at(-1) ?? given)));
    decision = addSightings(addRefutations(decision, listRefutations(found, claims)), found);
    // A claim whose history variable has forgotten epochs may be violated with the real ones.
    // These also get further for the same work.
    const withheld = (relative?.verdicts ?? []).filter(
      ({ verdict, witnessOf }) => verdict === "undecided" && !witnessOf,
    );
    if (withheld.length > 0) {
      const names = withheld.map(({ claim }) => claim);
      const real = yield* exploring(model, asked, { ...options, claims: names, findsGrowth: false });
      decision = addSightings(addRefutations(decision, listRefutations(real, names)), real);
      inRealEpochs.push(real);
    }
    mayEnd = isFinished(found);
    searches.push(found);
  }
  const holding = decision.verdicts.filter((one) => isRefutable(one) && one.verdict !== "undecided");
  const counts = holding.map((verdict) => countDecided(verdict, searches));
  const finished = searches.filter(isFinished).length;
  const explored = Math.min(finished, ...counts.map(({ same }) => same));
  if (
    open().length > 0 &&
    decision.verdicts.some(isRefutable) &&
    explored < mostRequests &&
    choice.hasWalks !== false
  ) {
    const effort = { claims: open(), walks: 100, steps: countWalkSteps(scenario), raisesBounds: false };
    const { parameters, signal, memory } = common;
    const limits = { parameters, ...(signal && { signal }), ...(memory && { memory }) };
    const walked = yield* refuteBeyondBounds(model, { ...scenario, requests: mostRequests }, { ...limits, ...effort });
    decision = addRefutations(decision, walked.map(fitRequests));
    tried = mostRequests;
  }
  const suspected = searches.flatMap(({ verdicts }) => verdicts).filter(({ longRun }) => longRun !== undefined);
  const all = [...searches, ...inRealEpochs].flatMap(({ verdicts }) => verdicts);
  const verdicts = decision.verdicts.map((own): Verdict => {
    // A search that has not ended cannot show that what is promised never happens.
    const last = searches.at(-1)?.verdicts.find(({ claim }) => claim === own.claim);
    if (isUnseen(own) && own.claimed && last?.verdict === "undecided") return { ...own, verdict: "undecided" };
    if (!isRefutable(own)) return own;
    const one = weakenLiveness(settleUntested(own, all), all);
    const { longRun, undeclared } = suspected.find(({ claim }) => claim === one.claim) ?? {};
    const counts = one.verdict === "undecided" ? {} : { withRequests: countDecided(one, searches) };
    return { ...(longRun && undeclared && { longRun, undeclared }), ...one, ...counts };
  });
  return { ...decision, verdicts, requests: { explored, tried } };
}

/**
 * The searches with one more request. Many states go to symmetry at once, which leaves a sixth of them with three processes.
 *
 * @param before - the search with one request fewer
 */
function* searchWithRequests(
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

/** A search with one counterexample, in the scenario with only the requests that this needs. */
function fitRequests(search: Exploration): Exploration {
  const requests = search.verdicts[0]!.trace!.steps.filter(({ action }) => action.type === "request").length;
  return { ...search, scenario: { ...search.scenario, requests: Math.max(1, requests) } };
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

/**
 * With how many requests a claim was decided. A search that has ended may still leave it undecided, and walks decide nothing.
 *
 * @param searches - with one request, with two, and so on
 */
function countDecided(given: Verdict, searches: readonly Exploration[]): NonNullable<Verdict["withRequests"]> {
  const all = searches.map(({ verdicts }) => verdicts.find(({ claim }) => claim === given.claim));
  const isNarrower = (one: Verdict | undefined): boolean =>
    one?.verdict === "holds within bounds" &&
    Object.entries(one.bounds ?? {}).some(([name, most]) => most < (given.bounds?.[name] ?? Number.POSITIVE_INFINITY));
  const found = all.map((one) => (isNarrower(one) ? "undecided" : one?.verdict));
  const last = all.at(-1);
  // More requests include the runs with fewer. Bounds that leave nothing out without requests may do so with them.
  return {
    same: found.findLastIndex((verdict) => verdict === "holds" || verdict === given.verdict) + 1,
    withinBounds: found.findLastIndex((verdict) => verdict?.startsWith("holds")) + 1,
    ...(isNarrower(last) && { narrower: { requests: all.length, bounds: last!.bounds! } }),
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

function isUnseen({ kind, verdict, notTested }: Verdict): boolean {
  return kind === "sometimes" && verdict !== "holds" && notTested === undefined;
}

/** Counts what a search with requests has seen. */
function addSightings(decision: Decision, found: Exploration): Decision {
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

/**
 * A timeout may be several timers in a row, or a count in the state. So walks try a far longer pause, and a still longer
 * one. A change of leader in the first does not show that every timeout has passed. Yields progress.
 *
 * @param requests - the most requests in a walk
 */
export function* tryLongPause(
  inquiry: Inquiry,
  given: Decision,
  requests: number = given.scenario.requests,
): Generator<Progress, Decision> {
  const { pauseWithoutFailover: _, ...before } = given;
  const { model } = inquiry;
  const { parameters, signal, memory } = inquiry.options;
  const limits = { parameters, ...(signal && { signal }), ...(memory && { memory }) };
  let decision: Decision = before;
  const pauses = listLongPauses(given.scenario).map((missedTicks) => ({ ...given.scenario, requests, missedTicks }));
  for (const long of pauses) {
    decision = yield* refuteInPause(model, decision, long, limits);
    if (signal?.aborted) return decision;
    decision = { ...decision, longPauses: { walks: long.missedTicks } };
  }
  if (!decision.verdicts.some(isRefutable) || !mayTimeOut(model, given)) return decision;
  for (const long of pauses) if ((yield* isReplacedInWalks(inquiry, long)) || signal?.aborted) return decision;
  return { ...decision, pauseWithoutFailover: pauses.at(-1)!.missedTicks };
}

/** Whether a timeout could replace a leader: there is a leader, another process and a timer. */
export function mayTimeOut(model: Model, { scenario, parameters, leaderless }: Decision): boolean {
  if (leaderless === true || scenario.nodes === 1) return false;
  return configurationsOf(model, scenario.nodes, parameters).some((configuration) =>
    configuration.processes.some((self) => Object.keys(model.protocol.timers({ ...configuration, self })).length > 0),
  );
}

/** Adds the counterexamples of walks in a scenario with a longer pause. Yields progress. */
function* refuteInPause(
  model: Model,
  given: Decision,
  long: Scenario,
  limits: Pick<ExploreOptions, "parameters" | "signal" | "memory">,
): Generator<Progress, Decision> {
  const { scenario } = given;
  const claims = given.verdicts.filter(isRefutable).map(({ claim }) => claim);
  const found = yield* refuteBeyondBounds(model, long, {
    ...limits,
    claims,
    walks: 60,
    steps: countWalkSteps(long),
    raisesBounds: false,
  });
  const fitted = found.map((search): Exploration => {
    const verdict = search.verdicts[0]!;
    const count = (type: string): number => verdict.trace!.steps.filter(({ action }) => action.type === type).length;
    const needed = {
      ...search.scenario,
      missedTicks: Math.max(scenario.missedTicks, count("missedTick")),
      requests: Math.max(scenario.requests, count("request")),
    };
    const claimed = isClaimed(model.claims.find(({ name }) => name === verdict.claim)!, circumstances(needed));
    return { ...search, scenario: needed, verdicts: [{ ...verdict, claimed }] };
  });
  return addRefutations(given, fitted);
}
