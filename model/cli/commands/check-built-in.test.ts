/** What `check` takes from the page of a built-in algorithm, and when it does not. */
import { expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { calmScenario, decide } from "../../checker/index.ts";
import type { Subject } from "../load/subject.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";
import { findCell, listProved } from "./check-built-in.ts";

const raft: Subject = { name: "raft", isBuiltIn: true, ...registry["raft"]! };
const safe = "one leader per epoch";

test.each<[string, Partial<Subject>, object, string, string, boolean]>([
  ["a plain call", {}, {}, safe, "json", true],
  ["a claim that only the page adds", {}, {}, "epochs tell leaders apart", "claim", true],
  ["a claim that the page lacks", {}, {}, "one leads for good", "claim", false],
  ["a given bound", {}, {}, safe, "bound", false],
  ["a given parameter", {}, {}, safe, "set", false],
  ["given ticks", {}, {}, safe, "late-ticks", false],
  ["a given limit", {}, {}, safe, "max-states", false],
  ["another size", {}, { nodes: 4 }, safe, "nodes", false],
  ["a request", {}, { requests: 1 }, safe, "requests", false],
  ["a file of the same name", { isBuiltIn: false }, {}, safe, "json", false],
])("Is the recorded cell searched for %s?", async (_, changes, fields, claim, option, isSearched) => {
  const scenario = { ...calmScenario, ...fields };
  const cell = await findCell({ ...raft, ...changes }, "late messages", scenario, [claim], [[option]]);
  expect(cell?.id).toBe(isSearched ? "raft, late messages" : undefined);
});

test.each<[string, string, readonly (readonly [string, string])[], boolean]>([
  ["raft", "crash and return", [], true],
  ["raft", "crash and return", [["fairness", "returns=weak"]], false],
  ["record-lease", "crash and return", [], false],
  ["record-lease", "crash and return", [["fairness", "returns=weak"]], true],
  ["record-lease", "partition", [], true],
])(
  "The recovery of %s under %s counts only with the fairness of its page: %j",
  async (name, crisis, more, isSearched) => {
    const subject = { name, isBuiltIn: true, ...registry[name]! };
    const cell = await findCell(subject, crisis, calmScenario, ["one leads for good"], [["recovers"], ...more]);
    expect(cell !== undefined).toBe(isSearched);
  },
);

async function report(line: string, algorithms = registry): Promise<{ status: number; text: string }> {
  const { status, out } = await recorded(["check", ...line.split(" ")], { algorithms });
  return { status, text: out.replaceAll(/\s+/g, " ") };
}

const small = "raft --nodes 2 --bound term=1 --requests 0 --claim one-leader-per-epoch";

test("A proof stands beside the verdict of the search, and changes no status", async () => {
  const { text } = await report(small);
  expect(text).toContain("one leader per epoch: holds within bounds; proved without bounds");
  expect(text).toContain("npx interregnum prove raft");
  expect(await report(`${small} --max-states 1`)).toMatchObject({
    status: 3,
    text: expect.stringContaining("undecided; proved"),
  });
});

test.each([
  ["a fault outside its premises", `${small} --crashes 1 --amnesia 1`, registry],
  ["other parameters", `${small} --set log={"1":{"term":0,"index":1}}`, registry],
  ["another model", small, { raft: { ...registry["raft"]!, model: { ...raft.model } } }],
])("No proof is named for %s", async (_, line, algorithms) => {
  const { status, text } = await report(line, algorithms);
  expect(status).not.toBe(2);
  expect(text).not.toMatch(/prove/);
});

test("No proof is named beside a broken promise, since the reducer may have been edited", async () => {
  const decision = decide(raft.model, { ...calmScenario, nodes: 2, bounds: { term: 1 } }, { triesRequests: false });
  const verdicts = decision.verdicts.map((one) =>
    one.claim === "followers agree" ? { ...one, verdict: "violated" as const } : one,
  );
  expect(await listProved(raft, decision)).toContain(safe);
  expect(await listProved(raft, { ...decision, verdicts })).toEqual([]);
});

test("The example of --help breaks no promise, and says so", { tags: ["long", "gate"] }, async () => {
  const [, call] = /^Try: +interregnum check (.*)$/m.exec((await recorded(["--help"])).out)!;
  const { status, text } = await report(call!);
  expect(status).toBe(1);
  expect(text).toMatch(/Failed .* two processes can lead at once, in different terms; .* and no promise is broken\./);
  expect(text).toContain("To count only promises, add --claimed.");
});

test("Two leaders after a restart need the bounds of the page, and break no promise", { tags: "long" }, async () => {
  const line = "raft-production --crisis crash-and-return --claim at-most-one-leads --requests 0";
  const { status, text } = await report(line);
  expect(status).toBe(1);
  expect(text).toMatch(/at most one leads: violated in \d+ steps; never promised/);
  const [, flags] = /is violated with (.*?)\./.exec(text)!;
  expect((await report(`${line} ${flags}`)).status).toBe(1);
});

test("A claim whose witness lies beyond the default bounds gets the bounds of the page", { tags: "long" }, async () => {
  const { status, text } = await report(
    "raft-production --crisis slow-network --claim leaders-were-elected-by-voters --requests 0",
  );
  expect(status).toBe(0);
  expect(text).toContain("leaders were elected by voters: holds within bounds");
  expect(text).toContain("Every state with term ≤ 2 and depth ≤ 10 is covered.");
});

test("Election Safety needs no bound on a slow network", { tags: ["long", "gate"] }, async () => {
  const { status, text } = await report("raft --crisis slow-network --claim one-leader-per-epoch");
  expect(status).toBe(0);
  expect(text).toContain("That covers 3 processes in all terms, with any delays and any number of crashes");
});

test("The report names what else the page has: both sides elect, and recovery is a question of its own", async () => {
  const bothSides = "Both sides of a partition can elect a leader";
  const { text } = await report("token-ring --crisis partition");
  expect(text).toContain(bothSides);
  expect(text).toContain("To look for a livelock or a deadlock, add --recovers.");
  expect((await report("token-ring --crisis paused-process")).text).not.toContain(bothSides);
  expect((await report("token-ring --crisis partition --recovers")).text).not.toContain("Recovery was not checked");
  const table = await recorded(["matrix", "token-ring", "--crisis", "partition"], { algorithms: registry });
  expect(table.out).toContain(bothSides);
});

test("Raft has two leaders in a partition, but not on both sides", { tags: "long" }, async () => {
  const { text } = await report("raft --crisis partition --requests 0");
  expect(text).toContain("two processes can lead at once");
  expect(text).not.toContain("Both sides");
});

test("A loop that needs the bounds of the page is found, also by the suggested command", { tags: "long" }, async () => {
  const { status, text } = await report("raft-production --crisis slow-network --recovers");
  expect(status).toBe(1);
  const [, next] = /npx interregnum check (.*?) --trace json/.exec(text)!;
  expect((await report(next!)).text).toMatch(/eventually one leader stays: violated: a loop/);
});

test("A row of the matrix gets the number of leaders of the page, with its bounds", { tags: "long" }, async () => {
  const call = "matrix raft-production --crisis crash-and-return --safe".split(" ");
  const { status, out } = await recorded(call, { algorithms: registry });
  expect(out).toMatch(/^crash and return +fenced .* term ≤ 3, inflight ≤ 4$/m);
  // The page has made no request, so its verdicts alone are no pass.
  expect([status, out.replaceAll("\n", " ")]).toEqual([
    3,
    expect.stringContaining("Runs with requests are not decided"),
  ]);
});

test("The page and the command both find the loop of Omni-Paxos on a slow network", { tags: "long" }, async () => {
  const { status, text } = await report("omni-paxos --crisis slow-network --recovers");
  expect(status).toBe(1);
  expect(text).toContain("eventually one leader stays: violated");
});
