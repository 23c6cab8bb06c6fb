/**
 * Today's code opens what version 0.3.0 stored in formats that it added or extended.
 *
 * | files | how they were made |
 * |---|---|
 * | `0.3.0-jobs.json` | What `runOnce` gave to a store for a daily job that was five seconds late, with another name for the machine. |
 * | `parts/late-messages.json`, `parts/fast-clock.json` | `walks ./slow.mjs --seeds 1 --walks 1 --json --shard 1/1`, with that crisis |
 * | `0.3.0-disks` | Three electors with default options, until one was elected. |
 *
 * The records of `spread` are in `impl/hosts/store/spread/test/format.test.ts`. The rows of fences need servers, and are
 * in `impl/hosts/test/stores/fence/raise-fence.test.ts`.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createElector } from "../../../impl/hosts/node/index.ts";
import { readLastRun, runOnce } from "../../../impl/hosts/store/index.ts";
import { freePorts } from "../../../impl/hosts/test/ports.ts";
import { Memory } from "../../../impl/hosts/test/stores/servers/memory.ts";

const released = join(import.meta.dirname, "released");
const jobs = JSON.parse(readFileSync(join(released, "0.3.0-jobs.json"), "utf8"));

test.each(["running", "done", "failed"])("The record of a late job that is %s keeps its slot", async (status) => {
  const store = new Memory();
  store.record = jobs[status];
  const at = new Date("2025-03-01T03:00:05Z");
  const job = { store, name: "fees", at, everyMs: 86_400_000, onWarning() {} };
  expect(await readLastRun(job)).toEqual({ at, status, epoch: jobs[status].epoch, runner: "web-0" });
  expect(await runOnce(job, () => {})).toMatchObject({ hasRun: false, reason: status });
});

test("Processes boot from files that name their voters, and go on from their term", {
  tags: ["long", "gate"],
}, async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-stored-"));
  cpSync(join(released, "0.3.0-disks"), dataDir, { recursive: true });
  const processes = Object.fromEntries((await freePorts(3)).map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  // With this first epoch, a process that had not read its file would begin with term 1.
  const options = { processes, dataDir, tickMs: 50, firstEpoch: 0 };
  const electors = await Promise.all([1, 2, 3].map((id) => createElector({ id, ...options })));
  onTestFinished(async () => {
    await Promise.all(electors.map((elector) => elector.close()));
    rmSync(dataDir, { recursive: true });
  });
  const reign = await Promise.race(electors.map((elector) => elector.whenLeader()));
  expect(reign!.epoch).toBeGreaterThan(883_414_035);
});

test.each([
  ["late-messages", { lateTicks: 2 }],
  ["fast-clock", { extraTicks: 3 }],
])("Walks under %s are merged with the ticks that they had", { tags: "long" }, (crisis, ticks) => {
  const program = [join(import.meta.dirname, "../../../model/cli/bin.js"), "merge", `${crisis}.json`];
  const out = execFileSync(process.execPath, program, { cwd: join(released, "parts"), stdio: "pipe" });
  expect(JSON.parse(String(out)).scenario).toMatchObject(ticks);
});
