/**
 * Decides liveness claims on the graph with lazy timers, and on a second graph with real durations where that is needed.
 *
 * **Lazy timers.** The first graph draws no durations: a timer may run out after its shortest duration, and must after
 * its longest. A real timer never has more ticks left than its lazy one, and never fewer than that less its range. So
 * each real timeout and each real tick is possible there, and every real run is a run of the graph. But chance is lost:
 * in that graph, two candidates can time out together forever.
 *
 * **Suspects.** A run that breaks a claim ends in one strongly connected component of the first graph, or stops in one
 * state. The *suspects* are the bad states in which a fair run can stay. If there are none, the claim holds in every fair
 * run. Otherwise the second graph begins with each suspect, under all durations that its timers can really have. It
 * takes no fault and heals no partition, since neither lies on a cycle. So it has the end of every real run that breaks
 * the claim. If no fair run stays in bad states there with a probability above 0, the claim holds with probability 1.
 * For `eventually` and `leadsTo`, each run of the second graph counts as still waiting.
 *
 * **Fairness.** Symmetry loses the names of processes, merged gaps those of messages, and a lazy timer is enabled
 * earlier than a real one. So these graphs assume only three things: a run does not stop while a step or a tick is
 * possible, a partition heals, and some process returns, the last two if the claim assumes them. Every fair run does
 * that, if deliveries, timers, starts and time are at least weakly fair.
 *
 * **Example.** In Raft with a crashed process, the two others can split the vote in every term. These states are a
 * component of the first graph, and have no leader. In the second graph, one of the two draws a shorter timeout sooner
 * or later, and wins. So "one leads for good" holds with probability 1.
 */
import type { Claim, LivenessClaim } from "../../../spec/claim.ts";
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { brokenBy, vacuity } from "../liveness/decide.ts";
import { fairCycles } from "../liveness/fair-cycles.ts";
import { eachEdge, type Waiting } from "../liveness/graph-search.ts";
import { truthOf } from "../liveness/marks.ts";
import { type Event, isReturn, type Obligations } from "../liveness/obligations.ts";
import type { LivenessResult } from "../liveness/result.ts";
import type { Graph } from "../liveness/state-graph.ts";
import { type LivenessQuestion, questionsOf } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { canonical } from "../util/canonical-json.ts";

type AnyGraph = Graph<Vocabulary>;

/** Builds the second graph for some claims from some states of the first; `null` if it is too large. Yields progress. */
export type BuildSecond = (claims: readonly Claim[], roots: readonly number[]) => Generator<Progress, AnyGraph | null>;

/** Whether every run that is fair for a claim is also fair in the sense of these graphs. */
export function suitsFairness({ deliveries, timers, starts, time }: Fairness): boolean {
  return ![deliveries, timers, starts, time].includes("none");
}

/**
 * The liveness claims that hold, with the details of their verdicts. Yields progress.
 *
 * @param claims - all claims of the graph. Each has the fairness that applies in the scenario
 */
export function* decideInfiniteRuns(
  graph: AnyGraph,
  claims: readonly Claim[],
  buildSecond: BuildSecond,
): Generator<Progress, ReadonlyMap<Claim, LivenessResult>> {
  const holding = new Map<Claim, LivenessResult>();
  const suspected: LivenessQuestion<Vocabulary>[] = [];
  const roots = new Set<number>();
  const first = new BadRuns(graph);
  for (const question of questionsOf(claims)) {
    const suspects = first.listStates(question, { isRandom: false, isWhole: true });
    if (suspects.length === 0) holding.set(question.claim, describe(graph, question, false));
    else suspected.push(question);
    for (const state of suspects) roots.add(state);
  }
  if (suspected.length === 0) return holding;

  const open = suspected.map(({ claim }) => claim);
  const drawn = yield* buildSecond(open, [...roots]);
  if (drawn === null) return holding;
  const second = new BadRuns(drawn);
  for (const [i, question] of questionsOf(open).entries()) {
    const isKept = (isRandom: boolean): boolean =>
      second.listStates(question, { isRandom, isWhole: false }).length === 0;
    const isSure = isKept(false);
    if (isSure || (question.claim.fairness.durations === "random" && isKept(true)))
      holding.set(question.claim, describe(graph, suspected[i]!, !isSure));
  }
  return holding;
}

