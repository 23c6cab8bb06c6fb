import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { openingsIn, possibleOpenings, storedWays, widening } from "./gaps.ts";

describe("the ways to store epochs", () => {
  test.each([
    { what: "nothing", epochs: [], openings: [], ways: [[]] },
    { what: "one epoch", epochs: [7], openings: [], ways: [[0]] },
    { what: "narrow gaps, as they are", epochs: [3, 4, 4 + 1], openings: [], ways: [[0, 1, 2]] },
    { what: "a gap that is wider than any other", epochs: [0, 9, 10], openings: [], ways: [[0, 2, 3]] },
    { what: "a wide gap, out of which one epoch went", epochs: [0, 2], openings: [2], ways: [[0, 2]] },
    {
      what: "a wide gap that got narrower: it is wide still, or not",
      epochs: [1, 2],
      openings: [2],
      ways: [
        [0, 1],
        [0, 2],
      ],
    },
    {
      what: "a wide gap with an epoch that is new in it",
      epochs: [0, 1, 2],
      openings: [2],
      ways: [
        [0, 1, 2],
        [0, 1, 3],
      ],
    },
    {
      what: "two wide gaps that got narrower, independently",
      epochs: [1, 2, 3, 4],
      openings: [2, 4],
      ways: [
        [0, 1, 2, 3],
        [0, 1, 2, 4],
        [0, 2, 3, 4],
        [0, 2, 3, 5],
      ],
    },
    { what: "an opening below all of them", epochs: [3, 4], openings: [2], ways: [[0, 1]] },
  ])("of $what", ({ epochs, openings, ways: paths }) => {
    expect(storedWays(epochs, openings, 2)).toEqual(paths);
  });

  test("are those of the same epochs with any room more where there may be more", () => {
    const arbitrary = fc.record({
      widest: fc.integer({ min: 2, max: 4 }),
      epochs: fc.uniqueArray(fc.nat({ max: 9 }), { minLength: 1, maxLength: 4 }),
      openings: fc.uniqueArray(fc.nat({ max: 9 }), { maxLength: 2 }),
    });
    fc.assert(
      fc.property(arbitrary, ({ widest, epochs, openings }) => {
        const sorted = epochs.toSorted((a, b) => a - b);
        const from = openings.toSorted((a, b) => b - a);
        const all = new Set<string>();
        const room = Array.from({ length: widest + 1 }, (_, by) => by);
        for (const first of room) {
          for (const second of room) {
            const wide = sorted.map((epoch) =>
              from.reduce((moved, opening, i) => widening(opening, i === 0 ? first : second)(moved), epoch),
            );
            all.add(`${storedWays(wide, [], widest)[0]}`);
          }
        }
        expect(new Set(storedWays(sorted, openings, widest).map(String))).toEqual(all);
      }),
    );
  });
});

describe("openings", () => {
  test("are possible below the least, above the greatest, and at both ends of what is wide", () => {
    expect(possibleOpenings([3, 4, 6, 9], 2)).toEqual([3, 6, 8, 9, 11]);
    expect(possibleOpenings([], 2)).toEqual([]);
  });

  test("are above every gap that is wide", () => {
    expect(openingsIn([0, 1, 3, 4, 9], 2)).toEqual([3, 9]);
    expect(openingsIn([], 2)).toEqual([]);
  });

  test("that some of the epochs leave possible move these like any that the others can make", () => {
    const arbitrary = fc.record({
      widest: fc.integer({ min: 2, max: 3 }),
      all: fc.uniqueArray(fc.nat({ max: 9 }), { minLength: 1, maxLength: 5 }),
      seen: fc.array(fc.boolean(), { minLength: 5, maxLength: 5 }),
    });
    fc.assert(
      fc.property(arbitrary, ({ widest, all, seen }) => {
        const sorted = all.toSorted((a, b) => a - b);
        const some = sorted.filter((_, i) => seen[i]);
        fc.pre(some.length > 0);
        const possible = possibleOpenings(some, widest);
        const moved = (opening: number): string => `${some.map((epoch) => epoch >= opening)}`;
        for (const opening of openingsIn(sorted, widest)) expect(possible.map(moved)).toContain(moved(opening));
      }),
    );
  });
});
