/** The figures in docs/reference/costs.md are those of the record. model/catalogue/costs/recorded.test.ts computes the quick ones again. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readDear } from "../../model/catalogue/costs/dear.ts";
import { reckoning } from "../../model/catalogue/costs/reckon.ts";
import { type RecordedCost, readRecord, subjectOf } from "../../model/catalogue/costs/record.ts";
import { type Simulated, simulatedSizes } from "../../model/catalogue/costs/simulated.ts";
import type { CountedFrom } from "../../model/checker/index.ts";

const page = readFileSync(new URL("../reference/costs.md", import.meta.url), "utf8");

/** The cells of each row, by its name. */
const rows = new Map(
  [...page.matchAll(/^\|([^|]*)\|(.*)\|$/gm)].map(([, name, cells]) => [
    name!.trim(),
    cells!.split("|").map((cell) => cell.trim()),
  ]),
);

const record = readRecord();
const dear = readDear();
const sizes = [3, 4, 5, 6];

type Cell = (cost: RecordedCost) => number | null;
type Cells = () => readonly string[];

/** What was recorded for 3 to 6 processes: a dash if it is not finished and no lower bound is known. */
function recorded(
  algorithm: string,
  from: CountedFrom,
  cell: Cell,
  { ofNone = "none", currency }: { ofNone?: "none" | "undecided"; currency?: "messages" | "ticks" } = {},
): Cells {
  return () =>
    sizes.map((nodes) => {
      const key = `${algorithm} / ${from} / ${nodes}`;
      const cost = record.exact[key];
      if (cost === undefined) {
        const run = dear[`${key} / ${currency}`];
        return run === undefined ? "undecided" : `${run.cost} or more`;
      }
      const value = cell(cost);
      return value === null ? ofNone : numberOf(value);
    });
}

const most = (algorithm: string, from: CountedFrom): Cells =>
  recorded(algorithm, from, ({ messages }) => messages.most, { currency: "messages" });
const ticks = (algorithm: string, from: CountedFrom): Cells =>
  recorded(algorithm, from, (cost) => cost.ticks.most, { currency: "ticks" });
const least = (algorithm: string, from: CountedFrom): Cells =>
  recorded(algorithm, from, ({ messages }) => messages.least, { ofNone: "undecided" });
const formula = (algorithm: string, which: "most" | "least" | "mean", from: CountedFrom = "beginning"): Cells => {
  const { of } = subjectOf(algorithm, from)[which]!;
  return () => sizes.map((size) => numberOf(of(size)));
};
const simulated = (algorithm: string): Cells => {
  return () => atEachSize(algorithm, (found) => `${rounded(found.messages)} ± ${rounded(found.standardError)}`);
};
const beside = (algorithm: string): Cells => {
  const { of } = subjectOf(algorithm, "beginning").besideMean!;
  return () => atEachSize(algorithm, ({ nodes }) => rounded(of(nodes)));
};
const reduced = (algorithm: string): Cells => {
  const statesOf = (reduction: boolean): string => {
    const steps = reckoning(subjectOf(algorithm, "beginning"), 4, { reduction });
    for (;;) {
      const { done, value } = steps.next();
      if (done === true) return value.states.toLocaleString("en");
    }
  };
  return () => [statesOf(false), statesOf(true)];
};

/** By number of simulated processes; a dash if no runs were recorded. */
function atEachSize(algorithm: string, cell: (found: Simulated) => string): readonly string[] {
  return simulatedSizes.map((size) => {
    const found = record.means[algorithm]!.find(({ nodes }) => nodes === size);
    return found === undefined ? "undecided" : cell(found);
  });
}

