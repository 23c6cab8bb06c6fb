/** The table that compares the two versions of Bully, against the rows of the crisis matrix. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { catalogue } from "../../model/catalogue/index.ts";
import { pinned } from "../../model/catalogue/pins.ts";

const page = readFileSync(new URL("../algorithms/garcia-molina.md", import.meta.url), "utf8");
const shown = [...page.matchAll(/^\| ([a-z ]+) \| (one leader|two leaders) \| (one leader|two leaders) \|$/gm)];

/** What the page says of an algorithm in a crisis: whether two processes ever lead at once. */
function seen(algorithm: string, crisis: string): string {
  const verdict = pinned[`${algorithm}, ${crisis}`]!.verdicts["at most one leads"]!;
  return verdict.startsWith("violated") ? "two leaders" : "one leader";
}

describe("docs/algorithms/garcia-molina.md", () => {
  test("compares the two versions in every crisis", () => {
    const crises = catalogue.filter(({ row }) => row === "bully").map(({ crisis }) => crisis);
    expect(shown.map(([, crisis]) => crisis)).toEqual(crises);
  });

  test.each(shown.map(([, crisis, simplified, published]) => [crisis!, simplified, published]))(
    "says rightly what happens in: %s",
    (crisis, simplified, published) => {
      expect([seen("bully", crisis!), seen("garcia-molina", crisis!)]).toEqual([simplified, published]);
    },
  );
});
