import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { readXml } from "../../checker/test/support/well-formed.ts";
import { readTrace } from "../../output/trace/read-file.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "interregnum-traces-"));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const check = ["check", "./hasty.ts"];

describe("a trace in another format than text", () => {
  test("is the only output, and the exit status is that of the check", async () => {
    const { status, out, err } = await recorded([...check, "--trace", "svg"]);
    expect({ status, err }).toEqual({ status: 1, err: "" });
    expect(readXml(out).text).toContain("hasty: “at most one leads” is violated in 3 steps");
  });

  test("goes to a file if one is named, and the report is still printed", async () => {
    const path = join(directory, "hasty.json");
    const { out, err } = await recorded([...check, "--trace", "json", "--trace-out", path]);
    expect(out).toContain("✗ at most one leads: violated in 3 steps");
    expect(err).toBe(`${path} contains the trace of “at most one leads”.`);
    const { protocol, claim, trace } = readTrace(readFileSync(path, "utf8"), path);
    expect([protocol, claim, trace.steps.length]).toEqual(["hasty", "at most one leads", 3]);
  });

  test("of an infinite run says which steps repeat, and can be replayed, but not written as a test", {
    tags: ["long", "gate"],
  }, async () => {
    const about = ["check", "./patient.ts", "--claim", "one-leads-in-the-end"];
    const { out } = await recorded([...about, "--trace", "svg"]);
    expect(readXml(out).text).toContain("is violated: a loop of 2 steps after 2 steps");
    const path = join(directory, "patient.json");
    await recorded([...about, "--trace", "json", "--trace-out", path]);
    expect(await recorded(["replay", path])).toMatchObject({ status: 0, err: "" });
    const asked = await recorded([...about, "--trace", "test"]);
    expect(asked.status).toBe(2);
    expect(asked.err).toContain("--trace test does not work for “one leads in the end”");
  });

  test("shows a `sometimes` claim if nothing is violated, and the claim that was named", async () => {
    const { status, out } = await recorded([...check, "--claim", "somebody-leads", "--trace", "json"]);
    expect(status).toBe(0);
    expect(readTrace(out, "out")).toMatchObject({ claim: "somebody leads", kind: "sometimes" });
  });

  test("is taken from the FIFO network if the report shows that one, with its scenario", async () => {
    const args = ["check", "bully", "--crisis", "slow-network", "--trace", "json"];
    const { out, err } = await recorded(args, { algorithms: registry });
    expect(readTrace(out, "out")).toMatchObject({ model: "bully", scenario: { network: "fifo" } });
    expect(err).toMatch(/^This is the trace of “.+”\. For the trace of “.+”, use --claim\.$/);
  });

  test("is left out if there is none, and a message says so", { tags: ["long", "gate"] }, async () => {
    const args = ["check", "./endless.ts", "--timing", "asynchronous", "--bound", "count=2", "--trace", "svg"];
    const { status, out, err } = await recorded(args);
    expect(status).toBe(0);
    expect(out).toContain("27 states");
    expect(err).toContain("There is no trace");
  });
});

test("a trace as text can also go to a file", async () => {
  const path = join(directory, "hasty.txt");
  await recorded([...check, "--trace", "text", "--trace-out", path]);
  const text = readFileSync(path, "utf8");
  expect(text).toMatch(/^hasty: “at most one leads” is violated in 3 steps\n/);
  expect(text).toContain("process 2 times out: patience");
});

test.each([
  [["--trace-out", "x.svg"], "option-missing", "--trace-out needs --trace"],
  [["--trace", "svg", "--json"], "option-conflict", "cannot both write to standard output"],
  [["--trace", "svg", "--trace-out", "no/such/place.svg"], "trace-out", "there is no such directory"],
  [["--trace", "svg", "--trace-out", "."], "trace-out", "it is a directory"],
  [["--trace", "painting"], "option-choice", "--trace cannot be “painting”"],
])("%j is refused before the exploration", async (more, code, message) => {
  const { status, out, err } = await recorded([...check, ...more]);
  expect({ status, out }).toEqual({ status: 2, out: "" });
  expect(err).toContain(`[${code}]`);
  expect(err).toContain(message);
});
