import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type Bargain, bargains, type Gift } from "../../impl/hosts/needs.ts";
import { registry } from "../../model/catalogue/registry.ts";

const page = "../elect/processes.md";
const gifts: readonly Gift[] = ["failover", "rising epochs", "restart of all"];

const describeBargain = ({ needs, lacks }: Bargain): string =>
  `${gifts.map((gift) => (lacks.includes(gift) ? "**no**" : "yes")).join(" | ")} | ${needs.join(", ")}`;

test("The table of what each algorithm gives and needs is that of the hosts", async () => {
  const rows = new Map<string, string[]>();
  for (const [name, bargain] of Object.entries(bargains)) {
    const cells = describeBargain(bargain);
    if (registry[name]!.isMessage !== null) rows.set(cells, [...(rows.get(cells) ?? []), name]);
  }
  const table = [
    `| algorithm | ${gifts.join(" | ")} | it needs |`,
    "|---|---|---|---|---|",
    ...[...rows].map(([cells, names]) => `| ${names.join(", ")} | ${cells} |`),
  ];
  const text = readFileSync(new URL(page, import.meta.url), "utf8");
  const wanted = text.replace(/(<!-- needs: .* -->\n)[\s\S]*?(<!-- end of needs -->)/, `$1${table.join("\n")}\n$2`);
  expect(wanted).toContain(table.at(-1));
  await expect(wanted).toMatchFileSnapshot(page);
});