/** The expected cells of each row. */
const cells: readonly (readonly [row: string, cells: Cells])[] = [
  ["Bully", reduced("bully")],
  ["Stoller", reduced("stoller")],
  ["Hirschberg and Sinclair, all rings", reduced("hirschberg-sinclair")],
  ["Le Lann: worst and best case", most("lelann", "beginning")],
  ["*n*²", formula("lelann", "most")],
  ["Chang and Roberts: worst case", most("chang-roberts", "beginning")],
  ["*n*(*n* + 1)/2 + *n*", formula("chang-roberts", "most")],
  ["Chang and Roberts: best case", least("chang-roberts", "beginning")],
  ["2*n* - 1 + *n*", formula("chang-roberts", "least")],
  ["Chang and Roberts: mean of all arrangements", recorded("chang-roberts", "beginning", ({ mean }) => mean)],
  ["*n*·H(*n*) + *n*", formula("chang-roberts", "mean")],
  ["Hirschberg and Sinclair: worst case", most("hirschberg-sinclair", "beginning")],
  ["8*n*(1 + ⌈log₂ *n*⌉) + *n*", formula("hirschberg-sinclair", "most")],
  ["Hirschberg and Sinclair: best case", least("hirschberg-sinclair", "beginning")],
  ["Dolev, Klawe and Rodeh: worst case", most("dolev-klawe-rodeh", "beginning")],
  ["2*n*⌊log₂ *n*⌋ + *n* + *n*", formula("dolev-klawe-rodeh", "most")],
  ["Dolev, Klawe and Rodeh: best case", least("dolev-klawe-rodeh", "beginning")],
  ["Dolev, Klawe and Rodeh: mean of all", recorded("dolev-klawe-rodeh", "beginning", ({ mean }) => mean)],
  ["Itai and Rodeh: worst case", most("itai-rodeh", "beginning")],
  ["Itai and Rodeh: best case", least("itai-rodeh", "beginning")],
  ["Chang and Roberts", simulated("chang-roberts")],
  ["*n*·H(*n*) + *n*, as above", beside("chang-roberts")],
  ["Dolev, Klawe and Rodeh", simulated("dolev-klawe-rodeh")],
  ["their bound, as above", beside("dolev-klawe-rodeh")],
  ["Hirschberg and Sinclair", simulated("hirschberg-sinclair")],
  ["their bound, 8*n*(...) + *n*", beside("hirschberg-sinclair")],
  ["Itai and Rodeh", simulated("itai-rodeh")],
  ["*n*·log₂ *n*, their order", beside("itai-rodeh")],
  ["at rest: worst-case messages", most("bully", "crash at rest")],
  ["*n*² - *n* - 1", formula("bully", "most", "crash at rest")],
  ["at rest: worst-case ticks", ticks("bully", "crash at rest")],
  ["at any moment: worst-case messages", most("bully", "crash")],
  ["at any moment: worst-case ticks", ticks("bully", "crash")],
  ["all start together, no crash: messages", most("bully", "beginning")],
  ["Stoller, all start together: messages", most("stoller", "beginning")],
  ["Stoller, at rest: worst-case messages", most("stoller", "crash at rest")],
  ["Stoller, at any moment: messages", most("stoller", "crash")],
  ["Stoller, at any moment: ticks", ticks("stoller", "crash")],
  ["Invitation, all start together: messages", most("invitation", "beginning")],
  ["Invitation, at any moment: messages", most("invitation", "crash")],
  ["Invitation, at any moment: ticks", ticks("invitation", "crash")],
  ["Paxos, all start together: messages", most("paxos", "beginning")],
  ["Paxos, the leader crashes: messages", most("paxos", "crash")],
  ["Paxos, the leader crashes: ticks", ticks("paxos", "crash")],
  ["lease, all start together: messages", most("lease", "beginning")],
  ["lease, the leader crashes: messages", most("lease", "crash")],
  ["lease, the leader crashes: ticks", ticks("lease", "crash")],
  ["token ring, all start together: messages", most("token-ring", "beginning")],
  ["token ring, the leader crashes: messages", most("token-ring", "crash")],
  ["token ring, the leader crashes: ticks", ticks("token-ring", "crash")],
  ["Raft, all start together: messages", most("raft", "beginning")],
  ["Raft, the leader crashes: messages", most("raft", "crash")],
  ["Raft with its log, all start together", most("raft-log", "beginning")],
  ["Raft with options, all start together", most("raft-production", "beginning")],
  ["Raft with options, the leader crashes", most("raft-production", "crash")],
];

test.each(cells)("The row %s is what was recorded", (row, wanted) => {
  expect(rows.get(row)).toEqual(wanted());
});

test("No row of numbers is left unchecked", () => {
  const names = [...rows]
    .filter(([, all]) => all.some((cell) => /\d$|^none$/.test(cell) && !cell.startsWith("n =")))
    .map(([name]) => name);
  expect(names.toSorted()).toEqual(cells.map(([row]) => row).toSorted());
});

test("The figures of Raft in the text are those that were recorded", () => {
  const { arrives, messages, ticks: time } = record.exact["raft / beginning / 3"]!;
  const text = page.replaceAll(/\s+/g, " ");
  expect([arrives, text]).toEqual(["almost surely", expect.stringContaining("a leader is elected with probability 1")]);
  expect(text).toContain(`three processes need at least ${messages.least} messages and ${time.least} ticks`);
  expect(record.exact["raft / beginning / 4"]?.messages.most).toBeNull();
});

function numberOf(value: number): string {
  return Number.isInteger(value) ? String(value) : value.toFixed(2);
}

function rounded(value: number): string {
  return value.toFixed(1);
}
