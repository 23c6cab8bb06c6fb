/** Which transitions are crashes, and which processes may take them. */
import type { Configuration } from "../../../spec/vocabulary.ts";
import { InputError } from "../util/errors.ts";
import type { Scenario } from "./scenario.ts";
import { type TransitionKind, tornSteps, transitionKinds } from "./transition-kinds.ts";

/** All kinds of crashes. */
export const crashKinds: ReadonlySet<TransitionKind> = new Set([
  transitionKinds.crash,
  transitionKinds.crashForEver,
  transitionKinds.crashLosing,
  ...tornSteps.flatMap(({ torn, tornForEver }) => [torn, tornForEver]),
]);

/** @throws InputError if the scenario names a process that may crash, and a configuration does not have it */
export function mayCrash(
  { crashing }: Scenario,
  configurations: readonly Configuration[],
): readonly (readonly boolean[])[] | null {
  if (crashing === undefined) return null;
  return configurations.map(({ processes }) => {
    const stranger = crashing.find((process) => !processes.includes(process));
    if (stranger === undefined) return processes.map((process) => crashing.includes(process));
    throw new InputError(
      "scenario-crashing",
      `crashing names the process ${stranger}, and there is none: the processes are ${processes.join(", ")}`,
    );
  });
}
