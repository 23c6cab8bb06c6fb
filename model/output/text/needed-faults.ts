/** The faults that a counterexample has. They are often fewer than its scenario allows. */
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import type { Hazard } from "../../../spec/crisis.ts";
import type { Action, Scenario, Trace } from "../../checker/index.ts";
import { hazards, nameHazards } from "../../checker/semantics/scenario.ts";
import { listed } from "./words.ts";

/** The kinds of faults in a run. Those that are no step, such as a slow network or a missing link, count as used. */
export function listFaultsOfRun({ steps }: Trace, scenario: Scenario): readonly Hazard[] {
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

/** Such as `under lost message and partition`, or `without faults`. */
export function nameFaultsOfRun(trace: Trace, scenario: Scenario): string {
  const faults = listFaultsOfRun(trace, scenario);
  return faults.length === 0 ? "without faults" : `under ${joinFaults(faults)}`;
}

/** A sentence if the run leaves out a kind of fault that the scenario allows. */
export function describeNeededFaults(trace: Trace | undefined, scenario: Scenario): readonly string[] {
  if (trace === undefined) return [];
  const faults = listFaultsOfRun(trace, scenario);
  if (hazards(scenario).every((hazard) => faults.includes(hazard))) return [];
  return [faults.length === 0 ? "The run needs no fault." : `The run needs only ${joinFaults(faults)}.`];
}

/** An implied claim as a user would write it, with premises that leave out the faults of its counterexample. */
export function writeMilderClaim(claim: string, trace: Trace, scenario: Scenario): string {
  const faults = listFaultsOfRun(trace, scenario);
  const isOneCrash = faults.length === 1 && faults[0] === "crash";
  const premises = faults.length === 0 ? "[]" : isOneCrash ? "[calm]" : "[calm, leaderCrash]";
  return `${claim === oneLeadsForGood().name ? "oneLeadsForGood" : "epochsTellLeadersApart"}(${premises})`;
}

/** The name “crash and return” has an “and” of its own, so a comma ends it. */
function joinFaults(faults: readonly Hazard[]): string {
  const names = nameHazards(faults);
  const needsComma = names.at(-2)?.includes(" and ") === true;
  return needsComma ? `${names.slice(0, -1).join(", ")}, and ${names.at(-1)}` : listed(names);
}
