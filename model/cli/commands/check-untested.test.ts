/** `check` and `matrix` never call a claim true that was not tested, or that is violated. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { setTimer } from "../../../spec/effect.ts";
import { leadsTo } from "../../../spec/index.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { anyModel, registry } from "../../catalogue/registry.ts";
import { calmScenario, decide, type Exploration, explore } from "../../checker/index.ts";
import { countUpTo } from "../test/fixtures/counted-timeout.ts";
import hasty from "../test/fixtures/hasty.ts";
import { type Checked, type Recording, recorded, recordedAsJson } from "../test/fixtures/one-scenario.ts";

async function checking(line: string): Promise<Recording> {
  const { out, ...rest } = await recorded(["check", ...line.split(" ")], { algorithms: registry });
  return { ...rest, out: out.replace(/\s+/g, " ") };
}

const checkingAsJson = (line: string): Promise<Checked> =>
  recordedAsJson(["check", ...line.split(" ")], { algorithms: registry });

const lease = "raft-production --nodes 2 --bound term=2 --claim a-lease-read-is-never-stale";

describe("a claim is not tested", () => {
  test("if it is a leadsTo whose first part is never true, also in a program", () => {
    const isLate = (): boolean => false;
    const model = { ...anyModel(countUpTo(8)), claims: [leadsTo("it ends", isLate, isLate)] };
    const { verdicts } = decide(model, { ...calmScenario, nodes: 2 });
    expect(verdicts).toMatchObject([{ verdict: "holds", notTested: { isCondition: true } }]);
  });

  test("if its option is off, and holds if it is on", { tags: "long" }, async () => {
    const off = await checking(lease);
    expect(off.out).toContain(" a lease read is never stale: not tested: it needs leaderLease=true");
    expect(off.out).not.toContain("✓");
    expect(off.status).toBe(3);
    const on = await checking(`${lease} --set leaderLease=true --notes`);
    expect(on.out).toContain("✓ a lease read is never stale");
    expect(on.out).toContain("Witnesses reached: “somebody holds a lease”");
    expect(on.status).toBe(0);
  });

  test("if nobody is elected within the bounds", async () => {
    const { out, status } = await checking("raft --bound term=0 --claim at-most-one-leads");
    expect(out).toContain(" at most one leads: not tested: its witness “somebody leads” was not reached");
    expect(out).not.toContain("✓");
    expect(status).toBe(3);
  });

  test("if it is about epochs, and the protocol has none", async () => {
    const line = "token-ring --claim one-leader-per-epoch";
    const [off] = (await checkingAsJson(`${line} --set generations=false`)).verdicts;
    expect(off!.notTested).toEqual({ needs: "a leadership with an epoch" });
    const [on] = (await checkingAsJson(line)).verdicts;
    expect(on).toMatchObject({ claim: "one leader per epoch", verdict: expect.stringMatching(/^holds/) });
    expect(on).not.toHaveProperty("notTested");
  });

  test("if it is about epochs, and only processes that do not lead have one", () => {
    const protocol: Protocol = {
      name: "all lead",
      init: () => false,
      step: (_, state, { type }) => (type === "start" ? [state, setTimer("stand")] : [true]),
      durable: () => null,
      leadership: ({ self }, leads) => (leads ? { leader: self } : { leader: null, epoch: 1 }),
      timers: () => ({ stand: 1 }),
    };
    const { verdicts } = explore({ protocol, claims: [oneLeaderPerEpoch()] }, calmScenario);
    expect(verdicts[0]!.notTested).toEqual({ needs: "a leadership with an epoch" });
  });

  test("without a change of the exit status, if it was not asked for by name", async () => {
    const { out, status } = await checking("bully");
    expect(out).toContain("only the highest returns as the leader: not tested: it needs a process that restarts");
    expect(out.match(/✓/g)).toHaveLength(4);
    expect(status).toBe(0);
  });

  test("in JSON, and in JUnit", { tags: ["long", "gate"] }, async () => {
    const directory = mkdtempSync(join(tmpdir(), "untested-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const file = join(directory, "junit.xml");
    const { out } = await recorded(["check", ...lease.split(" "), "--json", "--junit", file], { algorithms: registry });
    expect((JSON.parse(out) as Exploration).verdicts[0]!.notTested).toEqual({ needs: "leaderLease=true" });
    expect(readFileSync(file, "utf8")).toContain('<skipped message="not tested: it needs leaderLease=true"');
  });
});

test("with saturation, a witness counts if a real run reaches it", { tags: "long" }, async () => {
  const { byClaim, status } = await checkingAsJson("raft --nodes 2 --saturation 2 --claim followers-agree");
  expect(byClaim).toMatchObject({ "followers agree": { verdict: "holds" }, "two agree": { verdict: "holds" } });
  expect(byClaim["followers agree"]).not.toHaveProperty("notTested");
  expect(status).toBe(0);
});

test("a violated claim that is not made says so, and how to make it", { tags: "long" }, async () => {
  const source = { ...hasty, claims: [atMostOneLeads()] };
  const algorithms = { mine: { ...registry["bully"]!, model: source } } as never;
  const { out } = await recorded(["matrix", "mine", "--safe", "--nodes", "2", "--notes"], { algorithms });
  expect(out).toMatch(/partition +two +\(violated\)\n/);
  expect(out).not.toMatch(/ {2}two .*hold/);
  expect(out.replace(/\s+/g, " ")).toContain("as in atMostOneLeads(everythingBut())");
  const checked = await checking("./hasty.ts --crisis partition --notes");
  expect(checked.out).toMatch(/\(✗\) at most one leads: violated.* To claim it under every fault/);
});

test("a claim that only the further scenarios of a page have can be named", { tags: ["long", "gate"] }, async () => {
  const options = "--nodes 2 --requests 1 --set transfer=true --bound term=2";
  const { out, status } = await checking(`raft-production ${options} --claim a-transfer-is-given-up-cleanly`);
  expect(out).toContain("✓ a transfer is given up cleanly");
  expect(status).toBe(0);
});

test("A vote that Raft repeats after a lost disk counts with the log that the voter has then", async () => {
  const found = await checkingAsJson("raft --crisis amnesia --requests 1 --nodes 1 --claim leaders-are-up-to-date");
  expect([found.verdicts[0]!.verdict, found.status]).toEqual(["holds", 3]);
  // One process has no other log to compare, so nothing was tested.
  expect(found.verdicts[0]!.notTested).toMatchObject({ isCondition: true });
});

test.for([
  "raft --nodes 2 --claim leaders-are-up-to-date",
  "chang-roberts --crisis missing-link --claim the-others-have-lost",
])("`check %s` says not tested, as its page does", { tags: ["long", "gate"] }, async (line) => {
  expect((await checkingAsJson(line)).verdicts[0]).toHaveProperty("notTested");
});

test("a condition that does not occur needs another tested claim for a pass, and `explore` knows that of empty logs", {
  tags: ["long", "gate"],
}, async () => {
  const line = "raft --bound term=2 --requests 0 --claim leaders-are-up-to-date";
  const out = expect.stringContaining("up to date: not tested");
  expect(await checking(line)).toMatchObject({ status: 3, out });
  expect(await checking(`${line} --claim one-leader-per-epoch`)).toMatchObject({ status: 0, out });
  expect((await checking(`${line} --set log={"1":{"term":1,"index":1}}`)).out).toContain("up to date: holds");
  const scenario = { ...calmScenario, nodes: 2, bounds: { term: 1 } };
  const { verdicts } = explore(registry["raft"]!.model, scenario, { claims: ["leaders are up to date"] });
  expect(verdicts[0]!.notTested).toMatchObject({ isCondition: true });
});
