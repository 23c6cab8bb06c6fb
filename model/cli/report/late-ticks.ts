/** Explains how late messages can be in the matrix. Algorithms are explored with different numbers of late ticks. */

import { lateMessages } from "../../../spec/crisis.ts";
import { scenarioOf } from "../../catalogue/crises.ts";
import type { Entry } from "../../catalogue/index.ts";
import { hanging } from "../../output/text/layout.ts";
import { listed } from "../../output/text/words.ts";
import type { Terminal } from "../process/terminal.ts";
import type { Found } from "./found.ts";

/** Explains the crisis of late messages for the cells that are shown. */
export function lateTicksLegend(all: readonly Found[], { width, paint }: Terminal): readonly string[] {
  const safe = lateTicksInWords(all.map(({ entry }) => entry));
  if (safe === "") return [];
  const recovers = lateTicksInWords(all.flatMap(({ recovery }) => recovery?.entry ?? []));
  const rest = recovers === safe || recovers === "" ? "" : `; to decide whether one leads for good: ${recovers}`;
  const words = `the most ticks that pass while messages are in flight: ${safe}${rest}`;
  return hanging(`  ${paint("bold", "late messages")}: `, words, width);
}

/** The numbers of late ticks with which entries of the matrix were explored, such as `2; 3 for raft and synod`. */
export function lateTicksInWords(entries: readonly Entry[]): string {
  const rows = new Map<number, string[]>();
  for (const { crisis, row, scenario } of entries) {
    if (crisis !== lateMessages.name) continue;
    const { lateTicks = 0 } = scenario;
    rows.set(lateTicks, [...(rows.get(lateTicks) ?? []), row!]);
  }
  if (rows.size <= 1) return [...rows.keys()].join("");
  const usual = scenarioOf(lateMessages).lateTicks ?? 0;
  const others = [...rows].filter(([ticks]) => ticks !== usual).sort(([a], [b]) => a - b);
  return [
    ...(rows.has(usual) ? [String(usual)] : []),
    ...others.map(([ticks, ids]) => `${ticks} for ${listed(ids)}`),
  ].join("; ");
}
