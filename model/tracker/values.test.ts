import { expect, test } from "vitest";
import { type Place, roots } from "./places.ts";
import { mapNumbers, mayBeEpoch } from "./values.ts";

const writePaths = (value: unknown, root: Place): unknown => mapNumbers(value, root, (_, { path }) => path);

test("a message has the same places in an effect and in an event, and each type has its own", () => {
  const message = { type: "Vote", ballot: [7, 1] };
  const paths = { type: "Vote", ballot: ["message(Vote).ballot[0]", "message(Vote).ballot[1]"] };
  expect(writePaths({ to: 2, message }, roots.effect)).toEqual({ to: "process", message: paths });
  expect(writePaths({ from: 2, message }, roots.event)).toEqual({ from: "process", message: paths });
  expect(writePaths(["Ask", 7], roots.message)).toEqual(["Ask", "message(Ask)[1]"]);
});

test("objects in a list share a place, and so do the values under numeric keys and in a map", () => {
  const state = { log: [{ term: 1 }, { term: 2 }], seen: { 1: 5, 2: 6 }, votes: new Map([[3, new Set([1])]]) };
  expect(writePaths(state, roots.state)).toEqual({
    log: [{ term: "state.log[].term" }, { term: "state.log[].term" }],
    seen: { 1: "state.seen[]", 2: "state.seen[]" },
    votes: new Map([["state.votes[keys]", new Set(["state.votes[][keys]"])]]),
  });
});

test("only a safe integer from 0 on may be an epoch", () => {
  expect([0, 7, -1, 0.5, 2 ** 53, Number.POSITIVE_INFINITY, null].filter(mayBeEpoch)).toEqual([0, 7]);
});
