/**
 * The recorded costs of elections, some of which take minutes to compute. `recorded.test.ts` says how they
 * are recorded, and repeats the quick ones.
 */

import { readFileSync } from "node:fs";
import type { CountedFrom } from "../../../checker/index.ts";
import { type Range, reckoning } from "../../costs/reckon.ts";
import { type Simulated, simulatedSizes, simulating } from "../../costs/simulated.ts";
import { type CostSubject, costSubjectsOf } from "../../costs/subjects.ts";

/** The highest cost, which is `null` if there is none, and the lowest cost, which is `null` if it is not known. */
export interface RecordedExtremes {
  readonly most: number | null;
  readonly least: number | null;
}

/** The recorded costs of an election with a number of processes. */
export interface RecordedCost {
  readonly states: number;
  readonly isReduced: boolean;
  readonly arrives: string | null;
  readonly messages: RecordedExtremes;
  readonly ticks: RecordedExtremes;
  /** Over all arrangements; `null` unless the cost of each one is the same in every schedule. */
  readonly mean: number | null;
}

/** The whole record, by algorithm, start and number of processes. Elections that were not finished are missing. */
export interface CostRecord {
  readonly exact: Readonly<Record<string, RecordedCost>>;
  readonly means: Readonly<Record<string, readonly Simulated[]>>;
}

/** The file with the record. */
export const recordUrl: URL = new URL("../../costs/recorded.json", import.meta.url);

/** Reads the record. */
export function readRecord(): CostRecord {
  return JSON.parse(readFileSync(recordUrl, "utf8")) as CostRecord;
}

/** How an election is explored, if not in the usual way. */
export interface Going {
  /** From this number of processes on, silent transitions are taken at once in the first exploration. */
  readonly reducedFrom?: number;
  /** From this number of processes on, only {@link fewStates} are explored before the search for a run that repeats. */
  readonly fewFrom?: number;
  /** The most states to explore, if a little more than {@link mostStates} are needed. */
  readonly most?: number;
}

/** An election, and the highest number of processes for which its costs are recorded. The lowest is 3. */
export type Recording = readonly [algorithm: string, from: CountedFrom, most: number, going?: Going];

/** The elections to record. Those that are not finished are left out of the record. */
export const recordings: readonly Recording[] = [
  ["lelann", "beginning", 6],
  ["chang-roberts", "beginning", 6],
  ["hirschberg-sinclair", "beginning", 6, { reducedFrom: 6 }],
  ["dolev-klawe-rodeh", "beginning", 6],
  ["itai-rodeh", "beginning", 6, { most: 1_100_000 }],
  ["token-ring", "beginning", 6],
  ["token-ring", "crash", 6],
  ["bully", "beginning", 5, { reducedFrom: 5 }],
  ["bully", "crash at rest", 6, { reducedFrom: 6 }],
  ["bully", "crash", 4],
  ["stoller", "beginning", 6, { reducedFrom: 5 }],
  ["stoller", "crash at rest", 5],
  ["stoller", "crash", 5],
  ["invitation", "beginning", 6],
  ["invitation", "crash", 4],
  ["paxos", "beginning", 6],
  ["paxos", "crash", 6],
  ["lease", "beginning", 6],
  ["lease", "crash", 6],
  ["raft", "beginning", 6, { fewFrom: 5 }],
  ["raft", "crash", 6, { fewFrom: 4 }],
  ["raft-log", "beginning", 6, { fewFrom: 4 }],
  ["raft-production", "beginning", 6, { fewFrom: 3 }],
  ["raft-production", "crash", 6, { fewFrom: 3 }],
];

/** The ring algorithms with recorded random runs. */
export const simulatedRings: readonly string[] = [
  "chang-roberts",
  "dolev-klawe-rodeh",
  "hirschberg-sinclair",
  "itai-rodeh",
];

/** The numbers of processes for random runs. Itai and Rodeh's algorithm takes long with many identities. */
export function recordedSizes(ring: string): readonly number[] {
  return ring === "itai-rodeh" ? [8, 16, 32] : simulatedSizes;
}
const recordedRuns = { runs: 100, seed: 1 } as const;

/**
 * Limits on states over all arrangements: without a reduction, with a reduction, and for elections that are
 * known to have far more states.
 */
const mostStates = 1_000_000;
const mostReducedStates = 50_000_000;
const fewStates = 10_000;

/** The election of an algorithm that starts in this way. */
export function subjectOf(algorithm: string, from: CountedFrom): CostSubject {
  const subject = costSubjectsOf(algorithm).find((one) => one.from === from);
  if (subject === undefined) throw new Error(`no costs are told of ${algorithm} from the ${from}`);
  return subject;
}

/** The name under which an election with a number of processes is recorded. */
export function keyOf([algorithm, from]: Recording, nodes: number): string {
  return `${algorithm} / ${from} / ${nodes}`;
}

/** Computes the costs of an election for the record; `null` if it is not finished. */
export function costToRecord([algorithm, from, , going = {}]: Recording, nodes: number): RecordedCost | null {
  const { reducedFrom = Number.POSITIVE_INFINITY, fewFrom = Number.POSITIVE_INFINITY, most = mostStates } = going;
  const options =
    nodes >= reducedFrom
      ? ({ maxStates: mostReducedStates, reduction: true } as const)
      : ({ maxStates: nodes >= fewFrom ? fewStates : most, reduction: "where needed" } as const);
  const steps = reckoning(subjectOf(algorithm, from), nodes, options);
  for (;;) {
    const { done, value } = steps.next();
    if (done !== true) continue;
    const { states, isReduced, arrives, messages, ticks } = value;
    const isKnown = (range: Range): boolean => range.kind === "exact" || range.kind === "unbounded";
    if (!isKnown(messages) || !isKnown(ticks)) return null;
    const mean = messages.kind === "exact" ? messages.mean : null;
    return { states, isReduced, arrives, messages: extremesOf(messages), ticks: extremesOf(ticks), mean };
  }
}

/** Simulates a ring algorithm for the record. */
export function meansToRecord(
  algorithm: string,
  sizes: readonly number[] = recordedSizes(algorithm),
): readonly Simulated[] {
  return [...simulating(subjectOf(algorithm, "beginning"), { ...recordedRuns, sizes })];
}

function extremesOf(range: Range): RecordedExtremes {
  return {
    most: range.kind === "exact" ? range.most : null,
    least: "least" in range ? range.least : null,
  };
}
