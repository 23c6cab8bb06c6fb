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
  const shown = safety.length > 0 ? safety : recovery;
  const timed = Object.entries(tickWords).flatMap(([crisis, words]) => {
    const [upper, lower] = [shown, recovery].map((entries) => listTicks(entries.map(amountOf), crisis));
    if (upper === "") return [];
    const rest = lower === upper || lower === "" ? "" : `. To decide whether one leads for good: ${lower}`;
    return hanging("  ", `${paint("bold", crisis)}: ${words}: ${upper}${rest}`, width);
  });
  return shown.length === 0 ? [] : [...hanging("  ", onceWords, width), ...timed];
}

function amountOf({ row, crisis, scenario }: Entry): Amount {
  return { row: row!, crisis: crisis!, ticks: countTicks(scenario) };
}
