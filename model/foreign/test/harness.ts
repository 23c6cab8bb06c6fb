/** What the tests of programs share. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import type * as entry from "../index.ts";

export const root: string = fileURLToPath(new URL("../../..", import.meta.url));

// The built entry: it has its own copy of each class, as beside the command line, and its thread compiles nothing.
const built = (await import(join(root, "dist/model/foreign/index.js"))) as typeof entry;

/** `foreign`, closed after the test. */
export const open: typeof entry.foreign = (command, options) => {
  const protocol = built.foreign(command, options);
  onTestFinished(() => protocol.close());
  return protocol as never;
};

/** The command of `program.mjs`. */
export function commandWith(...args: readonly string[]): readonly string[] {
  return [process.execPath, join(root, "model/foreign/test/program.mjs"), ...args];
}

/** A new directory, removed after the test. */
export function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "foreign-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** The lines that programs have appended to a file. */
export function readNotes(file: string): readonly string[] {
  return existsSync(file) ? readFileSync(file, "utf8").split("\n").filter(Boolean) : [];
}

/** The processes of such a file that still run. One that nobody has waited for is dead as well. */
export function listRunning(file: string): readonly string[] {
  return readNotes(file).filter((pid) => {
    try {
      process.kill(Number(pid), 0);
      return !existsSync("/proc/self") || !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
    } catch {
      return false;
    }
  });
}

const bin = join(root, "model/cli/bin.js");

/** Runs the command line. */
export function run(cwd: string, line: string): { status: number | null; stdout: string; stderr: string } {
  return spawnSync(process.execPath, [bin, ...line.split(" ")], { cwd, encoding: "utf8", maxBuffer: 1 << 28 });
}

/** Starts the command line. */
export function start(cwd: string, line: string): ReturnType<typeof spawn> {
  return spawn(process.execPath, [bin, ...line.split(" ")], { cwd, stdio: "ignore" });
}
