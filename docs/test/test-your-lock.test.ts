/** Follows the guide as a reader does: saves the program, makes each edit, runs it, and compares its output. */
import { exec } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { complaintsAbout } from "../../.ci/test/compiled.ts";
import { type Snippet, written } from "./snippets.ts";
import { applyDiff, readBlocks } from "./walkthrough.ts";

/** A folder within the package, where the program imports the build by its name. */
const directory = new URL("../generated/test-your-lock/", import.meta.url);

/** The output must have the shown lines in their order. `…` stands for any text. */
function expectShown(output: string, shown: string): void {
  const parts = shown.split(/[…\n]/).filter((part) => part.trim() !== "");
  let rest = output;
  for (const part of parts) {
    expect(rest).toContain(part);
    rest = rest.slice(rest.indexOf(part) + part.length);
  }
}

test("The guide “Test your lock” works from its first command to its last", { tags: "long" }, async () => {
  mkdirSync(directory, { recursive: true });
  const versions: Snippet[] = [];
  let program = "";
  for (const { language, code, shown } of readBlocks("guides/test-your-lock.md")) {
    if (language === "ts") program = code;
    if (language === "diff") program = applyDiff(program, code);
    if (language !== "sh") continue;
    writeFileSync(new URL("check-lock.mts", directory), program);
    const { stdout } = await promisify(exec)(code, { cwd: directory });
    expectShown(stdout, shown!);
    versions.push({ where: `version ${versions.length}`, code: program });
  }
  expect(versions).toHaveLength(3);
  expect(complaintsAbout(written(versions, "test-your-lock"))).toEqual([]);
});
