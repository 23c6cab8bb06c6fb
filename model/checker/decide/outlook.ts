/**
 * What is known about a claim on infinite runs that the plan has left undecided: a long run that does not meet it, a
 * violation within bounds, or a way back from every state within them. Every command asks here, for every such claim.
 *
 * That is the claim's *outlook*. It is found in two steps:
 *
 * 1. Fair walks take a longer fault and requests. A walk that misses the claim for a long time is kept as `longWalk`.
 *    It is no counterexample, so the claim stays undecided.
 * 2. A search within bounds follows, with the bounds of the safety claims, or with low ones of its own. If it is too
 *    large, a second one also bounds the messages in flight.
 *
 * A violation counts within any bounds. A way back, `wayBack`, counts only if a leader can be replaced within the
 * bounds, and if a chosen bound on messages has room for the faults. A claim holds only if the bounds have cut nothing.
 *
 * For example, the terms of an election rise without end under late messages, so no graph has all states. No walk stays
 * without a leader. The search with `term ≤ 2` is too large, and the one that adds `inflight ≤ 4` finds a way back from
 * every state. But five late ticks hold back ten heartbeats, so that way back is dropped, and nothing is noted.
 */
import { isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { mostStatesInSets } from "../explore/diagrams.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { checkModel } from "../semantics/check-model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { unlessRefused } from "./attempt.ts";
import { chooseEffort, type DecideOptions, statesPerMillisecond } from "./choice-options.ts";
import { addRefutations, type Decision, isAboutRuns, listRefutations } from "./decision.ts";
import { isPartOf, type Size } from "./facts.ts";
import { raiseBounds } from "./failover.ts";
import { listHarder, mostRequests, openFault } from "./harder.ts";
import { hasLongQueues, isForSets, suitsRounds } from "./in-sets.ts";
import { Inquiry } from "./inquiry.ts";
import { isFinished } from "./judge.ts";
import { findLongRun } from "./long-run.ts";
import { choosing } from "./plan.ts";
import { isReplacedWithin } from "./replacement.ts";
import { hasRequests } from "./requests.ts";
import { findMissingRoom } from "./room.ts";
import { chooseBounds, widen } from "./stages/bounds.ts";
import { namedSearch } from "./stages/breadth.ts";
import { share } from "./test-bounds.ts";

type Bounds = Scenario["bounds"];

/** A state of a graph takes about as long as this many of a search for claims about states. */
const costInAGraph = 5;

/** Where and how far to look. */
interface Look {
  /** That of the decision by default. */
  readonly scenario?: Scenario;
  /** The bounds that were chosen for safety; without them, low ones are chosen. */
  readonly bounds?: Bounds | undefined;
  /** Whether a search within bounds follows the walks even if the plan has seen all states within its own. */
  readonly isSearched?: boolean;
  readonly isWalked?: (claim: string) => boolean;
}

/** Takes long walks, and searches within bounds with far more work. Yields progress. */
export function* addOutlook(
  model: Model,
  given: Decision,
  asked: DecideOptions,
  { scenario = given.scenario, bounds, isSearched = false, isWalked = () => true }: Look = {},
): Generator<Progress, Decision> {
  const inquiry = new Inquiry(checkModel(model, "decide"), scenario, asked, choosing);
  const open = listOpen(given, asked);
  const isOver = given.stopped === "violated" || given.stopped === "memory" || inquiry.isAtOwnLimit(given);
  if (open.length === 0 || isOver || inquiry.isInterrupted || namedSearch.applies(inquiry)) return given;
  const addsRequests = asked.triesRequests !== false && hasRequests(model, given);
  const claims = inquiry.claims.filter(isLiveness).filter(({ name }) => open.includes(name));
  const walked = claims.filter(({ name, kind }) => kind !== "recoverable" && isWalked(name));
  const long = { ...lengthenOnce(inquiry), ...(addsRequests && { requests: mostRequests }) };
  let decision = given;
  for (const claim of walked) {
    const longWalk = yield* findLongRun(model, long, claim, asked);
    if (longWalk !== null) decision = note(decision, claim.name, { longWalk });
  }
  // After a long run the claim has its answer, and a search can only turn that into a verdict.
  const isAnswered = walked.length > 0 && decision.verdicts.filter(({ longWalk }) => longWalk).length === walked.length;
  // Without time, nearly every election can go on forever, and no bound on epochs makes the states finite.
  if (isAnswered && scenario.timing !== "timely") return decision;
  const lacksRequests = addsRequests && given.requests?.explored === 0;
  if (!isSearched && isFinished(given) && !lacksRequests) return decision;
  const limits = { ...share(asked), maxStates: inquiry.statesOfAFurtherSearch, staysAfter: false };
  const effort = chooseEffort(limits);
  const statesUntilFailover = Math.max(limits.maxStates, effort.statesUntilFailover! / (isAnswered ? 4 : 1));
  const choice = { ...effort, statesUntilFailover, facts: inquiry.choice.facts };
  const options = { ...limits, claims: open, recorded: asked.recorded, choice };
  // As for recovery itself, the first request counts.
  for (const requests of new Set([Math.max(scenario.requests, Number(addsRequests)), scenario.requests])) {
    const bounded = new Inquiry(inquiry.model, { ...scenario, requests }, options, choosing);
    const found = yield* searchWithinBounds(bounded, bounds);
    if (found === null) continue;
    const left = listOpen(decision, asked);
    decision = addRefutations(decision, listRefutations(found, left));
    const holding = found.verdicts.filter(({ claim, verdict }) => left.includes(claim) && verdict.startsWith("holds"));
    const ways = holding.filter(({ kind }) => kind === "recoverable");
    // The added request may be the only way back. Recovery has further claims, which would show that.
    if (ways.length > 0 && requests > scenario.requests && asked.isRecovery !== true) continue;
    const isGiven = "inflight" in scenario.bounds;
    const hasRoom = isGiven || found.exhaustive || findMissingRoom(model, found.scenario, asked.parameters) === null;
    for (const { claim } of hasRoom ? ways : []) decision = note(decision, claim, { wayBack: found.scenario });
    const isWhole =
      found.exhaustive && holding.length === left.length && !decision.verdicts.some(({ longWalk }) => longWalk);
    return isWhole ? acceptWhole(decision, { ...found, verdicts: holding }, addsRequests) : decision;
  }
  return decision;
}

/**
 * Takes long walks with requests for the claims about infinite runs that hold only without them. A claim keeps its
 * verdict, and gets the walk that misses it. Yields progress.
 */
export function* addWalksWithRequests(
  model: Model,
  given: Decision,
  options: DecideOptions,
): Generator<Progress, Decision> {
  const open = given.verdicts.filter(
    ({ verdict, withRequests, longWalk }) => verdict === "holds" && withRequests?.same === 0 && longWalk === undefined,
  );
  const claims = checkModel(model, "decide")
    .claims.filter(isLiveness)
    .filter(({ name, kind }) => kind !== "recoverable" && open.some(({ claim }) => claim === name));
  let decision = given;
  for (const claim of claims) {
    const longWalk = yield* findLongRun(model, { ...given.scenario, requests: mostRequests }, claim, options);
    if (longWalk !== null) decision = note(decision, claim.name, { longWalk });
  }
  return decision;
}

/** The scenario with a longer fault, unless the user has set its ticks. */
function lengthenOnce({ scenario, fault }: Inquiry): Scenario {
  if (fault === undefined) return scenario;
  const [long] = listHarder(scenario, openFault(fault.budget, scenario[fault.budget]!), false);
  return long!.scenario;
}

function note(decision: Decision, name: string, fields: Partial<Verdict>): Decision {
  return { ...decision, verdicts: decision.verdicts.map((one) => (one.claim === name ? { ...one, ...fields } : one)) };
}

/** The bounds have cut nothing off, so the model is finite, and what holds in this search holds. */
function acceptWhole(given: Decision, found: Exploration, addsRequests: boolean): Decision {
  const { requests: most } = found.scenario;
  const verdicts = given.verdicts.map((own): Verdict => {
    const whole = found.verdicts.find(({ claim }) => claim === own.claim);
    return whole === undefined
      ? own
      : { ...whole, ...(addsRequests && { withRequests: { same: most, withinBounds: most } }) };
  });
  const tried = addsRequests && { requests: { explored: most, tried: Math.max(1, given.requests?.tried ?? 0) } };
  const isComplete = verdicts.every(({ verdict }) => verdict === "holds" || verdict === "violated");
  const { growth: _, covered: __, ...rest } = given;
  return { ...(isComplete ? { ...rest, ...found, scenario: given.scenario } : given), verdicts, ...tried };
}

/** The names of the undecided claims about infinite runs. The claims of recovery are one question. */
function listOpen({ verdicts }: Decision, { isRecovery = false }: DecideOptions): readonly string[] {
  const all = verdicts.filter(isAboutRuns);
  const open = all.filter(
    ({ verdict, withRequests, longRun }) =>
      verdict === "undecided" || (isRecovery && (withRequests?.same === 0 || longRun !== undefined)),
  );
  const hasFailed = all.some(({ verdict }) => verdict === "violated");
  return (isRecovery && open.length > 0 ? (hasFailed ? [] : all) : open).map(({ claim }) => claim);
}

/**
 * Searches within bounds in which a leader can be replaced, each time with the work of `statesUntilFailover`.
 *
 * @returns a search that has decided some claim, with all bounds in its scenario; `null` if none has
 */
function* searchWithinBounds(inquiry: Inquiry, known: Bounds | undefined): Generator<Progress, Exploration | null> {
  const { scenario, asked: options } = inquiry;
  if (options.recorded !== undefined) {
    inquiry.nextBounds = options.recorded.bounds;
    const again = yield* search(inquiry);
    return again === "too large" ? null : again;
  }
  if (known === undefined) {
    yield* inquiry.first.lookForGrowth();
    yield* chooseBounds(inquiry, true);
    // A protocol with two leaders may replace one within its first epoch. Recovery needs room for a second.
    inquiry.nextBounds = raiseBounds({ ...scenario, bounds: inquiry.nextBounds }).bounds;
    yield* widen(inquiry);
  } else inquiry.nextBounds = known;
  // If even safety has needed a bound on messages, a graph has room only for the narrowest.
  const found = known?.["inflight"] === undefined ? yield* search(inquiry) : "too large";
  if (found !== "too large") return found;
  if (!suitsRounds(scenario)) return null;
  inquiry.nextBounds = { ...inquiry.nextBounds, inflight: scenario.nodes };
  const narrower = (yield* widen(inquiry, ["inflight"])) ? yield* search(inquiry) : null;
  return narrower === "too large" ? null : narrower;
}

/** One search within the next bounds. A violation counts even if these are too narrow to replace a leader. */
function* search(inquiry: Inquiry): Generator<Progress, Exploration | "too large" | null> {
  const { claims, nextBounds, options, choice } = inquiry;
  const scenario = inquiry.narrow(nextBounds);
  const states = choice.statesUntilFailover!;
  const isFar = states > options.maxStates!;
  const isInSets =
    isFar && scenario.timing === "timely" && suitsRounds(scenario) && claims.filter(isLiveness).every(isForSets);
  const way = isInSets
    ? ({ strategy: "diagrams", rounds: true, maxStates: mostStatesInSets } as const)
    : { maxStates: isFar ? Math.ceil(states / costInAGraph) : states };
  const attempt = inquiry.begin(claims, { ...way, findsGrowth: false }, nextBounds);
  const part = isInSets && hasLongQueues(scenario) ? 1 / 4 : 1;
  const work = isFar ? (part * states) / statesPerMillisecond : Number.POSITIVE_INFINITY;
  // The searches for safety have had about the same states, though with other history variables.
  const exceeds = (size: Size): boolean =>
    isInSets
      ? size.way === "diagrams rounds" && !size.hasEnded && size.work >= work
      : size.way === "breadth" && size.states > 2 * way.maxStates;
  if (choice.facts.sizes.some((size) => exceeds(size) && isPartOf(size.scenario, scenario))) return "too large";
  // Once all states are there, the claims get twice as much work again.
  const hasAllStates = (): boolean => attempt.progress.depth > 0 && attempt.progress.frontier === 0;
  const found = yield* unlessRefused(attempt.spending(3 * work, () => attempt.milliseconds > work && !hasAllStates()));
  if (found === null || inquiry.isInterrupted) return null;
  const result = { ...found, stopped: found.stopped === "interrupted" ? "states" : found.stopped } as const;
  const verdicts = found.verdicts.filter(isAboutRuns).map(({ verdict }) => verdict);
  if (found.exhaustive || verdicts.includes("violated")) return result;
  if (!verdicts.some((verdict) => verdict.startsWith("holds"))) return found.stopped === null ? null : "too large";
  return (yield* isReplacedWithin(inquiry, scenario)) ? result : null;
}
