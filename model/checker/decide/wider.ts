/**
 * A counterexample may need more requests or a longer fault than the given scenario has. Further questions about the same
 * protocol are then asked in that wider scenario.
 */
import type { Model } from "../../../spec/model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import type { DecideOptions } from "./choice-options.ts";
import { deciding } from "./decide.ts";
import { addRefutations, type Decision, findSource, isAboutRuns, isRefutable, listRefutations } from "./decision.ts";
import { isPartOf } from "./facts.ts";
import { tickBudgets } from "./harder.ts";

/** A scenario with the requests and the ticks of another, where those are more. It gets no new kind of fault. */
export function widenScenario(scenario: Scenario, other: Scenario): Scenario {
  const names = ["requests" as const, ...tickBudgets.filter((name) => scenario[name])];
  return {
    ...scenario,
    ...Object.fromEntries(names.map((name) => [name, Math.max(scenario[name]!, other[name] ?? 0)])),
  };
}

/** The scenario that the counterexample to a claim has needed; `null` if there is none, or the given one has it. */
export function findWiderScenario(given: Scenario, decision: Decision, claim: string): Scenario | null {
  const wider = widenScenario(given, findSource(claim, decision.trial)?.scenario ?? given);
  return isPartOf(wider, given) ? null : wider;
}

/** If the wider scenario has a longer pause, adds its counterexamples to claims about infinite runs. Yields progress. */
export function* refuteInLongerPause(
  model: Model,
  decision: Decision,
  { given, wider }: { readonly given: Scenario; readonly wider: Scenario },
  options: DecideOptions,
): Generator<Progress, Decision> {
  const claims = decision.verdicts.filter((one) => isRefutable(one) && isAboutRuns(one)).map(({ claim }) => claim);
  if (wider.missedTicks <= given.missedTicks || claims.length === 0) return decision;
  return addRefutations(decision, listRefutations(yield* deciding(model, wider, { ...options, claims }), claims));
}
