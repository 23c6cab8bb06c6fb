/** The figures in README.md are those that are pinned and recorded. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readRecord } from "../../model/bench/checker/record.ts";
import { reference } from "../../model/bench/checker/subjects.ts";
import { catalogue } from "../../model/catalogue/index.ts";
import { isSteppingDown, leadersIn } from "../../model/catalogue/leaders.ts";
import { pinned, pinnedRecoveries } from "../../model/catalogue/pins.ts";
import type { Verdict } from "../../model/checker/index.ts";

const read = (file: string): string => readFileSync(new URL(file, import.meta.url), "utf8");
const readme = read("../../README.md");

type Found = Pick<Verdict, "claim" | "verdict">;

const [head, ...lines] = [...(/^\| fault.*\n(?:\|.*\n)+/m.exec(readme)?.[0] ?? "").matchAll(/^\| (.*) \|$/gm)].map(
  ([, cells]) => cells!.split(" | "),
);
const algorithms = (head ?? []).slice(1).map((name) => name.toLowerCase().replace(" ", "-"));

/** A cell of the table: how many can lead at the same time, from the pinned verdicts. */
function cellOf(algorithm: string, crisis: string): string {
  const { id } = catalogue.find((one) => one.row === algorithm && one.crisis === crisis)!;
  const verdicts = Object.entries(pinned[id]!.verdicts).map(told);
  const runs = Object.entries(pinnedRecoveries[id]!.verdicts).map(told);
  const stepping = runs.filter(({ claim }) => isSteppingDown(claim));
  const { leaders, because, isWithinBounds } = leadersIn(verdicts, stepping, true);
  return leaders === "two"
    ? `two, ${verdicts.find(({ claim }) => claim === because)!.rest}`
    : `${leaders}${isWithinBounds ? " ≤" : ""}`;
}

/** The parts of a pinned verdict: "violated, 11 steps". */
function told([claim, text]: readonly [string, string]): Found & { readonly rest: string } {
  const [verdict = "", rest = ""] = text.split(", ");
  return { claim, verdict: verdict.replace(" almost surely", "") as Found["verdict"], rest };
}

test("The table has at most eight lines", () => {
  expect(algorithms.length).toBeGreaterThan(0);
  expect(lines.length).toBeGreaterThan(0);
  expect(lines.length + 2).toBeLessThanOrEqual(8);
});

test.each(lines)("The verdicts under the fault %s are those that are pinned", (crisis, ...cells) => {
  expect(cells).toEqual(algorithms.map((algorithm) => cellOf(algorithm, crisis!)));
});

test("The figures of the reference model are those that the bench recorded", () => {
  const { rows, spin } = readRecord();
  const compared = spin.find(({ name }) => name === reference)!;
  const { states, transitions, cpuSeconds } = rows.find(({ name }) => name === reference)!;
  for (const figure of [
    `${states.toLocaleString("en")} states and ${transitions.toLocaleString("en")} transitions`,
    `${cpuSeconds.toFixed(2)} s of processor time, ${compared.ratio.toFixed(1)} times as fast as Spin`,
    `it is ${compared.diagrams!.toFixed(1)} times as fast`,
  ]) {
    expect(readme).toContain(figure);
  }
});
