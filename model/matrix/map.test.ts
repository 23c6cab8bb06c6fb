import { expect, test } from "vitest";
import { findCrisis, isIncludedIn } from "../catalogue/crises.ts";
import { pinned, pinnedRecoveries } from "../catalogue/pins.ts";
import { vocabulary } from "../output/text/vocabulary.ts";
import { type MapCell, mapOf } from "./map.ts";
import { formatWithProof } from "./marks.ts";

const map = mapOf(pinned, pinnedRecoveries);
const rows = Object.entries(map).map(([id, row]) => [id, Object.values(row)] as const);

test.each([
  ["raft", "amnesia", "two", "stuck"],
  ["paxos", "amnesia", "(fenced)", "recovers"],
  ["token-ring", "lost-write", "(one)", "recovers"],
  ["token-ring", "amnesia", "(one)", "recovers"],
  ["garcia-molina", "lost-message", "(one)", "recovers"],
  ["record-lease", "fast-clock", "(one)", "recovers"],
  ["raft", "slow-network", "fenced proved", "loops"],
  ["stoller", "leader-crash", "one", "refused"],
  ["stoller", "missing-link", "fenced", "stuck"],
  ["invitation", "partition", "fenced", "refused"],
  ["lelann", "missing-link", "not tested", "stuck"],
])("%s under %s is %s and %s", (row, crisis, ...marks) => {
  expect(map[row]![crisis]!.marks.map(formatWithProof)).toEqual(marks);
});

test("Cells have only the fourteen words and four signs of the vocabulary", () => {
  const known = Object.keys(vocabulary);
  expect([/\w/, /^\W+$/].map((kind) => known.filter((one) => kind.test(one)).length)).toEqual([14, 4]);
  const text = rows.flatMap(([, cells]) => cells.flatMap(({ marks }) => marks.map(formatWithProof))).join(" ");
  const words = [...known, "(", ")", " or "].toSorted((a, b) => b.length - a.length);
  expect(words.reduce((rest, word) => rest.replaceAll(word, " "), text).trim()).toBe("");
});

/** The best that each answer leaves open: one, fenced or two. */
const best = ({ safety }: MapCell): number => (safety === "two" ? 2 : safety.startsWith("fenced") ? 1 : 0);

test.each(rows)("A harsher crisis never has a better answer than one that it includes: %s", (_id, cells) => {
  for (const harsher of cells) {
    for (const milder of cells.filter(({ crisis }) => isIncludedIn(findCrisis(crisis), findCrisis(harsher.crisis)))) {
      const pair = `${harsher.crisis} and ${milder.crisis}`;
      expect(best(harsher), pair).toBeGreaterThanOrEqual(best(milder));
      // The lower line of a slow network is decided without losses, so it includes less.
      if (harsher.crisis === "slow network" || ["leader crash", "store crash"].includes(milder.crisis)) continue;
      if (milder.recovery === "stuck") expect(harsher.recovery, pair).toBe("stuck");
      if (milder.recovery === "refused") expect(["stuck", "refused"], pair).toContain(harsher.recovery);
    }
  }
});
