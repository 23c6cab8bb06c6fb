import { expect, test } from "vitest";
import { Guess } from "./guess.ts";
import { type Place, roots } from "./places.ts";

const field = (name: string): Place => roots.state.at(name);
const listFields = (places: ReadonlySet<Place>): readonly string[] => [...places].map((one) => one.field).sort();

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
  expect(guess.findEndless()).toBeNull();
  countUp(guess, "rounds", 30);
  expect(guess.findEndless()).toContain("it is halved");
});

test("a field that is linked to the epoch of `leadership` cannot be ruled out, not even beforehand", () => {
  const guess = new Guess();
  guess.ruleOut(field("term"), "it is halved");
  guess.link([[field("term"), roots.epoch]]);
  expect(guess.findEndless()).toBe("it is halved");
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