/** Finds where fair runs can break claims in a graph. */
class BadRuns {
  readonly #graph: AnyGraph;
  /** By fairness. Claims that share one object also share the search for states in which a run can stop. */
  readonly #obligations = new Map<string, Obligations>();

  constructor(graph: AnyGraph) {
    this.#graph = graph;
  }

  /**
   * The bad states in which a fair run that breaks a claim can stay. With `isWhole`, the graph has the beginnings of the
   * runs, too.
   */
  listStates(
    question: LivenessQuestion<Vocabulary>,
    { isRandom, isWhole }: { readonly isRandom: boolean; readonly isWhole: boolean },
  ): readonly number[] {
    const graph = this.#graph;
    const { kind, fairness } = question.claim;
    const isGood = truthOf(graph, question.good);
    // A `recoverable` claim is decided as `alwaysEventually`: a fair run continues from every state.
    const { waiting, through } = brokenBy(graph, question, isGood);
    const within =
      isWhole && (kind === "eventually" || kind === "leadsTo") ? markWaiting(graph, waiting) : waiting.lasts;
    const obligations = this.#obligationsFor(fairness);
    const { component } = fairCycles(graph, { within, obligations, isRandom, ...(through && { through }) });
    const found: number[] = [];
    for (let state = 0; state < graph.size; state++)
      if (component[state] !== 0 && isGood[state] === 0) found.push(state);
    return found;
  }

  #obligationsFor(fairness: Fairness): Obligations {
    const key = canonical(fairness);
    if (!this.#obligations.has(key))
      this.#obligations.set(key, listCoarseObligations(this.#graph.events.all, fairness));
    return this.#obligations.get(key)!;
  }
}

/** Three weak obligations: something happens, a partition heals, and some process returns. */
function listCoarseObligations(events: readonly Event[], { healing, returns = "none" }: Fairness): Obligations {
  const [something, heals, comesBack] = [0, 1, 2];
  const ofEvent = events.map((event) => {
    if (isReturn(event)) return returns === "none" ? [] : [comesBack];
    if (event.type === "heal") return healing === "none" ? [] : [heals];
    return event.type === "fault" ? [] : [something];
  });
  const none = [false, false, false];
  return { ofEvent, isStrong: none, hasEpochs: none, lowers: [] };
}

/** By state: 1 if a run can be there while it waits for something good. */
function markWaiting(graph: AnyGraph, { begins, lasts, fromTheBeginning }: Waiting): Uint8Array {
  const waits = new Uint8Array(graph.size);
  const queue: number[] = [];
  const reach = (state: number): void => {
    if (lasts[state] === 0 || waits[state] === 1) return;
    waits[state] = 1;
    queue.push(state);
  };
  const end = fromTheBeginning ? graph.initial : graph.size;
  for (let state = 0; state < end; state++) if (begins[state] === 1) reach(state);
  // The queue grows while it is read.
  for (const state of queue) eachEdge(graph, state, (_edge, target) => reach(target));
  return waits;
}

function describe(graph: AnyGraph, question: LivenessQuestion<Vocabulary>, needsLuck: boolean): LivenessResult {
  const { kind, fairness }: LivenessClaim = question.claim;
  const isAboutReaching = kind === "recoverable";
  return {
    states: graph.size,
    edges: graph.targets.length,
    almostSurely: needsLuck && !isAboutReaching,
    staysAfter: null,
    fairness: isAboutReaching ? null : fairness,
    vacuous: vacuity(graph, question, truthOf(graph, question.good)),
  };
}
