/** Decides liveness claims on the graph of all states. */

import type { Claim, LivenessClaim } from "../../../spec/claim.ts";
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { completeFairness, fitFairness } from "../semantics/check-fairness.ts";
import { hasFailingLinks } from "../semantics/cuts.ts";
import { isSamePredicate } from "../semantics/same-claim.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { type LivenessQuestion, questionsOf, type VerdictName } from "../state-space/claims.ts";
import type { Limits, Progress, Stopped } from "../state-space/limits.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { Path } from "../trace/path.ts";
import { concretised } from "../trace/path.ts";
import { canonical } from "../util/canonical-json.ts";
import { shown } from "../util/errors.ts";
import { type FairCycles, fairCycles } from "./fair-cycles.ts";
import {
  allBackwards,
  backwards,
  canReach,
  type GraphPath,
  oncePerGraph,
  pathOfWaiting,
  pathTo,
  type Waiting,
} from "./graph-search.ts";
import { fairCycle } from "./lasso.ts";
import { edgesWhere, inverted, openIn, truthOf } from "./marks.ts";
import { type Obligations, obligationsOf } from "./obligations.ts";
import { canRecoverPastBounds } from "./past-bounds.ts";
import type { LivenessResult } from "./result.ts";
import { Graph, isWhole, type Unfinished } from "./state-graph.ts";
import { staysAfter, whatMustEnd } from "./stays-after.ts";

/** The result for a liveness claim. */
export interface LivenessFinding {
  readonly verdict: VerdictName;
  readonly about: LivenessResult;
  /** The run that violates the claim. */
  readonly counterexample?: Counterexample;
}

/** A path of the protocol, and the step from which it repeats. If this is its end, the run stops there. */
export interface Counterexample {
  readonly path: Path;
  /** Absent for `recoverable`: the path ends in a state from which no good state can be reached. */
  readonly repeatsFrom?: number;
  /** By how much epochs rise in each round, if they are relative. */
  readonly epochsRise?: number;
  /** The width from which on gaps between epochs were merged, if they were. */
  readonly saturation?: number;
}

/** The fairness assumption, and what is wanted besides the verdict. */
interface Conditions {
  readonly fairness: Fairness;
  /** Whether the predicate of a `recoverable` claim is known to become true again and again in every fair run. */
  readonly isRecurring?: boolean;
  /** Whether a counterexample is wanted. */
  readonly isShown: boolean;
  /** Whether the time until an `eventuallyAlways` claim is true for good is wanted. */
  readonly isTimed: boolean;
}

/**
 * Decides a liveness claim on a graph.
 *
 * @remarks
 * A violation is valid whatever lies beyond the bounds, because all transitions of the states on
 * its cycle are known. The claim holds only if nothing beyond the bounds can violate it. For
 * `recoverable` the result "holds within bounds" is exact for the stored states, and says nothing
 * about others.
 */
export function decide<V extends Vocabulary>(
  graph: Graph<V>,
  question: LivenessQuestion<V>,
  conditions: Conditions,
): LivenessFinding {
  return question.claim.kind === "recoverable"
    ? decideRecovery(graph, question, conditions)
    : decideRuns(graph, question, conditions);
}

function decideRecovery<V extends Vocabulary>(
  graph: Graph<V>,
  question: LivenessQuestion<V>,
  { isRecurring = false }: Conditions,
): LivenessFinding {
  const isGood = truthOf(graph, question.good);
  const about: LivenessResult = { ...aboutGraph(graph), fairness: null, vacuous: vacuity(graph, question, isGood) };
  // A fair run continues from every state, so the predicate can be reached from there.
  if (isRecurring) return { verdict: "holds", about };
  // The healing of a failed link is no way back, even if it leads out of the graph.
  const dead = hasFailingLinks(graph.space.scenario) ? edgesWhere(graph, ({ type }) => type === "heal") : null;
  const reverse = dead === null ? allBackwards(graph) : backwards(graph, dead);
  const recovers = canReach(reverse, isGood);
  const allRecover = !recovers.includes(0);
  if (!allRecover) {
    const isUnknown = canReach(reverse, openIn(graph, dead));
    const path = pathTo(graph, (state) => recovers[state] === 0 && isUnknown[state] === 0);
    if (path !== null) return { verdict: "violated", about, counterexample: { path: pathOf(graph, path) } };
  }
  if (isWhole(graph)) return { verdict: "holds", about };
  // A path to a good state is valid whatever lies beyond the bounds. So either every stored state recovers, or none was
  // found from some.
  const isSeen = graph.unfinished === null && (allRecover || canRecoverPastBounds(graph, recovers, question.good));
  return { verdict: isSeen ? "holds within bounds" : "undecided", about };
}

