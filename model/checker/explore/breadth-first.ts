/** The strategy `breadth`: runs a breadth-first search, with checkpoints, workers or a reduction, and makes the result. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { BreadthFirstSearch, type SearchState } from "../explicit/breadth-first.ts";
import { type Checkpoints, checkpointOf, Resumption } from "../explicit/checkpoint/index.ts";
import { subjectOf } from "../explicit/checkpoint/subject.ts";
import { WorkerStart, type WorkerTask } from "../explicit/workers/start.ts";
import { decidingAfter } from "../liveness/decide.ts";
import { isForgetting } from "../reduction/epochs/forgetting.ts";
import { type CheckedEpochs, relativeEpochsOf } from "../reduction/epochs/index.ts";
import { checkAll } from "../reduction/index.ts";
import { type Depth, type Reduction, reductionOf } from "../reduction/partial-order/index.ts";
import { type CheckedSymmetry, symmetryOf } from "../reduction/symmetry/index.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { withPredicates } from "../state-space/claims.ts";
import { growthIn } from "../state-space/growth.ts";
import {
  countLearning,
  LimitWatch,
  limitReached,
  type Progress,
  pace,
  type Stopped,
  untilRefused,
} from "../state-space/limits.ts";
import type { SilentSteps } from "../state-space/representatives.ts";
import { StateSpace } from "../state-space/state-space.ts";
import type { Path } from "../trace/path.ts";
import { simplestPathTo } from "../trace/simplest-path.ts";
import { traceOf } from "../trace/trace.ts";
import { pathToDecision } from "../trace/violating-step.ts";
import { isDecided, type Job } from "./options.ts";
import { profileOfSearch } from "./profile.ts";
import type { Exploration } from "./result.ts";
import { isAboutRunsOnly, runsOnly } from "./runs-only.ts";
import { type Decider, resultOf } from "./verdicts.ts";
import { Violations } from "./violations.ts";

/** Explores breadth first: level by level, so that counterexamples are shortest. */
export function* breadthFirst<V extends Vocabulary>(job: Job<V>): Generator<Progress, Exploration> {
  if (isAboutRunsOnly(job)) return yield* runsOnly(job);
  const { space, claims, options } = job;
  const { toTheEnd = false, generate, checkpoints, resume, disk } = options;
  const { symmetry: isSymmetric = false, relativeEpochs = false } = options;
  const subject = subjectOf(space, claims, { symmetry: isSymmetric, relativeEpochs, toTheEnd });
  const resumption = resume === undefined ? undefined : new Resumption(resume, subject, space, claims);
  const { symmetry, normalisation } = representativesOf(job, space);
  const search = new BreadthFirstSearch(space, generate, { symmetry, normalisation }, disk);
  if (resumption !== undefined) yield* resumption.restore(search, symmetry, pace);
  const check = (): void => checkAll(symmetry, normalisation);
  let lastLevel: SearchState | null = null;
  const found = yield* searched(job, search, {
    mayContinue(isLevelComplete) {
      if (isLevelComplete === true) lastLevel = search.searchState;
      check();
      return true;
    },
    end: check,
    pause(stopped, isLevelComplete) {
      if (lastLevel === null || checkpoints === undefined || !isKept(stopped, isLevelComplete, checkpoints)) return;
      checkpoints.keep(checkpointOf(subject, space, symmetry, search, lastLevel));
    },
  });
  if (found === null) throw new Error("a search was abandoned without a reason");
  return found;
}

/** The symmetry and the relative epochs of a job, in a state space of its model. */
export function representativesOf<V extends Vocabulary>(
  { model, claims, options: { symmetry = false, relativeEpochs = false, needsMark } }: Job<V>,
  space: StateSpace<V>,
): { readonly symmetry: CheckedSymmetry | undefined; readonly normalisation: CheckedEpochs | undefined } {
  const watched = withPredicates(claims);
  return {
    symmetry: symmetry ? symmetryOf(space, model, watched) : undefined,
    normalisation: relativeEpochs ? relativeEpochsOf(space, model, watched, needsMark) : undefined,
  };
}

/**
 * Explores breadth first with partial-order reduction.
 *
 * @remarks
 * At first it assumes that claims observe only the status and the leadership of
 * processes. If a claim turns out to read more, it starts again and assumes that claims
 * observe the whole local state.
 *
 * @param newJob - makes the job, with a new state space each time
 */
