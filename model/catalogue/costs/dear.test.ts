/**
 * Replays the recorded expensive runs, and compares their costs with the record.
 *
 * `npm run record` searches for them again, which takes a minute of processor time.
 */

import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { atLeast, calmScenario } from "../../checker/index.ts";
import { costOfDear, dearKeyOf, dearSearches, dearToRecord, dearUrl, readDear } from "../test/costs/dear.ts";
import { keyOf, readRecord, subjectOf } from "../test/costs/record.ts";
import { expectRecorded, isRecording } from "../test/recording.ts";
import { costScenario } from "./reckon.ts";

const results = { file: fileURLToPath(dearUrl), keys: dearSearches.map(dearKeyOf) };

test.each(dearSearches.map((search) => [dearKeyOf(search), search] as const))(
  "The run of %s can be replayed, and has the recorded cost",
  (key, search) => {
    if (isRecording()) expectRecorded(results, key, dearToRecord(search) ?? undefined);
    const run = readDear()[key]!;
    expect(costOfDear(search, run)).toBe(run.cost);
  },
);

test("Runs are recorded for all searches, and for no election whose worst case is known", () => {
  expect(Object.keys(readDear())).toEqual(dearSearches.map(dearKeyOf));
  const { exact } = readRecord();
  for (const [algorithm, from, nodes] of dearSearches)
    expect(exact[keyOf([algorithm, from, 6], nodes)]).toBeUndefined();
});

test.each([
  ["bully", "beginning", 4, "messages", 500],
  ["bully", "crash", 4, "messages", 500],
  ["bully", "crash at rest", 4, "messages", 500],
  ["stoller", "crash", 4, "messages", 1_000],
  ["lease", "crash", 4, "ticks", 1_000],
  ["invitation", "crash", 3, "messages", 1_000],
] as const)("The search finds the worst case of small elections: %s from the %s, %i processes, %s", (...search) => {
  const [algorithm, from, nodes, currency] = search;
  const run = dearToRecord(search)!;
  expect(run.cost).toBe(readRecord().exact[keyOf([algorithm, from, 6], nodes)]![currency].most);
  expect(costOfDear(search, run)).toBe(run.cost);
});

test("A search with a width of one finds no more than the worst case, and reports the right cost", () => {
  const search = ["bully", "crash", 4, "messages", 1] as const;
  const run = dearToRecord(search)!;
  expect(run.cost).toBeLessThanOrEqual(21);
  expect(costOfDear(search, run)).toBe(run.cost);
  expect(() => costOfDear(search, { ...run, countedFrom: run.countedFrom + 1 })).toThrow("does not begin with a crash");
  const { steps } = run.schedule;
  expect(() => costOfDear(search, { ...run, schedule: { ...run.schedule, steps: steps.slice(0, -1) } })).toThrow(
    "not reached",
  );
});

test("If only a random run leads to the crash, it is still a crash of a leader", () => {
  const subject = subjectOf("stoller", "crash at rest");
  const found = atLeast(
    subject.model,
    { ...costScenario(subject, 4), losses: 1 },
    { from: "crash at rest", width: 50, seed: 1 },
  );
  expect(found!.trace.steps[found!.countedFrom - 1]!.action.type).toBe("crash");
  const several = { ...costScenario(subject, 4), crashes: 2 };
  const random = atLeast(subject.model, several, { from: "crash", width: 50, departures: 10, seed: 1 })!;
  expect(random.trace.steps[random.countedFrom - 1]!.action.type).toBe("crash");
  expect(random.cost).toBeGreaterThan(0);
});

test("Invalid options are refused", () => {
  const { model } = subjectOf("bully", "beginning");
  expect(() => atLeast(model, calmScenario, { width: 0, seed: 1 })).toThrow(
    "width is 0: give an integer of at least 1",
  );
  expect(() => atLeast(model, calmScenario, { width: 1, departures: 0.5, seed: 1 })).toThrow("departures is 0.5");
});
