/** The option `saturation`: decides claims on a graph in which wide gaps between epochs are merged. */

import { type Claim, isLiveness, type LivenessClaim } from "../../../spec/claim.ts";
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { decide, type LivenessFinding, type LivenessFindings, premisesOf } from "../liveness/decide.ts";
import { refuteWithMergedGaps } from "../liveness/drifting.ts";
import { everything, Graph, type Unfinished } from "../liveness/state-graph.ts";
import { saturatingGaps } from "../reduction/epochs/index.ts";
import { isSamePredicate } from "../semantics/same-claim.ts";
import { type LivenessQuestion, questionsOf, withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { StateSpace } from "../state-space/state-space.ts";
import { canonical } from "../util/canonical-json.ts";
import { breadthFirst } from "./breadth-first.ts";
import type { Job } from "./options.ts";
import type { Exploration, Verdict } from "./result.ts";
import { markUntested } from "./tested.ts";
import { countsOf, resultOf } from "./verdicts.ts";

/**
 * Decides claims on a graph in which wide gaps between epochs are merged. A claim that
 * holds there holds for the protocol.
 *
 * @remarks
 * The graph is an over-approximation (see `reduction/epochs/saturation.ts`): every run of
 * the protocol is a run of the graph, so that a claim about all runs of the graph is true
 * for all runs of the protocol. A run of the graph may not be one of the protocol. So a claim
 * about states is never reported as violated, and one about infinite runs only with a run that
 * `liveness/drifting.ts` has found.
 *
 * Such a graph does not preserve reachability, which `recoverable` claims are about. They
 * are decided as `alwaysEventually` instead: if a good state occurs again and again in
 * every fair run, or with probability 1, it can be reached from every state, since a fair
 * run continues from each of them.
 *
 * @param widest - the width from which on gaps are merged: an integer of at least 2
 */
export function* saturated<V extends Vocabulary>(job: Job<V>, widest: number): Generator<Progress, Exploration> {
  const { model, space, claims, options } = job;
  const questions = questionsOf(claims);
  const watched = withPredicates(claims);
  const check = saturatingGaps(space, model, watched, { widest, needsMark: options.needsMark });
  const graph = new Graph(space);
  const build = function* (one: Graph<V>): Generator<Progress, void> {
    for (const progress of one.build(2 ** watched.length - 1, options)) {
      check();
      yield progress;
    }
    check();
  };
  yield* build(graph);
  const findings = yield* decideRuns(graph, questions, options, build);
  const stopped = findings.unfinished;
  const isWhole = !isAborted(stopped);
  const isMet = (claim: number): boolean => graph.answers.some((answer) => ((answer >> claim) & 1) === 1);
  const result = resultOf(job, countsOf(graph), () => undefined, {
    stopped,
    findings,
    strategy: "breadth",
    relativeEpochs: true,
  });
  const verdicts = result.verdicts.map((verdict, i) =>
    isLiveness(claims[i]!) || !isMet(i) ? verdict : { ...verdict, verdict: "undecided" as const },
  );
  const witnesses = claims.filter((_, i) => isMet(i) && verdicts[i]!.witnessOf !== undefined);
  const reached = isWhole && witnesses.length > 0 ? yield* reaching(job, witnesses, graph.size) : [];
  const all = verdicts.map((verdict) => ({ ...verdict, ...reached.find(({ claim }) => claim === verdict.claim) }));
  const explored = { scenario: space.scenario, configurations: job.configurations };
  return { ...result, verdicts: markUntested(all, claims, explored), saturation: widest };
}

/** The witnesses that a search without merged gaps reaches, too. Only those are real. */
function* reaching<V extends Vocabulary>(
  job: Job<V>,
  claims: readonly Claim<V>[],
  states: number,
): Generator<Progress, readonly Verdict[]> {
  const { saturation: _, ...options } = job.options;
  const space = new StateSpace(job.model, job.configurations, job.space.scenario, claims);
  const limited = { ...options, relativeEpochs: true, toTheEnd: false, maxStates: 4 * states };
  const { verdicts } = yield* breadthFirst({ ...job, space, claims, options: limited });
  return verdicts.filter(({ verdict }) => verdict === "holds");
}

function isAborted(unfinished: Unfinished | null): boolean {
  return unfinished === "interrupted" || unfinished === "memory";
}

/**
 * Decides the liveness claims. Yields progress before each, so that Ctrl-C need not wait for all of them.
 *
 * @param build - builds the graph of real runs, if a counterexample needs one
 */
function* decideRuns<V extends Vocabulary>(
  graph: Graph<V>,
  questions: readonly LivenessQuestion<V>[],
  options: Job<V>["options"],
  build: (real: Graph<V>) => Generator<Progress, void>,
): Generator<Progress, LivenessFindings> {
  const of = new Map<number, LivenessFinding>();
  const known: Known<V> = new Map();
  const { states, transitions, depth } = countsOf(graph);
  let real = graph;
  for (const question of isAborted(graph.unfinished) ? [] : questions) {
    yield { states, transitions, depth, frontier: 0 };
    if (options.signal?.aborted === true) return { of, unfinished: "interrupted" };
    const fairness = premisesOf(question, options, graph.space.scenario);
    const found = decideOnGraph(graph, question, fairness, known);
    if (found.verdict !== "violated") {
      of.set(question.good, found);
      continue;
    }
    if (real.mayCloseGaps) {
      real = new Graph(graph.space, null, { ...everything, keepsGaps: true });
      yield* build(real);
      if (isAborted(real.unfinished)) break;
    }
    of.set(question.good, refuteWithMergedGaps(real, question, fairness) ?? { ...found, verdict: "undecided" });
  }
  return { of, unfinished: real.unfinished ?? graph.unfinished };
}

/** By kind and fairness: the last claim that was decided, and its result. */
type Known<V extends Vocabulary> = Map<string, readonly [LivenessClaim<V>, LivenessFinding]>;

/** The result for a liveness claim. A violation may be one of the graph alone. */
function decideOnGraph<V extends Vocabulary>(
  graph: Graph<V>,
  question: LivenessQuestion<V>,
  fairness: Fairness,
  known: Known<V>,
): LivenessFinding {
  const { claim } = question;
  const isAboutReaching = claim.kind === "recoverable";
  const kind = isAboutReaching ? "alwaysEventually" : claim.kind;
  // Often a `recoverable` and an `alwaysEventually` claim have the same predicate: it is decided once.
  const key = canonical([kind, fairness]);
  const before = known.get(key);
  const found =
    before !== undefined && isSamePredicate(before[0], claim) && kind === "alwaysEventually"
      ? before[1]
      : decide(graph, { ...question, claim: { ...claim, kind } }, { fairness, isShown: false, isTimed: false });
  known.set(key, [claim, found]);
  const about = isAboutReaching ? { ...found.about, fairness: null, almostSurely: false } : found.about;
  return { verdict: found.verdict, about };
}
