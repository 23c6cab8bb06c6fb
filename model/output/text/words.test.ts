import { expect, test } from "vitest";
import { findMeant } from "../../../spec/spelling.ts";
import { counted, grouped, insteadOf, listed, plainName } from "./words.ts";

test("thousands are separated", () => {
  expect([0, 999, 1000, 2255243].map(grouped)).toEqual(["0", "999", "1,000", "2,255,243"]);
});

test("one is singular, everything else is plural", () => {
  expect([0, 1, 2].map((count) => counted(count, "crash", "crashes"))).toEqual(["0 crashes", "1 crash", "2 crashes"]);
});

test("the last part of a list has its own conjunction", () => {
  expect([[], [1], [1, 2], [1, 2, 3]].map((parts) => listed(parts))).toEqual(["", "1", "1 and 2", "1, 2 and 3"]);
  expect(listed(["a", "b"], "or")).toBe("a or b");
});

test("a name may be typed in lower case and with hyphens", () => {
  expect(plainName("At most one leads!")).toBe("at-most-one-leads");
});

test.each([
  ["crashs", "crashes"],
  ["lsoses", "losses"],
  ["AMNESIA", "amnesia"],
  ["part", "partitions"],
])("“%s” suggests %s", (typed, meant) => {
  expect(findMeant(typed, ["crashes", "losses", "amnesia", "partitions"])).toBe(meant);
});

test("a name that is not similar to any other gives no suggestion", () => {
  expect(findMeant("bogus", ["crashes", "losses"])).toBeUndefined();
  expect(findMeant("-", ["crashes"])).toBeUndefined();
});

test("the message for a mistyped name has the nearest name and all names, in quotation marks that work in a shell", () => {
  expect(insteadOf("one leeds", ["one leads", "two"], "claims")).toBe(
    'Did you mean "one leads"? The claims: "one leads", two.',
  );
  expect(insteadOf("x", [], "claims")).toBe("There are no claims.");
});
