/** The stage that asks the graph in all epochs. It only ever says yes, and leaves all other claims to the other stages. */
import type { Claim } from "../../../../spec/claim.ts";
import { copyWith } from "../../../../spec/plain-state.ts";
import { findTracker, hasOwnHistory, isTracked, suitsAllEpochs } from "../../all-epochs/index.ts";
import type { Exploration, Verdict } from "../../explore/result.ts";
import { lacksNeed } from "../../explore/tested.ts";
import { mostGraphStates } from "../../liveness/state-graph.ts";
import { allowShortcut, refuteEpochs } from "../../reduction/epochs/allowed.ts";
import { configurationsOf } from "../../semantics/check-model.ts";
import { isOurs } from "../../semantics/checked-calls.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { Attempt, markAgain, unlessRefused, withOnly } from "../attempt.ts";
import { usualStatesUntilFailover } from "../choice-options.ts";
import type { Decision } from "../decision.ts";
import type { GraphAnswer, GraphLimits, GraphQuestion } from "../epoch-graphs.ts";
import type { GrowingRun } from "../growing-run.ts";
import { mostRequests } from "../harder.ts";
import { hasLongQueues } from "../in-sets.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { firstLevelsBeforeGraph, namedSearch } from "./breadth.ts";
import { mayGoOn } from "./guards.ts";

/** A state of this graph takes about as long as this many of the first search. */
const costOfAState = 5;

/** The counted milliseconds that a graph gets for each state of its limit. Most graphs need less. */
const workOfAState = 0.01;

/** The first request gives about this many times the states, and the third this many times those without requests. */
const [growthByOneRequest, growthByAllRequests] = [8, 120];

/**
 * It has several turns, and builds its graph in the first in which the model is seen to have no end. Before the verdicts
 * are combined, it closes claims, so that the other searches can end. After that, it replaces the verdicts that are open
 * or rest on default bounds.
 */
export const graphInAllEpochs: Stage = createStage(listWanted);

/**
 * The same for the turns before the first search and the walks have had their time. It leaves out a claim with a user's
 * own history variable: the mark `mayForget` is easy to get wrong, and only a real run shows that.
 */
export const earlyGraphInAllEpochs: Stage = createStage((inquiry) =>
  listWanted(inquiry).filter((claim) => isOurs(inquiry.model) || !hasOwnHistory(claim, inquiry.scenario.nodes)),
);

/** Its turn after `firstLevelsBeforeGraph`. */
export const firstGraphOfTracker: Stage = {
  ...earlyGraphInAllEpochs,
  applies: (inquiry) => firstLevelsBeforeGraph.applies(inquiry) && earlyGraphInAllEpochs.applies(inquiry),
};

function createStage(listClaims: (inquiry: Inquiry) => readonly Claim[]): Stage {
  return {
    applies(inquiry) {
      const { model, scenario, asked } = inquiry;
      // Bounds that the user has given keep their meaning.
      const mayLeaveBounds = Object.keys(scenario.bounds).length === 0 || asked.testsBounds === true;
      const isChosen = asked.graphs !== undefined && !namedSearch.applies(inquiry) && inquiry.choice.patience !== 0;
      return isChosen && mayLeaveBounds && suitsAllEpochs(model, scenario) && listClaims(inquiry).length > 0;
    },
    run: (inquiry) => decideInGraph(inquiry, listClaims(inquiry)),
    comesAgain: () => true,
  };
}

function* decideInGraph(inquiry: Inquiry, claims: readonly Claim[]): Generator<Progress, void> {
  const { scenario } = inquiry;
  const mayEnd = inquiry.decision === null && inquiry.isFirstAlive;
  const growing = mayEnd ? yield* findGrowthBriefly(inquiry) : null;
  if (mayEnd && growing === null) return;
  const question = ask(inquiry, scenario, claims, growing);
  const { graphs } = inquiry.asked;
  yield* graphs!.build(question, limit(inquiry, scenario), inquiry.choice.facts);
  noteRefusals(inquiry, scenario);
  const answer = graphs!.read(question, inquiry.verdictsSoFar);
  // A finite model keeps the counts of its first search.
  if (answer === null || (mayEnd && !answer.rises)) return;
  // Short walks alone may take a counter for endless. But the graph has a cycle on which it rises.
  if (growing !== null && isTracked(inquiry.model)) inquiry.first.acceptGrowth(growing);
  const search = yield* addTimes(inquiry, answer);
  for (const { claim } of search.verdicts) inquiry.decidedInAllEpochs.add(claim);
  if (inquiry.decision === null) inquiry.keep(search);
  else inquiry.decision = revise(inquiry, inquiry.decision, search);
}

/**
 * Passes on why the tracker has given up, that the protocol has failed a test, or that a claim lacks a mark. A claim that fails a
 * test of the graph may still be true to its marks, since the graph demands more of steps and histories. The other searches test
 * it again.
 */
