import { expect, test } from "vitest";
import { listShifted, renameProcesses, shiftEpochs } from "./declarations.ts";
import { roots } from "./places.ts";

const { state } = roots;

test("a shift changes only the epochs, and not a number that stands for none", () => {
  const epochs = new Map(["term", "votedIn", "ackedIn"].map((name) => [state.at(name), 1]));
  const others = { votedIn: -1, ackedIn: Number.MAX_SAFE_INTEGER, retries: 3 };
  expect(shiftEpochs({ term: 3, ...others }, state, epochs, (epoch) => epoch + 10)).toEqual({ term: 13, ...others });
});

test("a shift keeps the remainder of a period", () => {
  const epochs = new Map([[state.at("ballot"), 3]]);
  expect(shiftEpochs({ ballot: 14 }, state, epochs, (epoch) => epoch - 4)).toEqual({ ballot: 2 });
});

test("the places of a declared shift are those whose numbers it changes", () => {
  const places = listShifted({ term: 3, retries: 3 }, state, (_, shift) => ({ term: shift(3), retries: 3 }));
  expect(places).toEqual([state.at("term")]);
});

test("a renaming changes names and keys, and keeps a sorted list sorted", () => {
  const lists = [state.at("votes"), state.at("queue")];
  const names = new Set([state.at("votedFor"), ...lists.flatMap((list) => [list.within("[0]"), list.within("[1]")])]);
  const places = { epochs: new Map(), terms: new Set([]), names, unsorted: new Set([state.at("queue")]) };
  const value = { votedFor: 1, retries: 1, votes: [1, 2], queue: [1, 2], heard: { 1: true, 2: false } };
  expect(renameProcesses(value, state, places, [1, 2, 3], (name) => 4 - name)).toEqual({
    votedFor: 3,
    retries: 1,
    votes: [2, 3],
    queue: [3, 2],
    heard: { 3: true, 2: false },
  });
});
