import { describe, expect, test } from "vitest";
import { crises } from "../../../../spec/crisis.ts";
import { rows } from "../../../catalogue/index.ts";
import { registry } from "../../../catalogue/registry.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

describe("the crisis matrix", () => {
  test("as JSON has a verdict and a number of states for each crisis, as far as it was explored", {
    tags: ["long", "gate"],
  }, async () => {
    let asked = 0;
    const signal = {
      get aborted(): boolean {
        return ++asked > 1_000;
      },
    };
    const { out, status } = await recorded(["--json"], { algorithms: registry, interruptible: (work) => work(signal) });
    const found = JSON.parse(out) as { rows: { id: string; cells: Record<string, unknown>[] }[] };
    expect(status).toBe(3);
    expect(found.rows.map(({ id }) => id)).toEqual(rows.map(({ id }) => id));
    const [first] = found.rows;
    expect(first!.cells.map(({ crisis }) => crisis)).toEqual(crises.map(({ name }) => name));
    for (const { verdict, states, counterexample, crisis } of first!.cells) {
      expect(["holds", "violated"]).toContain(verdict);
      expect(states).toBeGreaterThan(0);
      expect(counterexample !== undefined, String(crisis)).toBe(verdict === "violated");
    }
    expect(first!.cells.some(({ verdict }) => verdict === "violated")).toBe(true);
  });

  test("refuses --safe together with --recovers", async () => {
    const { err, status } = await recorded(["--safe", "--recovers"], { algorithms: registry });
    expect({ err, status }).toEqual({
      err: expect.stringContaining("--safe and --recovers each show one half of the matrix"),
      status: 2,
    });
  });

  test.each([
    [[], 6],
    [["matrix"], 15],
  ])("%j shows the results so far after an interruption, and ends with status 3", async (args, faults) => {
    const signal = { aborted: true };
    const { out, status } = await recorded(args, { algorithms: registry, interruptible: (work) => work(signal) });
    expect(status).toBe(3);
    expect(out).toContain(`Interrupted after 0 of ${faults} faults.`);
  });

  test("swaps rows and columns if the terminal is too narrow", async () => {
    const signal = { aborted: true };
    const narrow = {
      isTerminal: true,
      width: 80,
      interruptible: <T>(work: (s: typeof signal) => Promise<T>) => work(signal),
    };
    const { out } = await recorded(["--all"], { algorithms: registry, ...narrow });
    for (const line of out.split("\n").filter((text) => !text.includes("npx")))
      expect(line.length).toBeLessThanOrEqual(80);
    expect(out).toMatch(/\nslow +undecided/);
  });
});
