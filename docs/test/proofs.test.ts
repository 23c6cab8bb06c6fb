import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { proofs } from "../../proofs/inductive/index.ts";

test("the page lists every proof with its claims", () => {
  const page = readFileSync(new URL("../reference/checker/proofs.md", import.meta.url), "utf8");
  const rows = Object.entries(proofs).map(([name, { link }]) => {
    const claims = link.specification.invariants.flatMap(({ proves }) => proves ?? []);
    return `- \`${name}\`: ${claims.join("; ")}`;
  });
  expect(page.split("## Prove your own protocol")[0]!.match(/^- `.*$/gm)).toEqual(rows);
});
