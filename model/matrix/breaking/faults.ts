/** The faults of a row of the matrix, in any amount and combination. */

import type { BudgetName } from "../../../spec/scenario.ts";
import type { Entry } from "../../catalogue/entry.ts";
import { bothWays, type Link, type Scenario } from "../../checker/index.ts";
import { budgetIn, budgetNames } from "../../checker/semantics/scenario.ts";

/** A crisis of the matrix, apart from its amount. */
export interface Fault {
  /** The name of the crisis. */
  readonly name: string;
  /** The budgets that grow with its amount. None if it has no amount, like a missing link. */
  readonly budgets: readonly BudgetName[];
  /** What else it changes in a scenario. */
  readonly changes: Partial<Pick<Scenario, "network" | "links" | "crashing">>;
  /** The greatest amount that is searched; 1 if it has no amount. */
  readonly most: number;
}

/** An amount of a fault. */
export type Dose = readonly [fault: Fault, amount: number];

/** The budgets that count ticks. */
export const tickBudgets: readonly BudgetName[] = ["missedTicks", "extraTicks", "lateTicks"];

const mostTimes = 4;
const mostTicks = 12;

/** The faults of a row. A slow network is left out: it has no amount, and includes most of the others. */
export function findFaults(calm: Scenario, entries: readonly Entry[]): readonly Fault[] {
  const ticks = Math.max(
    mostTicks,
    ...entries.flatMap(({ scenario }) => tickBudgets.map((b) => budgetIn(scenario, b))),
  );
  return entries.flatMap(({ crisis, scenario }): readonly Fault[] => {
    const { network, links, crashing, timing, nodes } = scenario;
    const budgets = budgetNames.filter((name) => budgetIn(scenario, name) > budgetIn(calm, name));
    const changes = {
      ...(network !== calm.network && { network }),
      ...(links !== calm.links && { links }),
      ...(crashing !== undefined && { crashing }),
    };
    if (timing !== calm.timing || budgets.length + Object.keys(changes).length === 0) return [];
    const times = budgets.join() === "crashes" ? Math.min(mostTimes, crashing?.length ?? nodes) : mostTimes;
    const most = budgets.length === 0 ? 1 : isInTicks({ budgets }) ? ticks : times;
    return [{ name: crisis!, budgets, changes, most }];
  });
}

/** Whether the amount of a fault is a number of ticks. */
export function isInTicks({ budgets }: Pick<Fault, "budgets">): boolean {
  return budgets.some((name) => tickBudgets.includes(name));
}

/** Whether one scenario can have both faults. It has only one list of processes that may crash. */
export function canCombine(one: Fault, other: Fault): boolean {
  const doBothCrash = [one, other].every(({ budgets }) => budgets.includes("crashes"));
  return !doBothCrash || `${one.changes.crashing}` === `${other.changes.crashing}`;
}

/** A scenario with more faults. */
export function addFaults(scenario: Scenario, doses: readonly Dose[]): Scenario {
  let sum = scenario;
  for (const [{ budgets, changes }, amount] of doses) {
    const raised = budgets.map((name) => [name, budgetIn(sum, name) + amount]);
    if (amount > 0) sum = { ...sum, ...changes, ...Object.fromEntries(raised) };
  }
  return sum;
}

/** A scenario with one more process. It reaches all others, and may crash if the last one may. */
export function addProcess(scenario: Scenario): Scenario {
  const { nodes, links, crashing } = scenario;
  const added = bothWays(Array.from({ length: nodes }, (_, i): Link => [i + 1, nodes + 1]));
  return {
    ...scenario,
    nodes: nodes + 1,
    links: links === null ? null : [...links, ...added],
    ...(crashing?.includes(nodes) === true && { crashing: [...crashing, nodes + 1] }),
  };
}

/** Whether every run of `mild` is a run of `harsh`, because only its budgets are smaller. */
export function includesRuns(harsh: Scenario, mild: Scenario): boolean {
  const isSmaller = budgetNames.every((name) => budgetIn(mild, name) <= budgetIn(harsh, name));
  return isSmaller && describeRest(mild) === describeRest(harsh);
}

/** Crashes for good must be equal, too: claims see no state of a process that cannot return. */
function describeRest({ nodes, network, links, crashing, crashes, restarts, amnesia }: Scenario): string {
  return `${nodes} ${network} ${links} ${crashing} ${crashes - restarts - amnesia}`;
}
