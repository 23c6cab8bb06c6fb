import fc from "fast-check";
import { expect, test } from "vitest";
import type { Outcome, Run } from "./probe.ts";
import { findThreshold, type Threshold } from "./threshold.ts";

const run: Run = { claim: "c", scenario: {}, relativeEpochs: false, symmetry: false, states: 1 };

/** @param outcomes - by amount, from 0 */
function search(outcomes: readonly Outcome[]): Threshold {
  // biome-ignore lint/correctness/useYield: these searches have no progress
  const next = findThreshold(0, outcomes.length - 1, function* (amount) {
    return outcomes[amount]!;
  }).next();
  return next.value as Threshold;
}

test.each([0, 1, 4, 7, 9, 12])("if every search is decided, the smallest amount %i is found", (smallest) => {
  const below = smallest === 0 ? null : smallest - 1;
  expect(search(Array.from({ length: 13 }, (_, amount) => (amount < smallest ? "holds" : run)))).toEqual({
    ...{ holdsUpTo: below, searchedUpTo: below, isVacuous: false },
    broken: { amount: smallest, run },
  });
});

test("a violation beyond undecided amounts is found, and they are not said to hold", () => {
  const open = "nothing found";
  expect(search(["holds", "holds", open, open, open, open, run, run, run])).toMatchObject({
    ...{ holdsUpTo: 1, searchedUpTo: 5 },
    broken: { amount: 6 },
  });
});

test("each amount that is reported was searched with that outcome, and none is left between them", () => {
  const outcome = fc.constantFrom<Outcome>("holds", "nothing found", run);
  fc.assert(
    fc.property(fc.array(outcome, { minLength: 1, maxLength: 13 }), (outcomes) => {
      const { holdsUpTo, searchedUpTo, broken } = search(outcomes);
      if (holdsUpTo !== null) expect(outcomes[holdsUpTo]).toBe("holds");
      if (searchedUpTo !== null) expect(outcomes[searchedUpTo]).not.toBe(run);
      if (broken !== null) expect(outcomes[broken.amount]).toBe(run);
      expect((searchedUpTo ?? -1) + 1).toBe(broken?.amount ?? outcomes.length);
    }),
  );
});
