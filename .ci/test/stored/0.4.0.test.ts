/**
 * Today's code opens what version 0.4.0 stored in formats that it added or extended.
 *
 * | files | how they were made |
 * |---|---|
 * | `0.4.0-jobs.json` | What the job below gave to a store, with another name for the machine. In `changed`, a process for 05:00 has joined. |
 * | `0.4.0-disks`, `0.4.0-logs` | One elector with default options, whose cluster then grew to three. |
 * | `0.4.0-frames.txt` | What web-0 sent to web-1 until both had founded a cluster, each frame after its millisecond. |
 * | `missing-link.checkpoint`, `parts/missing-link.json` | `check` and `walks` with the options in the tests below |
 * | `parts/own-*.json` | `matrix ./slow.mjs --safe`, in two shards |
 * | `*.matrix.json` | `matrix` with the options in the tests below, and `--update` |
 */

import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { createElector } from "../../../impl/hosts/node/index.ts";
import {
  type ChannelListener,
  createElector as createPortable,
  type Transport,
} from "../../../impl/hosts/portable/index.ts";
import { readLastRun, runDue } from "../../../impl/hosts/store/index.ts";
import { freePorts } from "../../../impl/hosts/test/ports.ts";
import { Memory } from "../../../impl/hosts/test/stores/servers/memory.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { recorded } from "../../../model/cli/test/fixtures/one-scenario.ts";
import { interregnum } from "../../../model/cli/test/fixtures/program.ts";
import { linksAsTyped } from "../../../model/output/text/links.ts";

const released = join(import.meta.dirname, "released");
const jobs = JSON.parse(readFileSync(join(released, "0.4.0-jobs.json"), "utf8"));
const job = { name: "fees", cron: "0 3 * * *", timeZone: "Europe/Berlin" };
const slots = [1, 2, 3].map((day) => new Date(Date.UTC(2025, 2, day, 2)));

function createStore(sample: string): Memory {
  return Object.assign(new Memory(), { record: jobs[sample] });
}

test.each(["running", "done", "failed"])("The record of a scheduled run that is %s has its slots", async (status) => {
  const last = await readLastRun({ ...job, store: createStore(status) });
  expect(last).toEqual({ at: slots[0], next: slots[1], status, epoch: jobs[status].epoch, runner: "web-0" });
});

test("A run that has failed counts as the first attempt", async () => {
  vi.setSystemTime("2025-03-01T12:00Z");
  onTestFinished(() => void vi.useRealTimers());
  const result = await runDue({ ...job, store: createStore("failed"), retries: 1 }, (run) => run);
  expect(result).toMatchObject({ value: { at: slots[0], attempt: 2 } });
});

test("A record with two schedules has the next slot of each", async () => {
  const store = createStore("changed");
  expect(await readLastRun({ ...job, store })).toMatchObject({ next: slots[1] });
  expect(await readLastRun({ ...job, store, cron: "0 5 * * *" })).toMatchObject({
    next: new Date("2025-03-01T04:00Z"),
  });
});

test.each([
  ["new", slots],
  ["done", slots.slice(1)],
])("A job that was %s recognises its schedule, and catches up", { tags: ["long", "gate"] }, async (sample, missed) => {
  vi.setSystemTime("2025-03-03T12:00Z");
  onTestFinished(() => void vi.useRealTimers());
  const ran: Date[] = [];
  await runDue({ ...job, store: createStore(sample), catchUp: "all" }, ({ at }) => void ran.push(at));
  expect(ran).toEqual(missed);
});

test("Processes boot from files with agreed voters, and keep their cluster and their term", {
  tags: ["long", "gate"],
}, async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-stored-"));
  cpSync(join(released, "0.4.0-disks"), dataDir, { recursive: true });
  const readRoster = (file: string): { readonly identity: string; readonly term: number } =>
    JSON.parse(readFileSync(join(dataDir, file), "utf8").split("\n")[0]!).agreed.durable.roster;
  const files = readdirSync(dataDir);
  const { identity, term } = readRoster(files[0]!);
  const processes = Object.fromEntries((await freePorts(3)).map((port, i) => [`web-${i}`, `127.0.0.1:${port}`]));
  // With this first epoch, a process that had not read its file would begin with term 1.
  const options = { processes, dataDir, tickMs: 50, firstEpoch: 0 };
  const electors = await Promise.all(Object.keys(processes).map((id) => createElector({ id, ...options })));
  onTestFinished(async () => {
    await Promise.all(electors.map((elector) => elector.close()));
    rmSync(dataDir, { recursive: true });
  });
  const reign = await Promise.race(electors.map((elector) => elector.whenLeader()));
  expect(reign!.epoch).toBeGreaterThan(term);
  expect(files.map(readRoster)).toMatchObject(Array(3).fill({ identity }));
});

