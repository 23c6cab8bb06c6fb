/**
 * In a clone, the command line checks the sources as they are now.
 *
 * @module-tag long
 */
import { execFile } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import type { Ended } from "../../model/cli/test/fixtures/program.ts";

const root = join(import.meta.dirname, "../..");
const bully = "impl/algorithms/bully/bully.ts";
const compiledBully = "dist/impl/algorithms/bully/bully.js";
let clone: string;

beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), "interregnum clone "));
  const filter = (path: string): boolean => !["node_modules", "test", "types"].includes(basename(path));
  for (const name of ["spec", "impl", "model", "proofs", "dist", ".scripts", "package.json", "tsconfig.json"])
    cpSync(join(root, name), join(clone, name), { recursive: true, filter });
  symlinkSync(join(root, "node_modules"), join(clone, "node_modules"), "junction");
  return () => rmSync(clone, { recursive: true });
});

/** Changes a file, and keeps its time, as restoring a backup may do. */
function edit(name: string, from: string, to: string): void {
  const file = join(clone, name);
  const { atime, mtime } = statSync(file);
  const text = readFileSync(file, "utf8");
  expect(text).toContain(from);
  writeFileSync(file, text.replace(from, to));
  utimesSync(file, atime, mtime);
}

const breakBully = (): void => edit(bully, "above.length === 0", "above.length <= 1");

function run(line: string, program = "model/cli/bin.js"): Promise<Ended> {
  return new Promise((resolve) => {
    const child = execFile(
      process.execPath,
      [program, ...line.split(" ").filter(Boolean)],
      { cwd: clone },
      (_, out, err) => resolve({ status: child.exitCode, out, err }),
    );
  });
}

const check = (): Promise<Ended> => run("check bully --claim at-most-one-leads --json");

test("Commands that start at once all check the edited reducer", { tags: "gate" }, async () => {
  expect(await check()).toMatchObject({ status: 0, err: "" });
  breakBully();
  for (const { status, out, err } of await Promise.all([check(), check(), check()])) {
    expect(err).toContain("Rebuilding");
    expect([status, JSON.parse(out).verdicts[0].verdict]).toEqual([1, "violated"]);
  }
  expect(await check()).toMatchObject({ status: 1, err: "" });
});

test("A syntax error gives its place and no verdict, and leaves the last build whole", { tags: "gate" }, async () => {
  edit(bully, "above.length === 0", "above.length === ===");
  expect(await check()).toEqual({ status: 2, out: "", err: expect.stringMatching(/bully\.ts:\d+.*build failed/s) });
  edit(bully, "=== ===", "=== 0");
  expect(await check()).toMatchObject({ status: 0, err: "" });
});

test.each([
  ['import "./absent.ts";', "bully/bully.ts:"],
  ['throw new Error("no luck");', "bully/bully.ts: no luck"],
  ['import { absent } from "ts-pattern"; absent();', "bully/bully.ts: "],
])("A build that fails halfway gives no verdict, and is repeated after the undo: %s", async (line, cause) => {
  edit(bully, "\nimport ", `\n${line}import `);
  expect(await check()).toEqual({ status: 2, out: "", err: expect.stringContaining(cause) });
  edit(bully, line, "");
  expect(await check()).toMatchObject({ status: 0, err: expect.stringContaining("Rebuilding") });
});

test("The README's change of Raft is checked, although the museum changes that line", { tags: "gate" }, async () => {
  const [, from, to] = /^- (durable.*)\n\+ (.*)/m.exec(readFileSync(join(root, "README.md"), "utf8"))!;
  edit("impl/algorithms/raft/raft.ts", from!, to!);
  const { status, err } = await run("check raft --crisis crash-and-return --claim one-vote-per-term");
  expect({ status, err }).toEqual({ status: 1, err: expect.stringContaining("leaves out its example bugs") });
});

test("A misspelt name is shown at its place in the source", async () => {
  edit(bully, "above.length === 0", "abve.length === 0");
  const line = readFileSync(join(clone, bully), "utf8").split("abve")[0]!.split("\n").length;
  expect(await check()).toMatchObject({ status: 2, err: expect.stringContaining(`at ${bully}:${line}:`) });
});

test("The first screen names the promise that an edit has broken, and shows the split brain in its cell", async () => {
  edit("impl/algorithms/raft/raft.ts", "=> ({ term, votedFor, log })", "=> ({ term, votedFor: null, log })");
  const { status, out } = await run("");
  expect([status, out]).toEqual([1, expect.stringContaining("Raft breaks its promise")]);
  expect(out).toMatch(/^crash and return +SPLIT BRAIN +ok +overlap +SPLIT BRAIN +ok$/m);
  expect(await run(/npx interregnum (.*)/.exec(out)![1]!)).toMatchObject({ status: 1 });
});

test("An edit during the build is checked, too", async () => {
  edit(bully, "\nimport ", "\n\nimport ");
  const checked = check();
  // The build removes this file when it has read all sources.
  await vi.waitUntil(() => !existsSync(join(clone, "dist/sources.sha1")), 120_000);
  breakBully();
  expect(await checked).toMatchObject({ status: 1 });
});

test("The lock of a killed build expires", async () => {
  mkdirSync(join(clone, "dist/build.lock"));
  breakBully();
  expect(await check()).toMatchObject({ status: 1 });
});

test("A command that is still running finds its own code after a rebuild", async () => {
  const program = join("dist/commands", readFileSync(join(clone, "dist/sources.sha1"), "utf8"), "main.js");
  breakBully();
  expect(await check()).toMatchObject({ status: 1 });
  expect(await run("check bully", program)).toMatchObject({ status: 0, err: "" });
});

test.each([
  ["a changed file that keeps its size and time", () => edit(compiledBully, "length === 0", "length === 1")],
  ["a missing file", () => rmSync(join(clone, "dist/cjs/package.json"))],
  ["a further file", () => writeFileSync(join(clone, "dist/impl/gone.js"), "")],
])("Packing and testing build again after %s in dist", async (_, change) => {
  const readOutputs = (): unknown => [
    readFileSync(join(clone, compiledBully), "utf8"),
    ["dist/cjs/package.json", "dist/impl/gone.js"].map((file) => existsSync(join(clone, file))),
  ];
  // The copy has other times than the build, and is still current.
  expect(await check()).toMatchObject({ status: 0, err: "" });
  const built = readOutputs();
  change();
  expect(await run("", ".scripts/prepare.js")).toMatchObject({ status: 0 });
  expect(readOutputs()).toEqual(built);
  expect(await check()).toMatchObject({ status: 0, err: "" });
});

test("A command builds again if another build has written the library, which a user's file imports", async () => {
  edit(compiledBully, "length === 0", "length === 1");
  expect(await check()).toMatchObject({ status: 0, err: expect.stringContaining("Rebuilding") });
  expect(readFileSync(join(clone, compiledBully), "utf8")).toContain("above.length === 0");
});

test("Without the tools of the build, it says how to get them", async () => {
  breakBully();
  rmSync(join(clone, "node_modules"));
  expect(await check()).toEqual({ status: 2, out: "", err: expect.stringContaining("Run npm ci") });
});

test("An installed package, which has no scripts, builds nothing", async () => {
  breakBully();
  rmSync(join(clone, ".scripts"), { recursive: true });
  expect(await check()).toMatchObject({ status: 0, err: "" });
});
