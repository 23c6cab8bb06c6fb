/** Expensive runs of elections whose worst case is not known. They show that it is at least as high. */

import { readFileSync } from "node:fs";
import type { World } from "../../../../spec/world.ts";
import {
  allFollowOne,
  atLeast,
  type CountedFrom,
  retake,
  type Schedule,
  type Snapshot,
  scheduleOf,
} from "../../../checker/index.ts";
import { costScenario } from "../../costs/reckon.ts";
import { subjectOf } from "./record.ts";

/** An election, what is counted, and how many runs the search follows at the same time. */
export type DearSearch = readonly [
  algorithm: string,
  from: CountedFrom,
  nodes: number,
  currency: "messages" | "ticks",
  width: number,
];

/** A run that was found: its cost, its steps, and the number of steps before counting starts. */
export interface DearRun {
  readonly cost: number;
  readonly countedFrom: number;
  readonly schedule: Schedule;
}

/**
 * Elections that are too large to explore. This search hardly finds runs with many ticks, because all
 * messages in flight are delivered first.
 */
export const dearSearches: readonly DearSearch[] = [
  ["bully", "beginning", 6, "messages", 3_000],
  ["bully", "crash", 5, "messages", 3_000],
  ["bully", "crash", 6, "messages", 3_000],
  ["stoller", "crash at rest", 6, "messages", 3_000],
  ["stoller", "crash", 6, "messages", 3_000],
  ["stoller", "crash", 6, "ticks", 3_000],
  ["invitation", "crash", 5, "messages", 10_000],
  ["invitation", "crash", 6, "messages", 10_000],
];

/** All recorded runs, by name. */
export type DearRecord = Readonly<Record<string, DearRun>>;

/** The file with the recorded runs. */
export const dearUrl: URL = new URL("../../costs/dear-runs.json", import.meta.url);

/** Reads the recorded runs. */
export function readDear(): DearRecord {
  return JSON.parse(readFileSync(dearUrl, "utf8")) as DearRecord;
}

/** The name under which a run is recorded. */
export function dearKeyOf([algorithm, from, nodes, currency]: DearSearch): string {
  return `${algorithm} / ${from} / ${nodes} / ${currency}`;
}

/** Searches for an expensive run. */
export function dearToRecord([algorithm, from, nodes, currency, width]: DearSearch): DearRun | null {
  const subject = subjectOf(algorithm, from);
  const options = { from, currency, width, departures: 300, seed: 1 };
  const found = atLeast(subject.model, costScenario(subject, nodes), options);
  if (found === null) return null;
  return { cost: found.cost, countedFrom: found.countedFrom, schedule: scheduleOf(found.trace) };
}

/**
 * The cost of a run, computed from a replay with the reducers.
 *
 * @throws Error if the run cannot be replayed, does not start with the crash of a leader, or does not reach
 * the goal with its last step
 */
export function costOfDear([algorithm, from, nodes, currency]: DearSearch, { countedFrom, schedule }: DearRun): number {
  const subject = subjectOf(algorithm, from);
  const { trace, refused } = retake(subject.model, costScenario(subject, nodes), schedule, { claims: [] });
  if (refused !== null) throw new Error(`step ${refused.step} can not be taken: ${refused.why}`);
  const worlds = [trace.initial, ...trace.steps.map(({ after }) => after)];
  const isReached = (step: number): boolean => allFollowOne(worldOf(worlds[step]!));
  if (from !== "beginning" && (!isReached(countedFrom - 1) || trace.steps[countedFrom - 1]!.action.type !== "crash")) {
    throw new Error("counting does not begin with a crash of a leader whom all followed");
  }
  if (from === "crash at rest" && inFlight(worlds[countedFrom - 1]!) > 0) throw new Error("the crash is not at rest");
  const reached = worlds.findIndex((_, step) => step >= countedFrom && isReached(step));
  if (reached !== trace.steps.length) throw new Error("the goal is not reached with the last step");
  const steps = trace.steps.slice(countedFrom);
  if (currency === "ticks") return steps.filter(({ action }) => action.type === "tick").length;
  // The start steps were taken before the run, and their messages are in flight.
  const before = from === "beginning" ? inFlight(trace.initial) : 0;
  const sent = steps.flatMap(({ effects }) => effects).filter((effect) => (effect as { type: string }).type === "send");
  return before + sent.length;
}

function worldOf(snapshot: Snapshot): World {
  return snapshot as unknown as World;
}

function inFlight({ processes }: Snapshot): number {
  return processes.reduce((sum, { inbox }) => sum + inbox.length, 0);
}
