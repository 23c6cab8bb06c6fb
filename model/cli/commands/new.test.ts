import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { recorded, recordedAsJson } from "../test/fixtures/recorder.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-new-"));
afterAll(() => rmSync(directory, { recursive: true }));

describe("a new protocol", () => {
  test.each(["first.ts", "first.mts", "first.mjs"])(
    "in %s runs, and violates a claim as the documentation says",
    async (file) => {
      const { out, status } = await recorded(["new", file], { directory });
      expect(status).toBe(0);
      expect(out).toContain(`npx interregnum check ./${file}`);
      const checked = await recordedAsJson(["check", `./${file}`], { directory });
      expect(checked).toMatchObject({
        err: "",
        status: 1,
        byClaim: {
          "at most one leads": { verdict: "violated" },
          "all follow one": { verdict: "holds", claimed: true },
        },
      });
      expect(checked.byClaim["at most one leads"]!.steps).toBeLessThan(10);
    },
  );

  test("has types only if its name says so", async () => {
    await recorded(["new", "plain.js"], { directory });
    await recorded(["new", "typed.ts"], { directory });
    expect(readFileSync(join(directory, "plain.js"), "utf8")).not.toMatch(/interface|: Model/);
    expect(readFileSync(join(directory, "typed.ts"), "utf8")).toContain(": Model<Election>");
  });

  test("overwrites nothing", async () => {
    await recorded(["new", "kept.ts"], { directory });
    const { err, status } = await recorded(["new", "kept.ts"], { directory });
    expect(status).toBe(2);
    expect(err).toContain("[new-exists]");
  });

  test.each([
    [["new"], "argument-missing"],
    [["new", "protocol.txt"], "new-extension"],
    [["new", "nowhere/protocol.ts"], "new-unwritten"],
  ])("is refused for %j", async (args, code) => {
    const { err, status } = await recorded(args, { directory });
    expect(status).toBe(2);
    expect(err).toContain(`[${code}]`);
  });
});
