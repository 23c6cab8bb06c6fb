/** `explore`: checks its input, and runs the chosen strategy. */
import { isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { completeFairness } from "../semantics/check-fairness.ts";
import { checkModel, configurationsOf } from "../semantics/check-model.ts";
import { checkScenario } from "../semantics/check-scenario.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { addToTally } from "../semantics/tally.ts";
import { selectedClaims, withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { checkLimits } from "../state-space/limits.ts";
import { StateSpace } from "../state-space/state-space.ts";
import { breadthFirst, reduced } from "./breadth-first.ts";
import { checkCompatible } from "./compatibility.ts";
import { depthFirst } from "./depth-first.ts";
import { diagrams } from "./diagrams.ts";
import { findException, isException } from "./exception.ts";
import { testForgetting } from "./forgotten.ts";
import { findHang, isHang } from "./hang.ts";
import { readInput } from "./input.ts";
import { checkOptions, type ExploreOptions, type Job } from "./options.ts";
import { randomWalks } from "./random-walks.ts";
import type { Exploration } from "./result.ts";
import { saturated } from "./saturation.ts";

const strategies = { breadth: breadthFirst, depth: depthFirst, walk: randomWalks, diagrams } as const;

/**
 * Explores every reachable state of a model in a scenario, and decides its claims.
 *
 * @remarks
 * The search is breadth first, so that every counterexample is a shortest one,
 * unless another strategy is chosen: see {@link StrategyName}.
 * It ends early if every claim is decided and one of them is violated, unless
 * `toTheEnd` is set. The same input gives the same numbers.
 *
 * @throws InputError if the model, the scenario or an option is invalid
 * @throws ProtocolError if the protocol breaks its contract; a {@link StepError} with a run if it throws in a step
 *
 * @example
 * ```ts
 * import { calmScenario, explore } from "interregnum/model";
 * import { raftModel } from "interregnum/raft/model";
 *
 * const { states, verdicts } = explore(raftModel, { ...calmScenario, bounds: { term: 1 } });
 * ```
 */
export function explore<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions = {},
): Exploration {
  return finish(exploring(model, scenario, options));
}

/** Runs a search to its end. */
export function finish<R>(search: Generator<unknown, R>): R {
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value;
  }
}

/** Does the same as {@link explore}, and yields its progress every few thousand states. */
export function* exploring<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions = {},
): Generator<Progress, Exploration> {
  const complete = checkModel<V>(model, "explore");
  const ofInput = readInput(complete, scenario, options, "explore");
  try {
    const result = yield* search(complete, scenario, options);
    addToTally(complete, result.states);
    return ofInput.length === 0 ? result : { ...result, unused: [...ofInput, ...(result.unused ?? [])] };
  } catch (error) {
    if (isHang(error)) throw (yield* findHang(error, complete as unknown as Model, scenario, options, search)) ?? error;
    if (!isException(error)) throw error;
    throw (yield* findException(complete as unknown as Model, scenario, options, search)) ?? error;
  }
}

function* search<V extends Vocabulary>(
  complete: Model<V>,
  scenario: Scenario,
  given: ExploreOptions,
): Generator<Progress, Exploration> {
  checkScenario(complete, scenario);
  checkLimits(given);
  checkOptions(given);
  const parameters = given.parameters ?? complete.parameters ?? null;
  const claims = selectedClaims(complete, given.claims);
  const mayGoInRounds = given.relativeEpochs === true || !("inflight" in scenario.bounds);
  const prefersRounds = given.strategy === "diagrams" && claims.some(isLiveness) && mayGoInRounds;
  const options = prefersRounds ? { rounds: true, ...given } : given;
  completeFairness(options.fairness ?? {}, "fairness");
  checkCompatible(options, scenario, claims);
  const watched = withPredicates(claims);
  const configurations = configurationsOf(complete, scenario.nodes, parameters);
  const newJob = (): Job<V> => {
    const space = new StateSpace(complete, configurations, scenario, watched);
    return {
      model: complete,
      space,
      claims,
      parameters,
      configurations,
      options: { ...options, ...(options.traces === false && { lassos: false }) },
    };
  };
  if (options.saturation !== undefined && options.rounds !== true)
    return yield* saturated(newJob(), options.saturation);
  if (options.reduction === true) return yield* reduced(newJob);
  const job = newJob();
  const result = yield* strategies[options.strategy ?? "breadth"](job);
  if (result.relativeEpochs) testForgetting(job, result, explore);
  return result;
}