export function* reduced<V extends Vocabulary>(newJob: () => Job<V>): Generator<Progress, Exploration> {
  const at = function* (depth: Depth): Generator<Progress, Exploration | null> {
    const job = newJob();
    const limits = new LimitWatch(job.space, job.options);
    let reduction: Reduction | null = null;
    let silentSteps: SilentSteps;
    try {
      silentSteps = reduction = reductionOf(job.space, job.claims, depth, null, limits);
    } catch (error) {
      if (limits.reached === null) throw error;
      // A limit was reached before the search. The search then ends with its first state, and reports that limit.
      silentSteps = {
        takeFrom: () => {
          throw error;
        },
      };
    }
    const search = new BreadthFirstSearch(job.space, job.options.generate, { silentSteps });
    return yield* searched(job, search, {
      mayContinue: () => reduction?.isRight() ?? true,
      limit: () => limits.reached,
      end: () => limits.end(),
    });
  };
  const found = (yield* at("projections")) ?? (yield* at("observations"));
  if (found === null) throw new Error("a reduction in which all is visible was found to be wrong");
  return found;
}

/** What checkpoints and reductions add to a breadth-first exploration. */
interface Hooks {
  /** Called whenever the search pauses: whether its results are still valid. */
  mayContinue(isLevelComplete: boolean | "memory"): boolean;
  /** Called after the search and the liveness claims, before the result is made. */
  end(): void;
  /** The limit that was reached in the middle of an expansion, or null. */
  limit?(): Stopped;
  /** Called at each pause, with the reason to stop if there is one. */
  pause?(stopped: Stopped, isLevelComplete: boolean | "memory"): void;
}

/** Whether a checkpoint is to be written. */
function isKept(stopped: Stopped, isLevelComplete: boolean | "memory", checkpoints: Checkpoints): boolean {
  // After the runtime has refused memory for one table, the others may be inconsistent.
  if (stopped === "decided" || stopped === "violated" || isLevelComplete === "memory") return false;
  return stopped !== null || (isLevelComplete && checkpoints.isDue());
}

/**
 * Runs a breadth-first search within its limits, and makes the result.
 *
 * @returns `null` if {@link Hooks.mayContinue} has ended it
 */
function* searched<V extends Vocabulary>(
  job: Job<V>,
  search: BreadthFirstSearch<V>,
  { mayContinue, end, limit, pause }: Hooks,
): Generator<Progress, Exploration | null> {
  const { space, claims, parameters, options } = job;
  const { examples = false, crew, generate, symmetry = false, relativeEpochs = false } = options;
  const task: WorkerTask = {
    scenario: space.scenario,
    parameters,
    claims: options.claims,
    generate,
    symmetry,
    relativeEpochs,
  };
  const workerStart = crew === undefined ? null : new WorkerStart(crew, space, search, task);
  const violations = new Violations(job);
  let stopped: Stopped = null;
  for (const isLevelComplete of untilRefused(search.run(pace))) {
    const { states, frontier } = search.total;
    if (!mayContinue(isLevelComplete)) return null;
    const isAlone = (workerStart?.workers ?? 1) === 1;
    const decidedSoFar = isLevelComplete === true ? search.decided : [];
    yield {
      ...progressOf(search),
      work: countLearning(space),
      growth: () => growthIn({ ...job, space }),
      ...violations.note(decidedSoFar, (claim) =>
        deciderBy(
          isAlone ? { space, search } : null,
          claim,
          decidedSoFar.find((decision) => decision.claim === claim)!.depth,
        ),
      ),
    };
    if (isLevelComplete === true && frontier === 0) break;
    if (isLevelComplete === "memory" || workerStart?.isExhausted === true) stopped = limit?.() ?? "memory";
    else stopped = limitReached(space, states, options);
    if (stopped === null && isLevelComplete === true && isDecided(job, search.decided)) stopped = "decided";
    if (stopped === null && violations.isEnough) stopped = "violated";
    pause?.(stopped, isLevelComplete);
    if (stopped !== null) break;
    if (workerStart === null) continue;
    for (const _ of workerStart.goOn(isLevelComplete === true)) yield progressOf(search);
  }
  if (workerStart !== null) for (const _ of workerStart.end(stopped === "memory")) yield progressOf(search);
  const findings = yield* decidingAfter(job, stopped, ["states"]);
  end();
  const { decided } = search;
  // If the search ended within a level, a state of the next level may have decided a claim.
  const depth = Math.max(search.counts.depth, ...decided.map((decision) => decision.depth));
  const counts = { ...search.total, depth };
  const workers = workerStart?.workers ?? 1;
  // If forgetting may have changed the answer of a claim, its run is taken again with the real epochs.
  const isInDoubt = (claim: Claim<V>): boolean => workers > 1 && relativeEpochs && isForgetting(space, claim);
  const shown = decided.filter(
    ({ claim }) => examples || claims[claim]!.kind !== "sometimes" || isInDoubt(claims[claim]!),
  );
  // With several workers, this search has only its own part of the states.
  const traced = workers === 1 ? { space, search } : yield* searchedAgain(job, shown);
  const deciderOf = (claim: number): Decider | undefined => {
    const decision = decided.find((candidate) => candidate.claim === claim);
    if (decision === undefined) return undefined;
    return (workers === 1 ? violations.deciderOf(claim) : undefined) ?? deciderBy(traced, claim, decision.depth);
  };
  return resultOf(job, counts, deciderOf, {
    stopped: stopped ?? findings.unfinished,
    findings,
    strategy: "breadth",
    symmetry,
    relativeEpochs,
    reduction: search.representatives.silentSteps !== undefined,
    workers,
    profile: options.profile === true ? profileOfSearch(space, search) : undefined,
  });
}

