/** What was not decided, or not counted, never reads like a pass. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "./fixtures/one-scenario.ts";
import { write } from "./small-models.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-open-"));
afterAll(() => rmSync(directory, { recursive: true }));
let files = 0;

/** Runs a command on the text of a model. Its output is joined into one line. */
async function run(command: string, source: string, options: string): Promise<{ status: number; text: string }> {
  const file = `model-${files++}.mjs`;
  writeFileSync(join(directory, file), source);
  const { status, out, err } = await recorded([command, `./${file}`, ...options.split(" ")], { directory });
  return { status, text: `${out} ${err}`.replaceAll(/\s+/g, " ") };
}

describe("A leader that stands again and again after one request", { tags: "long" }, () => {
  const source = write(
    "",
    `step: ({ self }, state, { type }) => self !== 1 || type === "start" ? [state] : [{ leads: false, term: state.term + 1 }, setTimer("beat")],`,
    `requests: () => ["elect"], bounds: { term: ({ term }) => term },`,
  );

  test("is undecided with requests in check", async () => {
    const { text } = await run("check", source, "--recovers --bound term=3 --notes");
    expect(text).toMatch(/eventually one leader stays: holds without requests; undecided with them/);
    expect(text).toContain("undecided with any request");
  });

  const options = "--crisis calm --bound term=3 --max-states 3000 --notes";

  test("is stuck in the matrix", async () => {
    expect((await run("matrix", source, options)).text).toMatch(/calm one stuck/);
  });

  test("does not recover there even if its terms cannot be followed", async () => {
    const { text } = await run("matrix", source.replace("state.term + 1", "(state.term | 0) + 1"), options);
    expect(text).toContain("It recovers without requests, and is undecided with requests, under: calm.");
    expect(text).toMatch(/calm one( ≤)? may loop/);
  });
});

describe("An election in which nobody ever leads", () => {
  const nobody = "init: () => ({ leads: false, term: 0 }),";

  test("fails the matrix with a ready-made claim about recovery, and has both columns", async () => {
    const { status, text } = await run("matrix", write("oneLeadsForGood()", nobody), "--crisis calm");
    expect(status).toBe(1);
    expect(text).toMatch(/calm .*stuck/);
  });

  test("counts as no election if it has only claims of its own, and the report says so", async () => {
    const { text } = await run("matrix", write(`always("fine", () => true)`, nobody), "--crisis calm");
    expect(text).toContain("No process ever leads, so there are no columns for leaders and recovery.");
  });

  test("names a claim that no row counts", async () => {
    const { text } = await run("matrix", write("oneLeadsForGood([])", nobody), "--crisis calm --notes");
    expect(text).toContain("Promised in none of these rows, so not counted: “eventually one leader stays”.");
  });

  test("has a ready-made claim only once in --recovers", async () => {
    const { text } = await run("check", write("oneLeadsForGood()", nobody), "--recovers");
    expect(text).toContain("✗ eventually one leader stays: violated");
    expect(text).not.toContain("(built in)");
  });

  test("fails --recovers, although a claim of the model has the name of a built-in one", async () => {
    const source = write(`always("one leads for good", () => true)`, nobody);
    const { status, text } = await run("check", source, "--recovers");
    expect(status).toBe(1);
    expect(text).toContain("✗ one leads for good (built in): violated");
  });
});

test("--recovers fails where the matrix says refused, and its trace can be replayed", { tags: "long" }, async () => {
  const file = join(directory, "refused.json");
  const check = ["check", "stoller", "--crisis", "leader-crash", "--recovers", "--trace", "json", "--trace-out", file];
  const { status, out } = await recorded(check, { directory, algorithms: registry });
  expect(status).toBe(1);
  expect(out).toMatch(/✗ process \d does not stay a refused leader/);
  expect((await recorded(["replay", file], { directory, algorithms: registry })).status).toBe(0);
});

test.each(["check", "matrix", "docs", "matrix --breaking-points"])(
  "%s reports an unknown key once",
  { tags: ["long", "gate"] },
  async (line) => {
    const [command, ...flags] = line.split(" ");
    const options = [...(flags.length > 0 ? flags : ["--crisis", "calm"]), "--nodes", "2"].join(" ");
    const { text } = await run(command!, write("atMostOneLeads()", "", "invariants: [],"), options);
    expect(text.split('Not used: The key "invariants" of the model is unknown.')).toHaveLength(2);
  },
);

test("An export that misses a part of the model by one letter is refused", async () => {
  const source = `${write("atMostOneLeads()").replace("export default", "const model =")}
export const { protocol, claims } = model;
export const request = () => ["elect"];`;
  const { status, text } = await run("check", source, "--crisis calm");
  expect(status).toBe(2);
  expect(text).toContain("Did you mean requests?");
});

test("Breaking points name what they leave out, and search a claim that has the name of a built-in one", {
  tags: ["long", "gate"],
}, async () => {
  const source = write(`always("at most one leads", () => false), oneLeadsForGood()`, "", `requests: () => ["elect"],`);
  const { text } = await run("matrix", source, "--breaking-points --nodes 2");
  expect(text).toContain("were not checked: “eventually one leader stays”.");
  expect(text).toContain("The model declares requests, and none was made.");
  expect(text).toMatch(/“at most one leads”.* violated/);
});

test("A claim about events that was changed after a checkpoint is checked on the stored states", {
  tags: ["long", "gate"],
}, async () => {
  const count = `step: (_, state) => state.term < 40 ? [{ ...state, term: state.term + 1 }, setTimer("beat")] : [state],`;
  const model = (isWrong: boolean): string =>
    write(
      `everyStep("x", (before, _, __, { event }) => !(${isWrong} && before.state.term === 1 && event?.type === "timeout"))`,
      count,
    );
  expect((await run("check", model(false), "--checkpoint kept --max-states 100")).status).toBe(3);
  const { status, text } = await run("check", model(true), "--resume kept");
  expect(text).not.toMatch(/starts again/);
  expect(status).toBe(1);
});
