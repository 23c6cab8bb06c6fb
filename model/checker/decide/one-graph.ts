/** The graph in all epochs as a search of its own, for the recorded matrix, whose plan is fixed. */
import type { Model } from "../../../spec/model.ts";
import { exploring } from "../explore/explore.ts";
import type { Exploration } from "../explore/result.ts";
import { mostGraphStates } from "../liveness/state-graph.ts";
import { checkModel } from "../semantics/check-model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { EpochGraphs, type GraphQuestion } from "./epoch-graphs.ts";

/**
 * Gives each claim of a model the verdict "holds" or "undecided". Yields progress.
 *
 * @param given - one that declares its epochs with a saturation, and whose claims are not of the kind `sometimes`
 */
export function* exploringInOneGraph(
  given: Model,
  scenario: Scenario,
  options: GraphQuestion["options"],
): Generator<Progress, Exploration> {
  const model = checkModel(given, "explore");
  const question = { model, scenario, claims: model.claims, options };
  const graphs = new EpochGraphs();
  yield* graphs.build(question, { states: mostGraphStates, work: Number.POSITIVE_INFINITY });
  const found = graphs.read(question)?.search;
  if (found?.verdicts.length === model.claims.length) return found;

  // A search that ends at once supplies the other verdicts. It also notices an interruption.
  const begun = yield* exploring(model, scenario, { ...options, maxStates: 1, traces: false });
  if (found === undefined) return begun;
  const verdicts = begun.verdicts.map((open) => found.verdicts.find(({ claim }) => claim === open.claim) ?? open);
  return { ...found, verdicts };
}
