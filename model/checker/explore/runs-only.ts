/** Explorations that the graph of all states decides alone: no search comes before it. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { livenessFindings } from "../liveness/decide.ts";
import type { Graph } from "../liveness/state-graph.ts";
import { relativeEpochsOf } from "../reduction/epochs/index.ts";
import { isAboutSteps, withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { bitsOf } from "../util/int-arrays.ts";
import type { Job } from "./options.ts";
import type { Exploration } from "./result.ts";
import { countsOf, type Decider, resultOf } from "./verdicts.ts";

/**
 * Whether the graph alone decides everything that is asked: infinite runs, and states if no trace is wanted. A search before it would visit the same states once more:
 * the Paxos rows of the matrix take a twelfth less time without.
 */
export function isAboutRunsOnly<V extends Vocabulary>({ space, claims, options }: Job<V>): boolean {
  const { crew, checkpoints, resume, disk, symmetry = false, profile = false, traces = true } = options;
  const needsSearch = symmetry || profile || [crew, checkpoints, resume, disk].some((given) => given !== undefined);
  const isDecided = (claim: Claim<V>): boolean => isLiveness(claim) || !(traces || isAboutSteps(claim));
  const areDecided = claims.some(isLiveness) && claims.every(isDecided);
  return !needsSearch && space.scenario.bounds["depth"] === undefined && areDecided;
}

/** Decides claims on the graph alone. */
export function* runsOnly<V extends Vocabulary>(job: Job<V>): Generator<Progress, Exploration> {
  const { model, space, claims, options } = job;
  const { relativeEpochs = false } = options;
  const epochs = relativeEpochs ? relativeEpochsOf(space, model, withPredicates(claims), options.needsMark) : undefined;
  const others = bitsOf(claims, (claim) => !isLiveness(claim));
  // A false declaration can make a run that the real epochs cannot follow. So it is tested before any run is made.
  const { graph, findings } = yield* livenessFindings(job, others, epochs?.check);
  epochs?.check();
  return resultOf(job, countsOf(graph), (claim) => deciderIn(graph, claim), {
    stopped: findings.unfinished,
    findings,
    strategy: "breadth",
    relativeEpochs,
  });
}

/** What decides a claim about states: the first state in which it is decided has the least depth. */
function deciderIn<V extends Vocabulary>(graph: Graph<V>, claim: number): Decider | undefined {
  const first = graph.answers.findIndex((answer) => ((answer >> claim) & 1) === 1);
  return first < 0 ? undefined : { steps: graph.depthOf(first), trace: () => undefined };
}
