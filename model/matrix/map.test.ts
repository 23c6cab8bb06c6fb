import { expect, test } from "vitest";
import { findCrisis, isIncludedIn } from "../catalogue/crises.ts";
import { pinned, pinnedRecoveries } from "../catalogue/pins.ts";
import { printedCellOf } from "../catalogue/test/printed-matrix.ts";
import { mapOf } from "./map.ts";
import type { LeadersWord } from "./words.ts";

const rows = Object.entries(mapOf(pinned, pinnedRecoveries)).map(([id, row]) => [id, Object.values(row)] as const);

test.each(rows)("The pinned answers are those that the command prints, in the same words: %s", (id, cells) => {
  for (const { crisis, mark, recovery } of cells) {
    const [upper, lower] = printedCellOf(`${id}, ${crisis}`) ?? [];
    expect([upper, lower?.replace(/ ~?\d+$/, "")], crisis).toEqual([mark, recovery]);
  }
});

/** The best and the worst that each answer leaves open: one, fenced, two. */
const ranges: Readonly<Record<LeadersWord, readonly [best: number, worst: number]>> = {
  nobody: [0, 0],
  one: [0, 0],
  "?": [0, 2],
  fenced: [1, 1],
  "fenced ?": [1, 2],
  two: [2, 2],
};

test.each(rows)("A harsher crisis never has a better answer than one that it includes: %s", (_id, cells) => {
  for (const harsher of cells) {
    for (const milder of cells.filter(({ crisis }) => isIncludedIn(findCrisis(crisis), findCrisis(harsher.crisis)))) {
      const pair = `${harsher.crisis} and ${milder.crisis}`;
      expect(ranges[harsher.word][0], pair).toBeGreaterThanOrEqual(ranges[milder.word][0]);
      // The lower line of a slow network is decided without losses, so it includes less.
      if (milder.recovery !== "stuck" || ["leader crash", "store crash"].includes(milder.crisis)) continue;
      if (harsher.crisis !== "slow network") expect(harsher.recovery, pair).toBe("stuck");
    }
  }
});
