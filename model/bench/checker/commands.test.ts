import { expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../../cli/test/fixtures/recorder.ts";
import { countCells, readVerdicts } from "./commands.ts";

test.each([
  ["bully --claim at-most-one-leads", "holds"],
  ["bully --claim at-most-one-leads --crisis lost-message", "violated"],
  ["bully --claim at-most-one-leads --strategy breadth --max-states 5", "undecided"],
  ["raft --crisis calm --nodes 2 --claim at-most-one-leads --bound term=1 --requests 0", "holds within bounds"],
  ["bully --recovers --crisis missing-link", "violated"],
])("The bench reads the verdict of `check %s` from its report", async (line, verdict) => {
  const { out } = await recorded(["check", ...line.split(" ")], { algorithms: registry });
  expect(readVerdicts([out, out])).toBe(verdict);
});

test("The bench counts the cells of a matrix that have a verdict without a bound", { tags: "long" }, async () => {
  const file = `${import.meta.dirname}/undeclared/votes.ts`;
  const { out } = await recorded(["matrix", file, "--crisis", "calm", "--json"]);
  expect(countCells(out)).toEqual({ definite: 3, all: 3 });
  for (const answer of ["recovers ≤", "undecided"])
    expect(countCells(out.replace('"answer": "recovers"', `"answer": "${answer}"`))).toEqual({ definite: 2, all: 3 });
  expect(countCells(out.replace('"answer": "holds"', '"answer": "not tested"'))).toEqual({ definite: 2, all: 2 });
});

test("It shows verdicts that differ, and refuses a report without one", () => {
  expect(readVerdicts(["✓ a: holds\n✗ b: violated in 3 steps"])).toBe("holds, violated");
  expect(() => readVerdicts(["✓ a: holds", "0.4.0"])).toThrow("no verdict");
});
