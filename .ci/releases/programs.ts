/** Each program runs with its own release, which shows that it was valid then, and with today's package. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { transformSync } from "esbuild";
import { createProject } from "./packages.ts";
import { comparedReleases } from "./table.ts";

const programs = [
  ["0.1.0-79de08a.ts", "0.1.0-79de08a"],
  ["0.1.0-79de08a-untyped.js", "0.1.0-79de08a"],
  ["0.1.0-6bd1388.ts", "0.1.0-6bd1388"],
] as const;

for (const [name, release] of programs) {
  for (const version of [release, "today"] as const) {
    if (version !== "today" && !comparedReleases.includes(version)) continue;
    test(`The program ${name} runs with the package of: ${version}`, () => {
      const cwd = createProject(version);
      const source = readFileSync(join(import.meta.dirname, "programs", name), "utf8");
      writeFileSync(join(cwd, `${name}.mjs`), transformSync(source, { loader: "ts" }).code);
      const { status, stderr } = spawnSync(process.execPath, [`${name}.mjs`], { cwd, timeout: 120_000 });
      assert.equal(status, 0, String(stderr));
    });
  }
}
