import { expect, test } from "vitest";
import { type Epochs, Guess } from "./guess.ts";
import { type Place, roots } from "./places.ts";

const field = (name: string): Place => roots.state.at(name);
const listFields = (places: ReadonlySet<Place> | Epochs): readonly string[] =>
  [...places.keys()].map((one) => one.field).sort();

function countUp(guess: Guess, name: string, numbers: number): void {
  for (let i = 0; i < numbers; i++) guess.observe({ [name]: i }, roots.state);
}

test("the epochs are linked to that of `leadership`, and the names to a process", () => {
  const guess = new Guess();
  guess.link([
    [field("term"), roots.epoch],
    [field("votedIn"), field("term")],
    [roots.process, field("votedFor")],
    [field("retries"), field("limit")],
  ]);
  expect(listFields(guess.places.epochs)).toEqual(["epoch", "term", "votedIn"]);
  expect(listFields(guess.places.names)).toEqual(["process", "votedFor"]);
});

test("a field with twelve numbers is seen to grow, unless it holds names", () => {
  const guess = new Guess();
  guess.link([
    [field("version"), field("seen")],
    [field("holder"), roots.process],
  ]);
  countUp(guess, "version", 12);
  countUp(guess, "holder", 12);
  countUp(guess, "retries", 11);
  expect(listFields(guess.places.epochs)).toEqual(["epoch", "seen", "version"]);
});

test("a counter that is ruled out stays plain, and is an obstacle only if it seems to have no end", () => {
  const guess = new Guess();
  countUp(guess, "rounds", 20);
  expect(guess.ruleOut(field("rounds"), "it is halved")).toBe(true);
  expect(listFields(guess.places.epochs)).toEqual(["epoch"]);
  expect(guess.findProblem()).toBeNull();
  countUp(guess, "rounds", 30);
  expect(guess.findProblem()).toContain("it is halved");
});

test("a field that is linked to the epoch of `leadership` cannot be ruled out, not even beforehand", () => {
  const guess = new Guess();
  guess.ruleOut(field("term"), "it is halved");
  guess.link([[field("term"), roots.epoch]]);
  expect(guess.findProblem()).toBe("it is halved");
  expect(guess.ruleOut(field("term"), "it is doubled")).toBe(false);
});

test("a guess that begins with another one does not change it", () => {
  const first = new Guess();
  first.link([[field("term"), roots.epoch]]);
  const second = new Guess(first);
  second.link([[field("term"), field("votedIn")]]);
  expect(listFields(second.places.epochs)).toEqual(["epoch", "term", "votedIn"]);
  expect(listFields(first.places.epochs)).toEqual(["epoch", "term"]);
});

test("a countdown may have as many numbers as its first one says", () => {
  const guess = new Guess();
  for (let left = 60; left > 45; left--) guess.observe({ left }, roots.state);
  guess.ruleOut(field("left"), "it is lowered");
  countUp(guess, "left", 61);
  expect(guess.findProblem()).toBeNull();
  countUp(guess, "left", 70);
  expect(guess.findProblem()).toContain("it is lowered");
});

test("a long period is granted only if few of its remainders occur", () => {
  const guess = new Guess();
  guess.link([
    [field("ballot"), roots.epoch],
    [field("term"), roots.epoch],
  ]);
  for (const ballot of [0, 101, 102, 203, 301]) guess.observe({ ballot }, roots.state);
  countUp(guess, "term", 150);
  expect(guess.grant({ place: field("ballot"), factor: 100, isDivisor: true })).toBe(true);
  expect(guess.grant({ place: field("term"), factor: 100, isDivisor: true })).toBe(false);
  expect(guess.grant({ place: field("term"), factor: 3, isDivisor: true })).toBe(true);
  expect([field("ballot"), field("term")].map((place) => guess.places.epochs.get(place))).toEqual([100, 3]);
});

test.each([
  [Date.UTC(2030, 0), null],
  [2 ** 52 - 1, "“term” has the term 4503599627370495, which is too high to follow"],
  [Number.MAX_SAFE_INTEGER, null],
])("a term leaves room for those after it, unless it is beyond all terms: %i", (term, problem) => {
  const guess = new Guess();
  guess.link([[field("term"), roots.epoch]]);
  guess.observe({ term }, roots.state);
  expect(guess.findProblem()).toBe(problem);
});
