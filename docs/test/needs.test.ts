import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Requirements } from "../../impl/hosts/needs.ts";
import { requirementsByName } from "../../impl/hosts/test/algorithms/requirements.ts";
import { registry } from "../../model/catalogue/registry.ts";
import type { Capability } from "../../spec/host-requirements.ts";

const page = "../reference/hosts/own-host.md";
const capabilities: readonly Capability[] = ["failover", "rising epochs", "restart of all"];

function describeRequirements({ needs, lacks }: Requirements): string {
  const cells = capabilities.map((capability) => (lacks.includes(capability) ? "**no**" : "yes"));
  return [...cells, needs.join(", ")].join(" | ");
}

test("The table of what each algorithm gives and needs is that of the hosts", async () => {
  const rows = new Map<string, string[]>();
  for (const [name, requirements] of Object.entries(requirementsByName)) {
    const cells = describeRequirements(requirements);
    if (registry[name]!.isMessage !== null) rows.set(cells, [...(rows.get(cells) ?? []), name]);
  }
  const table = [
    `| algorithm | ${capabilities.join(" | ")} | it needs |`,
    "|---|---|---|---|---|",
    ...[...rows].map(([cells, names]) => `| ${names.join(", ")} | ${cells} |`),
  ];
  const text = readFileSync(new URL(page, import.meta.url), "utf8");
  const wanted = text.replace(/(<!-- needs: .* -->\n)[\s\S]*?(<!-- end of needs -->)/, `$1${table.join("\n")}\n$2`);
  expect(wanted).toContain(table.at(-1));
  await expect(wanted).toMatchFileSnapshot(page);
});
