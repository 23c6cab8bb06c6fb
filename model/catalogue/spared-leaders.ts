/**
 * Whether `crashing` spares every process that can lead.
 *
 * @remarks
 * A crash then hits only followers, and a good result says nothing about a leader crash. The scenario alone does not
 * show this, so it takes a search.
 */

import { sometimes } from "../../spec/claim.ts";
import { somebodyLeads } from "../../spec/claims/election.ts";
import type { Model } from "../../spec/model.ts";
import { leads } from "../../spec/world.ts";
import { type Decision, decide, type ExploreOptions, InputError, type Scenario } from "../checker/index.ts";
import { changed } from "./entry.ts";

/** The parameters of the protocol, and a signal that ends the search. */
export type LeaderSearch = Pick<ExploreOptions, "parameters" | "signal">;

/** A limit on states, not on time: every thread and every shard must get the same answer. */
const mostStates = 50_000;

/** Whether somebody leads, but never a process that may still crash; `false` if the search leaves that open. */
export function sparesEveryLeader(model: Model, scenario: Scenario, search: LeaderSearch): boolean {
  const { crashing, crashes, nodes } = scenario;
  if (crashing === undefined) return false;
  const processes = Array.from({ length: nodes }, (_, i) => i + 1);
  if (processes.every((process) => process === model.store || crashing.includes(process))) return false;

  const leaderMayCrash = sometimes(
    "a leader may crash",
    (world) => world.faults.crashes < crashes && crashing.some((process) => leads(world.processes[process - 1]!)),
    { relativeEpochs: true },
  );
  const decision = tryToDecide(changed(model, { claims: [somebodyLeads, leaderMayCrash] }), scenario, search);
  const [somebody, crashable] = decision?.verdicts ?? [];
  return somebody?.verdict === "holds" && crashable?.verdict === "violated";
}

/** The search for the real claims reports an error, together with its run. */
function tryToDecide(model: Model, scenario: Scenario, search: LeaderSearch): Decision | undefined {
  try {
    return decide(model, scenario, { ...search, maxStates: mostStates, findsDeadEnd: false });
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
