/** Decides what bounds allow to say about infinite runs: a violation, or that a way back exists from every state. */
import type { Model } from "../../../spec/model.ts";
import { mostStatesInSets } from "../explore/diagrams.ts";
import type { Exploration } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { unlessRefused } from "./attempt.ts";
import { type DecideOptions, statesPerMillisecond } from "./choice-options.ts";
import { isPartOf, type Size } from "./facts.ts";
import { raiseBounds } from "./failover.ts";
import { hasLongQueues, suitsRounds } from "./in-sets.ts";
import { Inquiry } from "./inquiry.ts";
import { choosing } from "./plan.ts";
import { isReplacedWithin } from "./replacement.ts";
import { chooseBounds, widen } from "./stages/bounds.ts";

type Bounds = Scenario["bounds"];

/** A state of a graph takes about as long as this many of a search for claims about states. */
const costInAGraph = 5;

/**
 * Searches within bounds in which a leader can be replaced. Yields progress.
 *
 * @param options - `choice.statesUntilFailover` is the work of each search
 * @param known - the bounds that were chosen for safety; without them, low ones are chosen
 * @returns a search that has decided some claim, with all bounds in its scenario; `null` if none has
 */
export function* decideRunsWithinBounds(
  model: Model,
  scenario: Scenario,
  options: DecideOptions,
  known?: Bounds,
): Generator<Progress, Exploration | null> {
  const inquiry = new Inquiry(model, scenario, options, choosing);
  if (options.recorded !== undefined) {
    inquiry.nextBounds = options.recorded.bounds;
    const again = yield* search(inquiry);
    return again === "too large" ? null : again;
  }
  if (known === undefined) {
    yield* inquiry.first.lookForGrowth();
    yield* chooseBounds(inquiry, true);
    // A protocol with two leaders may replace one within its first epoch. Recovery needs room for a second.
    inquiry.nextBounds = raiseBounds({ ...scenario, bounds: inquiry.nextBounds }).bounds;
    yield* widen(inquiry);
  } else inquiry.nextBounds = known;
  // If even safety has needed a bound on messages, a graph has room only for the narrowest.
  const found = known?.["inflight"] === undefined ? yield* search(inquiry) : "too large";
  if (found !== "too large") return found;
  if (!suitsRounds(scenario)) return null;
  inquiry.nextBounds = { ...inquiry.nextBounds, inflight: scenario.nodes };
  const narrower = (yield* widen(inquiry, ["inflight"])) ? yield* search(inquiry) : null;
  return narrower === "too large" ? null : narrower;
}

/** One search within the next bounds. A violation counts even if these are too narrow to replace a leader. */
function* search(inquiry: Inquiry): Generator<Progress, Exploration | "too large" | null> {
  const { claims, nextBounds, options, choice } = inquiry;
  const scenario = inquiry.narrow(nextBounds);
  const states = choice.statesUntilFailover!;
  const isFar = states > options.maxStates!;
  const isInSets = isFar && scenario.timing === "timely" && suitsRounds(scenario);
  const way = isInSets
    ? ({ strategy: "diagrams", rounds: true, maxStates: mostStatesInSets } as const)
    : { maxStates: isFar ? Math.ceil(states / costInAGraph) : states };
  const attempt = inquiry.begin(claims, { ...way, findsGrowth: false }, nextBounds);
  const share = isInSets && hasLongQueues(scenario) ? 1 / 4 : 1;
  const work = isFar ? (share * states) / statesPerMillisecond : Number.POSITIVE_INFINITY;
  // The searches for safety have had about the same states, though with other history variables.
  const exceeds = (size: Size): boolean =>
    isInSets
      ? size.way === "diagrams rounds" && !size.hasEnded && size.work >= work
      : size.way === "breadth" && size.states > 2 * way.maxStates;
  if (choice.facts.sizes.some((size) => exceeds(size) && isPartOf(size.scenario, scenario))) return "too large";
  // Once all states are there, the claims get twice as much work again.
  const hasAllStates = (): boolean => attempt.progress.depth > 0 && attempt.progress.frontier === 0;
  const found = yield* unlessRefused(attempt.spending(3 * work, () => attempt.milliseconds > work && !hasAllStates()));
  if (found === null || inquiry.isInterrupted) return null;
  const result = { ...found, stopped: found.stopped === "interrupted" ? "states" : found.stopped } as const;
  const verdicts = found.verdicts.map(({ verdict }) => verdict);
  if (found.exhaustive || verdicts.includes("violated")) return result;
  if (!verdicts.some((verdict) => verdict.startsWith("holds"))) return found.stopped === null ? null : "too large";
  return (yield* isReplacedWithin(inquiry, scenario)) ? result : null;
}
