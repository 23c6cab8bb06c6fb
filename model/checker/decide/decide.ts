/** The one way to a verdict. `plan.ts` has its steps. */

import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { finish } from "../explore/explore.ts";
import { dropOptions, readInput } from "../explore/input.ts";
import type { Verdict } from "../explore/result.ts";
import { markUncalled } from "../explore/tested.ts";
import { checkModel } from "../semantics/check-model.ts";
import { checkScenario } from "../semantics/check-scenario.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { checkLimits, type Progress } from "../state-space/limits.ts";
import { conclude, listVerdictsSoFar } from "./conclude.ts";
import { countRuns } from "./count-runs.ts";
import type { Decision } from "./decision.ts";
import { areAlike } from "./facts.ts";
import { Inquiry } from "./inquiry.ts";
import { addNotes, noteGrowth } from "./notes.ts";
import { type DecideOptions, decideKeys } from "./options.ts";
import { followPlan } from "./plan.ts";

export type { DecideOptions };

/**
 * Decides the claims of a model in a scenario, as the command `check` does. {@link judge} says whether that is a pass.
 *
 * @remarks
 * It begins breadth first, takes random runs, and tries other searches if there are many states. The same input gives the
 * same result.
 *
 * @throws InputError if the model, the scenario or an option is invalid
 * @throws ProtocolError if the protocol breaks its contract; a {@link StepError} with a run if it throws in a step
 *
 * @example
 * ```ts
 * import { calmScenario, decide } from "interregnum/model";
 * import { raftModel } from "interregnum/raft/model";
 *
 * const { verdicts } = decide(raftModel, calmScenario, { claims: ["at most one leads"] });
 * ```
 */
export function decide<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: DecideOptions = {},
): Decision {
  return finish(deciding(model, scenario, options));
}

/** Does the same as {@link decide}, and yields its progress. */
export function* deciding<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: DecideOptions = {},
): Generator<Progress, Decision> {
  return yield* decidingAloud(model, scenario, options);
}

/** Does the same as {@link deciding}. Before it yields, it tells the verdicts so far, which later steps may change. */
export function* decidingAloud<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: DecideOptions,
  tell?: (verdicts: readonly Verdict[]) => void,
): Generator<Progress, Decision> {
  const complete = checkModel<Vocabulary>(model, "decide");
  const unknown = readInput(complete, scenario, options, "decide", decideKeys);
  checkScenario(complete, scenario);
  checkLimits(options);
  const inquiry = new Inquiry(complete, dropOptions(scenario), options);
  for (const progress of followPlan(inquiry)) {
    tell?.(listVerdictsSoFar(inquiry));
    yield addGrowth(inquiry, progress);
  }
  let decision = inquiry.refusals.explain(yield* noteGrowth(inquiry, conclude(inquiry)));
  // A counterexample counts for every claim that it violates.
  for (const search of [decision, ...(decision.trial?.refutations ?? [])])
    decision = countRuns(complete, decision, [search], search);
  decision = yield* addNotes(inquiry, decision);
  const unused = [...new Set([...unknown, ...(decision.unused ?? [])])];
  return { ...decision, verdicts: markUncalled(decision.verdicts), ...(unused.length > 0 && { unused }) };
}

/** Adds what long walks have seen to grow in the given scenario. */
function addGrowth({ facts, given }: Inquiry, progress: Progress): Progress {
  const known = facts.growths.find(
    ({ scenario, isBrief, growth }) => growth && !isBrief && areAlike(scenario, given.scenario),
  );
  return known === undefined ? progress : { ...progress, endless: known.growth! };
}
