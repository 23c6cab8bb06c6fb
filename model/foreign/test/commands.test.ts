/** The command line with a program. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { oneLeaderPerEpoch } from "../../../spec/index.ts";
import { calmScenario, explore } from "../../checker/index.ts";
import { commandWith, listRunning, makeDirectory, readNotes, root, run, start } from "./harness.ts";

/** The URL of a built entry. */
function locate(folder: string): string {
  return pathToFileURL(join(root, "dist", folder, "index.js")).href;
}

/** Writes `model.mjs`, and returns the file with the notes of its program. */
function writeModel(directory: string, fault: string, timeoutSeconds = 300): string {
  const notes = join(directory, "notes");
  writeFileSync(
    join(directory, "model.mjs"),
    `import { oneLeaderPerEpoch } from "${locate("spec")}";
import { foreign } from "${locate("model/foreign")}";
export default {
  protocol: foreign(${JSON.stringify(commandWith(fault, notes))}, { name: "raft", timeoutSeconds: ${timeoutSeconds} }),
  parameters: { log: {} },
  bounds: { term: ({ term }) => term },
  claims: [oneLeaderPerEpoch()],
};`,
  );
  return notes;
}

const check = "check ./model.mjs --crashes 1 --restarts 1";

const pair = { ...calmScenario, nodes: 2, crashes: 1, restarts: 1, bounds: { term: 2 } };
const { states } = explore({ ...raftModel, claims: [oneLeaderPerEpoch()] } as typeof raftModel, pair);

describe("With a program", { tags: "long" }, () => {
  test("three threads ask one program, and count the states of the reducer", () => {
    const directory = makeDirectory();
    const notes = writeModel(directory, "none");
    const module = pathToFileURL(join(directory, "model.mjs")).href;
    const script = `const { exploreInThreads } = await import("${locate("model/checker/threads")}");
const result = await exploreInThreads({ module: "${module}" }, ${JSON.stringify(pair)}, { workers: 3, isAwaited: true });
console.log(JSON.stringify(result));`;
    writeFileSync(join(directory, "threads.mjs"), script);
    const output = execFileSync(process.execPath, [join(directory, "threads.mjs")], { encoding: "utf8" });
    expect(JSON.parse(output)).toMatchObject({ states, workers: 3 });
    // Each thread with a program of its own would start it as often.
    expect(readNotes(notes).length).toBeLessThanOrEqual(7);
    expect(listRunning(notes)).toEqual([]);
  });

  test("a checkpoint is resumed, unless the program has changed", () => {
    const directory = makeDirectory();
    writeModel(directory, "none");
    const resume = `${check} --nodes 2 --bound term=2 --json --resume saved`;
    expect(run(directory, `${check} --nodes 2 --bound term=2 --max-states 1000 --checkpoint saved`).status).toBe(3);
    const same = run(directory, resume);
    expect([same.status, same.stderr, JSON.parse(same.stdout).states]).toEqual([0, "", states]);
    writeModel(directory, "forgets-vote");
    const changed = run(directory, resume);
    expect([changed.status, changed.stderr]).toEqual([0, expect.stringContaining("has changed")]);
  });

  test("a trace is replayed, and the explorer and shards say why they refuse", () => {
    const directory = makeDirectory();
    writeModel(directory, "forgets-vote");
    expect(run(directory, `${check} --bound term=1 --trace json --trace-out trace.json`).status).toBe(1);
    expect(run(directory, "replay trace.json")).toMatchObject({ status: 0, stderr: "" });
    for (const line of ["explore trace.json", "matrix ./model.mjs --bound term=1 --shard 1/2"])
      expect(run(directory, line)).toMatchObject({
        status: 2,
        stderr: expect.stringContaining("[program-unsupported]"),
      });
  });

  test("matrix and docs decide the claim", () => {
    const directory = makeDirectory();
    writeModel(directory, "none");
    const options = "./model.mjs --nodes 2 --bound term=1 --crisis calm";
    const matrix = run(directory, `matrix ${options} --json`);
    // One term has no room for a second election, so that is no pass. Two take minutes with a program.
    expect([matrix.status, matrix.stdout]).toEqual([3, expect.stringContaining("one leader per epoch")]);
    expect(matrix.stdout).toContain('"answer": "holds ≤"');
    expect(run(directory, `docs ${options} --out pages`).status).toBe(0);
    const page = readdirSync(join(directory, "pages")).find((name) => name.endsWith(".md"))!;
    expect(readFileSync(join(directory, "pages", page), "utf8")).toContain("tested, not proved");
  });

  test("validate accepts a log of the reducer, and finds a program that differs", () => {
    const directory = makeDirectory();
    const page = readFileSync(join(root, "docs/reference/checker/other-languages.md"), "utf8");
    mkdirSync(join(directory, "logs"));
    writeFileSync(join(directory, "logs/1.ndjson"), /```json\n(\{"type":"boot".*?)```/s.exec(page)![1]!);
    writeModel(directory, "none");
    expect(run(directory, "validate logs --model ./model.mjs").status).toBe(0);
    writeModel(directory, "wrong-disk");
    expect(run(directory, "validate logs --model ./model.mjs").status).toBe(1);
  });

  test.skipIf(process.platform === "win32").each([
    ["SIGINT", 3],
    ["SIGKILL", null],
  ] as const)("%s ends a program that hangs, and what it has started", async (signal, status) => {
    const directory = makeDirectory();
    const notes = writeModel(directory, "hangs");
    const checker = start(directory, `${check} --bound term=1`);
    const ended = once(checker, "exit");
    await expect.poll(() => readNotes(notes), { timeout: 200_000 }).toContain("hangs");
    expect(listRunning(notes)).toHaveLength(2);
    checker.kill(signal);
    expect((await ended)[0]).toBe(status);
    await expect.poll(() => listRunning(notes), { timeout: 60_000 }).toEqual([]);
  });
});
