import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { plan } from "../../model/checker/decide/plan.ts";

test("the architecture page has every stage of the plan in its order, and says what it may conclude", () => {
  const page = readFileSync(new URL("../architecture.md", import.meta.url), "utf8");
  const rows = [...page.matchAll(/^\| \d+ \| (.+?) \|.*\| (\w+) \|$/gm)].map(([, name, concludes]) => [
    name,
    concludes,
  ]);
  expect(rows).toEqual([...new Set(plan)].map(([name, , concludes]) => [name, concludes]));
});
