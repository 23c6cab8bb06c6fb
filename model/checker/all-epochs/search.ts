/**
 * One search in all epochs, for a fixed list of claims. It has four steps:
 *
 * 1. Build the graph with merged gaps, symmetry and lazy timers. `answers.ts` notes each claim about states or steps that
 *    some part of it breaks. The search ends early if that has happened to all claims, or at a limit.
 * 2. Decide the liveness claims, with a second graph where durations matter: see `infinite-runs.ts`.
 * 3. Test the model's declarations on every call that either graph has made. This comes late, since it can take longer
 *    than the graphs, and a search without a yes does not need it.
 * 4. Drop each claim that has needed an epoch which its history variable has forgotten.
 *
 * **Invariant.** A claim is in the result only if the first graph has all its states, and all four steps have ended for it.
 * An error ends the search without a result, and `index.ts` decides whether to begin again with less.
 *
 * **Example.** Raft under a partition is asked for "at most one leads", "one leader per epoch" and "one leads for good".
 * The first claim is doubted after a few thousand states. The graph goes on for the other two, and both hold. The caller
 * must find a real run for the first.
 */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Job } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { countsOf, resultOf } from "../explore/verdicts.ts";
import { recurrentIn } from "../liveness/components.ts";
import type { Event } from "../liveness/obligations.ts";
import type { LivenessResult } from "../liveness/result.ts";
import { everything, Graph, type Scope } from "../liveness/state-graph.ts";
import { addToTally } from "../semantics/tally.ts";
import { asynchronous, lazy, timely } from "../semantics/timings.ts";
import type { Limits, Progress } from "../state-space/limits.ts";
import type { InputError } from "../util/errors.ts";
import { Answers } from "./answers.ts";
import { Durations } from "./durations.ts";
import { dropForgetful } from "./forgetful.ts";
import { type BuildSecond, decideInfiniteRuns } from "./infinite-runs.ts";
import { Lengths } from "./lengths.ts";
import { ReducedSpace, type Subject } from "./reduced-space.ts";

/** The limits of a search. `maxStates` applies to each graph. */
export interface SearchOptions extends Limits {
  readonly parameters: unknown;
  /** The most work for each graph, in counted milliseconds. */
  readonly maxWork?: number;
  /** Whether another search has seen a field grow. A tracker then looks for epochs even if its own walk shows none. */
  readonly isGrowing?: boolean;
  /** Gets each error after which the search begins again or ends, and the claims that are left out for it. */
  readonly onRefusal?: (error: InputError, refused: readonly Claim[]) => void;
}

/** What a search has shown. */
export interface Findings {
  /** The counts of the first graph. It has no verdicts. */
  readonly search: Exploration;
  /** The claims that no run breaks, and each `sometimes` that no run reaches. A liveness claim has its details. */
  readonly kept: ReadonlyMap<Claim, LivenessResult | null>;
  /** Whether a leadership with an epoch was seen. */
  readonly hasEpochs: boolean;
  /** Whether epochs seem to rise without end. Otherwise the model is finite. */
  readonly rises: boolean;
  /** Whether they also seem to drift apart, so that even relative epochs have no end. */
  readonly drifts: boolean;
  /** Set if a tracker has found the epochs: the names of their fields. */
  readonly trackedFields?: readonly string[];
}

/** How a search has ended. It is also "too large" after an interruption. */
export type Outcome = Findings | "too large" | "no yes";

/** The first states of a graph are slow, since their calls are new. And a claim that does not fit should fail early. */
const pace = 512;

/**
 * Searches once. Yields progress.
 *
 * @throws InputError if a declaration or a claim fails its test, or if the protocol throws in a stored state
 */
export function* searchOnce(
  subject: Subject,
  claims: readonly Claim[],
  options: SearchOptions,
): Generator<Progress, Outcome> {
  const isTimely = subject.scenario.timing === "timely";
  const first = new ReducedSpace(subject, claims, isTimely ? lazy : asynchronous);
  const answers = new Answers(first, claims);
  const graph = new Graph(first.space, null, beginWithInitial(first, answers));
  const isAllDoubted = (): boolean => answers.doubted === 2 ** claims.length - 1;
  const built = yield* build(graph, first, options, isAllDoubted);
  // A claim may only be doubted because an epoch was taken for a plain number.
  subject.tracked?.tracking.follow();
  if (isAllDoubted()) return "no yes";
  if (!built.isWhole) return "too large";

  const spaces = [first];
  let isTooLarge = false;
  const buildSecond: BuildSecond = function* (open, roots) {
    const second = new ReducedSpace(subject, open, isTimely ? timely : asynchronous);
    const drawn = new Graph(second.space, null, beginWithSuspects(graph, roots, second, open));
    isTooLarge = !(yield* build(drawn, second, options)).isWhole;
    if (isTooLarge) return null;
    spaces.push(second);
    return drawn;
  };
  const runs = yield* decideInfiniteRuns(graph, claims, buildSecond);
  const isUnbroken = (claim: Claim, i: number): boolean =>
    isLiveness(claim) ? runs.has(claim) : (answers.doubted & (1 << i)) === 0;
  const unbroken = claims.filter(isUnbroken);
  if (unbroken.length === 0) return isTooLarge ? "too large" : "no yes";

  for (const reduced of spaces) {
    for (const _ of reduced.test()) {
      yield built.progress;
      if (options.signal?.aborted === true) return "too large";
    }
  }
  const { model, configurations } = subject;
  const jobs = spaces.map(({ space }) => ({
    model,
    space,
    claims: [],
    parameters: options.parameters,
    configurations,
    options,
  }));
  const search = count(graph, jobs[0]!, subject.tracked !== undefined);
  // The tracker lets no other history variable forget.
  const mayForget = unbroken.filter((claim) => subject.tracked === undefined || claim.mayForget === true);
  const sure = [...unbroken.filter((claim) => !mayForget.includes(claim)), ...dropForgetful(mayForget, jobs, search)];
  return {
    search,
    kept: new Map(sure.map((claim) => [claim, runs.get(claim) ?? null])),
    hasEpochs: first.space.observations.hasEpochs,
    ...describeGrowth(graph),
    ...(subject.tracked && { trackedFields: subject.tracked.tracking.fields }),
  };
}

