/** Runs a command or some tests, and shows their output. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { relative } from "node:path";
import type { JsonTestResults } from "vitest/reporters";
import type { Tests } from "./parts.ts";

/** Git ignores this folder. */
export const resultsFolder = ".ci/results";

/** Whether a command ends with status 0. */
export function execute([program, ...args]: readonly string[], env: Tests["env"] = {}): boolean {
  const { error, status } = spawnSync(program!, args, {
    stdio: ["ignore", "inherit", "inherit"],
    env: { ...process.env, ...env },
  });
  if (error !== undefined) throw error;
  return status === 0;
}

/** Runs tests, and keeps Vitest's report under this name. They pass only if at least one test of each file has run. */
export function executeTests(name: string, { files, hasRealClocks, args, env }: Tests): boolean {
  // Without a file, Vitest would run all of them.
  if (files.length === 0) throw new Error(`${name} has no test file. Correct its paths in .ci/parts/parts.ts.`);
  const report = `${resultsFolder}/${name.replaceAll("/", "-")}.json`;
  mkdirSync(resultsFolder, { recursive: true });
  rmSync(report, { force: true });
  const vitest = ["node_modules/.bin/vitest", "run", "--config", ".config/vitest.config.ts", "--allowOnly=false"];
  const output = ["--reporter=default", "--reporter=json", `--outputFile=${report}`, "--hideSkippedTests"];
  const workers = hasRealClocks ? ["--maxWorkers=1"] : [];
  const hasPassed = execute([...vitest, ...files, ...output, ...workers, ...args], env);
  if (!hasPassed || !existsSync(report)) return false;
  const { testResults }: JsonTestResults = JSON.parse(readFileSync(report, "utf8"));
  const skipped = testResults.filter((file) => file.assertionResults.every(({ status }) => status !== "passed"));
  for (const file of skipped)
    console.error(`${name} fails, since all tests of ${relative(".", file.name)} were skipped.`);
  return testResults.length > 0 && skipped.length === 0;
}
