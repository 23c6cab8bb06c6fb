// @module-tag long
/**
 * Checks the record of costs: the quick elections are computed again, and must have exactly the same costs.
 *
 * Compute and record all of them with
 * `INTERREGNUM_PIN=1 npx vitest run --config .config/vitest.config.ts model/catalogue/costs/recorded.test.ts`.
 * This takes a quarter of an hour of processor time.
 */
import { writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import {
  type CostRecord,
  costToRecord,
  keyOf,
  meansToRecord,
  type RecordedCost,
  type Recording,
  readRecord,
  recordings,
  recordUrl,
  simulatedRings,
  subjectOf,
} from "./record.ts";

/** Elections with more states are only computed when everything is recorded again. */
const fewStates = 2_500;

test.runIf(process.env["INTERREGNUM_PIN"] === "1")(
  "everything is computed and recorded again",
  () => {
    const exact: Record<string, RecordedCost> = {};
    for (const recording of recordings) {
      for (let nodes = 3; nodes <= recording[2]; nodes++) {
        const cost = costToRecord(recording, nodes);
        if (cost !== null) exact[keyOf(recording, nodes)] = cost;
      }
    }
    const means = Object.fromEntries(simulatedRings.map((ring) => [ring, meansToRecord(ring)]));
    writeFileSync(recordUrl, `${JSON.stringify({ exact, means } satisfies CostRecord, null, 2)}\n`);
  },
  3_600_000,
);

const record = readRecord();

const quick = recordings.flatMap((recording) =>
  [3, 4, 5, 6].flatMap((nodes): readonly (readonly [string, Recording, number])[] => {
    const key = keyOf(recording, nodes);
    const known = record.exact[key];
    return known !== undefined && known.states <= fewStates ? [[key, recording, nodes]] : [];
  }),
);

test.each(quick)("%s has the recorded costs", (key, recording, nodes) => {
  expect(costToRecord(recording, nodes)).toEqual(record.exact[key]);
});

test("The record contains only elections of the list, and many of them are computed here", () => {
  const keys = recordings.flatMap((recording) => [3, 4, 5, 6].map((nodes) => keyOf(recording, nodes)));
  expect(Object.keys(record.exact).filter((key) => !keys.includes(key))).toEqual([]);
  expect(quick.length).toBeGreaterThan(25);
  expect(Object.keys(record.means)).toEqual(simulatedRings);
});

test("The costs of all elections are within the limits of their formulas", () => {
  for (const recording of recordings) {
    const { most, least, mean } = subjectOf(recording[0], recording[1]);
    for (const nodes of [3, 4, 5, 6]) {
      const known = record.exact[keyOf(recording, nodes)];
      if (known === undefined) continue;
      if (most !== undefined) expect(known.messages.most).toBeLessThanOrEqual(most.of(nodes));
      if (least !== undefined) expect(known.messages.least).toBeGreaterThanOrEqual(least.of(nodes));
      if (mean !== undefined) expect(known.mean).toBeCloseTo(mean.of(nodes), 9);
    }
  }
});

describe.each(simulatedRings)("random runs of %s", (ring) => {
  const means = record.means[ring]!;

  test("give the same result for the same seed", () => {
    expect(meansToRecord(ring, [8, 16])).toEqual(means.slice(0, 2));
  });

  test("stay below the worst case, and grow more slowly than the square of the number of processes", () => {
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
  for (const { nodes, messages, standardError } of record.means["chang-roberts"]!) {
    expect(Math.abs(messages - mean!.of(nodes)), `${nodes}`).toBeLessThan(3 * standardError);
  }
});
