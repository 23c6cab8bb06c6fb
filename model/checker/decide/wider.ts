/**
 * A counterexample may need more requests or a longer fault than the given scenario has. Further questions about the same
 * protocol are then asked in that wider scenario.
 */
import type { Scenario } from "../semantics/scenario.ts";
import type { Decision } from "./decision.ts";
import { isPartOf } from "./facts.ts";
import { tickBudgets } from "./open-fault.ts";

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
  const wider = widenScenario(given, decision.verdicts.find((one) => one.claim === claim)!.evidence.scenario);
  return isPartOf(wider, given) ? null : wider;
}
