/** The scenario of an exploration: how many processes, which network and timing, and how many faults. */

import { type Circumstances, type Hazard, nameHazard, slowNetwork } from "../../../spec/crisis.ts";
import type {
  BudgetName,
  Budgets,
  CutMessages,
  Link,
  NetworkName,
  Scenario,
  StartName,
  TimingName,
} from "../../../spec/scenario.ts";
import { hasFailingLinks } from "./cuts.ts";

export type { BudgetName, Budgets, CutMessages, Link, NetworkName, Scenario, StartName, TimingName };

/** The scenario without faults: three processes, a FIFO network and timely timers. */
export const calmScenario: Scenario = {
  nodes: 3,
  network: "fifo",
  links: null,
  timing: "timely",
  start: "together",
  cutMessages: "lost",
  crashes: 0,
  restarts: 0,
  amnesia: 0,
  losses: 0,
  duplicates: 0,
  partitions: 0,
  requests: 0,
  missedTicks: 0,
  extraTicks: 0,
  tornSteps: 0,
  lostWrites: 0,
  lateTicks: 0,
  bounds: {},
};

/**
 * The hazards of a scenario: the kinds of faults that can occur in it.
 *
 * @remarks
 * `set` and `unordered` let messages overtake each other; `duplicating` also
 * loses and repeats them. A staggered start counts as asynchrony: ticks pass
 * between the starts, so that timers of different processes are not aligned. A
 * failing link counts as a partition and as a missing link.
 */
export function hazards(scenario: Scenario): readonly Hazard[] {
  const {
    nodes,
    network,
    links,
    timing,
    start,
    cutMessages,
    crashes,
    restarts,
    amnesia,
    losses,
    duplicates,
    partitions,
    missedTicks,
    extraTicks,
    tornSteps,
    lostWrites,
    lateTicks = 0,
  } = scenario;
  const isDuplicating = network === "duplicating";
  const may: readonly (readonly [Hazard, boolean])[] = [
    ["crash", crashes > 0],
    ["restart", crashes > 0 && restarts > 0],
    ["amnesia", crashes > 0 && amnesia > 0],
    ["loss", losses > 0 || isDuplicating],
    ["duplication", duplicates > 0 || isDuplicating],
    ["reordering", network !== "fifo"],
    ["asynchrony", timing === "asynchronous" || start === "staggered"],
    ["partition", partitions > 0],
    ["pause", missedTicks > 0],
    ["fast clock", extraTicks > 0],
    ["torn step", crashes > 0 && tornSteps > 0],
    ["lost write", crashes > 0 && lostWrites > 0],
    ["missing link", isPartial(links, nodes) || hasFailingLinks(scenario)],
    ["delay", lateTicks > 0 || cutMessages === "wait"],
  ];
  return may.filter(([, isThere]) => isThere).map(([hazard]) => hazard);
}

/** The names of some hazards, for a report. A crash has no name of its own beside a fault that begins with one. */
export function nameHazards(some: readonly Hazard[]): readonly string[] {
  const hasOwnRestart = some.includes("torn step") || some.includes("lost write");
  const hasOwnCrash = hasOwnRestart || some.includes("restart") || some.includes("amnesia");
  const isSaid = (hazard: Hazard): boolean =>
    (hazard === "crash" && hasOwnCrash) ||
    (hazard === "restart" && hasOwnRestart) ||
    (["loss", "duplication", "reordering"].includes(hazard) && slowNetwork.hazards.every((one) => some.includes(one)));
  return some.filter((hazard) => !isSaid(hazard)).map(nameHazard);
}

/**
 * The hazards of a scenario, and how often a fault may occur at most.
 *
 * @param model - without it, the crash of a store counts like any other
 */
export function circumstances(scenario: Scenario, model: { readonly store?: number | undefined } = {}): Circumstances {
  const {
    crashes,
    restarts,
    amnesia,
    losses,
    duplicates,
    partitions,
    missedTicks,
    extraTicks,
    lateTicks = 0,
  } = scenario;
  const times = Math.max(
    ...[crashes, restarts, amnesia, losses, duplicates, partitions, missedTicks, extraTicks, lateTicks],
  );
  const { crashing } = scenario;
  const { store } = model;
  const mostDown = Math.min(crashes, crashing?.length ?? crashes);
  return {
    hazards: hazards(scenario),
    times,
    ...(crashing && { crashing }),
    ...(store !== undefined && { store }),
    ...(scenario.requests > 0 && { hasRequests: true }),
    ...(2 * mostDown >= scenario.nodes && { outage: restarts >= crashes ? "brief" : "lasting" }),
  };
}

/** The budgets, in the order in which an environment holds them. */
export const budgetNames: readonly BudgetName[] = [
  "crashes",
  "restarts",
  "amnesia",
  "losses",
  "duplicates",
  "partitions",
  "requests",
  "missedTicks",
  "extraTicks",
  "tornSteps",
  "lostWrites",
  "lateTicks",
];

/** A budget of a scenario. */
export function budgetIn(scenario: Scenario, name: BudgetName): number {
  return name === "lateTicks" ? (scenario.lateTicks ?? 0) : scenario[name];
}

/** The number of each budget: its index in {@link budgetNames}. */
export const budgetOf: Readonly<Record<BudgetName, number>> = {
  crashes: 0,
  restarts: 1,
  amnesia: 2,
  losses: 3,
  duplicates: 4,
  partitions: 5,
  requests: 6,
  missedTicks: 7,
  extraTicks: 8,
  tornSteps: 9,
  lostWrites: 10,
  lateTicks: 11,
};

/** Whether some link between two of `size` processes is missing. */
export function isPartial(links: readonly Link[] | null, size: number): boolean {
  return links !== null && links.length < size * (size - 1);
}

/** The links in both directions between pairs of processes. */
export function bothWays(pairs: readonly Link[]): readonly Link[] {
  return pairs.flatMap(([one, other]): readonly Link[] => [
    [one, other],
    [other, one],
  ]);
}
