/**
 * Counterexamples in which epochs drift apart, such as a candidate whose term rises alone. No state occurs twice in
 * such a run, not even with relative epochs.
 *
 * @remarks
 * A state with merged gaps stands for many real ones. If a step cannot close a wide gap, each of these can take it, and
 * all results have the same representative. So a graph with only such steps has only real runs, and each of its loops
 * can repeat without end. The other steps count as beyond a bound: fairness may demand them, but no run takes them.
 */
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { LivenessQuestion } from "../state-space/claims.ts";
import { actionOf } from "../state-space/snapshots.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { concretised, type Path } from "../trace/path.ts";
import { ClaimRefusal, shown } from "../util/errors.ts";
import { refutationOf } from "./check-lasso.ts";
import { decide, type LivenessFinding } from "./decide.ts";
import type { Graph } from "./state-graph.ts";

/** A loop is replayed this often, unless that takes more than {@link mostSteps}. */
const mostPasses = 128;
const mostSteps = 2_000;

/**
 * The violation of a claim in a graph with merged gaps; `null` if none is found.
 *
 * @param graph - has no step that may close a wide gap
 * @throws InputError if the replay with real epochs shows that the protocol or the claim tells wide gaps apart
 */
export function refuteWithMergedGaps<V extends Vocabulary>(
  graph: Graph<V>,
  question: LivenessQuestion<V>,
  fairness: Fairness,
): LivenessFinding | null {
  const { space } = graph;
  const gaps = space.saturation!;
  const found = decide(graph, question, { fairness, isShown: true, isTimed: false });
  if (found.counterexample === undefined) return null;
  const { path, repeatsFrom } = found.counterexample;
  if (repeatsFrom !== undefined) {
    replayLoop(space, question, path, repeatsFrom);
    // The graph excuses all messages once epochs rise. But here, one with an old epoch could stay in flight.
    const actions = path.transitions.map((transition, i) => actionOf(space, path.states[i]!, transition));
    const run = { states: path.states, actions, repeatsFrom, epochsRise: false, gaps };
    if (refutationOf(space, question, fairness, run) !== null) return null;
  }
  return { ...found, counterexample: { ...found.counterexample, epochsRise: 0, saturation: gaps.widest } };
}

/** Takes a loop again and again with the real epochs. This tests the widths that the tests of single calls leave out. */
function replayLoop<V extends Vocabulary>(
  space: StateSpace<V>,
  { claim, good, calls = good }: LivenessQuestion<V>,
  path: Path,
  repeatsFrom: number,
): void {
  if (path.states[repeatsFrom]!.join() === path.states.at(-1)!.join()) return;
  const stored = path.states.map((state) => state.slice());
  for (const state of stored) space.saturation!.merge(state);
  const passes = Math.min(mostPasses, Math.ceil(mostSteps / (path.transitions.length - repeatsFrom)));
  const repeat = <T>(all: readonly T[], from: number): readonly T[] =>
    all.concat(...Array.from({ length: passes }, () => all.slice(from)));
  const states = repeat(stored, repeatsFrom + 1);
  const real = concretised(space, { states, transitions: repeat(path.transitions, repeatsFrom) });
  const ask = (predicate: number, vector: Int32Array): boolean =>
    space.evaluator.predicates.askUntested(predicate, { vector, environment: vector[space.size]! });
  for (const predicate of new Set([good, calls])) {
    const other = real.states.find((state, i) => ask(predicate, state) !== ask(predicate, states[i]!));
    if (other === undefined) continue;
    throw new ClaimRefusal(
      "saturation-claim",
      claim.name,
      `the claim ${shown(claim.name)} distinguishes wide gaps: its answer changes once epochs differ by ${space.epochs!.spread(other)}\n  Give a higher saturation, or explore without.`,
    );
  }
}
