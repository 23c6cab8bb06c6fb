import { expect, test } from "vitest";
import { recogniseCopies, shareWithCopies } from "./copies.ts";
import { HostError } from "./error.ts";

test("The first value that is offered under a name is shared", () => {
  const first = shareWithCopies("of this test", {});
  expect(shareWithCopies("of this test", {})).toBe(first);
  expect(shareWithCopies("another of this test", {})).not.toBe(first);
});

test("instanceof accepts an error of another copy, and nothing that only looks like one", () => {
  class Copy extends Error {}
  recogniseCopies(Copy, "HostError");
  expect(new Copy()).toBeInstanceOf(HostError);
  expect(new HostError("store", "")).toBeInstanceOf(Copy);
  const alike = Object.assign(new Error(), { name: "HostError", code: "store" });
  const others: unknown[] = [alike, null, undefined, "text", Object.create(null), HostError.prototype];
  expect(others.filter((other) => other instanceof HostError)).toEqual([]);
});

test("A subclass accepts only its own instances", () => {
  class Special extends HostError {}
  expect(new Special("store", "")).toBeInstanceOf(Special);
  expect(new Special("store", "")).toBeInstanceOf(HostError);
  expect(new HostError("store", "")).not.toBeInstanceOf(Special);
});
