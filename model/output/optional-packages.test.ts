import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { describeWrongVersion } from "./optional-packages.ts";

test("No version of an optional package can block an installation", () => {
  const { peerDependencies, peerDependenciesMeta } = JSON.parse(
    readFileSync(new URL("../../package.json", import.meta.url), "utf8"),
  );
  for (const [name, range] of Object.entries(peerDependencies)) {
    expect([range, peerDependenciesMeta[name]]).toEqual(["*", { optional: true }]);
  }
});

test.each([
  ["bullmq", "5.81.6", "6"],
  ["bullmq", "6.0.0", null],
  ["bullmq", "7.0.0", "6"],
  ["ioredis", "4.31.0", "5 or later"],
  ["ioredis", "6.1.0", null],
  ["fast-check", "2.25.0", "3 or later"],
  ["fast-check", "3.0.0", null],
  ["z3-solver", "4.16.0", "5.2 or a later 5"],
  ["z3-solver", "5.1.9", "5.2 or a later 5"],
  ["z3-solver", "5.10.0", null],
] as const)("Where %s %s is used, the needed version is named: %s", (name, version, needed) => {
  const project = mkdtempSync(join(tmpdir(), "interregnum-optional-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  mkdirSync(join(project, "node_modules", name), { recursive: true });
  writeFileSync(join(project, "node_modules", name, "package.json"), JSON.stringify({ version }));
  const message = needed && `${name} ${version} is installed, and version ${needed} is needed`;
  expect(describeWrongVersion(name, join(project, "deep/main.js"))).toBe(message);
});
