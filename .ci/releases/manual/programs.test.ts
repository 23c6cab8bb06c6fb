import { expect, test } from "vitest";
import { applyChange } from "./programs.ts";

const programs = [
  { where: "a.md:1", code: "elect({ old: 1 });" },
  { where: "a.md:9", code: "elect({});" },
  { where: "b.md:1", code: "elect({ old: 1 });" },
];

test("A change reaches only the program of its page", () => {
  const changed = applyChange(programs, { page: "a.md", before: "old", after: "$&er" });
  expect(changed.map(({ code }) => code)).toEqual(["elect({ $&er: 1 });", "elect({});", "elect({ old: 1 });"]);
});

test.each([
  ["a text that is gone", "a.md", "gone", "0 times"],
  ["a page that is gone", "c.md", "old", "0 times"],
  ["a text that is ambiguous", "a.md", "elect", "2 times"],
])("A change of %s fails", (_, page, before, said) => {
  expect(() => applyChange(programs, { page, before, after: "" })).toThrow(said);
});
