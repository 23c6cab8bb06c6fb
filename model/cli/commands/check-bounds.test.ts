/** What `check` does about claims that hold within its default bounds. */
import { expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import type { Exploration, Trial } from "../../checker/index.ts";
import { readTrace } from "../../output/trace/read-file.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";

/** Checks a built-in algorithm that has these default bounds. */
async function checking(line: string, bounds: Readonly<Record<string, number>>) {
  const args = line.split(" ");
  const algorithms = { [args[0]!]: { ...registry[args[0]!]!, bounds } };
  const { out, status } = await recorded(["check", ...args], { algorithms });
  return { status, out, text: out.replace(/\s+/g, " ") };
}

test("all epochs are explored if that ends, and the counts stay those within the bounds", {
  tags: "long",
}, async () => {
  const line = "raft --nodes 2 --claim at-most-one-leads --json";
  const resultOf = async (rest: string): Promise<Exploration & { readonly trial?: Trial }> =>
    JSON.parse((await checking(line + rest, { term: 1 })).out);
  const [usual, given] = [await resultOf(""), await resultOf(" --bound term=1")];
  expect(usual.verdicts[0]!.verdict).toBe("holds");
  expect(usual.trial?.inAllEpochs).toMatchObject({ exhaustive: true, relativeEpochs: true });
  expect(given.verdicts[0]!.verdict).toBe("holds within bounds");
  expect(given).not.toHaveProperty("trial");
  expect(usual.states).toBe(given.states);
});

test("a violation beyond the bounds is shown, with bounds that have it", { tags: "long" }, async () => {
  const line = "raft --crisis slow-network --claim at-most-one-leads";
  const { text, status } = await checking(line, { term: 1 });
  expect(status).toBe(1);
  const [, flags] = /“at most one leads” is violated with (.*?)\./.exec(text)!;
  expect((await checking(`${line} ${flags}`, { term: 1 })).status).toBe(1);
  // A given bound stays, so the violation is not found. But it has no room for a second election.
  expect((await checking(`${line} --bound term=1`, { term: 1 })).status).toBe(3);
  const { scenario } = readTrace((await checking(`${line} --trace json`, { term: 1 })).out, "the trace");
  expect(scenario.bounds["term"]).toBeGreaterThan(1);
});

test("bounds rise if no leader can be replaced within them", { tags: "long" }, async () => {
  const line = "raft-production --nodes 2 --crisis slow-network --claim leaders-were-elected-by-voters --requests 0";
  const { text, status } = await checking(line, { term: 1 });
  expect(text).toContain("✓ leaders were elected by voters: holds within bounds");
  expect(text).toContain("Every state with term ≤ 2 was explored.");
  expect(status).toBe(0);
});

test("a claim is undecided if higher bounds do not help", { tags: "long" }, async () => {
  const { text, status } = await checking("synod --nodes 2 --crisis slow-network --claim agreement", { ballot: 2 });
  expect(text).toContain("agreement: undecided");
  expect(text).toContain("No new leader was seen after the faults");
  expect(status).toBe(3);
});
