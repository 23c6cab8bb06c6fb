/**
 * Today's code opens what version 0.5.0 stores in formats that it adds or extends.
 *
 * | files | how they were made |
 * |---|---|
 * | `0.5.0-jobs.json` | What the job below gave to a store, with another name for the machine. Its first attempt died, and the second threw at 03:00:06. |
 * | `0.5.0-runner.json` | `storage` and `texts`: what runner 2 saved and received while it elected runner 1. `hosted`: a candidate that got a request for its vote during a write. |
 * | `0.5.0-ring-runner.json` | The same `storage` and `texts` for a token ring with the list `[2, 1]`. They name no order. |
 * | `0.5.0-copy.txt` | `new mine.ts --from raft`. `model/cli/copy/hosts.test.ts` checks it and runs it. |
 * | `0.5.0-logs` | web-0 led alone, restarted with a list of three, met a rival cluster, and led again after that had stopped. |
 * | `failing-link.trace.json` | `check bully --crisis failing-link --claim at-most-one-leads --trace json --trace-out FILE`. `stored.test.ts` replays it. |
 * | `failing-link.checkpoint` | `check` with `--max-states 300`. `stored.test.ts` has the other options, and resumes it. |
 * | `further-rows.matrix.json` | `matrix` with the file in the test below, and `--update` |
 * | `parts/further-rows-*.json` | `matrix ./slow.mjs --safe`, in two shards |
 * | `parts/named-links.json` | `walks bully --crisis missing-link --nodes 4 --seeds 1 --walks 2 --json --shard 1/1` |
 */

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { raft } from "../../../impl/algorithms/raft/index.ts";
import { tokenRing } from "../../../impl/algorithms/token-ring/index.ts";
import { createRunner, feed } from "../../../impl/hosts/runner/index.ts";
import { readLastRun, runDue } from "../../../impl/hosts/store/index.ts";
import { Memory } from "../../../impl/hosts/test/stores/servers/memory.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { recorded } from "../../../model/cli/test/fixtures/one-scenario.ts";
import { interregnum } from "../../../model/cli/test/fixtures/program.ts";
import { linksAsTyped } from "../../../model/output/text/links.ts";
import { open } from "../../../model/web/play/address.ts";
import { snapshotIn } from "../../../model/web/play/run.ts";
import type { Leadership } from "../../../spec/protocol.ts";

const released = join(import.meta.dirname, "released");
const jobs = JSON.parse(readFileSync(join(released, "0.5.0-jobs.json"), "utf8"));
const runners = JSON.parse(readFileSync(join(released, "0.5.0-runner.json"), "utf8"));
const job = { name: "fees", cron: "0 3 * * *", timeZone: "Europe/Berlin", retries: 3 };
const slot = new Date("2025-03-01T02:00Z");

function createStore(sample: string): Memory {
  return Object.assign(new Memory(), { record: jobs[sample] });
}

function setTime(time: string): void {
  vi.setSystemTime(time);
  onTestFinished(() => void vi.useRealTimers());
}

test.each([
  ["running", 1],
  ["failed", 2],
  ["done", 3],
])("The record of a run that is %s has attempt %i", async (status, attempt) => {
  const last = await readLastRun({ ...job, store: createStore(status) });
  expect(last).toMatchObject({ at: slot, status, attempt, epoch: jobs[status].epoch, runner: "web-0" });
});

test("A failed slot keeps its backoff, and goes on with the next attempt", async () => {
  const failed = { ...job, store: createStore("failed") };
  setTime("2025-03-01T03:00:07Z");
  await expect(runDue(failed, (run) => run)).rejects.toMatchObject({ code: "job" });
  setTime("2025-03-01T04:00Z");
  expect(await runDue(failed, (run) => run)).toMatchObject({ value: { at: slot, attempt: 3 } });
});

/** Starts runner 2 at the time of the sample, gives it the texts, and returns what it has reported and saved last. */
async function runSecond(
  stored: string | null,
  texts: readonly string[],
): Promise<{ readonly leadership: Leadership | undefined; readonly durable: unknown }> {
  const { incarnation } = JSON.parse(runners.storage.split("\n")[0]);
  const reported: Leadership[] = [];
  const saved: string[] = [];
  const runner = createRunner({
    protocol: raft,
    cluster: { self: 2, processes: [1, 2] },
    firstEpoch: 0,
    send() {},
    storage: { load: () => stored, save: (text) => void saved.push(text) },
    onLeader: (leadership) => reported.push(leadership),
    clock: { now: () => incarnation, wait: () => () => {} },
  });
  onTestFinished(() => runner.stop());
  await Promise.resolve();
  for (const text of texts) runner.receive(text);
  return { leadership: reported.at(-1), durable: JSON.parse(saved.at(-1)!.split("\n")[0]!).durable };
}

