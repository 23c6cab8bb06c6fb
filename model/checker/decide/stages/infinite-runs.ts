/** The stages for claims about infinite runs. */
import type { Claim } from "../../../../spec/claim.ts";
import type { Exploration } from "../../explore/result.ts";
import { mostGraphStates } from "../../liveness/state-graph.ts";
import { suitsShortcut } from "../../reduction/epochs/allowed.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { isDrifting } from "../../trace/trace.ts";
import { isBrief, mostRepresentatives } from "../choice-options.ts";
import { isPartOf } from "../facts.ts";
import { mostStatesForAProbe } from "../failover.ts";
import { decideInSets, hasRunsForSets, isForSets } from "../in-sets.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { Refusals } from "../refusals.ts";
import { hasTurn } from "./runs.ts";
import { raceInAllEpochs } from "./shortcuts.ts";

/** The limit of a graph with merged gaps, unless the caller gives one. */
const mostStatesWithMergedGaps = 1_000_000;

/** The width that is tried if the model declares none. The advice on declarations names it, too. */
const usualSaturation = 2;

/** A small graph for all epochs ends at once, also where epochs rise without a tick and no round would end. */
export const smallGraphs: Stage = {
  applies: (inquiry) => hasInfinite(inquiry) && (!inquiry.isFirstAlive || inquiry.isFirstTooLarge),
  run: (inquiry) => buildGraphs(inquiry, limitSmall(inquiry)),
};

/** The same with the whole limit. */
export const largeGraphs: Stage = {
  applies: (inquiry) => hasInfinite(inquiry) && hasTurn(inquiry) && limitLarge(inquiry) > limitSmall(inquiry),
  run: (inquiry) => buildGraphs(inquiry, limitLarge(inquiry)),
};

/** A graph has shorter traces, and says how soon a leader stays. So diagrams leave to it what it can hold. */
export const runsOnDiagrams: Stage = {
  applies(inquiry) {
    const { model, scenario, claims, isFirstOver } = inquiry;
    const endsSoon = inquiry.isFirstAlive && inquiry.hasLowLimit;
    const isInVain = model.epochs?.saturation === undefined ? drifts(inquiry) : inquiry.drifts && inquiry.hasWholeGraph;
    return hasInfinite(inquiry) && (isFirstOver || hasRunsForSets(claims, scenario)) && !endsSoon && !isInVain;
  },
  *run(inquiry) {
    const { model, scenario, options, choice, patience, refusals } = inquiry;
    const effort = { ...choice, patience, hasRival: inquiry.isFirstAlive, seemsFinite: inquiry.first.growing === null };
    const found = yield* decideInSets(
      model,
      inquiry.open.filter(isForSets),
      scenario,
      inquiry.shared,
      effort,
      refusals,
    );
    if (found === null) return;
    const isMerged = found.saturation !== undefined;
    const isPlain = found.verdicts.every(({ verdict }) => verdict === "holds") && options.staysAfter !== true;
    const hasNoGraph = found.states > mostGraphStates || inquiry.first.result !== null || inquiry.isFirstOutdone;
    if (!(isMerged || isPlain || hasNoGraph)) return;
    // Merged gaps leave a claim open that another search may refute.
    const verdicts = found.verdicts.filter(({ verdict }) => verdict !== "undecided" || !isMerged);
    inquiry.keep({ ...found, verdicts });
    // Then there is likely a loop, which is worth a larger graph than a low limit allows.
    const larger = (choice.statesUntilFailover ?? 0) / 10;
    if (inquiry.hasLowLimit && verdicts.length < found.verdicts.length && larger > limitLarge(inquiry))
      yield* mergeGaps(inquiry, larger);
  },
  comesAgain: ({ isFirstAlive }) => isFirstAlive,
};

function hasInfinite({ isCounting, infinite }: Inquiry): boolean {
  return !isCounting && infinite.length > 0;
}

