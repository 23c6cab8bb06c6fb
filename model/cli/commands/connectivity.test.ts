import { expect, test } from "vitest";
import { rowsOnGraphs as rows } from "../../catalogue/index.ts";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/recorder.ts";

const algorithms = registry;

test("has a line for every algorithm on every graph, and a command for each violation", { tags: "long" }, async () => {
  const { out, err, status } = await recorded(["connectivity"], { algorithms });
  const [table] = out.split("\nelects ");
  // If bounds on rounds, logs or ballots cut states off, the end of some elections is undecided.
  expect({ err, status }).toEqual({ err: "", status: /\d undecided/.test(table!) ? 3 : 0 });
  expect(out).toContain("links 1–2, 1–3 only\n");
  for (const { id } of rows)
    expect(out.replaceAll(/[\s,]+/g, " ").split(` ${id.replace(",", "")} `).length, id).toBeGreaterThan(2);
  expect(out).toMatch(/\n {2}bully +3\/3 +1\/3 +1\/3 +2 for good, 1 livelock\n/);
  expect(out.includes("Undecided, so the exit status is 3: ")).toBe(status === 3);
  expect(out.split("\n").length).toBeLessThan(70);
  const of = async (name: string): Promise<string> => (await recorded(["connectivity", name], { algorithms })).out;
  const [, command] = /npx interregnum (check bully .*)/.exec(await of("bully"))!;
  const shown = await recorded(command!.split(" "), { algorithms });
  expect(shown.status).toBe(1);
  expect(shown.out).toContain("✗ at most one leads");
  const [, livelock] = /npx interregnum (check stoller .*)/.exec(await of("stoller"))!;
  expect(livelock).toContain(" --bound held=4 --recovers");
  const run = await recorded(livelock!.split(" "), { algorithms });
  expect(run.out.replaceAll(/\s+/g, " ")).toMatch(
    /✗ there is one leader infinitely often: violated: a loop of \d+ steps after \d+ steps/,
  );
});

test("as JSON has the same results, with links as `check` accepts them", { tags: ["long", "gate"] }, async () => {
  const { out } = await recorded(["connectivity", "--nodes", "2", "--json"], { algorithms });
  const found = JSON.parse(out) as { links: string; algorithm: string; placements: number }[];
  expect(found.map(({ algorithm }) => algorithm)).toEqual(rows.map(({ id }) => id));
  expect(new Set(found.map(({ links, placements }) => `${links} ${placements}`))).toEqual(new Set(["1-2 1"]));
});

test("explores one algorithm with its variants, or a single variant", async () => {
  const told = async (name: string): Promise<readonly string[]> => {
    const { out } = await recorded(["connectivity", name, "--nodes", "2", "--json"], { algorithms });
    return (JSON.parse(out) as { algorithm: string }[]).map(({ algorithm }) => algorithm);
  };
  expect(await told("itai-rodeh")).toEqual(["itai-rodeh", "itai-rodeh (no rounds)"]);
  expect(await told("itai-rodeh (no rounds)")).toEqual(["itai-rodeh (no rounds)"]);
  const { err, status } = await recorded(["connectivity", "bulyl"], { algorithms });
  expect(status).toBe(2);
  expect(err).toContain("there is no algorithm “bulyl”");
  expect(err).toContain("bully");
});

test("ends with status 3 if the limit left a result undecided, or after an interruption", async () => {
  const limited = await recorded(["connectivity", "synod", "--nodes", "2", "--max-states", "2"], { algorithms });
  expect(limited.status).toBe(3);
  expect(limited.out).toContain("0/1, 1 undecided");
  const signal = { aborted: true };
  const stopped = await recorded(["connectivity"], { algorithms, interruptible: (work) => work(signal) });
  expect(stopped.status).toBe(3);
});

test("accepts two to five processes", async () => {
  const { err, status } = await recorded(["connectivity", "--nodes", "6"], { algorithms });
  expect(status).toBe(2);
  expect(err).toContain("--nodes cannot be “6”");
});
