/** A program written against 0.5.0 compiles with the built declarations, in a project of its own. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const root = join(import.meta.dirname, "../..");

const compilerOptions = {
  module: "nodenext",
  lib: ["es2023"],
  types: [],
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  skipLibCheck: true,
  // A library writes declarations, and so needs an exported name for each type that it infers.
  declaration: true,
};

function createProject(program: string): string {
  const project = mkdtempSync(join(tmpdir(), "interregnum-types-"));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  mkdirSync(join(project, "node_modules"));
  symlinkSync(root, join(project, "node_modules/interregnum"), "junction");
  symlinkSync(join(root, "node_modules/vitest"), join(project, "node_modules/vitest"), "junction");
  writeFileSync(join(project, "package.json"), JSON.stringify({ type: "module" }));
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, files: [program] }));
  cpSync(join(root, ".ci/releases/programs", program), join(project, program));
  return project;
}

test.for([
  ["Wrappers and test doubles of createRunner, boot and feed", "runner-types.ts"],
  ["The options of createElector and createMemoryCluster", "host-types.ts"],
] as const)("%s keep their types", { tags: ["long", "gate"] }, ([, program]) => {
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const cwd = createProject(program);
  const { status, stdout } = spawnSync(process.execPath, [compiler], { cwd, encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
