/** Asks the search for one term directly. Through the pipeline, the first search would find a bug, and so hide a false yes. */
import type { Claim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import { findOneTerm, type OneTermAnswer } from "../../../checker/all-epochs/index.ts";
import { finish } from "../../../checker/explore/explore.ts";
import { calmScenario, type Scenario } from "../../../checker/index.ts";
import { configurationsOf } from "../../../checker/semantics/check-model.ts";

/** Three processes, with any delays and without faults. */
export const slow: Scenario = { ...calmScenario, timing: "asynchronous" };

export const yes = "yes";
export const notAsked = "the search is not for this claim";
export const rivals = "the search for one term cannot rule out two leaders";
export const unconfirmed = "the search for one term cannot confirm the claim";
export const tooLarge = "the search for one term has too many states";

export interface Question {
  /** By default, the first one of the model. */
  readonly claim?: Claim;
  readonly nodes?: number;
  readonly mostWork?: number;
}

export function findAnswer(
  model: Model,
  { claim = model.claims[0]!, nodes = 3, mostWork = 60_000 }: Question = {},
): OneTermAnswer {
  const parameters = model.parameters ?? null;
  const configurations = configurationsOf(model, nodes, parameters);
  const setting = { model, scenario: { ...slow, nodes }, parameters, configurations };
  return finish(findOneTerm(model)!(setting, claim, mostWork));
}

/** The answer in words: {@link yes}, {@link notAsked} or the obstacle. */
export function askOneTerm(model: Model, question?: Question): string {
  const answer = findAnswer(model, question);
  if (answer === null) return notAsked;
  return "obstacle" in answer ? answer.obstacle : yes;
}
