/** A timeout may be a count in the state, which no timer shows. Late messages and a fast clock must outlast that, too. */
import type { Entry } from "../catalogue/entry.ts";
import { createFacts } from "../checker/decide/facts.ts";
import { lengthen } from "../checker/decide/inputs.ts";
import { isReplacedInWalks } from "../checker/decide/replacement.ts";
import type { Limits, Progress } from "../checker/index.ts";
import type { Answer } from "./answer.ts";

/** The entry with enough ticks to replace a leader, if walks see that only with more than it has. Yields progress. */
export function* lengthenFault(
  entry: Entry,
  limits: Limits,
): Generator<Progress, Entry & Pick<Answer, "isFaultHarmless">> {
  const { model, scenario, parameters, fitted, facts = createFacts() } = entry;
  if (fitted === undefined) return entry;
  const subject = { model, options: { ...limits, parameters }, choice: { facts } };
  const isEnough = (ticks: number): Generator<Progress, boolean> =>
    isReplacedInWalks(subject, { ...scenario, [fitted]: ticks });
  let ticks = scenario[fitted]!;
  const most = lengthen(ticks);
  if (yield* isEnough(ticks)) return entry;
  if (!(yield* isEnough(most))) return { ...entry, isFaultHarmless: true };
  while (ticks < most && !(yield* isEnough(ticks))) ticks = Math.min(most, Math.ceil(1.5 * ticks));
  return { ...entry, scenario: { ...scenario, [fitted]: ticks } };
}
