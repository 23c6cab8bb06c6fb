import { describe, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded, recordedAsJson } from "../test/fixtures/one-scenario.ts";
import { interregnum, withFile } from "../test/fixtures/program.ts";

const checking = (...args: readonly string[]) => recorded(["check", ...args], { algorithms: registry });

describe("check --recovers", () => {
  test("shows an infinite run without a lasting leader, and ends with status 1", async () => {
    const args = ["check", "bully", "--crisis", "missing-link", "--recovers"];
    const { byClaim, status } = await recordedAsJson(args, { algorithms: registry });
    expect(status).toBe(1);
    expect(byClaim["one leads again and again"]).toMatchObject({
      verdict: "violated",
      steps: 12,
      trace: { repeatsFrom: 7 },
    });
    expect(byClaim["one can lead again"]).toMatchObject({ verdict: "violated" });
    expect(Object.keys(byClaim)).not.toContain("leaders outrank followers");
  });

  test("also decides the algorithm's own claims if they are named", async () => {
    const { out, status } = await checking("bully", "--recovers", "--claim", "leaders-outrank-followers");
    expect(status).toBe(0);
    for (const name of [
      "there is one leader infinitely often",
      "one leader is always reachable",
      "leaders outrank followers",
    ]) {
      expect(out).toMatch(new RegExp(`✓ ${name}: +holds`));
    }
  });

  test("works for a model in a file whose claims have only a name and a predicate", async () => {
    const source = `export default {
      protocol: { name: "first", init: () => 0, step: (_cluster, state) => [state], durable: () => null,
        leadership: () => ({ leader: 1 }), timers: () => ({}) },
      claims: [{ name: "true", kind: "always", holds: () => true }],
      parameters: { size: 3 },
    }`;
    await withFile("first.mjs", source, async (file) => {
      const { out, err, status } = await checking(file, "--recovers", "--json");
      expect({ status, err }).toEqual({ status: 0, err: "" });
      expect(JSON.parse(out)).toMatchObject({ algorithm: "first", parameters: { size: 3 } });
    });
  });

  test("gives the same results for a built-in model by name and through a file", { tags: "long" }, async () => {
    const options = ["--crisis", "calm", "--nodes", "2", "--relative-epochs", "--recovers", "--json"];
    for (const name of ["at-most-one-leads", "epochs-tell-leaders-apart", "one-leader-per-epoch"])
      options.push("--claim", name);
    const resultOf = async (argument: string): Promise<unknown> => {
      const { out, err, status } = await interregnum(["check", argument, ...options]);
      expect(err).toBe("");
      return { ...JSON.parse(out), seconds: 0, status };
    };
    const source = 'export { raftProductionModel as default } from "interregnum/raft-production/model";';
    await withFile("again.mjs", source, async (file) => {
      expect(await resultOf(file)).toEqual(await resultOf("raft-production"));
    });
  });

  test("uses a single worker", async () => {
    const { err, status } = await checking("bully", "--recovers", "--workers", "2");
    expect(status).toBe(2);
    expect(err).toContain("--workers 2 does not work with --recovers");
  });
});
