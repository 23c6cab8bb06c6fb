/**
 * Whether a scenario still has the fault of its crisis.
 *
 * @remarks
 * A user's options replace fields of the crisis, and so can remove its fault: `--crisis store-crash --crashing 2,3`
 * crashes a client. A good result would then be a false pass. Every command asks {@link findMissingFault}.
 *
 * Options can also remove only a part of the faults: `--crisis crash-and-return --restarts 0` still crashes a process.
 * A row of a table stands for the whole crisis, so it has no answer then. But `check` answers for the scenario that the
 * user has chosen, and says what is left out.
 */

import { crashAndReturn, type Hazard, leaderCrash, missingLink, slowNetwork, storeCrash } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import type { Scenario } from "../checker/index.ts";
import { hazards, isPartial } from "../checker/semantics/scenario.ts";
import type { FurtherCrisis } from "./crises.ts";
import type { MissingFault } from "./entry.ts";
import { type LeaderSearch, sparesEveryLeader } from "./spared-leaders.ts";

const byHazard: Readonly<Record<Hazard, MissingFault>> = {
  crash: { fault: "a crash", option: "--crashes" },
  restart: { fault: "a restart", option: "--restarts" },
  amnesia: { fault: "a restart with an empty disk", option: "--amnesia" },
  loss: { fault: "a lost message", option: "--losses" },
  duplication: { fault: "a duplicated message", option: "--duplicates" },
  reordering: { fault: "the reordering of messages", option: "--network" },
  asynchrony: { fault: "a slow network", option: "--timing" },
  partition: { fault: "a partition", option: "--partitions" },
  pause: { fault: "a pause", option: "--missed-ticks" },
  "fast clock": { fault: "a fast clock", option: "--extra-ticks" },
  "torn step": { fault: "a torn step", option: "--torn-steps" },
  "lost write": { fault: "a lost write", option: "--lost-writes" },
  "missing link": { fault: "a missing link", option: "--links" },
  delay: { fault: "a late message", option: "--late-ticks" },
};

/** With asynchronous timing, these happen without a budget of ticks. */
const hazardsOfTime: readonly Hazard[] = ["asynchrony", "pause", "fast clock", "delay"];

/**
 * The fault of a crisis that cannot happen in a scenario; `undefined` if all can.
 *
 * @remarks
 * This calls the protocol's functions if a leader crash spares some processes.
 *
 * @param assumedRestarts - how many crashed processes are assumed to restart
 */
export function findMissingFault(
  crisis: FurtherCrisis,
  scenario: Scenario,
  model: Model,
  assumedRestarts = 0,
  search: LeaderSearch = {},
): MissingFault | undefined {
  const keepsSome = crisis.hazards.some((hazard) => canHappen(hazard, scenario));
  const part = keepsSome && ({ isPartOfCrisis: true } as const);
  if (crisis === missingLink && !lacksLink(scenario))
    return { ...byHazard["missing link"], ...(scenario.nodes < 3 && { option: "--nodes" }), ...part };
  const absent = listDefiningHazards(crisis).find((hazard) => !canHappen(hazard, scenario));
  if (absent !== undefined) return { ...byHazard[absent], ...part };
  if (crisis !== leaderCrash && crisis !== storeCrash) return undefined;

  const { store } = model;
  const { crashing = listProcesses(scenario), crashes, restarts } = scenario;
  const option = scenario.crashing === undefined ? "--nodes" : "--crashing";
  if (crisis === storeCrash && !crashing.includes(store!)) return { fault: "a crash of the store", option };
  if (crisis === leaderCrash && crashing.every((process) => process === store))
    return { fault: "a crash of any process but the store", option };
  const isTemporary = crashes <= assumedRestarts;
  if (isTemporary) return { fault: "a permanent crash", option: restarts > 0 ? "--restarts" : "--amnesia" };
  const hitsOnlyFollowers = crisis === leaderCrash && sparesEveryLeader(model, scenario, search);
  // The crash of a follower is also a fault of this crisis.
  return hitsOnlyFollowers ? { fault: "a crash of a leader", option, ...part } : undefined;
}

/** Such as `--crashing rules out a crash of the store`. */
export function describeMissingFault({ fault, option }: MissingFault): string {
  return `${option} rules out ${fault}`;
}

/** A sentence for a report on a scenario that has only a part of the faults of its crisis. */
export function describePartOfCrisis(missing: MissingFault): string {
  return `Only a part of the crisis was tried, since ${describeMissingFault(missing)}.`;
}

/** The hazards that make a crisis what it is. A slow network may keep its messages, and a torn step needs no restart. */
function listDefiningHazards(crisis: FurtherCrisis): readonly Hazard[] {
  if (crisis === slowNetwork) return ["asynchrony"];
  return crisis.hazards.filter((hazard) => hazard !== "restart" || crisis === crashAndReturn);
}

function canHappen(hazard: Hazard, scenario: Scenario): boolean {
  if (scenario.timing === "asynchronous" && hazardsOfTime.includes(hazard)) return true;
  // For premises, a staggered start also counts as asynchrony. But it slows no message down.
  return hazard !== "asynchrony" && hazards(scenario).includes(hazard);
}

/** Whether two processes have no link in either direction. If there are no others, one direction is enough. */
function lacksLink(scenario: Scenario): boolean {
  const { links, nodes } = scenario;
  if (links === null || nodes < 3) return isPartial(links, nodes);
  const linkedPairs = new Set(links.map((link) => link.toSorted((a, b) => a - b).join()));
  return linkedPairs.size < (nodes * (nodes - 1)) / 2;
}

function listProcesses({ nodes }: Scenario): readonly number[] {
  return Array.from({ length: nodes }, (_, i) => i + 1);
}
