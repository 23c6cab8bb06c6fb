/** The keys of the options of `explore` and `decide`, and the gate that both have for their input. */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { listUnknown, listUnused, readKeys, readOptions, scenarioKeys } from "../semantics/known-keys.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { limitKeys } from "../state-space/limits.ts";
import { InputError, shown } from "../util/errors.ts";
import type { ExploreOptions } from "./options.ts";

const switches = [
  ...["toTheEnd", "endAtViolation", "examples", "traces", "lassos", "staysAfter", "profile", "findsGrowth"],
  ...["relativeEpochs", "needsMark", "symmetry", "reduction", "generate", "aimed", "rounds", "countsAll"],
] as const satisfies readonly (keyof ExploreOptions)[];

/** The options that change what is checked. In a scenario, any other one is only reported. */
const decisive: readonly string[] = ["claims", "parameters", "fairness", "relativeEpochs"];

/** The keys of the options of `explore`. */
export const exploreKeys: readonly string[] = [
  ...[...switches, ...limitKeys, "claims", "parameters", "fairness", "saturation"],
  ...["strategy", "maxDepth", "walks", "steps", "seed", "checkpoints", "resume", "disk", "crew"],
];

/**
 * Finds what a search would not understand in its input.
 *
 * @param more - the options that the caller has beside those of `explore`
 * @returns a sentence for each thing that has no effect
 * @throws InputError for a key that resembles a known one, or stands in the wrong place
 */
export function readInput<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions,
  caller: string,
  more: readonly string[] = [],
): readonly string[] {
  const known = [...exploreKeys, ...more];
  const ofOptions = readOptions(options, known, caller, model);
  const misplaced = listUnknown(scenario, scenarioKeys).find(
    (key) => decisive.includes(key) && Reflect.get(options, key) !== Reflect.get(scenario, key),
  );
  if (misplaced !== undefined) {
    const remedy = `Move it into the options of ${caller}.`;
    throw new InputError("key-unknown", `${shown(misplaced)} is no field of a scenario\n  ${remedy}`);
  }
  // Some searches would take such a value for true, and others for false.
  const odd = switches.find((name) => options[name] && options[name] !== true);
  if (odd !== undefined)
    throw new InputError("options", `the option ${odd} is ${shown(options[odd])}\n  Give true or false.`);
  return [...listUnused(model as unknown as Model), ...readKeys(scenario, scenarioKeys, "the scenario"), ...ofOptions];
}

/** The scenario without the options that it repeats. Further searches have other options, and would refuse it. */
export function dropOptions(scenario: Scenario): Scenario {
  if (!decisive.some((key) => key in scenario)) return scenario;
  return Object.fromEntries(Object.entries(scenario).filter(([key]) => !decisive.includes(key))) as unknown as Scenario;
}
