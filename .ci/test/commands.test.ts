// @module-tag long
// @module-tag gate
/** The check of the manual's commands fails if the command line does. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";

let cwd = "";
const violates = 'console.log("✗ safe: violated in 3 steps"); process.exitCode = 1;';

function writePage(...names: readonly string[]): void {
  const lines = ["```sh", ...names.map((name) => `npx interregnum check ${name}`), "```"];
  writeFileSync(join(cwd, "page.md"), lines.join("\n"));
}

/** The status of the check, if the command line is this program. */
function check(program: string, ...args: readonly string[]): number | null {
  writeFileSync(join(cwd, "model/cli/bin.js"), program);
  return spawnSync(process.execPath, [join(import.meta.dirname, "../commands.js"), "page.md", ...args], { cwd }).status;
}

beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "interregnum-commands-"));
  for (const folder of [".ci", ".scripts", "model/cli"]) mkdirSync(join(cwd, folder), { recursive: true });
  writeFileSync(join(cwd, ".scripts/prepare.js"), "");
  writePage("a", "b");
  expect(check(violates, "--record")).toBe(0);
  return () => rmSync(cwd, { recursive: true });
});

test("Only the recorded status and verdict pass", () => {
  expect(check(violates)).toBe(0);
  expect(check(violates.replace("safe", "live"))).toBe(1);
  expect(check(violates.replace("= 1", "= 0"))).toBe(1);
});

test.each(["throw new Error();", `${violates} throw new Error();`])(
  "A crash fails, and is not recorded: %s",
  (crash) => {
    expect([check(crash), check(crash, "--record"), check(violates)]).toEqual([1, 1, 0]);
  },
);

test("A missing page, a missing command and a new command fail", () => {
  expect(check(violates, "missing.md")).toBe(2);
  writePage("a");
  expect(check(violates)).toBe(1);
  writePage("a", "b", "c");
  expect(check(violates)).toBe(1);
});

test("An earlier build does not pass for sources that cannot be built", () => {
  writeFileSync(join(cwd, ".scripts/prepare.js"), "process.exit(1);");
  expect(check(violates)).toBe(1);
});
