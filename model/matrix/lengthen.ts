/** A timeout may be a count in the state, which no timer shows. A fault that lasts some ticks must outlast that, too. */
import type { Entry } from "../catalogue/entry.ts";
import { createFacts } from "../checker/decide/facts.ts";
import { lengthen } from "../checker/decide/inputs.ts";
import { isReplacedOrThrows } from "../checker/decide/replacement.ts";
import { calmScenario, type Limits, type Progress } from "../checker/index.ts";
import type { Answer } from "./answer.ts";

/** The fields of a scenario that say how long a fault lasts. */
export type TickBudget = "missedTicks" | "extraTicks" | "lateTicks";

/**
 * Raises the ticks of a fault until walks see it replace a leader. Yields progress.
 *
 * @returns these ticks; `null` if even a far longer fault replaces none
 */
export function* findTicksOfFailover(
  { model, scenario, parameters, facts = createFacts() }: Pick<Entry, "model" | "scenario" | "parameters" | "facts">,
  budget: TickBudget,
  limits: Limits,
): Generator<Progress, number | null> {
  const subject = { model, options: { ...limits, parameters }, choice: { facts } };
  // A leader that another fault has replaced says nothing about this one.
  const { nodes, start, requests, network, links } = scenario;
  const alone = { ...calmScenario, nodes, start, requests, network, links };
  const isEnough = (ticks: number): Generator<Progress, boolean> =>
    isReplacedOrThrows(subject, { ...alone, [budget]: ticks });
  let ticks = scenario[budget]!;
  for (const most of [ticks, lengthen(ticks), lengthen(lengthen(ticks))]) {
    if (yield* isEnough(most)) {
      while (ticks < most && !(yield* isEnough(ticks))) ticks = Math.min(most, Math.ceil(1.5 * ticks));
      return ticks;
    }
    ticks = most;
  }
  return null;
}

/** The entry with enough late or extra ticks to replace a leader. Yields progress. */
export function* lengthenFault(
  entry: Entry,
  limits: Limits,
): Generator<Progress, Entry & Pick<Answer, "isFaultHarmless">> {
  const { scenario, fitted, recorded } = entry;
  if (fitted === undefined) return entry;
  const found = yield* findTicksOfFailover(entry, fitted, limits);
  // Walks that see nothing are no reason to test less than an expected table has.
  const ticks = found ?? Math.max(scenario[fitted]!, recorded?.faults?.[fitted] ?? 0);
  return { ...entry, scenario: { ...scenario, [fitted]: ticks }, ...(found === null && { isFaultHarmless: true }) };
}
