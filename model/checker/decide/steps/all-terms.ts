/** The step that asks the graph for all terms. It only ever says yes, and leaves all other claims to the other steps. */
import type { Claim } from "../../../../spec/claim.ts";
import { copyWith } from "../../../../spec/plain-state.ts";
import { findTracker, hasOwnHistory, isTracked, suitsAllEpochs } from "../../all-epochs/index.ts";
import type { Exploration, Verdict } from "../../explore/result.ts";
import { mostGraphStates } from "../../liveness/state-graph.ts";
import { allowShortcut } from "../../reduction/epochs/allowed.ts";
import { configurationsOf } from "../../semantics/check-model.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { InputError } from "../../util/errors.ts";
import type { GraphAnswer, GraphLimits, GraphQuestion } from "../epoch-graphs.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { unlessRefused } from "../search.ts";
import { hasLongQueues } from "./diagrams.ts";

/** The counted milliseconds that a graph gets for each state of its limit. Most graphs need less. */
const workOfAState = 0.01;

/** The first states of a graph take far longer than the later ones, since their calls are new. */
const leastWork = 3_000;

/** The codes of the errors whose messages say why a tracked claim has no verdict for all terms. */
export const obstacleCodes: readonly string[] = [
  "tracker-obstacle",
  "tracker-claim",
  "tracker-history",
  "saturation-history",
  "tracker-size",
];

/** Lets the tracker look for a use of an epoch that a declaration rules out. A finite model does not need its declaration. */
export function examineEpochs(inquiry: Inquiry): readonly Progress[] {
  const { model, options, parameters, refusals, rungs } = inquiry;
  const isNeeded = rungs.some((rung) => rung.isRequired && inquiry.listOpen(rung).length > 0);
  const tracker = model.epochs === undefined ? undefined : findTracker(model);
  if (tracker === undefined || !(isNeeded || options.relativeEpochs === true)) return [];
  const { scenario } = inquiry.given;
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const { error, contradiction, unfollowed } = tracker.examine({ model, scenario, parameters, configurations });
  refusals.doubts = { ...(contradiction && { contradiction }), ...(unfollowed && { unfollowed }) };
  if (error !== undefined) refusals.note(error, []);
  // A use that passes the test may still matter in a term that no test tries.
  if (contradiction !== undefined) inquiry.refuteEpochs(error ?? new InputError("epochs-protocol", contradiction));
  return [];
}

/**
 * Reads the graphs that an earlier question about the same row has built. It leaves out a claim with a user's own history
 * variable: the mark `mayForget` is easy to get wrong, and only a real run shows that.
 */
export function* recallAllTerms(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const scenario = inquiry.reach(rung);
  if (!inquiry.isOneOfMany || Object.keys(scenario.bounds).length > 0) return;
  noteRefusals(inquiry, inquiry.reach(inquiry.rungs.findLast(({ isRequired }) => isRequired)!));
  yield* readGraphs(inquiry, { rung, claims: claims.filter((claim) => !hasOwnHistory(claim, scenario.nodes)) });
}

export function* searchAllTerms(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { model, graphs, findings } = inquiry;
  const scenario = inquiry.reach(rung);
  if (Object.keys(scenario.bounds).length > 0 || !suitsAllEpochs(model, scenario) || inquiry.hasFalseEpochs) return;
  const growth = yield* inquiry.findGrowth(scenario, [], { isBrief: true });
  const hasRisen =
    rung.milder !== undefined && findings.listSearches(rung.milder).some(({ search }) => search.isOneGraph);
  const isGrowing = typeof growth?.field === "string" || hasRisen;
  yield* graphs.build({ ...ask(inquiry, { rung, claims }), isGrowing }, limit(inquiry, rung));
  noteRefusals(inquiry, scenario);
  yield* readGraphs(inquiry, { rung, claims });
}

/** A small graph with one more request, where a graph has decided the claims without it. */
export function* extendAllTerms(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { milder, isRequired } = rung;
  if (isRequired || milder === undefined) return;
  const asked = claims.filter(({ name }) => inquiry.findings.findAnswer(name, milder)?.search.isOneGraph === true);
  if (asked.length > 0) yield* searchAllTerms(inquiry, { rung, claims: asked });
}

