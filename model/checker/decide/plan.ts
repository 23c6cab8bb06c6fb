/**
 * The order of all searches, for callers that name none.
 *
 * Only the recorded matrix has a fixed plan of its own, since its counts are pinned.
 *
 * Work is counted from transitions, new cells and operations on diagrams, in about the milliseconds that they take. So
 * the plan is the same on a busy machine. A search also has a limit on states, which protects the memory.
 */

import type { Model } from "../../../spec/model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import type { ChoiceOptions, DecideOptions } from "./choice-options.ts";
import type { Decision } from "./decision.ts";
import { type Conclusion, Inquiry, type Stage } from "./inquiry.ts";
import { declaredEpochs, earlyGraphInAllEpochs, firstGraphOfTracker, graphInAllEpochs } from "./stages/all-epochs.ts";
import { boundedMessages, failoverBounds, recordedBounds, risingBounds } from "./stages/bounds.ts";
import { firstLevels, firstLevelsBeforeGraph, manyStates, namedSearch, restOfBreadth } from "./stages/breadth.ts";
import { combination } from "./stages/combine.ts";
import { beyondBounds, givenBounds, notes } from "./stages/guards.ts";
import { harderScenarios } from "./stages/harder.ts";
import { largeGraphs, runsOnDiagrams, smallGraphs } from "./stages/infinite-runs.ts";
import { fewMessages, firstWalks, knownRuns, lowestBounds, moreWalks } from "./stages/runs.ts";
import { allEpochs, glance, levels, rounds, symmetry } from "./stages/shortcuts.ts";

/** A stage, and what `Inquiry.keep` lets it conclude. One that `revises` works on the verdicts of all searches. */
type Step = readonly [name: string, stage: Stage, concludes: Conclusion | "revises"];

/** If the model has a tracker or declares its epochs with a saturation, and seems to have no end. It only says yes. */
const allEpochsInOneGraph = ["one graph for all epochs", earlyGraphInAllEpochs, "anything"] as const;

/** These compete with the first search. One that gives way to it has another turn if that search does not end. */
const shortcuts: readonly Step[] = [
  allEpochsInOneGraph,
  // If there is a liveness claim, and the first search will not end.
  ["small graphs", smallGraphs, "anything"],
  // If a liveness claim is open, and diagrams may end.
  ["infinite runs on diagrams", runsOnDiagrams, "anything"],
  // Under asynchronous timing, or if the states of many processes are to be counted.
  ["diagrams by levels", levels, "anything"],
  // These two apply if a claim about states or steps is open.
  ["first walks", firstWalks, "runs"],
  ["known runs", knownRuns, "runs"],
  // As above, and now also for the claims with a user's own history variable.
  ["one graph for all epochs", graphInAllEpochs, "anything"],
  // If a claim about states or steps is open, and the model declares its epochs.
  ["all epochs", allEpochs, "anything"],
  // If the limit allows more states than the small graphs had.
  ["large graphs", largeGraphs, "anything"],
  // If the first search is over.
  ["more walks", moreWalks, "runs"],
  // If there are many processes, and a claim is not promised.
  ["lowest bounds", lowestBounds, "runs"],
  // These two apply if nothing grows, and there are many processes or the first search is over.
  ["diagrams in rounds", rounds, "anything"],
  ["symmetry", symmetry, "anything"],
];

/** All stages in their order. As soon as no claim is open, the next stage is the combination. */
const plan: readonly Step[] = [
  // If an option names a search. The next stage is then the combination.
  ["named search", namedSearch, "anything"],
  // If the model has a tracker, and at most three processes.
  ["first levels", firstLevelsBeforeGraph, "anything"],
  ["one graph for all epochs", firstGraphOfTracker, "anything"],
  // Always. Small models go from here to the combination.
  ["first levels", firstLevels, "anything"],
  // If the model declares its epochs, and comes from a file.
  ["declared epochs", declaredEpochs, "revises"],
  allEpochsInOneGraph,
  // If the levels widen fast under asynchronous timing, or many processes have no epochs.
  ["glance at diagrams", glance, "anything"],
  // Always: the first search goes on, and the stage looks for what grows without end.
  ["many states", manyStates, "anything"],
  ...shortcuts,
  // If the first search has not ended.
  ["rest of the first search", restOfBreadth, "anything"],
  ...shortcuts,
  // If something grows, or a command wants a verdict within bounds.
  ["rising bounds", risingBounds, "bounds"],
  // If such a verdict is wanted, and the rising bounds were too narrow.
  ["bounds for a failover", failoverBounds, "bounds"],
  // If that search was too large, or had no room for the faults. It first tries the lowest epochs with all messages.
  ["bounded messages", boundedMessages, "bounds"],
  // If an expected table has bounds. If it has them for all open claims, the three stages above are skipped.
  ["recorded bounds", recordedBounds, "bounds"],
  // If a claim would stay undecided.
  ["few messages", fewMessages, "runs"],
  // Always: merges the verdicts.
  ["combination", combination, "revises"],
  // If a claim is open, or its verdict rests on default bounds.
  ["one graph for all epochs", graphInAllEpochs, "revises"],
  // If a verdict still rests on default bounds, or on those of a matrix.
  ["beyond the bounds", beyondBounds, "revises"],
  // If the user has not set the ticks of a fault, or the number of requests.
  ["harder scenarios", harderScenarios, "revises"],
  // If a verdict rests on the bounds of the scenario.
  ["given bounds", givenBounds, "revises"],
  // Always.
  ["replays and notes", notes, "revises"],
];

/** Runs each stage that applies, and stops before `end`. Yields progress. */
export function* followPlan(inquiry: Inquiry, end?: Stage): Generator<Progress, Decision> {
  const done = new Set<Stage>();
  for (const [, stage, concludes] of plan) {
    if (stage === end) break;
    if (concludes !== "revises") {
      // The first search always begins. Until it reads the signal, Ctrl-C ends a step that never returns.
      if (inquiry.decision !== null || (done.size > 0 && inquiry.isOver)) continue;
      inquiry.mayConclude = concludes;
    }
    if (done.has(stage) || !stage.applies(inquiry)) continue;
    for (const progress of stage.run(inquiry)) yield describeProgress(inquiry, progress);
    if (stage.comesAgain?.(inquiry) !== true) done.add(stage);
  }
  return inquiry.decision!;
}

/** Does the same as `exploring`, and tries other searches if there are many states. Yields progress. */
export function choosing(
  model: Model,
  scenario: Scenario,
  options: DecideOptions,
  choice: ChoiceOptions,
): Generator<Progress, Decision> {
  return followPlan(new Inquiry(model, scenario, { ...options, choice }, choosing), harderScenarios);
}

/** Progress has the violations and the growth of the first search. What another one finds is not yet a result. */
function describeProgress({ first, decision }: Inquiry, progress: Progress): Progress {
  const { violations: _, endless: __, growth, ...counts } = progress;
  if (decision !== null) return counts;
  const { violations } = first.progress;
  const endless = first.growing?.growth;
  return { ...counts, ...(growth && { growth }), ...(violations && { violations }), ...(endless && { endless }) };
}
