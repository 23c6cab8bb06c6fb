/** The one way to a verdict: it chooses searches, tests what they left out, and merges what they found. */

import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { finish } from "../explore/explore.ts";
import { dropOptions, readInput } from "../explore/input.ts";
import type { Verdict } from "../explore/result.ts";
import { markUncalled } from "../explore/tested.ts";
import { checkModel } from "../semantics/check-model.ts";
import { readKeys } from "../semantics/known-keys.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import type { ChoiceOptions, DecideOptions } from "./choice-options.ts";
import type { Decision } from "./decision.ts";
import { EpochGraphs } from "./epoch-graphs.ts";
import { Inquiry } from "./inquiry.ts";
import { choosing, followPlan } from "./plan.ts";

export type { DecideOptions };

/**
 * Decides the claims of a model in a scenario, as the command `check` does. {@link judge} says whether that is a pass.
 *
 * @remarks
 * It begins breadth first, and tries other searches if there are many states. The
 * same input gives the same result.
 *
 * @throws InputError if the model, the scenario or an option is invalid
 * @throws ProtocolError if the protocol breaks its contract; a {@link StepError} with a run if it throws in a step
 *
 * @example
 * ```ts
 * import { calmScenario, decide } from "interregnum/model";
 * import { raftModel } from "interregnum/raft/model";
 *
 * const { verdicts } = decide(raftModel, calmScenario, { claims: ["at most one leads"], choice: { from: 20_000 } });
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

/** Does the same as {@link deciding}. Before it yields, it tells the verdicts so far, which later searches may change. */
export function* decidingAloud<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: DecideOptions,
  tell?: (verdicts: readonly Verdict[]) => void,
): Generator<Progress, Decision> {
  const complete = checkModel<Vocabulary>(model, "decide");
  const ofInput = readInput(complete, scenario, options, "decide", decideKeys);
  const { choice = {}, graphs = new EpochGraphs() } = options;
  const unknown = [...ofInput, ...readKeys(choice, choiceKeys, "the option choice")];
  const inquiry = new Inquiry(complete, dropOptions(scenario), { ...options, graphs }, choosing);
  for (const progress of followPlan(inquiry)) {
    tell?.(inquiry.verdictsSoFar);
    yield progress;
  }
  const decision = inquiry.decision!;
  const unused = [...new Set([...unknown, ...(decision.unused ?? [])])];
  return { ...decision, verdicts: markUncalled(decision.verdicts), ...(unused.length > 0 && { unused }) };
}

const decideKeys: readonly (keyof DecideOptions)[] = [
  "testsBounds",
  "triesRequests",
  "triesLongPause",
  "findsDeadEnd",
  "recorded",
  "fault",
  "isRecovery",
  "worst",
  "graphs",
  "choice",
];
const choiceKeys: readonly (keyof ChoiceOptions)[] = [
  "now",
  "lastResort",
  "from",
  "grace",
  "patience",
  "goesOnAtLimit",
  "statesUntilFailover",
  "hasWalks",
  "facts",
];

/** The second half of {@link deciding}: it tests the result of a search that the caller has made. Yields progress. */
export function* tryWhatIsLeftOut(
  model: Model,
  first: Decision,
  options: DecideOptions,
): Generator<Progress, Decision> {
  const { graphs = new EpochGraphs() } = options;
  const inquiry = new Inquiry(model, first.scenario, { ...options, graphs }, choosing);
  inquiry.decision = first;
  const decision = yield* followPlan(inquiry);
  return { ...decision, verdicts: markUncalled(decision.verdicts) };
}
