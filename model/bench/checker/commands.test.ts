import { expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../../cli/test/fixtures/recorder.ts";
import { countDefiniteCells, readVerdicts } from "./commands.ts";

test.each([
  ["bully --claim at-most-one-leads", "holds"],
  ["bully --claim at-most-one-leads --crisis lost-message", "violated"],
  ["bully --claim at-most-one-leads --strategy breadth --max-states 5", "undecided"],
  ["raft --nodes 2 --claim at-most-one-leads --bound term=1 --requests 0", "holds within bounds"],
  ["bully --recovers --crisis missing-link", "violated"],
])("The bench reads the verdict of `check %s` from its report", async (line, verdict) => {
  const { out } = await recorded(["check", ...line.split(" ")], { algorithms: registry });
  expect(readVerdicts([out, out])).toBe(verdict);
});

test("The bench counts the cells of a matrix that have a verdict without a bound", { tags: "long" }, async () => {
  const count = async (...options: readonly string[]): Promise<number> => {
    const file = `${import.meta.dirname}/undeclared/votes.ts`;
    return countDefiniteCells((await recorded(["matrix", file, "--crisis", "calm", "--json", ...options])).out);
  };
  expect(await count()).toBe(3);
  expect(await count("--max-states", "20")).toBe(0);
});

test("It shows verdicts that differ, and refuses a report without one", () => {
  expect(readVerdicts(["✓ a: holds\n✗ b: violated in 3 steps"])).toBe("holds, violated");
  expect(() => readVerdicts(["✓ a: holds", "0.4.0"])).toThrow("no verdict");
});
