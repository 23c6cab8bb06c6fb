/** How long the fault of `check --crisis` lasts for a user's protocol. As in `matrix`, it must be able to replace a leader. */
import { leastTicks } from "../../catalogue/crises.ts";
import type { Entry } from "../../catalogue/entry.ts";
import type { Scenario } from "../../checker/index.ts";
import { findTicksOfFailover, type TickBudget } from "../../matrix/lengthen.ts";
import { tickOptions } from "../options/scenario.ts";
import { watched } from "../process/progress.ts";
import type { Terminal } from "../process/terminal.ts";
import type { Call } from "../report/ending.ts";

export interface FittedFault {
  readonly scenario: Scenario;
  /** The shorter fault that is searched as well, if this one has too many states. */
  readonly shortFault?: Partial<Scenario>;
  /** What gives another command the same ticks, if they were raised. */
  readonly options?: Call["options"];
  /** Set if no amount of this fault was seen to replace a leader. */
  readonly harmless?: TickBudget;
  readonly wasInterrupted?: true;
}

/** Lengthens the ticks that the crisis has set, and that are not among the user's `changes`. */
export async function fitFault(
  asked: Pick<Entry, "model" | "scenario" | "parameters">,
  changes: Partial<Scenario>,
  terminal: Terminal,
  mostCallSeconds: number,
): Promise<FittedFault> {
  const { scenario } = asked;
  const budgets = Object.keys(tickOptions) as TickBudget[];
  const budget = budgets.find((name) => scenario[name] && changes[name] === undefined);
  if (budget === undefined) return { scenario };
  const shortFault = budget === "missedTicks" ? { missedTicks: scenario.missedTicks } : leastTicks[budget];
  return terminal.interruptible(async (signal): Promise<FittedFault> => {
    const ticks = await watched(findTicksOfFailover(asked, budget, { signal }), terminal, { isAsked: false });
    if (signal.aborted) return { scenario, wasInterrupted: true };
    if (ticks === null) return { scenario, shortFault, harmless: budget };
    const options = ticks === scenario[budget] ? [] : [[tickOptions[budget], `${ticks}`] as const];
    return { scenario: { ...scenario, [budget]: ticks }, shortFault, options };
  }, mostCallSeconds);
}
