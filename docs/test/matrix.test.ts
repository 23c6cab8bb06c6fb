/** The page on the crisis matrix has the pinned answers, and the built command finds the same by its shortcuts. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { allCrises } from "../../model/catalogue/crises.ts";
import { catalogue } from "../../model/catalogue/index.ts";
import { pinnedRecoveries, pinnedRequests } from "../../model/catalogue/pins.ts";
import { isLeftToCommand, recoveryPinOf } from "../../model/catalogue/test/recovery-pin.ts";
import { requestsPinOf } from "../../model/catalogue/test/requests-pin.ts";
import { entriesOfTheMatrix, type RowResult } from "../../model/cli/commands/matrix/matrix-runs.ts";
import type { Found } from "../../model/cli/sweep/part.ts";
import { foundIn } from "../../model/matrix/cell-result.ts";
import { formatMark } from "../../model/matrix/marks.ts";
import { plainName } from "../../model/output/text/words.ts";
import { findCell, withMatrix } from "../generator/cells.ts";

/** The two lines of each cell, by the plain name of its entry. */
function readCells(printed: string): ReadonlyMap<string, readonly string[]> {
  const cells = new Map<string, readonly string[]>();
  // Between the first paragraph and the legend, in parts as wide as a page.
  for (const part of /\n\n([\s\S]*?)\n\n {2}one {4}/.exec(printed)![1]!.split("\n\n\n")) {
    // Every column starts where its first answer starts.
    const begins = [.../^calm .*$/m.exec(part)![0].matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index);
    for (let i = 1; i < begins.length; i++) {
      const [head, ...column] = part
        .split("\n\n")
        .map((block) => block.split("\n").map((line) => line.slice(begins[i], begins[i + 1]).trim()));
      for (const [j, cell] of column.entries()) cells.set(plainName(`${head!.join(" ")} ${allCrises[j]?.name}`), cell);
    }
  }
  return cells;
}

/** The output of the built command, which must end with this status. */
async function runCommand(args: readonly string[], status: number, signal: AbortSignal): Promise<string> {
  const bin = fileURLToPath(new URL("../../model/cli/bin.js", import.meta.url));
  const env = { ...process.env, FORCE_COLOR: undefined };
  const running = promisify(execFile)(process.execPath, [bin, ...args], { env, signal, maxBuffer: 1 << 28 });
  const { stdout } = await running.catch((error: { readonly stdout: string }) => error);
  expect(running.child.exitCode).toBe(status);
  return stdout;
}

/** Compares the counts and verdicts on recovery that `catalogue.test.ts` leaves to the command. */
function expectPinnedRecoveries(found: readonly Found<RowResult>[]): void {
  const answers = new Map(found);
  const entries = entriesOfTheMatrix.filter(isLeftToCommand);
  expect(entries).not.toEqual([]);
  for (const entry of entries) {
    const { requested: _, ...answer } = answers.get(entriesOfTheMatrix.indexOf(entry))!.answer;
    const cell = foundIn([{ entry, answer }])[0]!;
    expect(recoveryPinOf(cell, cell.recovery!), entry.id).toEqual(pinnedRecoveries[entry.id]);
  }
}

/** Compares the answers with requests, which `with-requests.test.ts` records. */
function expectPinnedRequests(found: readonly Found<RowResult>[]): void {
  const pins = found.flatMap(([index, { id, answer }]) =>
    answer.requested === undefined ? [] : [[id, requestsPinOf(entriesOfTheMatrix[index]!, answer.requested)]],
  );
  expect(Object.fromEntries(pins)).toEqual(pinnedRequests);
}

// The table needs all cells, so this test cannot be divided among parts of the full run.
const wholeMatrix = { tags: "long", timeout: 7_200_000 };

test("`interregnum --all` prints the pinned matrix, and commands for its failures", wholeMatrix, async ({ signal }) => {
  // A part has the results as data, and `merge` prints them. So one computation serves both comparisons.
  const part = await runCommand(["--all", "--shard", "1/1"], 0, signal);
  const { found } = JSON.parse(part) as { readonly found: readonly Found<RowResult>[] };
  expectPinnedRecoveries(found);
  expectPinnedRequests(found);
  const directory = mkdtempSync(join(tmpdir(), "interregnum-matrix-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, "part.json");
  writeFileSync(file, part);
  const stdout = await runCommand(["merge", file], 3, signal);
  expect(stdout).toMatch(/one is open for itai-rodeh under slow network, synod under\s/);
  expect(stdout).toContain("npx interregnum check bully --crisis lost-message --claim epochs-tell-leaders-apart");
  expect(stdout).toContain("npx interregnum check bully --crisis missing-link --recovers");
  expect(stdout).toContain(
    "check stoller --crisis leader-crash --bound held=4 --claim process-2-does-not-stay-a-refused-leader",
  );
  expect(stdout).toContain("raft: “one leader per epoch”, everywhere but under amnesia and lost write.");
  const cells = readCells(stdout);
  const entries = catalogue.filter(({ row }) => row !== null);
  expect(entries.map(({ id }) => [id, cells.get(plainName(id))])).toEqual(
    entries.map(({ id, row, crisis }) => [id, findCell(row!, crisis!).marks.map(formatMark)]),
  );
});

test("the page has the pinned matrix", async () => {
  const page = readFileSync(new URL("../concepts/matrix.md", import.meta.url), "utf8");
  await expect(withMatrix(page)).toMatchFileSnapshot("../concepts/matrix.md");
});
