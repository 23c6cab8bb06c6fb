// @module-tag long
/**
 * Checks the record of costs: the elections are computed again, and must have exactly the same costs. That takes a
 * quarter of an hour of processor time.
 */
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import {
  costToRecord,
  keyOf,
  meansToRecord,
  readRecord,
  recordings,
  recordUrl,
  simulatedRings,
  subjectOf,
} from "../test/costs/record.ts";
import { expectRecorded, isRecording } from "../test/recording.ts";

const elections = recordings.flatMap((recording) =>
  [3, 4, 5, 6]
    .filter((nodes) => nodes <= recording[2])
    .map((nodes) => [keyOf(recording, nodes), recording, nodes] as const),
);
const file = fileURLToPath(recordUrl);
const keys = elections.map(([key]) => key);

test.for(elections)("%s has the recorded costs", { timeout: 3_600_000 }, ([key, recording, nodes]) => {
  expectRecorded({ file, section: "exact", keys }, key, costToRecord(recording, nodes) ?? undefined);
});

test("The record contains only elections of the list, and many of them", () => {
  const record = readRecord();
  expect(Object.keys(record.exact).filter((key) => !keys.includes(key))).toEqual([]);
  expect(Object.keys(record.exact).length).toBeGreaterThan(25);
  expect(Object.keys(record.means)).toEqual(simulatedRings);
});

test("The costs of all elections are within the limits of their formulas", () => {
  for (const recording of recordings) {
    const { most, least, mean } = subjectOf(recording[0], recording[1]);
    for (const nodes of [3, 4, 5, 6]) {
      const known = readRecord().exact[keyOf(recording, nodes)];
      if (known === undefined) continue;
      if (most !== undefined) expect(known.messages.most).toBeLessThanOrEqual(most.of(nodes));
      if (least !== undefined) expect(known.messages.least).toBeGreaterThanOrEqual(least.of(nodes));
      if (mean !== undefined) expect(known.mean).toBeCloseTo(mean.of(nodes), 9);
    }
  }
});

describe.each(simulatedRings)("random runs of %s", (ring) => {
  test("give the same result for the same seed", () => {
    if (isRecording()) expectRecorded({ file, section: "means", keys: simulatedRings }, ring, meansToRecord(ring));
    expect(meansToRecord(ring, [8, 16])).toEqual(readRecord().means[ring]!.slice(0, 2));
  });

  test("stay below the worst case, and grow more slowly than the square of the number of processes", () => {
    const means = readRecord().means[ring]!;
    const { most } = subjectOf(ring, "beginning");
    for (const { nodes, messages, arrived, runs } of means) {
      expect(arrived).toBe(runs);
      if (most !== undefined) expect(messages).toBeLessThanOrEqual(most.of(nodes));
    }
    // Twice as many processes: n² would give four times as many messages, and n log n gives less than three
    // times as many.
    for (const [i, { messages }] of means.entries()) {
      if (i > 0) expect(messages / means[i - 1]!.messages).toBeLessThan(3);
    }
  });
});

test("Random runs of Chang and Roberts' algorithm are within three standard errors of n·H(n) + n", () => {
  const { mean } = subjectOf("chang-roberts", "beginning");
  for (const { nodes, messages, standardError } of readRecord().means["chang-roberts"]!) {
    expect(Math.abs(messages - mean!.of(nodes)), `${nodes}`).toBeLessThan(3 * standardError);
  }
});
