/** The figures in README.md are those that are pinned and recorded. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { round } from "../../model/bench/checker/page.ts";
import { readRecord } from "../../model/bench/checker/record.ts";
import { catalogue } from "../../model/catalogue/index.ts";
import { findProvedClaim } from "../../model/catalogue/proved.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { interregnum } from "../../model/cli/test/fixtures/program.ts";
import { findStaggeredEntry } from "../../model/matrix/staggered.ts";
import { withPart } from "../generator/parts.ts";

const read = (file: string): string => readFileSync(new URL(file, import.meta.url), "utf8");
const readme = read("../../README.md");

test("It shows the first screen as the command prints it", { tags: ["long", "gate"] }, async () => {
  const { status, out } = await interregnum([]);
  expect(status).toBe(0);
  const block = ["```text", out.trimEnd(), "```"].join("\n");
  await expect(withPart(readme, "first screen", block)).toMatchFileSnapshot("../../README.md");
});

test.each(["record-lease", "raft-production", "raft", "paxos", "token-ring"])(
  "One leader per epoch is proved for %s",
  (row) => {
    const entries = [...catalogue.filter((entry) => entry.row === row), findStaggeredEntry(row)];
    const unproved = entries.filter((entry) => findProvedClaim(entry) === undefined);
    expect(unproved.map(({ crisis }) => crisis)).toEqual(["amnesia", "lost write"]);
  },
);

test("The comparison with Spin is the one that the bench recorded", () => {
  const [raft, bully] = readRecord().spin.map(({ spinSeconds, commandSeconds }) => round(spinSeconds / commandSeconds));
  expect(readme).toContain(`is ${raft} and ${bully} times as fast as Spin`);
  const { machine, spin } = readRecord();
  const method = read("../reference/speed.md");
  expect(readme).toContain("(docs/reference/speed.md#compared-with-spin)");
  expect([machine, spin[0]!.processor].filter((fact) => !method.includes(fact!))).toEqual([]);
});

test("The figures for the matrix of a user's protocol are those that the bench recorded", () => {
  const matrices = readRecord().commands.filter(({ cells }) => cells !== undefined);
  const seconds = matrices.map(({ cpuSeconds }) => Math.round(cpuSeconds));
  const sum = (count: "definite" | "all"): number => matrices.reduce((total, { cells }) => total + cells![count], 0);
  expect(readme).toContain(
    `For ${matrices.length} sample elections it took ${Math.min(...seconds)} to ${Math.max(...seconds)} seconds`,
  );
  expect(readme).toContain(`${sum("definite")} of their ${sum("all")} cells`);
});

test("The invariant, its line, the change and the story are those of Raft's page", () => {
  const page = read("../invariants/raft.md");
  const section = /^## Read why it holds$(.*?)^## /ms.exec(readme)![1]!;
  const quoted = [...section.matchAll(/^(?:> |(?=[-+] ))(.+)$/gm)].map(([, line]) => line!);
  expect(quoted).toHaveLength(4);
  for (const line of quoted) expect(page).toContain(line);
});

test("It gives the number of algorithms", () => {
  expect(readme).toContain(`: ${Object.keys(registry).length} algorithms,`);
});

test("It has one picture, and links to the invariants on its first screen", () => {
  expect(readme.match(/!\[/g)).toHaveLength(1);
  expect(readme.split("\n").slice(0, 20).join("\n")).toContain("(docs/invariants/README.md)");
});
