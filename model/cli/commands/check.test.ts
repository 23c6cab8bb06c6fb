import { expect, test } from "vitest";
import { eventuallyAlways } from "../../../spec/claim.ts";
import { leads } from "../../../spec/world.ts";
import { registry } from "../../catalogue/registry.ts";
import type { Exploration } from "../../checker/index.ts";
import { recorded, recordedAsJson } from "../test/fixtures/one-scenario.ts";

test("a violated claim is shown with its shortest trace", async () => {
  const { status, out, err } = await recorded(["check", "./hasty.ts"]);
  expect(status).toBe(1);
  expect(err).toBe("");
  expect(out).toContain("✗ at most one leads: violated in 3 steps");
  expect(out).toContain("   2  ●  │  │  process 1 times out: patience                            leads: 1");
  expect(out).toContain("      ║  │  │  sends   Proclamation {not urgent} to 2 and 3");
});

test("--json prints the exploration and its duration, and nothing else", async () => {
  const { status, out } = await recorded(["check", "./hasty.ts", "--json", "--set", "patience=1"]);
  const result = JSON.parse(out) as Exploration & { seconds: number };
  expect(status).toBe(1);
  expect(result).toMatchObject({ algorithm: "hasty", parameters: { patience: 1, eager: false }, stopped: "decided" });
  expect(result.verdicts.map(({ claim, verdict, steps }) => ({ claim, verdict, steps }))).toEqual([
    { claim: "at most one leads", verdict: "violated", steps: 3 },
    { claim: "somebody leads", verdict: "holds", steps: 2 },
  ]);
  expect(result.verdicts[0]?.trace?.steps).toHaveLength(3);
  expect(result.seconds).toBeGreaterThanOrEqual(0);
});

test("if a crisis sets the duplicating network, traces are shown on FIFO, unless a network is requested", async () => {
  const args = ["check", "bully", "--crisis", "slow-network", "--claim", "at-most-one-leads"];
  const { out } = await recorded([...args, "--json"], { algorithms: registry });
  expect(JSON.parse(out)).toMatchObject({
    scenario: { network: "duplicating" },
    onFifo: { scenario: { network: "fifo" }, verdicts: [{ claim: "at most one leads", verdict: "violated" }, {}] },
  });
  expect((await recorded(args, { algorithms: registry })).out).toContain("shown on a FIFO network");
  const asked = await recorded([...args, "--network", "duplicating"], { algorithms: registry });
  expect(asked.out).not.toContain("FIFO");
});

test("for a claim that becomes true for good, the report and the JSON say how soon after the last fault", async () => {
  const claims = [eventuallyAlways("one stays", ({ processes }) => processes.filter(leads).length === 1)];
  const bully = registry["bully"]!;
  const algorithms = { bully: { ...bully, model: { ...bully.model, claims } } };
  const args = ["check", "bully", "--crisis", "leader-crash"];
  const { out } = await recorded(args, { algorithms });
  expect(out.replace(/\s+/g, " ")).toContain(
    "holds; permanently true at most 4 ticks after the last fault, 3.0 on average",
  );
  const { verdicts } = JSON.parse((await recorded([...args, "--json"], { algorithms })).out) as Exploration;
  expect(verdicts[0]?.liveness?.staysAfter).toEqual({ since: "last fault", worst: 4, mean: expect.closeTo(2.99, 2) });
});

test("an error from a protocol includes the parameters that were set", async () => {
  const { err } = await recorded(["check", "./hasty.ts", "--set", "patience=0"]);
  expect(err).toContain('The parameters were: {"patience":0');
});

test("a claim about what must never happen is shown by its title, and can be selected by each of its names", async () => {
  const args = ["check", "raft-production", "--max-states", "1000", "--claim"];
  for (const name of [
    "a-learner-votes-or-leads-or-a-witness-leads",
    "never: a learner votes or leads, or a witness leads",
    "learners never vote or lead, and witnesses never lead",
  ])
    expect((await recorded([...args, name], { algorithms: registry })).out).toContain("  learners never vote or lead");
});

test("--trace text also prints the trace to a state that must be seen at least once", async () => {
  const args = ["check", "./hasty.ts", "--claim", "somebody-leads"];
  expect((await recorded(args)).out).not.toContain("the beginning");
  expect((await recorded([...args, "--trace", "text"])).out).toContain(
    "Example of “somebody leads”, 2 steps (shortest)",
  );
});

test("--claimed ignores claims that are not made in the scenario, also in the exit status", async () => {
  const { status, out } = await recorded(["check", "./hasty.ts", "--losses", "1", "--claimed"]);
  // The violation would give 1. Without that claim, nothing is tested.
  expect(status).toBe(3);
  expect(out).not.toContain("at most one leads:");
  expect(out).toContain("Not checked, since they are not promised here: “at most one leads”.");
  expect(out).toContain("No claim is made in this scenario. The states were only counted.");
  expect((await recorded(["check", "./hasty.ts", "--crashes", "1", "--claimed"])).status).toBe(1);
});

test("--max-states ends an endless exploration with status 3", { tags: "long" }, async () => {
  expect(
    await recordedAsJson([
      "check",
      "./endless.ts",
      "--timing",
      "asynchronous",
      "--max-states",
      "5000",
      "--strategy",
      "breadth",
    ]),
  ).toMatchObject({
    status: 3,
    stopped: "states",
    byClaim: { "counts are not negative": { verdict: "undecided" } },
  });
});

