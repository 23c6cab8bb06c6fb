/** The options that may decide a claim that `docs` has left undecided. */
import type { Model } from "../../../spec/model.ts";
import { usualStatesOfACell } from "../../checker/decide/index.ts";
import type { Scenario } from "../../checker/index.ts";

/** A sentence with a higher limit on states, and with a bound that the model declares and that is not set yet. */
export function proposeEffort(
  model: Pick<Model, "bounds">,
  bounds: Scenario["bounds"],
  mostStates: number = usualStatesOfACell,
): string {
  const more = `--max-states ${Math.max(4 * mostStates, usualStatesOfACell)}`;
  const unset = Object.keys(model.bounds ?? {}).find((name) => !Object.hasOwn(bounds, name));
  return unset === undefined ? `Try ${more}.` : `Try ${more}, or a bound such as --bound ${unset}=2.`;
}
