import { expect, test } from "vitest";
import { findParent, groups, placeOf } from "./groups.ts";

const groupOf = (file: string): string => groups[placeOf(file)[0]]!.title;

test("A new page falls into the group of its folder", () => {
  expect(groupOf("guides/something-new.md")).toBe("Guides");
  expect(groupOf("concepts/more/something-new.md")).toBe("Concepts");
  expect(groupOf("architecture.md")).toBe("Reference");
  expect(groupOf("install.md")).toBe("Guides");
});

test("A page that is named comes before the others", () => {
  expect(placeOf("guides/tabs.md")[1]).toBeLessThan(placeOf("guides/a-new-one.md")[1]);
});

test("A page in a subfolder stands below the README there, or the page that is named like the folder", () => {
  const files = new Set(["guides/a.md", "guides/b/README.md"]);
  expect(findParent("guides/a/one.md", files)).toBe("guides/a.md");
  expect(findParent("guides/b/one.md", files)).toBe("guides/b/README.md");
  expect(findParent("guides/b/README.md", files)).toBeUndefined();
  expect(findParent("guides/c/one.md", files)).toBeUndefined();
});
