/** How long the faults of the crisis matrix last, in words. The terminal, the manual and the page all take them from here. */

import type { Scenario } from "../checker/index.ts";
import { capitalize, listed } from "../output/text/words.ts";

/** How long the fault of a cell lasts. */
export interface Amount {
  /** The name of the row, as the table shows it. */
  readonly row: string;
  readonly crisis: string;
  /** The most ticks; 0 if the fault is not measured in ticks. */
  readonly ticks: number;
  /** Set if recovery was only decided for fewer ticks. */
  readonly recoveryTicks?: number;
}

/** The ticks that the fault of a scenario of the matrix can last. */
export function countTicks({ missedTicks, extraTicks, lateTicks = 0 }: Scenario): number {
  return missedTicks + extraTicks + lateTicks;
}

/** The faults that are measured in ticks, and what is counted. */
export const tickWords: Readonly<Record<string, string>> = {
  "paused process": "the most ticks that processes miss",
  "fast clock": "the most extra ticks",
  "late messages": "the most ticks that pass while messages are in flight",
};

/** What holds for the faults that are not measured in ticks. */
export const onceWords = "Each crash, partition, and lost or duplicated message happens once.";

/** The ticks of one crisis in some rows, the most common first: `2; 3 for raft and synod`. Empty if no row has it. */
export function listTicks(amounts: readonly Amount[], crisis: string): string {
  const rows = new Map<number, string[]>();
  for (const { row, ticks } of amounts.filter((one) => one.crisis === crisis)) {
    rows.set(ticks, [...(rows.get(ticks) ?? []), row]);
  }
  const groups = [...rows].sort(([a], [b]) => a - b);
  const [usual] = groups.toSorted(([, a], [, b]) => b.length - a.length);
  const isUsual = usual !== undefined && (groups.length === 1 || usual[1].length > 2);
  const named = groups
    .filter((group) => !isUsual || group !== usual)
    .map(([ticks, ids]) => `${ticks} for ${listed(ids)}`);
  return [...(isUsual ? [String(usual[0])] : []), ...named].join("; ");
}

/** How much of each fault was explored: a sentence for each kind, to stand under a table. */
export function describeAmounts(amounts: readonly Amount[]): readonly string[] {
  const timed = Object.entries(tickWords).flatMap(([crisis, words]) => {
    const ticks = listTicks(amounts, crisis);
    return ticks === "" ? [] : `${capitalize(crisis)}, ${words}: ${ticks}.`;
  });
  return [onceWords, ...timed, ...describeShorterFaults(amounts)];
}

/** A sentence on the cells whose recovery was decided for a shorter fault; none if there are no such cells. */
export function describeShorterFaults(amounts: readonly Amount[]): readonly string[] {
  const cells = amounts.flatMap(({ row, crisis, ticks, recoveryTicks }) =>
    recoveryTicks === undefined ? [] : `${row} under ${crisis} (${recoveryTicks} of ${ticks} ticks)`,
  );
  return cells.length === 0 ? [] : [`Recovery is decided only for a shorter fault in these cells: ${listed(cells)}.`];
}