function decideRuns<V extends Vocabulary>(
  graph: Graph<V>,
  question: LivenessQuestion<V>,
  { fairness, isShown, isTimed }: Conditions,
): LivenessFinding {
  const isGood = truthOf(graph, question.good);
  const { waiting, through } = brokenBy(graph, question, isGood);
  const about: LivenessResult = { ...aboutGraph(graph), fairness, vacuous: vacuity(graph, question, isGood) };
  const obligations = obligationsIn(graph, fairness);
  const find = (isRandom: boolean): Found | null => violation(graph, waiting, { obligations, isRandom, through });
  const isRandom = fairness.durations === "random" && graph.hasChoices;
  const found = find(isRandom);
  if (found !== null) {
    if (!isShown) return { verdict: "violated", about };
    const { stem, cycle } = isRandom ? shortened(found, graph, isGood, waiting, obligations) : found.run();
    const run: GraphPath = {
      states: [...stem.states, ...cycle.states.slice(1)],
      edges: [...stem.edges, ...cycle.edges],
    };
    const path = pathOf(graph, run);
    const repeatsFrom = path.transitions.length - cycle.edges.length;
    const counterexample = { path, repeatsFrom, epochsRise: riseOver(graph, path, repeatsFrom) };
    return { verdict: "violated", about, counterexample };
  }
  // An `eventually` claim is not affected by missing states that can only be reached after something good.
  const isSeen = waiting.fromTheBeginning
    ? graph.unfinished === null && pathOfWaiting(graph, waiting, (state) => graph.isOpen(state)) === null
    : isWhole(graph);
  if (!isSeen) return { verdict: "undecided", about };
  const almostSurely = isRandom && find(false) !== null;
  const isSoon = isTimed && question.claim.kind === "eventuallyAlways" && graph.space.scenario.timing === "timely";
  const soon = isSoon ? staysAfter(graph, isGood, whatMustEnd(fairness)) : null;
  return { verdict: "holds", about: { ...about, almostSurely, staysAfter: soon } };
}

interface Violation {
  readonly stem: GraphPath;
  readonly cycle: GraphPath;
}

/** That there is a run which violates a claim. */
interface Found {
  readonly cycles: FairCycles;
  /** Builds the run. In a large component this takes much longer than finding that there is one. */
  run(): Violation;
}

interface Premises {
  readonly obligations: Obligations;
  readonly isRandom: boolean;
  readonly through: Uint8Array | undefined;
}

/**
 * The run of a violation, with a short loop if nothing good can be reached from it without another fault.
 *
 * @remarks
 * Whatever the timers draw from there on, the claim is violated. So a loop is shown that draws the same
 * durations again and again: one that draws all of them may be twenty times as long, and tells nothing
 * more. It lies where a run can also stay that draws all.
 */
function shortened<V extends Vocabulary>(
  { cycles, run }: Found,
  graph: Graph<V>,
  isGood: Uint8Array,
  waiting: Waiting,
  obligations: Obligations,
): Violation {
  const faults = edgesWhere(graph, ({ type }, event) => type === "fault" && obligations.ofEvent[event]!.length === 0);
  const goals = openIn(graph);
  for (let state = 0; state < goals.length; state++) goals[state]! |= isGood[state]!;
  const hopes = canReach(backwards(graph, faults), goals);
  const within = new Uint8Array(graph.size);
  for (let state = 0; state < within.length; state++) {
    if (cycles.component[state] !== 0 && hopes[state] === 0) within[state] = 1;
  }
  const premises = { obligations, isRandom: false, through: undefined };
  const other = violation(graph, waiting, premises, within)?.run();
  const first = run();
  // The first has a shortest way to its loop.
  if (other === undefined || other.stem.edges.length > first.stem.edges.length) return first;
  return other.cycle.edges.length < first.cycle.edges.length ? other : first;
}