/** Builds a graph until it is whole, reaches a limit, has a list without end, or `isInVain`. Yields progress. */
function* build(
  graph: Graph<Vocabulary>,
  reduced: ReducedSpace,
  { maxWork = Number.POSITIVE_INFINITY, onRefusal: _, isGrowing: __, ...limits }: SearchOptions,
  isInVain: () => boolean = () => false,
): Generator<Progress, { readonly isWhole: boolean; readonly progress: Progress }> {
  let progress: Progress = { states: 0, transitions: 0, depth: 0, frontier: 0 };
  const lengths = new Lengths(reduced.space);
  try {
    for (progress of graph.build(0, limits)) {
      if (isInVain() || countWork(progress) > maxWork) return { isWhole: false, progress };
      reduced.keepUp();
      if (lengths.keepGrowing()) return { isWhole: false, progress };
      yield progress;
    }
    return { isWhole: graph.unfinished === null, progress };
  } finally {
    addToTally(reduced.model, Math.max(graph.size, progress.states));
  }
}

/** The work so far, in about the milliseconds that it takes. */
function countWork({ work = 0, transitions }: Progress): number {
  return work + transitions / 2_000;
}

/**
 * The counts of a whole graph, as an exploration without verdicts.
 *
 * @param isTracked - whether the model lacks the declarations. No other search can then repeat its reductions
 */
function count(graph: Graph<Vocabulary>, job: Job<Vocabulary>, isTracked: boolean): Exploration {
  const { symmetry, normalisation, saturation } = graph.space;
  const merged = { symmetry: symmetry !== null, saturation: saturation!.widest };
  // With pinned epochs, no state stands for a shift of all epochs.
  const way = { symmetry: merged.symmetry && !isTracked, relativeEpochs: normalisation !== null && !isTracked };
  const counts = resultOf(job, countsOf(graph), () => undefined, { stopped: null, strategy: "breadth", ...way });
  const { saturation: _, ...rest } = counts;
  return { ...rest, isOneGraph: true, ...(isTracked ? { tracked: merged } : { saturation: merged.saturation }) };
}

/** The scope of the first graph: all states. Claims about steps also see the start steps before the initial states. */
function beginWithInitial({ space }: ReducedSpace, answers: Answers): Scope {
  return {
    ...everything,
    pace,
    initial: (take) =>
      space.initial((vector, environment, violated) => {
        answers.doubt(violated);
        take(vector, environment);
      }),
    answer: answers.ofState,
    onChange: answers.ofStep,
  };
}

/** The scope of the second graph: it begins with some states of the first, and has no further fault. */
function beginWithSuspects(
  first: Graph<Vocabulary>,
  roots: readonly number[],
  drawn: ReducedSpace,
  claims: readonly Claim[],
): Scope {
  const durations = new Durations(first.space, drawn.space);
  return {
    ...everything,
    pace,
    *initial(take) {
      for (const root of roots) yield durations.draw(first.stateOf(root), take);
    },
    answer: new Answers(drawn, claims).ofState,
    isOutside: (_state, { type }: Event) => type === "fault" || type === "heal",
  };
}

/** Epochs can rise forever if a step on a cycle renames them. They drift apart if a gap is wide there. */
function describeGrowth(graph: Graph<Vocabulary>): Pick<Findings, "rises" | "drifts"> {
  const { offsets, targets, codes, events, space, size } = graph;
  const componentOf = new Int32Array(size);
  const { components } = recurrentIn(graph);
  for (const [i, members] of components.entries()) for (const state of members) componentOf[state] = i + 1;
  const isRising = (state: number): boolean => {
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++)
      if (events.all[codes[edge]! >> 1]!.lowers && componentOf[targets[edge]!] === componentOf[state]) return true;
    return false;
  };
  const rising = components.flatMap((members) => [...members.filter(isRising)]);
  const drifts = rising.some((state) => space.saturation!.listOpenings(graph.stateOf(state)).length > 0);
  return { rises: rising.length > 0, drifts };
}