test("Their logs, in which the voters change, are validated", async () => {
  const { status, out, err } = await recorded(["validate", join(released, "0.4.0-logs")], { algorithms: registry });
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain("raft-production: 4 boots, 74 steps");
  expect(out).toContain("led  web-0");
});

test("A process follows the leader of the stored frames, and stores the voters in them", async () => {
  const startMs = Date.UTC(2026, 11, 1);
  vi.useFakeTimers({ now: startMs });
  onTestFinished(() => void vi.useRealTimers());
  let listener: ChannelListener | undefined;
  const channel = { start: (given: ChannelListener) => void (listener = given), send() {}, close() {} };
  const transport: Transport = {
    listen: (host) => void setTimeout(() => host.accept(channel)),
    connect: () => expect.unreachable("web-0 has the lower number, so it connects"),
    close() {},
  };
  const saved: string[] = [];
  const storage = { load: () => null, save: (text: string) => void saved.push(text) };
  const elector = await createPortable({
    id: "web-1",
    processes: ["web-0", "web-1"],
    mayLead: false,
    transport,
    storage,
  });
  onTestFinished(() => elector.close());
  for (const [, ms, frame] of readFileSync(join(released, "0.4.0-frames.txt"), "utf8").matchAll(/^(\d+) (.+)/gm)) {
    await vi.advanceTimersByTimeAsync(startMs + Number(ms) - Date.now());
    listener!.receive(frame!);
  }
  await vi.advanceTimersByTimeAsync(1);
  const voters = [170316840493222, 215992210454266];
  expect(elector.leadership).toEqual({ leader: voters[0], epoch: 872985601 });
  const { roster } = JSON.parse(saved.at(-1)!.split("\n")[0]!).agreed.durable;
  expect(roster).toEqual({ identity: "p6lcbioi870tgsfe", voters, term: 872985601, version: 0 });
});

test("A checkpoint and a part keep the links that cut off the fourth process, and a new part keeps its own", {
  tags: ["long", "gate"],
}, async () => {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-stored-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const run = async (line: string): Promise<string> =>
    (await interregnum(line.split(" ").map((word) => word.replace(/^\./, directory)))).out;
  const readLinks = async (line: string): Promise<string> => linksAsTyped(JSON.parse(await run(line)).scenario.links);
  const question = "bully --crisis missing-link --nodes 4 --json";
  cpSync(join(released, "missing-link.checkpoint"), join(directory, "checkpoint"));
  cpSync(join(released, "parts/missing-link.json"), join(directory, "old.json"));
  writeFileSync(join(directory, "new.json"), await run(`walks ${question} --seeds 1 --walks 2 --shard 1/1`));
  expect(await readLinks(`check ${question} --claim leaders-outrank-followers --resume ./checkpoint`)).toBe("1-2,1-3");
  expect(await readLinks("merge ./old.json")).toBe("1-2,1-3");
  expect(await readLinks("merge ./new.json")).toBe("1-2,1-3,1-4,2-4,3-4");
});

test("The parts of a user's matrix are merged without the further rows", { tags: ["long", "gate"] }, () => {
  const program = [join(import.meta.dirname, "../../../model/cli/bin.js"), "merge", "own-1.json", "own-2.json"];
  const { status, stdout } = spawnSync(process.execPath, program, { cwd: join(released, "parts") });
  // The protocol has no claims, so nothing was tested.
  expect(status).toBe(3);
  expect(String(stdout).match(/^\w.* {2}not tested$/gm)).toHaveLength(15);
});

// These name no crisis, so they would notice a new row that a table had to have.
test.each([
  ["bully", "bully"],
  ["priority-incarnation", join(import.meta.dirname, "../../../model/bench/checker/elections/priority-incarnation.ts")],
])("The whole expected table of %s still passes", { tags: ["long", "gate"] }, async (name, protocol) => {
  const { status, out, err } = await interregnum([
    "matrix",
    protocol,
    "--expect",
    join(released, `${name}.matrix.json`),
  ]);
  expect({ status, err }, out).toEqual({ status: 0, err: "" });
});

test("An expected table still passes", { tags: "long" }, async () => {
  const matrix = ["matrix", "lease", "--crisis", "calm", "--crisis", "paused-process"];
  const result = await recorded([...matrix, "--expect", join(released, "lease.matrix.json")], { algorithms: registry });
  expect(result).toMatchObject({ status: 0, err: "" });
});