test("a bound makes the model finite, and the verdict says so", { tags: ["long", "gate"] }, async () => {
  const { status, out } = await recorded(["check", "./endless.ts", "--timing", "asynchronous", "--bound", "count=2"]);
  expect(status).toBe(0);
  expect(out).toContain("27 states");
  expect(out).toContain("holds within bounds");
});

test("an interruption reports the results so far", { tags: "long" }, async () => {
  const { status, out } = await recorded(["check", "./endless.ts", "--timing", "asynchronous"], {
    interruptible: (work) => work({ aborted: true }),
  });
  expect(status).toBe(3);
  expect(out).toMatch(/Not finished: interrupted after [\d,]+ states?, depth [\d,]+\./);
});

test.each([
  [["check"], "argument-missing", "the algorithm is missing"],
  [["check", ""], "argument-missing", "the algorithm is missing"],
  [["check", "rfat"], "algorithm-unknown", "there is no algorithm “rfat”"],
  [["check", "./hasty.ts", "--claim", "at most two leads"], "claim-unknown", 'Did you mean "at most one leads"?'],
  [
    ["check", "./hasty.ts", "--restarts", "1"],
    "scenario-restarts",
    "check: restarts is 1 and crashes is 0: only a crashed process restarts",
  ],
  [["check", "./hasty.ts", "--requests", "1"], "scenario-requests", "hasty offers no requests"],
  [["check", "./hasty.ts", "--set", "patience=0"], "protocol-timers", "timers gives the timer"],
  [["check", "./hasty.ts", "--crisis", "tsunami", "--json"], "option-choice", "--crisis cannot be “tsunami”"],
])("bad input ends with status 2 and a message on standard error only: %j", async (args, code, message) => {
  const { status, out, err } = await recorded(args);
  expect({ status, out }).toEqual({ status: 2, out: "" });
  expect(err).toContain(message);
  expect(err.split("\n")[0]).toContain(`[${code}]`);
  expect(err).not.toMatch(/^\s+at /m);
});

test("--symmetry counts orbits, says so, and gives the same verdicts", { tags: "long" }, async () => {
  const args = ["check", "raft", "--nodes", "2", "--bound", "term=1", "--to-the-end"];
  const json = async (...more: readonly string[]): Promise<Exploration> =>
    JSON.parse((await recorded([...args, "--json", ...more], { algorithms: registry })).out) as Exploration;
  const [all, orbits] = [await json(), await json("--symmetry")];
  const told = ({ verdicts }: Exploration) => verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps]);
  expect([all.symmetry, orbits.symmetry]).toEqual([false, true]);
  expect(orbits.states).toBeLessThan(all.states);
  expect(told(orbits)).toEqual(told(all));
  const { out } = await recorded([...args, "--symmetry", "--notes"], { algorithms: registry });
  expect(out).toContain(`explored  ${orbits.states} orbits`);
  expect(out.replaceAll("\n", " ")).toContain("apart from names of processes");
});

test("--reduction stores fewer states, says so, and gives the same verdicts, perhaps with longer traces", async () => {
  const args = ["check", "bully", "--crisis", "lost-message", "--claim", "at-most-one-leads"];
  const json = async (...more: readonly string[]): Promise<Exploration> =>
    JSON.parse((await recorded([...args, "--json", ...more], { algorithms: registry })).out) as Exploration;
  const [all, reduced] = [await json("--to-the-end"), await json("--to-the-end", "--reduction")];
  const told = ({ verdicts }: Exploration) => verdicts.map(({ claim, verdict }) => [claim, verdict]);
  expect([all.reduction, reduced.reduction]).toEqual([false, true]);
  expect(reduced.states).toBeLessThan(all.states);
  expect(told(reduced)).toEqual(told(all));
  const { out } = await recorded([...args, "--to-the-end", "--reduction", "--notes"], { algorithms: registry });
  expect(out).toContain(`explored  ${reduced.states} states`);
  expect(out).toMatch(/states that differ only by steps whose order has no\s+effect/);
  expect(out.replaceAll(/\s+/g, " ")).toContain("(apart from the order of steps without effect)");
  expect(out).toMatch(/\(there may be a\s+shorter trace\)/);
});

test.each([
  ["token-ring", [], "reduction-inbox", "reads messages in flight"],
  ["raft", ["--bound", "inflight=4"], "reduction-bound", "the bound inflight cannot be used with a reduction"],
  ["raft", ["--symmetry"], "reduction-symmetry", "Choose one of them"],
  ["raft", ["--strategy", "walk"], "reduction-strategy", "do not go together"],
])("--reduction of %s with %j is refused with the reason", async (algorithm, more, code, words) => {
  const { status, out, err } = await recorded(["check", algorithm, "--reduction", ...more], { algorithms: registry });
  expect({ status, out }).toEqual({ status: 2, out: "" });
  expect(err).toContain(`[${code}]`);
  expect(err).toContain(words);
});

test("--symmetry is refused if processes are ranked", async () => {
  const { status, err } = await recorded(["check", "bully", "--symmetry"], { algorithms: registry });
  expect(status).toBe(2);
  expect(err).toContain("bully declares no symmetry");
});
