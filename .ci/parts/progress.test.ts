// @module-tag long
// @module-tag gate
/** These tests need git, which `npm test` must not. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { resultsFolder } from "./execute.ts";
import { Progress } from "./progress.ts";

let root = "";

function git(...args: readonly string[]): void {
  const settings = ["user.name=test", "user.email=test@example.test", "commit.gpgsign=false"];
  execFileSync("git", [...settings.flatMap((each) => ["-c", each]), ...args], { cwd: root, stdio: "pipe" });
}

function commit(): void {
  git("add", ".");
  git("commit", "--allow-empty", "--message", "Change");
}

const addFile = (): void => writeFileSync(join(root, "new"), "");
const removeFile = (): void => rmSync(join(root, "new"));
const all = ["a/1", "b", "c"].map((name) => ({ name }));
const listOpen = (): readonly string[] => new Progress(root).listOpen(all).map(({ name }) => name);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "interregnum-progress-"));
  git("init");
  writeFileSync(join(root, ".gitignore"), resultsFolder);
  commit();
  return () => rmSync(root, { recursive: true });
});

test("A part that has passed is skipped until a file changes, and a failed part comes first", () => {
  expect(new Progress(root).run("a/1", () => true)).toBe(true);
  expect(new Progress(root).run("c", () => false)).toBe(false);
  commit();
  expect(listOpen()).toEqual(["c", "b"]);
  addFile();
  expect(listOpen()).toEqual(["c", "a/1", "b"]);
  commit();
  expect(listOpen()).toEqual(["c", "a/1", "b"]);
});

test("A pass with uncommitted changes does not count", () => {
  addFile();
  new Progress(root).run("b", () => true);
  expect(listOpen()).toContain("b");
  removeFile();
  expect(listOpen()).toContain("b");
});

test("A pass does not count if a file has changed during the part", () => {
  const progress = new Progress(root);
  progress.run("b", () => {
    addFile();
    return true;
  });
  progress.run("c", () => {
    removeFile();
    return true;
  });
  expect(listOpen()).toEqual(["a/1", "b", "c"]);
});

test("A part that was interrupted counts as failed", () => {
  const interrupt = (): never => {
    throw new Error("interrupted");
  };
  expect(() => new Progress(root).run("c", interrupt)).toThrow("interrupted");
  expect(listOpen()).toEqual(["c", "a/1", "b"]);
});
