import { expect, test } from "vitest";
import { groups, parentOf, placeOf } from "./groups.ts";

const groupOf = (file: string): string => groups[placeOf(file)[0]]!.title;

test("A new page falls into the group of its folder", () => {
  expect(groupOf("something-new.md")).toBe("Guides");
  expect(groupOf("algorithms/something-new.md")).toBe("Algorithms");
  expect(groupOf("generated/something-new.md")).toBe("Reference");
});

test("A page that is named has its place, whatever else it matches", () => {
  expect(groupOf("glossary.md")).toBe("Start");
  expect(groupOf("semantics.md")).toBe("Reference");
  expect(groupOf("generated/museum.md")).toBe("Algorithms");
  expect(placeOf("hosts.md")[1]).toBeLessThan(placeOf("something-new.md")[1]);
});

test("A page in a folder stands below the page that is named like the folder", () => {
  expect(parentOf("generated/commands/check.md")).toBe("generated/commands.md");
});

test("A file in a folder that no group knows is an error", () => {
  expect(() => placeOf("elsewhere/page.md")).toThrow(/docs\/elsewhere\/page\.md/);
});
