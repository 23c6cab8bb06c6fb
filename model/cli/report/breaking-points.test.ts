import { expect, test } from "vitest";
import { catalogue } from "../../catalogue/index.ts";
import type { Run } from "../../matrix/breaking/probe.ts";
import { readPoints } from "../../matrix/breaking/recorded.ts";
import type { FaultPoints } from "../../matrix/breaking/search.ts";
import { answerLeaders, describePoints, listLines } from "./breaking-points.ts";

const run: Run = { claim: "c", scenario: {}, relativeEpochs: false, symmetry: false, states: 1 };

type Amounts = readonly [holdsUpTo: number | null, searchedUpTo: number | null, brokenAt?: number];

function makePause(...all: readonly Amounts[]): FaultPoints {
  const thresholds = all.map(([holdsUpTo, searchedUpTo, amount]) => {
    return { holdsUpTo, searchedUpTo, isVacuous: false, broken: amount === undefined ? null : { amount, run } };
  });
  return { fault: "paused process", budgets: ["missedTicks"], thresholds };
}

test.each([
  ["one up to 12 missed ticks", makePause([12, 12])],
  ["undecided up to 12 missed ticks", makePause([0, 12])],
  ["undecided up to 12 missed ticks", makePause([null, 12])],
  ["one up to 4 missed ticks, fenced from 5 to 12", makePause([4, 4, 5], [12, 12])],
  ["one with 1 missed tick, fenced with 2, two from 3", makePause([1, 1, 2], [2, 2, 3])],
  ["two from 1 missed tick", makePause([0, 0, 1], [null, null, 1])],
  ["fenced or two from 1 to 12 missed ticks", makePause([0, 0, 1], [null, 12])],
  ["two even without the fault", makePause([null, null, 0], [null, null, 0])],
  ["fenced even without the fault, two from 1 missed tick", makePause([null, null, 0], [0, 0, 1])],
  ["fenced up to 2 missed ticks, fenced or two up to 12", makePause([null, null, 0], [2, 12])],
  // Only an amount above decided ones is called the smallest.
  ["one up to 2 missed ticks, undecided up to 4, two with 5", makePause([2, 4, 5], [null, null, 5])],
  ["undecided up to 4 missed ticks, fenced with 5 to 6, two from 7", makePause([0, 4, 5], [6, 6, 7])],
  ["fenced or two with 1 missed tick, two with 2", makePause([0, 0, 1], [null, 1, 2])],
])("without proofs and premises, a table says: %s", (words, points) => {
  const { entries: _, ...answers } = answerLeaders([]);
  expect(describePoints(points, answers)).toBe(words);
});

const refusedWith3: FaultPoints = {
  ...makePause([1, 1, 2], [2, 2, 3]),
  safeWrites: makePause([4, 4, 5]).thresholds[0]!,
};

test.each([
  ["stoller", "(one) up to 2 missed ticks, undecided up to 4, two with 5", makePause([2, 4, 5], [null, null, 5])],
  ["stoller", "fenced or two from 1 to 12 missed ticks", makePause([0, 0, 1], [null, 12])],
  ["stoller", "fenced up to 2 missed ticks, fenced or two up to 12", makePause([null, null, 0], [2, 12])],
  ["stoller", "(one) with 1 missed tick, fenced from 2 to 4, two from 5; refused with 3 missed ticks", refusedWith3],
  ["bully", "(one) with 1 missed tick, (fenced) with 2, two from 3", makePause([1, 1, 2], [2, 2, 3])],
  ["raft", "(one) up to 2 missed ticks, one or fenced up to 4, fenced proved with 5", makePause([2, 4, 5], [null, 12])],
  ["chang-roberts", "one proved", makePause([2, 12])],
  // A counterexample outweighs a proof.
  ["raft", "two from 1 missed tick", makePause([0, 0, 1], [null, null, 1])],
])("a table of %s says: %s", (id, words, points) => {
  expect(describePoints(points, answerLeaders(catalogue.filter(({ row }) => row === id)))).toBe(words);
});

test("no recorded table has a gap in its words, or calls a pair with a lost disk proved", () => {
  const lines = Object.entries(readPoints()).flatMap(([id, points]) =>
    Object.values(listLines(points, answerLeaders(catalogue.filter(({ row }) => row === id)))).flat(),
  );
  const texts = lines.map(({ name, answer }) => `${name}: ${answer}`);
  expect(texts).toContain("crash and return + lost write: (fenced)");
  expect(texts.filter((text) => /null|undefined|(amnesia|lost write).*proved/.test(text))).toEqual([]);
});
