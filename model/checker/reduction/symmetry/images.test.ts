import { expect, test } from "vitest";
import { Images } from "./permutations.ts";

const complaint = (_value: number, what: string): Error => new Error(what);

/** Names of three processes, exchanged: 0, 1 and 2. */
const exchanged = (value: number, first: number): number =>
  value === first ? first + 1 : value === first + 1 ? first : value;

test("the turn takes each name to the next, and the last to the first", () => {
  const images = new Images(3, exchanged, complaint);
  expect([0, 1, 2].map((value) => images.of(1, value))).toEqual([1, 2, 0]);
});

test("whoever is asked for an image may ask for images of the same value meanwhile", () => {
  // As where searches agree on numbers: whoever needs a new one learns first what others have found.
  const meanwhile: number[][] = [];
  let isAsking = false;
  const images: Images = new Images(
    3,
    (value, first) => {
      if (first === 1 && !isAsking) {
        isAsking = true;
        meanwhile.push([0, 1, 2].map((other) => images.of(1, other)));
        isAsking = false;
      }
      return exchanged(value, first);
    },
    complaint,
  );
  expect(images.of(1, 0)).toBe(1);
  expect(meanwhile.length).toBeGreaterThan(0);
  for (const turned of meanwhile) expect(turned).toEqual([1, 2, 0]);
});
