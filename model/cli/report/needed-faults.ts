/** The faults that a counterexample has. They are often fewer than its scenario allows. */
import type { Hazard } from "../../../spec/crisis.ts";
import type { Action, Scenario, Trace } from "../../checker/index.ts";
import { hazards } from "../../checker/semantics/scenario.ts";
import { listed } from "../../output/text/words.ts";

/** The kinds of faults in a run. Those that are no step, such as a slow network or a missing link, count as used. */
function listFaultsOfRun({ steps }: Trace, scenario: Scenario): readonly Hazard[] {
  const actions = steps.flatMap(({ action }): Action[] =>
    action.type === "tornStep" ? [action, action.step] : [action],
  );
  const count = (...types: Action["type"][]): number => actions.filter(({ type }) => types.includes(type)).length;
  const cuts = actions.filter((action) => action.type === "cut");
  const used: Scenario = {
    ...scenario,
    crashes: count("crash", "tornStep", "lostWrite"),
    restarts: count("restart"),
    amnesia: count("amnesia"),
    losses: actions.filter((action) => action.type === "drop" && action.cause === "lost").length,
    duplicates: count("duplicate"),
    partitions: cuts.length,
    missedTicks: count("missedTick"),
    extraTicks: count("extraTick"),
    tornSteps: count("tornStep"),
    lostWrites: count("lostWrite"),
    lateTicks: count("lateTick"),
    ...(cuts.length === 0 && { cutMessages: "lost" }),
  };
  return hazards(used);
}

/** Such as `under crash and restart`, or `without faults`. */
export function nameFaultsOfRun(trace: Trace, scenario: Scenario): string {
  const faults = listFaultsOfRun(trace, scenario);
  return faults.length === 0 ? "without faults" : `under ${listed(faults)}`;
}

/** A sentence if the run leaves out a kind of fault that the scenario allows. */
export function describeNeededFaults(trace: Trace | undefined, scenario: Scenario): readonly string[] {
  if (trace === undefined) return [];
  const faults = listFaultsOfRun(trace, scenario);
  if (hazards(scenario).every((hazard) => faults.includes(hazard))) return [];
  return [faults.length === 0 ? "The run needs no fault." : `The run needs only ${listed(faults)}.`];
}
