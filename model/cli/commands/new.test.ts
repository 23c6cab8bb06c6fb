import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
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
      expect(checked).toMatchObject({ err: "", status: 1, byClaim: { "at most one leads": { verdict: "violated" } } });
      expect(checked.byClaim["at most one leads"]!.steps).toBeLessThan(10);
      const other = await recordedAsJson(["check", `./${file}`, "--claim", "all-follow-one"], { directory });
      expect(other).toMatchObject({ status: 0, byClaim: { "all follow one": { verdict: "holds", claimed: true } } });
    },
  );

  test("has types only if its name says so", async () => {
    await recorded(["new", "plain.js"], { directory });
    await recorded(["new", "typed.ts"], { directory });
    expect(readFileSync(join(directory, "plain.js"), "utf8")).not.toMatch(/interface|: Model/);
    expect(readFileSync(join(directory, "typed.ts"), "utf8")).toContain(": Model<Election>");
  });

  test("from Bully passes without any installed package, and fails after a harmful change", async () => {
    const { out } = await recorded(["new", "bully.ts", "--from", "bully"], { directory });
    expect(out).toContain("install interregnum and ts-pattern");
    expect(await recordedAsJson(["check", "./bully.ts"], { directory })).toMatchObject({
      algorithm: "my-bully",
      err: "",
      status: 0,
    });
    const copy = readFileSync(join(directory, "bully.ts"), "utf8");
    writeFileSync(join(directory, "changed.ts"), copy.replace("above.length === 0", "above.length <= 1"));
    expect((await recordedAsJson(["check", "./changed.ts"], { directory })).status).toBe(1);
  });

  test("from Paxos comes with the bounds that a file lacks", async () => {
    const { out } = await recorded(["new", "ballots.ts", "--from", "paxos"], { directory });
    expect(out).toContain("npx interregnum check ./ballots.ts --crisis calm --bound epoch=3 --bound ballot=7");
  });

  test("from Raft needs no bound", async () => {
    const { out } = await recorded(["new", "mine.ts", "--from", "raft"], { directory });
    expect(out).toContain("npx interregnum check ./mine.ts\n");
  });

  test("overwrites nothing", async () => {
    await recorded(["new", "kept.ts"], { directory });
    const { err, status } = await recorded(["new", "kept.ts"], { directory });
    expect(status).toBe(2);
    expect(err).toContain("[new-exists]");
    expect((await recorded(["new", "kept.ts", "--from", "bully"], { directory })).err).toContain("[new-exists]");
  });

  test.each([
    [["new"], "argument-missing"],
    [["new", "protocol.txt"], "new-extension"],
    [["new", "nowhere/protocol.ts"], "new-unwritten"],
    [["new", "--from", "raft"], "argument-missing"],
    [["new", "copy.js", "--from", "raft"], "new-extension"],
    [["new", "copy.ts", "--from", "constructor"], "algorithm-unknown"],
  ])("is refused for %j", async (args, code) => {
    const { err, status } = await recorded(args, { directory });
    expect(status).toBe(2);
    expect(err).toContain(`[${code}]`);
  });
});
