/** What the page of Bully as published says about halting, against the rows of the crisis matrix. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { catalogue } from "../../model/catalogue/index.ts";
import { pinned } from "../../model/catalogue/pins.ts";
import { listed } from "../../model/output/text/words.ts";

const page = readFileSync(new URL("../algorithms/garcia-molina.md", import.meta.url), "utf8");
const crises = catalogue.filter(({ row }) => row === "bully").map(({ crisis }) => crisis!);
const hasTwo = (algorithm: string, crisis: string): boolean =>
  pinned[`${algorithm}, ${crisis}`]!.verdicts["at most one leads"]!.startsWith("violated");

test("The page names the faults under which halting prevents two leaders, and halting never does harm", () => {
  const better = crises.filter((crisis) => hasTwo("bully", crisis) && !hasTwo("garcia-molina", crisis));
  expect(page).toContain(`under these faults: ${listed(better)}.`);
  expect(crises.filter((crisis) => hasTwo("garcia-molina", crisis) && !hasTwo("bully", crisis))).toEqual([]);
});