/** @param within - by state: 1 if the loop may pass it; by default all states in which the run waits */
function violation<V extends Vocabulary>(
  graph: Graph<V>,
  waiting: Waiting,
  { obligations, isRandom, through }: Premises,
  within: Uint8Array = waiting.lasts,
): Found | null {
  const wanted = { obligations, isRandom, ...(through === undefined ? {} : { through }) };
  const cycles: FairCycles = fairCycles(graph, { within, ...wanted });
  if (cycles.states === 0) return null;
  const stemOf = (): GraphPath | null => pathOfWaiting(graph, waiting, (state) => cycles.component[state] !== 0);
  const runAfter = (stem: GraphPath): Violation => {
    return { stem, cycle: fairCycle(graph, cycles, stem.states.at(-1)!, wanted) };
  };
  // Every state can be reached. So if the wait may begin on a cycle, only a counterexample needs the path.
  const mayBegin = (component: number, state: number): boolean => component !== 0 && waiting.begins[state] === 1;
  if ((waiting.fromTheBeginning || !cycles.component.some(mayBegin)) && stemOf() === null) return null;
  return { cycles, run: () => runAfter(stemOf()!) };
}

/** Describes the runs that violate a claim. */
export function brokenBy<V extends Vocabulary>(
  graph: Graph<V>,
  { claim, calls }: LivenessQuestion<V>,
  isGood: Uint8Array,
): { readonly waiting: Waiting; readonly through?: Uint8Array } {
  const bad = inverted(isGood);
  const all = new Uint8Array(graph.size).fill(1);
  switch (claim.kind) {
    case "eventually":
      return { waiting: { begins: all, lasts: bad, fromTheBeginning: true } };
    case "leadsTo":
      return { waiting: { begins: truthOf(graph, calls!), lasts: bad, fromTheBeginning: false } };
    case "eventuallyAlways":
      return { waiting: { begins: all, lasts: all, fromTheBeginning: false }, through: bad };
    default:
      return { waiting: { begins: all, lasts: bad, fromTheBeginning: false } };
  }
}

/** Why the claim is trivial in this graph, or null. */
export function vacuity<V extends Vocabulary>(
  graph: Graph<V>,
  { claim, calls }: LivenessQuestion<V>,
  isGood: Uint8Array,
): LivenessResult["vacuous"] {
  if (calls !== undefined && !truthOf(graph, calls).includes(1)) return "never called for";
  if (!isGood.includes(1)) return "never good";
  if (!isGood.includes(0)) return "always good";
  return claim.kind === "eventually" && !isGood.subarray(0, graph.initial).includes(0)
    ? "good from the beginning"
    : null;
}

const obligationsByFairness = oncePerGraph(() => new Map<string, Obligations>());

/** The obligations that a fairness assumption creates in a graph: the same object for all claims that share it. */
function obligationsIn<V extends Vocabulary>(graph: Graph<V>, fairness: Fairness): Obligations {
  const known = obligationsByFairness(graph);
  const key = canonical(fairness);
  const obligations = known.get(key) ?? obligationsOf(graph.events.all, fairness);
  known.set(key, obligations);
  return obligations;
}

function aboutGraph<V extends Vocabulary>({
  size,
  targets,
  cut,
}: Graph<V>): Omit<LivenessResult, "fairness" | "vacuous"> {
  return { states: size, edges: targets.length - cut, almostSurely: false, staysAfter: null };
}

/** Converts a path through the graph to one of the protocol. */
export function pathOf<V extends Vocabulary>(graph: Graph<V>, { states, edges }: GraphPath): Path {
  const before = graph.scope.pathTo?.(graph.stateOf(states[0]!)) ?? { states: [], transitions: [] };
  return concretised(graph.space, {
    states: [...before.states.slice(0, -1), ...states.map((state) => graph.stateOf(state))],
    transitions: [...before.transitions, ...edges.map((edge, i) => graph.transitionOf(states[i]!, edge).transition)],
  });
}

/** By how much epochs are higher at the end of a path than in the state from which it repeats. */
export function riseOver<V extends Vocabulary>({ space }: Graph<V>, { states }: Path, from: number): number {
  if (space.normalisation === null || space.epochs === null) return 0;
  return space.epochs.least(states.at(-1)!) - space.epochs.least(states[from]!);
}

