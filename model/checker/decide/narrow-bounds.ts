/**
 * Looks for counterexamples within narrower bounds than those of the scenario, where the same work reaches deeper.
 * Finding nothing proves nothing, so only violations are kept.
 */

import { type Claim, isClaimed } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { allowForAll } from "../reduction/epochs/allowed.ts";
import { asymmetryOf } from "../reduction/symmetry/asymmetry.ts";
import { circumstances, type Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { Attempt, type Clocks, isRefusal, withOnly } from "./attempt.ts";

/** The most states of all these searches together. */
const mostStates = 200_000;

/** A new state of a single process takes as long as many global states. */
const statesPerCell = 4;

/**
 * Allows one message in flight for each process, and more while the searches end. Yields progress.
 *
 * @param model - its claims are about states and steps
 * @returns the searches that have found violations, with only these verdicts
 */
export function* refuteWithFewMessages(
  model: Model,
  scenario: Scenario,
  options: ExploreOptions,
): Generator<Progress, readonly Exploration[]> {
  const { nodes, bounds } = scenario;
  const end = bounds["inflight"] ?? nodes * nodes + 1;
  const found: Exploration[] = [];
  let claims = model.claims.map(({ name }) => name);
  let maxStates = Math.min(mostStates, options.maxStates ?? mostStates);
  for (let inflight = nodes; inflight < end && maxStates > 0 && claims.length > 0; inflight++) {
    const narrow = { ...scenario, bounds: { ...bounds, inflight } };
    const limits = { maxStates, maxCells: Math.ceil(maxStates / statesPerCell), findsGrowth: false };
    const search = yield* exploreReduced(model, narrow, { ...options, ...limits, claims });
    const violations = keepViolations(search, scenario, { inflight });
    if (violations.verdicts.length > 0) found.push(violations);
    claims = claims.filter((name) => !violations.verdicts.some(({ claim }) => claim === name));
    if (search.stopped !== null || search.cut === 0) break;
    maxStates -= search.states;
  }
  return found;
}

/**
 * Lowers each bound of the scenario to 1, for the claims that are not made under its faults. Yields progress.
 *
 * @remarks
 * Such a claim is often violated in the first election. With many processes, diagrams see all of that in a small part
 * of the time that a second election takes.
 *
 * @param model - its claims are about states and steps
 * @param options - those of a search on diagrams
 */
export function* refuteInLowestBounds(
  model: Model,
  scenario: Scenario,
  options: ExploreOptions,
  effort: Clocks & { readonly patience: number },
): Generator<Progress, readonly Exploration[]> {
  const lowered = Object.keys(scenario.bounds).filter((name) => scenario.bounds[name]! > 1);
  const claims = model.claims.filter((one) => one.kind !== "sometimes" && !isClaimed(one, circumstances(scenario)));
  // Without ticks, all states are in one round.
  if (lowered.length === 0 || claims.length === 0 || scenario.timing !== "timely") return [];
  const bounds = Object.fromEntries(lowered.map((name) => [name, 1]));
  const narrow = { ...scenario, bounds: { ...scenario.bounds, ...bounds } };
  const attempt = new Attempt(withOnly(model, claims), narrow, { ...options, findsGrowth: false }, effort);
  try {
    yield* attempt.running(() => attempt.milliseconds > effort.patience);
    return [keepViolations(yield* attempt.ending(), scenario, bounds)];
  } catch (error) {
    if (isRefusal(error)) return [];
    throw error;
  }
}

/** A search within narrower bounds as an unfinished search of the scenario, with only its violations. */
function keepViolations(search: Exploration, scenario: Scenario, bounds: Scenario["bounds"]): Exploration {
  const verdicts = search.verdicts
    .filter(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated")
    .map((verdict): Verdict => ({ ...verdict, decidedBy: "bounded", bounds }));
  const stopped = search.stopped === "violated" ? "violated" : "states";
  return { ...search, scenario, verdicts, stopped, exhaustive: false };
}

/** Explores with the reductions that the model declares, or without them if they are refused. */
function* exploreReduced(model: Model, scenario: Scenario, options: ExploreOptions): Generator<Progress, Exploration> {
  const symmetry = model.claims.every(isAboutStates) && asymmetryOf(model, scenario) === null;
  const relative = allowForAll(model, scenario, model.claims);
  if (symmetry || relative !== null) {
    try {
      const found = yield* exploring(model, scenario, { ...options, symmetry, ...relative });
      if (found.verdicts.every(({ undeclared }) => undeclared === undefined)) return found;
    } catch (error) {
      // An error in the protocol itself is thrown again below.
      if (!isRefusal(error)) throw error;
    }
  }
  return yield* exploring(model, scenario, options);
}

function isAboutStates({ kind }: Claim): boolean {
  return kind === "always" || kind === "never";
}
