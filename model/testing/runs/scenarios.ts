/** Draws the scenario of a run, and makes scenarios smaller. */
import type { Model } from "../../../spec/model.ts";
import type { Teams } from "../../checker/hunt/teams.ts";
import { budgetIn, budgetNames, calmScenario, type Link, type Scenario } from "../../checker/semantics/scenario.ts";
import type { Choose } from "../../checker/util/random.ts";

/** Which runs are generated. */
export interface Plan {
  readonly model: Model;
  readonly parameters: unknown;
  /** The most faults, with the most processes; `null` for any faults. */
  readonly worst: Scenario | null;
  readonly bounds: Scenario["bounds"];
  /** The fewest and the most processes of a generated run. */
  readonly nodes: readonly [number, number];
  /** The fewest processes of a run that has shrunk. */
  readonly fewest: number;
  readonly steps: number | undefined;
  /** The configurations for a number of processes, which all runs share. */
  findTeams(nodes: number): Teams;
}

/**
 * Some runs have few kinds of faults and some have many. A claim is tested only in a scenario in which it is made, and
 * one kind of fault can keep another from having an effect.
 */
export function drawScenario(plan: Plan, choose: Choose): Scenario {
  const { worst, bounds } = plan;
  const [fewest, most] = plan.nodes;
  // Sizes from 3 to 10 are as likely as those from 30 to 100.
  const nodes = Math.min(most, Math.floor(fewest * ((most + 1) / fewest) ** (choose(2 ** 20) / 2 ** 20)));
  const percent = (worst === null ? [10, 35, 60] : [35, 70, 100])[choose(3)]!;
  const isOn = (): boolean => choose(100) < percent;
  const drawBudget = (name: (typeof budgetNames)[number]): number => {
    const limit = worst === null ? 3 + Math.floor(nodes / 10) : budgetIn(worst, name);
    if (limit === 0 || !isOn() || (name === "requests" && plan.model.requests === undefined)) return 0;
    return choose(2) === 0 ? 1 + choose(limit) : worst === null ? 1 : limit;
  };
  const budgets = Object.fromEntries(budgetNames.map((name) => [name, drawBudget(name)]));
  if (worst !== null) return fitScenario({ ...worst, ...budgets, nodes });
  return fitScenario({
    ...calmScenario,
    ...budgets,
    nodes,
    bounds,
    network: isOn() ? (choose(2) === 0 ? "unordered" : "set") : "fifo",
    timing: isOn() ? "asynchronous" : "timely",
    start: isOn() ? "staggered" : "together",
    cutMessages: isOn() ? "wait" : "lost",
    links: isOn() && choose(2) === 0 ? drawLinks(plan, nodes, choose) : null,
  });
}

/** All links but a few. */
function drawLinks(plan: Plan, nodes: number, choose: Choose): readonly Link[] {
  const { processes } = plan.findTeams(nodes).configurations[0]!;
  const links = processes.flatMap((from) => processes.filter((to) => to !== from).map((to): Link => [from, to]));
  for (let left = 1 + choose(nodes); left > 0 && links.length > 0; left--) links.splice(choose(links.length), 1);
  return links;
}

/** Removes what the rest of a scenario makes impossible, such as a restart without a crash. */
export function fitScenario({ crashing, ...scenario }: Scenario): Scenario {
  const { nodes, timing, links, lateTicks = 0, cutMessages = "lost" } = scenario;
  const [restarts, amnesia] = [scenario.restarts, scenario.amnesia].map((most) => Math.min(most, scenario.crashes));
  const crashes = Math.min(scenario.crashes, nodes + restarts! + amnesia!);
  const partitions = nodes > 1 ? scenario.partitions : 0;
  const hasClocks = timing === "timely" && nodes > 1;
  return {
    ...scenario,
    ...(crashing !== undefined && crashes > 0 && { crashing }),
    links: links === null || links.length === nodes * (nodes - 1) ? null : links,
    cutMessages: hasClocks && partitions > 0 ? cutMessages : "lost",
    crashes,
    restarts: restarts!,
    amnesia: amnesia!,
    partitions,
    tornSteps: Math.min(scenario.tornSteps, crashes),
    lostWrites: Math.min(scenario.lostWrites, restarts!),
    missedTicks: hasClocks ? scenario.missedTicks : 0,
    extraTicks: hasClocks ? scenario.extraTicks : 0,
    lateTicks: timing === "timely" ? lateTicks : 0,
  };
}

/** The fields in which a scenario differs from the calm one, apart from its size and its bounds. */
export function listFaults({ nodes: _, bounds: __, ...faults }: Scenario): readonly (readonly [string, unknown])[] {
  return Object.entries(faults).filter(([name, value]) => value !== calmScenario[name as keyof Scenario]);
}

/** The scenarios that lack one thing. What the plan prescribes, such as the network, stays. */
export function listMilder({ worst }: Plan, scenario: Scenario): readonly Scenario[] {
  return listFaults(scenario)
    .filter(([, value]) => worst === null || typeof value === "number")
    .map(([name, value]) => {
      const less = typeof value === "number" ? Math.floor(value / 2) : calmScenario[name as keyof Scenario];
      return fitScenario({ ...scenario, [name]: less });
    });
}
