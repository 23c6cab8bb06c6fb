/** The limit on states applies to each search of a decision, and not to their sum. */
import { expect, test } from "vitest";
import { registry } from "../../../catalogue/registry.ts";
import { calmScenario, decide } from "../../index.ts";
import { withTally } from "../../semantics/tally.ts";

test("Every search stops at about the limit, also those for all terms and with requests", { tags: "long" }, () => {
  const maxStates = 30_000;
  const sizes: number[] = [];
  // This tally stays at zero, so each new value is the size of one search.
  const tally = {
    hasAllEpochs: false,
    get states(): number {
      return 0;
    },
    set states(size: number) {
      sizes.push(size);
    },
  };

  const model = withTally(registry["raft"]!.model, tally);
  const options = { maxStates, claims: ["one leader per epoch", "one vote per term"] };
  const { requests } = decide(model, { ...calmScenario, crashes: 1 }, options);

  expect(tally.hasAllEpochs).toBe(true);
  expect(requests!.tried).toBeGreaterThan(0);
  expect(Math.max(...sizes)).toBeGreaterThanOrEqual(maxStates);
  // A search does not look at the limit after every state.
  expect(Math.max(...sizes)).toBeLessThan(2 * maxStates);
  expect(sizes.reduce((sum, size) => sum + size)).toBeGreaterThan(2 * maxStates);
});
