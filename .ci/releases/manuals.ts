/** The programs in the manual of each release run with today's package, and give the values that their comments promise. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { transformSync } from "esbuild";
import { asserting, snippetsOfText } from "../../docs/test/snippets.ts";
import { root } from "./build.ts";
import { createProject, findPackage, type Version } from "./packages.ts";
import { comparedReleases } from "./table.ts";

const helpers = readFileSync(join(root, "docs/test/same.ts"), "utf8").replace(
  /function (same|shows)/g,
  "function $$$1",
);

/** @returns what it has printed as an error; `null` if it has ended well */
function run(code: string, version: Version): string | null {
  const cwd = createProject(version);
  writeFileSync(join(cwd, "manual.mjs"), transformSync(`${helpers}\n${code}`, { loader: "ts" }).code);
  const { status, stderr } = spawnSync(process.execPath, ["manual.mjs"], { cwd, timeout: 60_000 });
  return status === 0 ? null : `status ${status}: ${stderr}`;
}

/** Whether it is a whole program that imports only this package and Node, and needs no server. */
function isWhole(code: string): boolean {
  if (code.includes("process.env")) return false;
  const imported = [...code.matchAll(/ from "([^"]+)";$/gm)].map(([, name]) => name!);
  return (
    imported.length > 0 &&
    imported.every((name) => /^(interregnum(\/|$)|node:(?!test)|ts-pattern$|fast-check$)/.test(name))
  );
}

/** These show states or counts of an algorithm that was corrected since. They must still run. */
const corrected = [
  "0.1.0-79de08a docs/algorithms/lease.md:62",
  "0.1.0-79de08a docs/algorithms/raft-log.md:23",
  "0.1.0-79de08a docs/algorithms/raft-production.md:119",
];

const seen = new Set<string>();

for (const release of comparedReleases) {
  test(`The programs in the manual of version ${release}`, async (context) => {
    const pages = readdirSync(join(findPackage(release), "docs"), { recursive: true }).map((file) => `docs/${file}`);
    const snippets = ["README.md", ...pages.filter((page) => page.endsWith(".md") && !page.includes("/invariants/"))]
      .flatMap((page) => snippetsOfText(page, readFileSync(join(findPackage(release), page), "utf8")))
      .filter(({ code }) => isWhole(code));
    assert.ok(snippets.length >= 10, `only ${snippets.length} programs`);
    for (const { where, code } of snippets) {
      if (seen.has(code)) continue;
      seen.add(code);
      await context.test(where, (each) => {
        const program = corrected.includes(`${release} ${where}`) ? code : asserting(code);
        const failure = run(program, "today");
        if (failure !== null && run(program, release) !== null)
          each.skip("it does not run with its own release either");
        else assert.equal(failure, null);
      });
    }
  });
}
