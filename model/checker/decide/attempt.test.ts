import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import type { Model } from "../../../spec/model.ts";
import { finish } from "../explore/explore.ts";
import { calmScenario } from "../index.ts";
import { Attempt } from "./attempt.ts";
import type { ChoiceOptions } from "./choice-options.ts";

function measure(clocks?: ChoiceOptions): number {
  const attempt = new Attempt(bullyModel as unknown as Model, { ...calmScenario, nodes: 4 }, {}, clocks);
  finish(attempt.running());
  return attempt.milliseconds;
}

/** A clock on which this many milliseconds pass between any two readings. */
function createClock(pace: number): () => number {
  let time = 0;
  return () => (time += pace);
}

test("The clock of the last resort counts only if a search is several times slower than its counted work", () => {
  const counted = measure();
  const readings = measure({ now: createClock(1) });
  const slowedBy = (factor: number): number => measure({ lastResort: createClock((factor * counted) / readings) });
  expect(counted).toBeGreaterThan(0);
  expect(slowedBy(3)).toBe(counted);
  expect(slowedBy(50)).toBeCloseTo(10 * counted);
});
