/** Reads the recorded breaking points of the rows of the matrix. `recorded.test.ts` records them. They are not packed. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { canonical } from "../../checker/index.ts";
import { packageRoot } from "../../package-root.ts";
import type { Run } from "./probe.ts";
import { type BreakingPoints, usualMostStates } from "./search.ts";

/** The file of {@link readPoints}. */
export const pointsFile: string = join(packageRoot(), "model/matrix/breaking/recorded.json");

/** The rows that are recorded with a lower limit, to save time. */
const brieflySearched: readonly string[] = [
  "hirschberg-sinclair",
  "itai-rodeh",
  "itai-rodeh (no rounds)",
  "bully",
  "raft",
  "synod",
  "paxos",
  "viewstamped",
];

/** The limit of states with which a row is recorded. */
export function chooseLimit(row: string): number {
  return brieflySearched.includes(row) ? 200_000 : usualMostStates;
}

/** The breaking points, by the name of the row. */
export function readPoints(): Readonly<Record<string, BreakingPoints>> {
  return JSON.parse(readFileSync(pointsFile, "utf8"));
}

/** The violations behind the breaking points of a row, each once. */
export function listRuns({ faults, pairs, oneMoreProcess }: BreakingPoints): readonly Run[] {
  const thresholds = faults.flatMap(({ thresholds, safeWrites }) => [
    ...thresholds,
    ...(safeWrites ? [safeWrites] : []),
  ]);
  const all = [...thresholds.flatMap(({ broken }) => broken ?? []), ...pairs.found, ...oneMoreProcess.found];
  return [...new Map(all.map(({ run }) => [canonical([run.claim, run.scenario]), run])).values()];
}