function limitSmall({ options: { maxStates = mostStatesForAProbe }, choice }: Inquiry): number {
  return isBrief(choice) ? maxStates : Math.min(maxStates, mostStatesForAProbe);
}

function limitLarge({ options }: Inquiry): number {
  return options.maxStates ?? mostRepresentatives;
}

/** Whether epochs drift apart in this scenario or in a milder one. */
function drifts({ choice, scenario }: Inquiry): boolean {
  return choice.facts.drifts.some((milder) => isPartOf(milder, scenario));
}

/** Graphs for all epochs: first with their differences, then with merged gaps. */
function* buildGraphs(inquiry: Inquiry, maxStates: number): Generator<Progress, void> {
  if (!inquiry.drifts) yield* raceInAllEpochs(inquiry, "relative epochs", inquiry.infinite, { maxStates });
  yield* mergeGaps(inquiry, Math.min(maxStates, inquiry.options.maxStates ?? mostStatesWithMergedGaps));
}

/**
 * Looks for infinite runs in which epochs drift apart. Without the declaration `saturation`, a loop might end at some
 * width of a gap that no test has tried. Then nothing is decided, and the run is only kept to be shown.
 */
function* mergeGaps(inquiry: Inquiry, maxStates: number): Generator<Progress, void> {
  const { model, scenario, refusals } = inquiry;
  if (inquiry.isOver || inquiry.patience <= 0 || inquiry.hasWholeGraph) return;
  const declared = model.epochs?.saturation;
  const way = { relativeEpochs: true, needsMark: true, saturation: declared ?? usualSaturation };
  // Each state of a single process costs many tests, and a log of epochs makes ever new ones.
  const { maxCells = 6_000 + maxStates / 25 } = inquiry.options;
  function* search(claims: readonly Claim[]): Generator<Progress, Exploration | null> {
    const attempt = inquiry.begin(claims, { ...way, maxStates, maxCells });
    const isInVain = attempt.isTooLargeFor() || isFirstElectionTooLarge(inquiry, maxStates);
    return declared === undefined && isInVain ? null : yield* attempt.spending();
  }
  const claims = inquiry.infinite.filter((claim) => suitsShortcut("merged gaps", model, scenario, claim));
  // What nobody has declared cannot fail its test.
  const found = yield* (declared === undefined ? new Refusals() : refusals).searching(claims, search);
  if (found === null) return;
  noteDrift(inquiry, found);
  const verdicts = found.verdicts.filter(({ verdict, liveness }) => verdict !== "undecided" && liveness !== undefined);
  if (declared !== undefined && verdicts.length > 0) inquiry.keep({ ...found, verdicts });
  for (const { claim, trace } of declared === undefined ? verdicts : []) {
    refusals.noteMissing(claim, "epochs.saturation");
    if (trace?.repeatsFrom !== undefined) refusals.longRuns.set(claim, trace);
  }
}

/** Whether even the lowest bounds have left this many states. A graph of that size has no wide gaps. */
function isFirstElectionTooLarge({ choice, scenario }: Inquiry, most: number): boolean {
  const isLowest = ({ bounds }: Scenario): boolean => Object.values(bounds).includes(1);
  return choice.facts.sizes.some(
    (size) => size.states >= most && isLowest(size.scenario) && isPartOf(size.scenario, scenario),
  );
}

function noteDrift(inquiry: Inquiry, merged: Exploration): void {
  inquiry.hasWholeGraph = merged.stopped === null;
  const hasLoop = merged.verdicts.some(({ trace }) => trace !== undefined && isDrifting(trace));
  // With little effort, it is sign enough that most states differ only in wide gaps.
  const isFarLarger = ({ relativeEpochs, stopped, states }: Exploration): boolean =>
    relativeEpochs && stopped !== null && states > 2 * merged.states;
  inquiry.drifts ||= hasLoop || (inquiry.hasLowLimit && inquiry.hasWholeGraph && inquiry.found.some(isFarLarger));
  if (inquiry.drifts) inquiry.choice.facts.drifts.push(inquiry.scenario);
}