function noteRefusals(inquiry: Inquiry, scenario: Scenario): void {
  const { refusals } = inquiry;
  for (const { error, refused } of inquiry.asked.graphs!.listRefusals(scenario)) {
    if (isTracked(inquiry.model)) {
      if (obstacles.includes(error.code)) refusals.noteObstacle(error.message, refused);
    } else if (["epochs-protocol", "saturation-protocol", "saturation-unmarked"].includes(error.code)) {
      refusals.note(error, refused);
      if (error.code === "epochs-protocol") inquiry.model = refuteEpochs(inquiry.model, error);
    }
  }
  if (inquiry.decision !== null) inquiry.decision = refusals.explain(inquiry.decision);
}

/** The codes of the errors whose messages say why a tracked claim has no verdict for all terms. */
const obstacles = ["tracker-obstacle", "tracker-claim", "tracker-history", "saturation-history", "tracker-size"];

/** Lets the tracker look for a use of an epoch that a declaration rules out. A finite model does not need its declaration. */
export const declaredEpochs: Stage = {
  applies({ model, decision }) {
    const isNeeded = decision === null || decision.relativeEpochs || !decision.exhaustive;
    return isNeeded && model.epochs !== undefined && findTracker(model) !== undefined;
  },
  run(inquiry) {
    const { model, scenario, options, refusals } = inquiry;
    const { parameters = model.parameters ?? null } = options;
    const configurations = configurationsOf(model, scenario.nodes, parameters);
    const { error, contradiction, unfollowed } = findTracker(model)!.examine({
      model,
      scenario,
      parameters,
      configurations,
    });
    refusals.doubts = { ...(contradiction && { contradiction }), ...(unfollowed && { unfollowed }) };
    if (error === undefined) return [];
    refusals.note(error, []);
    inquiry.model = refuteEpochs(model, error);
    return [];
  },
};

/**
 * Asks the graph for a scenario with more requests, about those claims that it has decided without them. Yields progress.
 *
 * @param mostStates - a lower limit than the usual one
 * @returns a search with only the verdicts that it has; `null` if it has none
 */
export function* askWithRequests(
  inquiry: Inquiry,
  scenario: Scenario,
  names: readonly string[],
  mostStates: number = Number.POSITIVE_INFINITY,
): Generator<Progress, Exploration | null> {
  const { graphs } = inquiry.asked;
  const claims = inquiry.claims.filter(({ name }) => names.includes(name) && inquiry.decidedInAllEpochs.has(name));
  if (claims.length === 0) return null;
  const question = ask(inquiry, scenario, claims);
  const limits = limit(inquiry, scenario, mostStates);
  const fewer = graphs!.countStates({ ...scenario, requests: scenario.requests - 1 }) ?? Number.POSITIVE_INFINITY;
  const { facts } = inquiry.choice;
  // Most of the work for a small graph is to test the calls, and these are the same with any number of requests.
  if (scenario.requests === 1 && fewer * growthByAllRequests <= limits.states)
    yield* graphs!.build({ ...question, scenario: { ...scenario, requests: mostRequests } }, limits, facts);
  if (fewer * (scenario.requests === 1 ? growthByOneRequest : 2) <= limits.states)
    yield* graphs!.build(question, limits, facts);
  noteRefusals(inquiry, scenario);
  return graphs!.read(question, inquiry.decision!.verdicts)?.search ?? null;
}

/** The decision with the places at which the tracker has given up only in runs with further requests. */
export function addObstaclesOfRequests({ model, asked, decision }: Inquiry): Decision {
  const { scenario, requests } = decision!;
  const refusals = isTracked(model) ? asked.graphs?.listRefusals({ ...scenario, requests: requests!.tried }) : [];
  const inCode = (refusals ?? []).filter(({ error: { code } }) => obstacles.includes(code) && code !== "tracker-size");
  const verdicts = decision!.verdicts.map((verdict): Verdict => {
    const { claim, withRequests, trackedFields } = verdict;
    if (withRequests === undefined || trackedFields === undefined) return verdict;
    const found = inCode
      .filter((one) => one.scenario.requests > withRequests.same)
      .find(({ refused }) => refused.length === 0 || refused.some(({ name }) => name === claim));
    return found === undefined
      ? verdict
      : { ...verdict, withRequests: { ...withRequests, obstacle: found.error.message } };
  });
  return { ...decision!, verdicts };
}

/** The claims that have no final verdict. */
function listWanted(inquiry: Inquiry): readonly Claim[] {
  const { decision, claims } = inquiry;
  if (decision === null) return inquiry.isCounting ? [] : inquiry.open;
  if (!mayGoOn(inquiry) || inquiry.isAtOwnLimit(decision) || inquiry.hasWorstAnswer) return [];
  return claims.filter(({ name }) => decision.verdicts.some((one) => one.claim === name && isOpen(one)));
}

