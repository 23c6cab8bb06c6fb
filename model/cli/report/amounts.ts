/** Says under a table how much of each fault was explored. Algorithms differ in the ticks of a fault. */

import type { Entry } from "../../catalogue/index.ts";
import { type Amount, countTicks, listTicks, onceWords, tickWords } from "../../matrix/words.ts";
import { hanging } from "../../output/text/layout.ts";
import type { Terminal } from "../process/terminal.ts";

/**
 * The amounts of the faults in the cells that are shown.
 *
 * @param safety - the entries as they were explored for the upper lines
 * @param recovery - the same for the lower lines
 */
export function amountsLegend(
  safety: readonly Entry[],
  recovery: readonly Entry[],
  { width, paint }: Terminal,
): readonly string[] {
  const timed = describeTicksOf(safety, recovery).flatMap(([crisis, text]) =>
    hanging("  ", `${paint("bold", crisis)}: ${text}`, width),
  );
  return safety.length + recovery.length === 0 ? [] : [...hanging("  ", onceWords, width), ...timed];
}

/** How long each fault lasts that is measured in ticks. */
function describeTicksOf(
  safety: readonly Entry[],
  recovery: readonly Entry[],
): readonly (readonly [crisis: string, text: string])[] {
  const shown = safety.length > 0 ? safety : recovery;
  return Object.entries(tickWords).flatMap(([crisis, words]) => {
    const [upper, lower] = [shown, recovery].map((entries) => listTicks(entries.map(amountOf), crisis));
    const rest = lower === upper || lower === "" ? "" : `. For recovery: ${lower}`;
    return upper === "" ? [] : [[crisis, `${words}: ${upper}${rest}`] as const];
  });
}

function amountOf({ row, crisis, scenario }: Entry): Amount {
  return { row: row!, crisis: crisis!, ticks: countTicks(scenario) };
}