function* readGraphs(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const answer = inquiry.hasFalseEpochs ? null : inquiry.graphs.read(ask(inquiry, { rung, claims }));
  if (answer === null) return;
  const search = rung === inquiry.given ? yield* addTimes(inquiry, answer) : answer.search;
  inquiry.findings.add({ rung, search, scope: inquiry.scope });
}

function ask(inquiry: Inquiry, { rung, claims }: Question): GraphQuestion {
  const { model, options } = inquiry;
  return { model, scenario: inquiry.reach(rung), claims: claims.map((one) => addMarks(one, inquiry.claims)), options };
}

/** A witness has the marks of its claim. */
function addMarks(claim: Claim, all: readonly Claim[]): Claim {
  const owners = [claim, ...all.filter(({ witness }) => witness?.name === claim.name)];
  const widths = owners.flatMap(({ saturation }) => saturation ?? []);
  const relativeEpochs = owners.some((owner) => owner.relativeEpochs === true);
  return copyWith(claim, { relativeEpochs, saturation: widths.length === 0 ? undefined : Math.min(...widths) });
}

/** A graph that is unlikely to end gets little room: messages pile up without time, and under a long delay. So does one that no pass needs. */
function limit(inquiry: Inquiry, rung: Question["rung"]): GraphLimits {
  const { budget, options, given, isOneOfMany } = inquiry;
  const { isRequired } = rung;
  const scenario = inquiry.reach(rung);
  // The page of a built-in algorithm shows that this graph ends.
  const hasEnd = rung === given && !isOneOfMany && options.isRecovery === true && options.fitted?.lift?.by === "graph";
  if (hasEnd) return { states: mostGraphStates, work: Number.POSITIVE_INFINITY };
  const pilesUp = hasLongQueues(scenario) || (scenario.cutMessages === "wait" && scenario.partitions > 0);
  const share = scenario.timing !== "timely" ? 1 / 100 : pilesUp || scenario.nodes > 3 ? 1 / 10 : 1;
  const states = Math.ceil(Math.min(mostGraphStates, budget.graph * share * (isRequired ? 1 : 1 / 20)));
  return { states, work: Math.max(isRequired ? leastWork : 0, states * workOfAState) };
}

/**
 * Passes on why the tracker has given up, that the protocol has failed a test, or that a claim lacks a mark. A claim that
 * fails a test of the graph may still be true to its marks, since the graph demands more of steps and histories. The other
 * searches test it again.
 */
function noteRefusals(inquiry: Inquiry, scenario: Scenario): void {
  const { refusals, model, graphs } = inquiry;
  for (const { error, refused } of graphs.listRefusals(scenario)) {
    if (isTracked(model)) {
      const isGiven = scenario.requests === inquiry.given.scenario.requests;
      if (isGiven && obstacleCodes.includes(error.code)) refusals.noteObstacle(error.message, refused);
    } else if (["epochs-protocol", "saturation-protocol", "saturation-unmarked"].includes(error.code)) {
      refusals.note(error, refused);
      if (error.code === "epochs-protocol") inquiry.refuteEpochs(error);
    }
  }
}

/**
 * The graph does not say how soon a claim is true for good. If that is wanted and epochs do not drift apart, a graph with
 * real gaps and durations adds it. Yields progress.
 */
function* addTimes(inquiry: Inquiry, { search, drifts }: GraphAnswer): Generator<Progress, Exploration> {
  const { model, options, given } = inquiry;
  const { scenario, verdicts, symmetry, states } = search;
  const timed = inquiry.claims.filter(
    ({ name, kind }) => kind === "eventuallyAlways" && verdicts.some(({ claim }) => claim === name),
  );
  const allowed = allowShortcut("relative epochs", model, scenario, timed);
  const { maxStates = mostGraphStates } = options;
  const fits = states * (symmetry ? scenario.nodes : 1) < maxStates;
  if (options.staysAfter !== true || scenario.timing !== "timely" || drifts || allowed === null || !fits) return search;
  const claims = allowed.claims.map((claim) => copyWith(claim, { witness: undefined }));
  const way = { ...allowed.options, maxStates };
  const exact = yield* unlessRefused(inquiry.explore({ rung: given, claims }, way, { scenario }));
  const addTime = (own: Verdict): Verdict => {
    const found = exact?.verdicts.find(({ claim, verdict }) => claim === own.claim && verdict === "holds");
    return found === undefined ? own : { ...own, liveness: found.liveness! };
  };
  return { ...search, verdicts: verdicts.map(addTime) };
}
