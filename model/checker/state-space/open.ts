import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { checkModel, configurationsOf } from "../semantics/check-model.ts";
import { checkScenario } from "../semantics/check-scenario.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { StateSpace } from "./state-space.ts";

/** A model that was checked and completed, and its state space. */
export interface Opened<V extends Vocabulary> {
  readonly model: Model<V>;
  readonly space: StateSpace<V>;
}

/**
 * Checks a model and a scenario, and makes their state space.
 *
 * @param caller - which function was called, for error messages
 * @param claimsOf - the claims that are evaluated in it
 * @param parameters - those of the configurations; the model's own by default
 * @throws InputError if something in them is wrong
 */
export function openStateSpace<V extends Vocabulary>(
  caller: string,
  model: Model<V>,
  scenario: Scenario,
  claimsOf: (model: Model<V>) => readonly Claim<V>[],
  parameters?: unknown,
): Opened<V> {
  const complete = checkModel<V>(model, caller);
  checkScenario(complete, scenario);
  const configurations = configurationsOf(complete, scenario.nodes, parameters ?? complete.parameters ?? null);
  return { model: complete, space: new StateSpace(complete, configurations, scenario, claimsOf(complete)) };
}
