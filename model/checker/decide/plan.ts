/** The order of all searches, for callers that name none. `docs/architecture.md` says when each stage applies. */

import type { Model } from "../../../spec/model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import type { ChoiceOptions, DecideOptions } from "./choice-options.ts";
import type { Decision } from "./decision.ts";
import { type Conclusion, Inquiry, type Stage } from "./inquiry.ts";
import { boundedMessages, failoverBounds, recordedBounds, risingBounds } from "./stages/bounds.ts";
import { firstLevels, manyStates, namedSearch, restOfBreadth } from "./stages/breadth.ts";
import { combination } from "./stages/combine.ts";
import { beyondBounds, givenBounds, notes } from "./stages/guards.ts";
import { harderScenarios } from "./stages/harder.ts";
import { largeGraphs, runsOnDiagrams, smallGraphs } from "./stages/infinite-runs.ts";
import { fewMessages, firstWalks, knownRuns, lowestBounds, moreWalks } from "./stages/runs.ts";
import { allEpochs, glance, levels, rounds, symmetry } from "./stages/shortcuts.ts";

/** A stage, and what it may conclude. One that `revises` works on the verdicts of all searches. */
type Step = readonly [name: string, stage: Stage, concludes: Conclusion | "revises"];

/** These compete with the first search. One that gives way to it has another turn if that search does not end. */
const shortcuts: readonly Step[] = [
  ["small graphs", smallGraphs, "anything"],
  ["infinite runs on diagrams", runsOnDiagrams, "anything"],
  ["diagrams by levels", levels, "anything"],
  ["first walks", firstWalks, "runs"],
  ["known runs", knownRuns, "runs"],
  ["all epochs", allEpochs, "anything"],
  ["large graphs", largeGraphs, "anything"],
  ["more walks", moreWalks, "runs"],
  ["lowest bounds", lowestBounds, "runs"],
  ["diagrams in rounds", rounds, "anything"],
  ["symmetry", symmetry, "anything"],
];

/** All stages in their order. */
export const plan: readonly Step[] = [
  ["named search", namedSearch, "anything"],
  ["first levels", firstLevels, "anything"],
  ["glance at diagrams", glance, "anything"],
  ["many states", manyStates, "anything"],
  ...shortcuts,
  ["rest of the first search", restOfBreadth, "anything"],
  ...shortcuts,
  ["rising bounds", risingBounds, "bounds"],
  ["bounds for a failover", failoverBounds, "bounds"],
  ["bounded messages", boundedMessages, "bounds"],
  ["recorded bounds", recordedBounds, "bounds"],
  ["few messages", fewMessages, "runs"],
  ["combination", combination, "revises"],
  ["beyond the bounds", beyondBounds, "revises"],
  ["harder scenarios", harderScenarios, "revises"],
  ["given bounds", givenBounds, "revises"],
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
