/** Files that are too large, are no files, or were saved by other programs. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { createMemoryCluster } from "../../../impl/hosts/memory/index.ts";
import { registry } from "../../catalogue/registry.ts";
import { formatSize, mostBytes, mostLevels } from "../../output/input/limits.ts";
import { type Recording, recorded } from "./fixtures/one-scenario.ts";

const root = join(import.meta.dirname, "../../..");
const released = join(root, ".ci/test/stored/released");
const directory = mkdtempSync(join(tmpdir(), "interregnum-limits-"));
afterAll(() => rmSync(directory, { recursive: true }));

const run = (...args: readonly string[]): Promise<Recording> => recorded(args, { algorithms: registry, directory });
const refusal = (why: string): object => ({ status: 2, out: "", err: expect.stringContaining(why) });

function write(name: string, content: string | Buffer): string {
  writeFileSync(join(directory, name), content);
  return name;
}

/** Runs the built command with a heap of some megabytes. */
function runWithHeap(megabytes: number, ...args: readonly string[]): Recording {
  const program = [`--max-old-space-size=${megabytes}`, join(root, "model/cli/bin.js"), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, program, { cwd: directory, encoding: "utf8" });
  return { status: status ?? -1, out: stdout, err: stderr };
}

test("The documentation states the limits", () => {
  const page = readFileSync(join(root, "docs/reference/commands/README.md"), "utf8");
  for (const bytes of Object.values(mostBytes)) expect(page).toContain(` ${formatSize(bytes)}`);
  expect(page).toContain(`${mostLevels} deep`);
});

describe.each([["replay"], ["merge"], ["validate"], ["run", "raft", "--script"]])("%s refuses", (...command) => {
  test.skipIf(process.platform === "win32")("a huge file by its size", async () => {
    truncateSync(join(directory, write("huge", "")), 2 ** 33);
    expect(await run(...command, "huge")).toEqual(refusal("huge cannot be read: it is larger than the limit of"));
  });

  test.skipIf(process.platform === "win32")("an endless device", async () => {
    expect(await run(...command, "/dev/zero")).toEqual(refusal("/dev/zero cannot be read: it is a device"));
  });

  test("a directory without what it reads", async () => {
    expect(await run(...command, root)).toEqual(refusal(command[0] === "validate" ? "no .ndjson" : "is a directory"));
  });
});

describe.each(["replay", "merge"])("%s refuses JSON", (command) => {
  test.each([
    ["that is nested too deeply", "[".repeat(1e5) + "]".repeat(1e5), "nested more than 500 deep"],
    ["with an infinite number", '{"a":1e999}', "a number beyond 1.7e308"],
    ["that is empty", "\n", "it is empty"],
  ])("%s", async (_, text, why) => {
    expect(await run(command, write("bad.json", text))).toEqual(refusal(why));
  });

  test("that is too large for the heap", { tags: "long" }, () => {
    const file = write("large.json", JSON.stringify("x".repeat(6e7)));
    expect(runWithHeap(128, command, file)).toEqual(refusal("[input-memory]"));
  });
});

describe.skipIf(process.platform === "win32")("A pipe", () => {
  test("is read like a file", { tags: "long" }, async () => {
    const trace = join(released, "partition.trace.json");
    const line = '(sleep 1; cat "$0") | "$1" "$2" replay /dev/stdin --json';
    const out = execFileSync("sh", ["-c", line, trace, process.execPath, join(root, "model/cli/bin.js")]);
    expect(JSON.parse(out.toString())).toEqual(JSON.parse((await run("replay", trace, "--json")).out));
  });

  test("with a name is read when its writer comes", { tags: "long" }, async () => {
    const trace = join(released, "partition.trace.json");
    const line = 'mkfifo pipe; (sleep 1; cat "$0" > pipe) & "$1" "$2" replay pipe --json';
    const args = ["-c", line, trace, process.execPath, join(root, "model/cli/bin.js")];
    const out = execFileSync("sh", args, { cwd: directory });
    expect(JSON.parse(out.toString())).toEqual(JSON.parse((await run("replay", trace, "--json")).out));
  });

  test("A pipe without an end is refused at the limit", { tags: "long" }, () => {
    const args = ["-c", 'yes | "$0" "$1" replay /dev/stdin', process.execPath, join(root, "model/cli/bin.js")];
    expect(() => execFileSync("sh", args, { cwd: directory, stdio: "pipe" })).toThrow("larger than the limit");
  });
});

describe("Logs", () => {
  const logs = join(released, "logs");

  test.each<[string, (text: string) => string | Buffer]>([
    ["CRLF", (text) => text.replaceAll("\n", "\r\n")],
    ["blank lines at the end", (text) => `${text}\n \r\n`],
    ["no last line break", (text) => text.trimEnd()],
    ["a byte-order mark", (text) => `\uFEFF${text}`],
    ["UTF-16 from PowerShell", (text) => Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le")],
  ])("with %s give the same result", async (_, save) => {
    const saved = readdirSync(logs).map((name) => write(name, save(readFileSync(join(logs, name), "utf8"))));
    expect(await run("validate", ...saved)).toEqual(await run("validate", logs));
  });

  test("may be empty with --crashed, but not all of them", async () => {
    cpSync(logs, join(directory, "killed"), { recursive: true });
    const empty = write("killed/process-1-1.ndjson", "");
    expect(await run("validate", "killed", "--crashed")).toEqual(await run("validate", logs));
    expect(await run("validate", "killed")).toEqual(refusal("add --crashed"));
    expect(await run("validate", empty, "--crashed")).toEqual(refusal("the log is empty"));
  });

  test("of a long run are validated, or refused if the heap is too small", { tags: "long" }, () => {
    const cluster = createMemoryCluster({ algorithm: registry["raft"]!.model, size: 2, seed: 1 });
    // More steps in one log than a call of a function can have arguments.
    cluster.advance(70_000);
    const files = cluster.processes.map((one, i) => write(`long-${i}`, one.logs[0]!));
    const { status, out } = runWithHeap(512, "validate", "--crashed", "--json", ...files);
    expect(status).toBe(0);
    expect(JSON.parse(out).steps).toBeGreaterThan(135_000);
    expect(runWithHeap(48, "validate", "--crashed", ...files)).toEqual(refusal("[input-memory]"));
  });
});
