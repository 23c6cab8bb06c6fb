/** The full run forgets no test. */
import { execFileSync } from "node:child_process";
import { relative } from "node:path";
import { expect, test } from "vitest";
import type { JsonTestResults } from "vitest/reporters";
import { contents, files } from "../test/sources.ts";
import { isSelectedBy, parts, testFiles } from "./parts.ts";

function callVitest(args: readonly string[], slice?: string): string {
  const command = ["node_modules/vitest/vitest.mjs", ...args, "--config", ".config/vitest.config.ts"];
  return execFileSync(process.execPath, command, {
    encoding: "utf8",
    env: { ...process.env, INTERREGNUM_SLICE: slice },
  });
}

const calls = parts.flatMap(({ run }) => (typeof run === "string" ? [] : [run]));

test("Each test file is in one part, or in all the shards or slices of one suite", { tags: ["long", "gate"] }, () => {
  const listed: readonly { file: string }[] = JSON.parse(callVitest(["list", "--filesOnly", "--json"]));
  const known = listed.map(({ file }) => relative(".", file).replaceAll("\\", "/"));
  // A file with another ending, or in another folder, would never run.
  expect(known.toSorted()).toEqual(files.filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file)).toSorted());
  for (const file of known) {
    // Vitest runs each file whose path contains one of the given paths.
    const shares = calls
      .filter((call) => call.files.some((path) => file.includes(path)))
      .map(({ args, env }) => args[0]?.replace("--shard=", "") ?? env["INTERREGNUM_SLICE"] ?? "1/1");
    expect(shares, file).not.toEqual([]);
    expect(shares, file).toEqual(shares.map((_, index) => `${index + 1}/${shares.length}`));
  }
});

test("Each part has files, and its name selects no other part", () => {
  expect(calls.filter((call) => call.files.length === 0)).toEqual([]);
  for (const part of parts) expect(parts.filter((other) => isSelectedBy(part.name, other))).toEqual([part]);
});

test("Each comparison with the release runs, except the benchmark", () => {
  const names = files
    .filter((file) => /^import \{.* test \} from "node:test"/m.test(contents.get(file)!))
    .flatMap((file) => /^\.ci\/releases\/([\w-]+)\.ts$/.exec(file)?.[1] ?? []);
  expect(names.filter((name) => !contents.get(".ci/releases/main.ts")!.includes(`"${name}"`))).toEqual(["speed"]);
});

test("Only test files name the tag of the gate, since the gate looks nowhere else", () => {
  const helpers = files.filter((file) => file.includes("/test/") && !testFiles.includes(file));
  expect(helpers.filter((file) => /["]gate"/.test(contents.get(file)!))).toEqual([]);
});

test("The slices of a file run each of its tests once", { tags: "long" }, () => {
  const listPassed = (slice?: string): readonly string[] => {
    const report: JsonTestResults = JSON.parse(callVitest(["run", "parts/progress.test.ts", "--reporter=json"], slice));
    return report.testResults[0]!.assertionResults.filter(({ status }) => status === "passed").map(
      ({ title }) => title,
    );
  };
  const slices = ["1/2", "2/2"].map(listPassed);
  expect(slices).not.toContainEqual([]);
  expect(slices.flat().toSorted()).toEqual(listPassed().toSorted());
});
