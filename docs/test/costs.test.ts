/** The figures in docs/reference/costs.md are those of the record. model/catalogue/costs/recorded.test.ts computes the quick ones again. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readDear } from "../../model/catalogue/test/costs/dear.ts";
import { readRecord, subjectOf } from "../../model/catalogue/test/costs/record.ts";
import type { CountedFrom } from "../../model/checker/index.ts";

const page = readFileSync(new URL("../reference/costs.md", import.meta.url), "utf8");
const record = readRecord();
const dear = readDear();
const sizes = [3, 4, 5, 6];

const rings = {
  lelann: "Le Lann",
  "chang-roberts": "Chang and Roberts",
  "dolev-klawe-rodeh": "Dolev, Klawe and Rodeh",
  "hirschberg-sinclair": "Hirschberg and Sinclair",
};
const others = {
  bully: "Bully",
  stoller: "Stoller",
  invitation: "Invitation",
  paxos: "Paxos",
  lease: "Lease",
  "token-ring": "Token ring",
};

/** The worst cases that are recorded for 3 to 5 processes. */
function describeWorst(algorithm: string, from: CountedFrom, currency: "messages" | "ticks"): string {
  const figures = [3, 4, 5].map((nodes) => {
    const key = `${algorithm} / ${from} / ${nodes}`;
    const [exact, run] = [record.exact[key], dear[`${key} / ${currency}`]];
    if (exact !== undefined) return exact[currency].most;
    return run === undefined ? "undecided" : `${run.cost} or more`;
  });
  return figures.join(", ");
}

test("The table has the recorded worst cases, and no other rows", () => {
  const begin = (id: string, name: string): string => `| ${name} | ${describeWorst(id, "beginning", "messages")} |`;
  expect(page.match(/^\| .*\d.*$/gm)).toEqual([
    ...Object.entries(rings).map(([id, name]) => `${begin(id, name)} | |`),
    ...Object.entries(others).map(
      ([id, name]) =>
        `${begin(id, name)} ${describeWorst(id, "crash", "messages")} | ${describeWorst(id, "crash", "ticks")} |`,
    ),
  ]);
});

test.each([
  ["*n*²", "lelann", "beginning", (n: number) => n * n],
  ["*n*(*n* + 1)/2 + *n*", "chang-roberts", "beginning", (n: number) => (n * (n + 1)) / 2 + n],
  ["2*n*⌊log₂ *n*⌋ + 2*n*", "dolev-klawe-rodeh", "beginning", (n: number) => 2 * n * Math.floor(Math.log2(n)) + 2 * n],
  ["*n*² - *n* - 1", "bully", "crash at rest", (n: number) => n * n - n - 1],
] as const)("The formula %s is exact for %s, and is the one that the command prints", (text, id, from, formula) => {
  expect(page).toContain(text);
  expect(sizes.map((nodes) => record.exact[`${id} / ${from} / ${nodes}`]!.messages.most)).toEqual(sizes.map(formula));
  expect(sizes.map((nodes) => subjectOf(id, from).most!.of(nodes))).toEqual(sizes.map(formula));
});

test("Chang and Roberts' best case and mean follow their formulas", () => {
  expect(page).toContain("3*n* - 1 at best, and *n*·H(*n*) + *n* on average");
  for (const nodes of sizes) {
    const { messages, mean } = record.exact[`chang-roberts / beginning / ${nodes}`]!;
    const harmonic = Array.from({ length: nodes }, (_, i) => 1 / (i + 1)).reduce((a, b) => a + b);
    const printed = subjectOf("chang-roberts", "beginning");
    expect([messages.least, printed.least!.of(nodes)]).toEqual([3 * nodes - 1, 3 * nodes - 1]);
    for (const value of [mean, printed.mean!.of(nodes)]) expect(value).toBeCloseTo(nodes * harmonic + nodes);
  }
});

test.each([
  ["chang-roberts", rings["chang-roberts"]],
  ["itai-rodeh", "Itai and Rodeh"],
  ["dolev-klawe-rodeh", rings["dolev-klawe-rodeh"]],
  ["hirschberg-sinclair", rings["hirschberg-sinclair"]],
])("The mean of %s is the recorded one", (id, name) => {
  const { messages, standardError } = record.means[id]!.find(({ nodes }) => nodes === 32)!;
  expect(page).toContain(`${messages.toFixed(1)} ± ${standardError.toFixed(1)} for ${name}`);
});

test("The figures of Raft in the text are those that were recorded", () => {
  const { arrives, messages, ticks } = record.exact["raft / beginning / 3"]!;
  expect([arrives, page]).toEqual(["almost surely", expect.stringContaining("a leader is elected with probability 1")]);
  expect(page).toContain(`three processes need at least ${messages.least} messages and ${ticks.least} ticks`);
});

test.each(["raft / beginning", "raft / crash", "itai-rodeh / beginning"])("%s has no worst case", (key) => {
  expect(sizes.map((nodes) => record.exact[`${key} / ${nodes}`]?.messages.most)).toEqual(sizes.map(() => null));
});