test("A runner starts with the term and the vote in its storage", async () => {
  expect(await runSecond(runners.storage, [])).toMatchObject({ leadership: { epoch: 1 }, durable: { votedFor: 1 } });
});

test("A runner votes for the sender of the stored texts, and follows it", async () => {
  expect(await runSecond(null, runners.texts)).toMatchObject({ leadership: { leader: 1 }, durable: { votedFor: 1 } });
});

test("A runner whose storage names no order keeps its epoch, and follows a sender only if that shows its list", async () => {
  const { storage, texts } = JSON.parse(readFileSync(join(released, "0.5.0-ring-runner.json"), "utf8"));
  const { incarnation } = JSON.parse(storage.split("\n")[0]);
  const reported: Leadership[] = [];
  const warnings: string[] = [];
  const runner = createRunner({
    protocol: tokenRing,
    cluster: { self: 2, processes: [2, 1] },
    firstEpoch: 0,
    send() {},
    storage: { load: () => storage, save() {} },
    onLeader: (leadership) => reported.push(leadership),
    onWarning: ({ code }) => warnings.push(code),
    clock: { now: () => incarnation, wait: () => () => {} },
  });
  onTestFinished(() => runner.stop());
  await Promise.resolve();
  // The texts were sent to the start that wrote the storage, and this is the next one.
  const letters = texts.map((text: string) => ({ ...JSON.parse(text), toIncarnation: null }));
  for (const letter of letters) runner.receive(JSON.stringify(letter));
  expect([reported, warnings]).toEqual([[], ["version"]]);
  for (const letter of letters) runner.receive(JSON.stringify({ ...letter, order: [2, 1] }));
  expect(reported).toEqual([
    { leader: null, epoch: 1 },
    { leader: 1, epoch: 1 },
  ]);
});

test("A process that was stored during a write sends what it held, and answers what waited", () => {
  const [, ...commands] = feed(raft, { self: 1, processes: [1, 2] }, runners.hosted, { type: "written" });
  expect(commands.filter(({ type }) => type === "send")).toMatchObject([
    { to: 2, message: { type: "RequestVote", term: 1 } },
    { to: 2, message: { type: "RequestVoteResponse", voteGranted: false } },
  ]);
});

test("Logs in which a rival comes and goes are validated", async () => {
  const { status, out, err } = await recorded(["validate", join(released, "0.5.0-logs")], { algorithms: registry });
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain("raft-production: 2 boots, 40 steps");
});

test("An explorer link opens a run with its failing link", () => {
  const { run, problem } = open("bully/failing-link/3/0.d1-2.d1-3.d2-1.d2-3.d3-1.d3-2.d3-1.d3-2!p1-2to3");
  expect({ problem, ...snapshotIn(run) }).toMatchObject({ problem: null, cut: [[1, 2], [3]], failing: "one way" });
});

test("An expected table with the further rows still passes", { tags: "long" }, async () => {
  const file = join(import.meta.dirname, "../../../model/bench/checker/elections/priority-incarnation.ts");
  const table = join(released, "further-rows.matrix.json");
  const { status, out } = await interregnum(["matrix", file, "--expect", table]);
  expect(status, out).toBe(0);
  expect(out).toContain("as expected in 36 cells");
});

function merge(parts: readonly string[], expectedStatus = 0): string {
  const program = [join(import.meta.dirname, "../../../model/cli/bin.js"), "merge", ...parts];
  const { status, stdout } = spawnSync(process.execPath, program, { cwd: join(released, "parts") });
  expect(status).toBe(expectedStatus);
  return String(stdout);
}

test("The parts of a user's matrix are merged with the further rows last", { tags: ["long", "gate"] }, () => {
  // The protocol has no claims, so nothing was tested.
  const rows = merge(["further-rows-1.json", "further-rows-2.json"], 3).match(/^\w.*?(?= {2,}not tested$)/gm);
  expect(rows).toHaveLength(18);
  expect(rows!.slice(-3)).toEqual(["crash and partition", "failing link", "four nodes"]);
});

test("A part of walks keeps the links that its command names", { tags: ["long", "gate"] }, () => {
  expect(linksAsTyped(JSON.parse(merge(["named-links.json"])).scenario.links)).toBe("1-2,1-3,1-4,2-4,3-4");
});
