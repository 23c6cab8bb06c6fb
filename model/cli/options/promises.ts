/** Which calls of `check` ask for all promises, and which for a single scenario. */
import { limitOptions } from "./limits.ts";
import { budgetOptions, scenarioOptions } from "./scenario.ts";

type Typed = readonly (readonly [name: string, value?: string])[];

const ofSize: readonly string[] = ["nodes", "requests"];

/** The options that name neither a fault nor a search. */
const ofPromises: readonly string[] = [
  ...ofSize,
  ...["claim", "claimed", "fairness", "set", "bound", "end-at-violation"],
  ...Object.keys(limitOptions),
  ...["notes", "watch", "progress", "trace", "trace-out", "json", "junit", "github", "smoke"],
];

/** Whether a call asks for all promises. Any other call asks about one scenario, which has only the faults that it names. */
export function asksPromises(typed: Typed): boolean {
  return typed.every(([name]) => ofPromises.includes(name));
}

/** Whether a call says which faults it wants, if only by `--crisis calm`. */
export function namesScenario(typed: Typed): boolean {
  return typed.some(([name]) => (name in scenarioOptions || name in budgetOptions) && !ofSize.includes(name));
}

/**
 * The option, such as `--symmetry`, that has limited a call to the runs without faults, although it has not asked
 * for that. For a user's file, such a call cannot pass: one more option must not turn a failed check into a passed one.
 */
export function findNarrowingOption(typed: Typed): string | undefined {
  const option = typed.find(([name]) => !ofPromises.includes(name));
  return option === undefined || namesScenario(typed) ? undefined : `--${option[0]}`;
}