function isOpen({ verdict }: Verdict): boolean {
  return verdict === "undecided" || verdict === "holds within bounds";
}

function ask(
  { model, options, claims: all, first, decision, decidedInAllEpochs }: Inquiry,
  scenario: Scenario,
  some: readonly Claim[],
  growing: GrowingRun | null = null,
): GraphQuestion {
  const growth = (growing ?? first.growing ?? decision)?.growth;
  const isGrowing = typeof growth?.field === "string" || decidedInAllEpochs.size > 0;
  // A witness has the marks of its claim.
  const claims = some.map((claim) => {
    const owners = [claim, ...all.filter(({ witness }) => witness?.name === claim.name)];
    const widths = owners.flatMap(({ saturation }) => saturation ?? []);
    const relativeEpochs = owners.some((owner) => owner.relativeEpochs === true);
    return copyWith(claim, { relativeEpochs, saturation: widths.length === 0 ? undefined : Math.min(...widths) });
  });
  return { model, scenario, claims, options, isGrowing };
}

/** What a few walks see grow, if anything. With more processes, other searches are quicker than this graph. */
function* findGrowthBriefly({ model, scenario, shared, choice }: Inquiry): Generator<Progress, GrowingRun | null> {
  if (scenario.nodes > 3) return null;
  const attempt = new Attempt(withOnly(model, []), { ...scenario, bounds: {} }, shared, choice);
  yield* attempt.lookForGrowth(true);
  return attempt.growing;
}

/** A graph that is unlikely to end gets little room: messages pile up without time, and under a long delay. */
function limit({ options, choice }: Inquiry, scenario: Scenario, most: number = Number.POSITIVE_INFINITY): GraphLimits {
  const { maxStates } = options;
  const far = (choice.statesUntilFailover ?? usualStatesUntilFailover) / costOfAState;
  const usual = maxStates !== undefined && choice.goesOnAtLimit !== true ? maxStates : Math.max(maxStates ?? 0, far);
  const pilesUp = hasLongQueues(scenario) || (scenario.cutMessages === "wait" && scenario.partitions > 0);
  const share = scenario.timing !== "timely" ? 1 / 100 : pilesUp || scenario.nodes > 3 ? 1 / 10 : 1;
  const states = Math.ceil(Math.min(most, mostGraphStates, usual * share));
  return { states, work: Math.max(leastWork, states * workOfAState) };
}

/** The first states of a graph take far longer than the later ones, since their calls are new. */
const leastWork = 3_000;

/**
 * The graph does not say how soon a claim is true for good. If that is wanted and epochs do not drift apart, a graph with
 * real gaps and durations adds it. Yields progress.
 */
function* addTimes(inquiry: Inquiry, { search, drifts }: GraphAnswer): Generator<Progress, Exploration> {
  const { model, options, shared, choice } = inquiry;
  const { scenario, verdicts, symmetry, states } = search;
  const timed = inquiry.claims.filter(
    ({ name, kind }) => kind === "eventuallyAlways" && verdicts.some(({ claim }) => claim === name),
  );
  const allowed = allowShortcut("relative epochs", model, scenario, timed);
  const { maxStates = mostGraphStates } = options;
  const fits = states * (symmetry ? scenario.nodes : 1) < maxStates;
  if (options.staysAfter !== true || scenario.timing !== "timely" || drifts || allowed === null || !fits) return search;
  const claims = allowed.claims.map((claim) => copyWith(claim, { witness: undefined }));
  const way = { ...shared, ...allowed.options, maxStates, findsGrowth: false };
  const exact = yield* unlessRefused(new Attempt(withOnly(model, claims), scenario, way, choice).spending());
  const addTime = (own: Verdict): Verdict => {
    const found = exact?.verdicts.find(({ claim, verdict }) => claim === own.claim && verdict === "holds");
    return found === undefined ? own : { ...own, liveness: found.liveness! };
  };
  return { ...search, verdicts: verdicts.map(addTime) };
}

/** A decision with the verdicts of the graph. If it has no open claim left, the graph's counts stand for it. */
function revise({ model, claims }: Inquiry, decision: Decision, search: Exploration): Decision {
  const replaced = decision.verdicts.map((own) => {
    const found = search.verdicts.find(({ claim }) => claim === own.claim);
    return found === undefined ? own : { ...found, ...(own.witnessOf && { witnessOf: own.witnessOf }) };
  });
  const verdicts = markAgain(model, claims, decision, replaced);
  if (verdicts.some((one) => isOpen(one) && !lacksNeed(one))) return { ...decision, verdicts };
  const trial = { refutations: [], ...decision.trial, inAllEpochs: search };
  if (isFinished(decision)) return { ...decision, verdicts, trial };
  const { growth: _, covered: __, ...rest } = decision;
  const hasBounds = Object.keys(decision.scenario.bounds).length > 0;
  return { ...rest, ...search, scenario: decision.scenario, verdicts, ...(hasBounds && { trial }) };
}
