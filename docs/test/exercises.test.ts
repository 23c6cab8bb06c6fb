// @module-tag long
/** The commands below each change on a page of invariants find its violation in a copy of the algorithm. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded, recordedAsJson } from "../../model/cli/test/fixtures/recorder.ts";
import { nameSecondPage } from "../../model/output/pages/second-page.ts";
import type { Exercise } from "../../model/output/pages/subject.ts";
import { plainName } from "../../model/output/text/words.ts";
import { readSource } from "../generator/invariants/reducer-source.ts";
import { gatherPage } from "../generator/pages.ts";

const root = mkdtempSync(join(tmpdir(), "interregnum-exercises-"));
afterAll(() => rmSync(root, { recursive: true }));

function readArguments(command: string): readonly string[] {
  return command.replaceAll("'", "").split(" ").slice(2);
}

async function expectViolation({ commands, solution }: Exercise): Promise<void> {
  const directory = mkdtempSync(join(root, "copy-"));
  const creation = readArguments(commands[0]!);
  const check = commands.at(-1)!;
  expect((await recorded(creation, { directory })).status).toBe(0);
  const [, copy, line] = /in your copy (\S+), where it begins at line (\d+)\./.exec(commands[1]!)!;
  // A copy is named after its file, and the solution is not.
  const listLines = (text: string): readonly string[] =>
    text
      .replaceAll(/\bname: ".*?"/g, "name")
      .split("\n")
      .slice(Number(line) - 2, Number(line));
  const [before, after] = [listLines(readFileSync(join(directory, copy!), "utf8")), listLines(solution)];
  expect(after[0], check).toBe(before[0]);
  expect(after[1], check).not.toBe(before[1]);
  writeFileSync(join(directory, creation[1]!), solution);
  const { status, verdicts } = await recordedAsJson(readArguments(check), { directory });
  const named = verdicts.find(({ claim }) => check.endsWith(`--claim ${plainName(claim)}`));
  expect.soft([status, named?.verdict], check).toEqual([1, "violated"]);
}

/** The first and the second page of invariants as one text. */
function readPages(algorithm: string): string {
  return [algorithm, nameSecondPage(algorithm)].map((name) => readSource(`docs/invariants/${name}.md`)).join("\n");
}

test.each(Object.keys(registry))("A changed copy of %s has the violations of its page", async (algorithm) => {
  const page = await gatherPage(algorithm);
  let count = 0;
  for (const { teaching } of [page, ...(page.variants ?? [])].flatMap(({ claims }) => claims)) {
    const exercise = teaching?.broken?.exercise;
    if (exercise === undefined) continue;
    await expectViolation(exercise);
    count += 1;
  }
  expect(readPages(algorithm).match(/^npx interregnum new /gm)).toHaveLength(count);
});

test.each(["token-ring", "chang-roberts", "bully", "raft"])("Every change of %s has its commands", (algorithm) => {
  const page = readPages(algorithm);
  expect(page.match(/^npx interregnum new /gm)).toHaveLength(page.match(/^```diff/gm)!.length);
});
