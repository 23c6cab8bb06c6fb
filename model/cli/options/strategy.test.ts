import { describe, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import type { Exploration } from "../../checker/index.ts";
import { columns } from "../../output/text/layout.ts";
import { recorded, recordedAsJson } from "../test/fixtures/one-scenario.ts";

const endless = ["check", "./endless.ts", "--timing", "asynchronous"];

describe("depth first", () => {
  test("has the same result for a finite model as breadth first", { tags: ["long", "gate"] }, async () => {
    const args = ["check", "./hasty.ts", "--to-the-end", "--json"];
    const [breadth, depth] = await Promise.all(
      [args, [...args, "--strategy", "depth"]].map(
        async (typed) => JSON.parse((await recorded(typed)).out) as Exploration,
      ),
    );
    const { states, transitions, terminal, exhaustive } = breadth!;
    expect(breadth).toMatchObject({ strategy: "breadth" });
    expect(depth).toMatchObject({ strategy: "depth", states, transitions, terminal, exhaustive });
  });

  test("does not call a trace the shortest", async () => {
    const { status, out } = await recorded(["check", "./hasty.ts", "--strategy", "depth", "--notes"]);
    expect(status).toBe(1);
    expect(out).toContain("strategy  depth first");
    expect(out).toContain("(there may be a shorter trace)");
    expect(out).not.toContain("(shortest)");
  });

  test("ends with status 3 if there are states deeper than --max-depth", { tags: "long" }, async () => {
    expect(await recordedAsJson([...endless, "--strategy", "depth", "--max-depth", "20"])).toMatchObject({
      status: 3,
      stopped: "depth",
      states: 1_771,
      depth: 20,
      byClaim: { "counts are not negative": { verdict: "undecided" } },
    });
  });
});

describe("walks", () => {
  test("show a violation with the seed, and end with status 1", { tags: ["long", "gate"] }, async () => {
    const { status, out } = await recorded(["check", "./hasty.ts", "--strategy", "walk", "--seed", "7", "--notes"]);
    expect(status).toBe(1);
    expect(out).toContain("seed 7; not all states");
    expect(out).toContain("Counterexample to “at most one leads”, 3 steps (shortest of these walks)");
  });

  test("leave a claim undecided if they find no violation, and end with status 3", async () => {
    const args = [...endless, "--strategy", "walk", "--walks", "5", "--steps", "40", "--notes"];
    const { status, out } = await recorded(args);
    expect(status).toBe(3);
    expect(out).toContain("5 random walks of at most 40 steps, seed 1; not all states");
    expect(await recordedAsJson(args)).toMatchObject({
      status: 3,
      stopped: "walks",
      byClaim: { "counts are not negative": { verdict: "undecided" } },
    });
    expect(out).not.toContain("holds");
  });

  test("are the same for the same seed", { tags: "long" }, async () => {
    const json = async (seed: string): Promise<unknown> => {
      const { out } = await recorded([...endless, "--strategy", "walk", "--walks", "9", "--seed", seed, "--json"]);
      return { ...(JSON.parse(out) as object), seconds: 0 };
    };
    expect(await json("3")).toEqual(await json("3"));
    expect(await json("3")).not.toEqual(await json("4"));
  });
});

describe("with five processes and no strategy, the report says what decided", { tags: "long" }, () => {
  const five = ["--nodes", "5", "--claim", "at-most-one-leads", "--notes"];

  test("diagrams", async () => {
    const { status, out } = await recorded(["check", "bully", ...five], { algorithms: registry });
    expect(status).toBe(0);
    expect(out).toMatch(/decided by decision diagrams\n.*30,091,441 states, 273,173,684 transitions, 2 rounds/);
  });

  test("walks, whose trace may not be shortest", async () => {
    const { status, out } = await recorded(["check", "raft", "--crisis", "paused-process", ...five], {
      algorithms: registry,
    });
    expect(status).toBe(1);
    expect(out).toContain("decided by random runs; the trace may not be a shortest one");
    expect(out).toContain("(there may be a shorter trace)");
  });
});

describe("diagrams", () => {
  test("find the same violation as breadth first, with an equally short trace, and end with status 1", async () => {
    const { status, out } = await recorded(["check", "./hasty.ts", "--strategy", "diagrams", "--notes"]);
    expect(status).toBe(1);
    expect(out).toContain("decision diagrams, all states");
    expect(out).toContain("Counterexample to “at most one leads”, 3 steps (shortest)");
  });

  test("end with the results so far at --max-states, with status 3", { tags: "long" }, async () => {
    expect(await recordedAsJson([...endless, "--strategy", "diagrams", "--max-states", "500"])).toMatchObject({
      status: 3,
      stopped: "states",
      byClaim: { "counts are not negative": { verdict: "undecided" } },
    });
  });

  test("report the results so far after an interruption, and end with status 3", async () => {
    const { status, out } = await recorded([...endless, "--strategy", "diagrams"], {
      interruptible: (work) => work({ aborted: true }),
    });
    expect(status).toBe(3);
    expect(out).toMatch(/Not finished: interrupted after [\d,]+ states?, depth [\d,]+\./);
  });
});

test.each(["depth", "walk"])(
  "an interruption of the strategy %s reports the results so far, and ends with status 3",
  async (strategy) => {
    const { status, out } = await recorded([...endless, "--strategy", strategy, "--profile"], {
      interruptible: (work) => work({ aborted: true }),
    });
    expect(status).toBe(3);
    expect(out).toMatch(/Not finished: interrupted after [\d,]+ states?, depth [\d,]+\./);
    expect(out).toContain("Profile");
  },
);

test.each([
  [["--walks", "3"], "strategy-option", "--walks does not work with --strategy breadth"],
  [["--strategy", "depth", "--seed", "3"], "strategy-option", "--seed does not work with --strategy depth"],
  [["--strategy", "walk", "--max-depth", "3"], "strategy-option", "Use --strategy depth, or leave out --max-depth."],
  [["--strategy", "depth", "--bound", "depth=9"], "strategy-bound", "Give the strategy a maxDepth instead"],
  [["--strategy", "diagrams", "--seed", "3"], "strategy-option", "--seed does not work with --strategy diagrams"],
  [["--strategy", "diagrams", "--profile"], "diagrams-profile", "without a profile"],
  [["--strategy", "width"], "option-choice", "--strategy cannot be “width”"],
  [["--strategy", "walk", "--walks", "0"], "option-number", "less than 1"],
])("%j is bad input", async (args, code, message) => {
  const { status, out, err } = await recorded([...endless, ...args]);
  expect({ status, out }).toEqual({ status: 2, out: "" });
  expect(err).toContain(message);
  expect(err).toContain(`[${code}]`);
});

describe("a profile", () => {
  test("is printed on request: events that were handled, ignored or never received, and states that bounds cut off", {
    tags: ["long", "gate"],
  }, async () => {
    const { out } = await recorded(["check", "./hasty.ts", "--profile", "--to-the-end", "--bound", "following=0"]);
    expect(out).toContain("Profile  of all ");
    expect(out).toMatch(/ {2}follower {2}times out: patience +\d/);
    expect(out).toMatch(/ {2}cut by bounds following \d+/);
    const { out: without } = await recorded(["check", "./hasty.ts"]);
    expect(without).not.toContain("Profile");
  });

  test("is complete in the JSON", { tags: ["long", "gate"] }, async () => {
    const args = ["check", "./endless.ts", "--timing", "asynchronous", "--bound", "count=1", "--profile", "--json"];
    const { profile } = JSON.parse((await recorded(args)).out) as Exploration;
    // Each of three processes counts from 0 to 1 in four of the eight states. In the other four, the bound cuts it off.
    expect(profile).toMatchObject({
      states: 8,
      rows: [{ role: "any", kind: "timeout", event: "next", taken: 12, ignored: 0, cut: 12 }],
      others: {},
      cut: { count: 12 },
      longestInbox: null,
      mostChoices: { count: 1 },
    });
  });

  test.each([40, 80, 120])("no line is wider than %i columns", async (width) => {
    const args = ["check", "./hasty.ts", "--profile", "--to-the-end", "--crashes", "1"];
    const { out } = await recorded(args, { width });
    const lines = out.slice(out.indexOf("Profile"), out.indexOf("✗ at most one leads:")).split("\n");
    expect(Math.max(...lines.map(columns))).toBeLessThanOrEqual(width);
  });
});
