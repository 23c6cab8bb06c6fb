/**
 * The programs in the manual of the release work with today's package, after the steps in `manual/changes.ts`.
 *
 * Each program is compiled. One that is whole and needs no server is also run, and must give the values that its
 * comments promise.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { transformSync } from "esbuild";
import { asserting } from "../../docs/test/snippets.ts";
import { changes } from "./manual/changes.ts";
import { applyChange, readPrograms } from "./manual/programs.ts";
import { listTypeErrors } from "./manual/types.ts";
import { createProject, findPackage } from "./packages.ts";
import { release, root } from "./release.ts";

const released = readPrograms(findPackage(release));
const programs = changes.reduce(applyChange, released);
const project = createProject("today");
const typeErrors = listTypeErrors(programs, project);

test(`The programs in the manual of version ${release} have no new type error`, () => {
  // An excerpt or a program in JavaScript has errors with its own release, too.
  const earlier = listTypeErrors(released, createProject(release));
  const added = programs.flatMap(({ where }, index) =>
    typeErrors[index]!.filter((error) => !earlier[index]!.includes(error)).map((error) => `${where}: ${error}`),
  );
  const remedy = "Correct the package, or change the program in .ci/releases/manual/changes.ts as the changelog says.";
  assert.ok(added.length === 0, [...added, remedy].join("\n"));
});

/** The libraries that need no server. */
const plainImport = /^(interregnum(\/|$)|node:|(ts-pattern|fast-check|immer|xstate|@reduxjs\/toolkit)$)/;

/** Whether a program has all that it needs. An excerpt uses names that it does not declare. */
function isWhole(code: string, errors: readonly string[]): boolean {
  const imported = [...code.matchAll(/ from "([^"]+)";$/gm)].map(([, name]) => name!);
  if (imported.length === 0 || !imported.every((name) => plainImport.test(name))) return false;
  return errors.length === 0 && !/process\.(env|argv)|^declare /m.test(code);
}

const helpers = readFileSync(join(root, "docs/test/same.ts"), "utf8").replace(
  /function (same|shows)/g,
  "function $$$1",
);

test(`The whole programs in the manual of version ${release} run`, async (context) => {
  const whole = programs.filter(({ code }, index) => isWhole(code, typeErrors[index]!));
  assert.ok(whole.length >= 50, `only ${whole.length} programs`);
  for (const { where, code } of whole) {
    await context.test(where, () => {
      const program = transformSync(`${helpers}\n${asserting(code)}`, { loader: "ts" }).code;
      writeFileSync(join(project, "manual.mjs"), program);
      const options = { cwd: project, timeout: 120_000, encoding: "utf8" } as const;
      const { status, stdout, stderr } = spawnSync(process.execPath, ["manual.mjs"], options);
      assert.equal(status, 0, stdout + stderr);
    });
  }
});
