/** The page *Which algorithm?* says what the explorer found. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { withPart } from "../generator/parts.ts";
import { choicesTable } from "../generator/which-algorithm.ts";

const file = new URL("../concepts/which-algorithm.md", import.meta.url);
const table = choicesTable();

test("The table is what is pinned of the crisis matrix", async () => {
  const page = withPart(readFileSync(file, "utf8"), "choices", table);
  await expect(page).toMatchFileSnapshot("../concepts/which-algorithm.md");
});

test("Every algorithm can be chosen", () => {
  const links = [...table.matchAll(/\(\.\.\/algorithms\/(.*?\.md)\)/g)].map(([, page]) => page);
  expect(links.toSorted()).toEqual(readdirSync(new URL("../algorithms", import.meta.url)).toSorted());
});
