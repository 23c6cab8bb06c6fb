/** “Where it breaks” on the page of an algorithm, from the recorded breaking points. */

import { describeAmount } from "../../model/cli/report/breaking-points.ts";
import { chooseLimit, readPoints } from "../../model/matrix/breaking/recorded.ts";
import { type FaultPoints, usualMostStates } from "../../model/matrix/breaking/search.ts";
import { writeBlock } from "../../model/output/pages/markdown.ts";
import { listed } from "../../model/output/text/words.ts";
import type { Shown } from "./algorithms.ts";

/** Two sentences, and the command that prints all. It may take minutes, so its block is none that CI runs. */
export function writeBreakingPoints(algorithm: string): Shown {
  const limit = chooseLimit(algorithm);
  const command = `npx interregnum matrix ${algorithm} --breaking-points${limit === usualMostStates ? "" : ` --max-states ${limit}`}`;
  return { markdown: `${summarizeFaults(readPoints()[algorithm]!.faults)}\n\n${writeBlock("text", command)}` };
}

const search = "[The search](../concepts/matrix.md#breaking-points)";

/** The single faults with which two can lead, and those with which epochs do not help either. */
export function summarizeFaults(faults: readonly FaultPoints[]): string {
  const amounts = faults.map((points) => ({
    points,
    atOnce: points.thresholds[0]!.broken?.amount,
    unsafe: (points.safeWrites ?? points.thresholds[1])?.broken?.amount,
  }));
  const name = (points: FaultPoints, amount: number): string => {
    if (points.budgets.length === 0) return points.fault.endsWith("s") ? points.fault : `a ${points.fault}`;
    return amount === 0 ? "no fault at all" : describeAmount(points, amount);
  };
  const unsafe = amounts.flatMap(({ points, unsafe }) => (unsafe === undefined ? [] : name(points, unsafe)));
  const atOnce = amounts.flatMap(({ points, atOnce, unsafe }) =>
    atOnce === undefined || atOnce === unsafe ? [] : name(points, atOnce),
  );
  const first = atOnce.includes("no fault at all") ? "no fault at all" : listed(atOnce, "or");
  if (atOnce.length > 0) {
    const second = unsafe.length === 0 ? "" : ` With ${listed(unsafe, "or")}, epochs do not protect your data.`;
    return `${search} finds two leaders at once with ${first}.${second}`;
  }
  if (unsafe.length > 0) return `${search} finds two leaders with ${listed(unsafe, "or")}. No epoch tells them apart.`;
  const isOpen = faults.some(({ thresholds: [one] }) => one!.searchedUpTo !== one!.holdsUpTo);
  return `${search} finds no single fault that gives two leaders.${isOpen ? " Some of its searches are unfinished." : ""}`;
}