/** A search that has stored all states on the paths to its decisions. */
interface TracedSearch<V extends Vocabulary> {
  readonly space: StateSpace<V>;
  readonly search: BreadthFirstSearch<V>;
}

/** The path that decided a claim. With a reduction it is longer than `depth`, since it contains the silent steps, too. */
function deciderBy<V extends Vocabulary>(traced: TracedSearch<V> | null, claim: number, depth: number): Decider {
  let known: Path | undefined;
  let made: Trace | undefined;
  const path = (): Path | undefined => {
    const decision = traced?.search.decisions.find((candidate) => candidate.claim === claim);
    if (traced === null || decision === undefined) return undefined;
    const { space, search } = traced;
    return (known ??= pathToDecision(space, decision, () => simplestPathTo(space, search, decision)));
  };
  const isReduced = traced !== null && traced.search.representatives.silentSteps !== undefined;
  const trace = (): Trace | undefined => {
    const found = path();
    return (made ??= found === undefined ? undefined : traceOf(traced!.space, found));
  };
  return { steps: isReduced ? (path()?.transitions.length ?? depth) : depth, trace };
}

function progressOf<V extends Vocabulary>(search: BreadthFirstSearch<V>): Progress {
  const { states, transitions, depth, frontier } = search.total;
  return { states, transitions, depth, frontier };
}

/**
 * How many states are looked at for a counterexample after an interruption: somebody waits for
 * the prompt, and would rather have the counterexample than have it at once.
 */
const mostAfterInterruption = 2_000_000;

/**
 * Searches again with one worker, up to the depth of some decisions. So the traces are
 * those that one worker finds: they depend neither on the number of workers nor on their
 * timing.
 */
function* searchedAgain<V extends Vocabulary>(
  job: Job<V>,
  decisions: readonly { readonly depth: number }[],
): Generator<Progress, TracedSearch<V> | null> {
  if (decisions.length === 0) return null;
  const { model, claims, options } = job;
  const { protocol, scenario } = job.space;
  const deepest = Math.max(...decisions.map(({ depth }) => depth));
  const space = new StateSpace(model, protocol.configurations, scenario, withPredicates(claims));
  const search = new BreadthFirstSearch(space, options.generate, representativesOf(job, space));
  for (const isLevelComplete of untilRefused(search.run(pace))) {
    yield progressOf(search);
    if (isLevelComplete === "memory") return null;
    if (options.signal?.aborted === true && search.counts.states > mostAfterInterruption) return null;
    if (isLevelComplete === true && search.counts.depth >= deepest) break;
  }
  return { space, search };
}