/** Options for liveness claims. */
export interface LivenessOptions {
  /**
   * Whether a violated liveness claim comes with a counterexample; `true` by default.
   *
   * @remarks
   * In a large component with random durations it takes much longer to build a fair counterexample
   * than to decide that there is one.
   */
  readonly lassos?: boolean;
  /**
   * Whether the result for an `eventuallyAlways` claim that holds says how soon it is true for
   * good: see {@link StaysAfter}. `false` by default.
   *
   * @remarks
   * It takes about a third of the time that it takes to build the graph.
   */
  readonly staysAfter?: boolean;
  /** The fairness assumption, in place of that of each claim. */
  readonly fairness?: Partial<Fairness>;
}

/** The results for all liveness claims. */
export interface LivenessFindings {
  /** By the number of the claim. */
  readonly of: ReadonlyMap<number, LivenessFinding>;
  /** Why the graph is incomplete, or null. Bounds do not count as a reason. */
  readonly unfinished: Unfinished | null;
}

/** The result if there are no liveness claims, or no graph. */
export const noFindings: LivenessFindings = { of: new Map(), unfinished: null };

/** The parts of an exploration that liveness claims need. */
interface Job<V extends Vocabulary> {
  readonly space: StateSpace<V>;
  readonly claims: readonly Claim<V>[];
  readonly options: LivenessOptions & Limits;
}

/**
 * Decides the liveness claims once a search has ended.
 *
 * @param stopped - why the search was stopped, if it was
 * @param evenAfter - if the search was stopped for one of these reasons, part of the graph is built
 * all the same: a violation in it is valid
 */
export function* decidingAfter<V extends Vocabulary>(
  { space, claims, options }: Job<V>,
  stopped: Stopped,
  evenAfter: readonly Stopped[],
): Generator<Progress, LivenessFindings> {
  if (stopped !== null && stopped !== "decided" && !evenAfter.includes(stopped)) return noFindings;
  if (questionsOf(claims).length === 0) return noFindings;
  return (yield* livenessFindings({ space, claims, options })).findings;
}

/**
 * Builds the graph of all states, and decides the liveness claims on it.
 *
 * @param others - other claims to evaluate in each state, as bits
 * @param check - called while the graph is built, and before any claim is decided
 */
export function* livenessFindings<V extends Vocabulary>(
  { space, claims, options }: Job<V>,
  others = 0,
  check?: () => void,
): Generator<Progress, { readonly graph: Graph<V>; readonly findings: LivenessFindings }> {
  const questions = questionsOf(claims);
  const graph = new Graph(space);
  const predicates = questions.reduce((bits, { good, calls = good }) => bits | (1 << good) | (1 << calls), others);
  let last: Progress | null = null;
  for (last of graph.build(predicates, options)) {
    check?.();
    yield last;
  }
  check?.();
  const { unfinished } = graph;
  if (unfinished === "interrupted" || unfinished === "memory")
    return { graph, findings: { of: new Map(), unfinished } };
  const recurring: LivenessClaim<V>[] = [];
  const found = new Map<number, LivenessFinding>();
  for (const question of questions) {
    // In a large graph each claim takes a second or more, and Ctrl-C must not wait for all of them.
    if (last !== null) {
      yield last;
      if (options.signal?.aborted === true) return { graph, findings: { of: found, unfinished: "interrupted" } };
    }
    const { claim, good } = question;
    const conditions: Conditions = {
      fairness: premisesOf(question, options, graph.space.scenario),
      isRecurring: recurring.some((other) => isSamePredicate(other, claim)),
      isShown: options.lassos !== false,
      isTimed: options.staysAfter === true,
    };
    const finding = decide(graph, question, conditions);
    const isRecurring = claim.kind === "eventuallyAlways" || claim.kind === "alwaysEventually";
    if (isRecurring && finding.verdict === "holds") recurring.push(claim);
    found.set(good, finding);
  }
  return { graph, findings: { of: found, unfinished } };
}

/** The fairness assumption for a claim: its own, as far as the options do not replace it. */
export function premisesOf<V extends Vocabulary>(
  { claim: { name, fairness } }: LivenessQuestion<V>,
  options: LivenessOptions,
  scenario: Scenario,
): Fairness {
  const own = completeFairness(fairness, `the fairness of the claim ${shown(name)}`);
  return fitFairness(completeFairness(options.fairness ?? {}, "fairness", own), scenario);
}
