/**
 * Today's code opens what version 0.1.0-79de08a stored. That release wrote the files in `released`. Do not replace
 * them: if a format changes, add new files, and keep reading these.
 *
 * | files | how they were made |
 * |---|---|
 * | `disks`, `logs` | Three electors of Raft, by `createElector` with `cluster: "stored"`. Process 1 was elected in term 1 and closed; process 2 was started again and elected in term 2 by process 3; then all were closed. |
 * | `register.json` | The record in IndexedDB, by `createTabElector` in the page of `impl/hosts/test/page.ts`. Tab 2 led in epoch 1 and resigned; tab 3 led in epoch 2. |
 * | `partition.trace.json` | `check bully --nodes 2 --network fifo --partitions 1 --claim at-most-one-leads --trace json --trace-out FILE` |
 * | `endless.trace.json` | `check lelann --nodes 2 --losses 1 --network fifo --recovers --trace json --trace-out FILE` |
 * | `tls` | `certificates tls 1`. This authority serves only the test below. |
 * | `restart.checkpoint`, `orbits.checkpoint` | `check` with the options in the test below, `--max-states 200` or `100`, and `--checkpoint FILE` |
 * | `refusing.checkpoint` | `check ./refusing.ts --nodes 2 --max-states 15 --checkpoint FILE`, by version 0.1.0-e04b141 |
 * | `rotated` | The second part of the log of one process with `logBytesMost: 100_000`, by the first version that split logs. |
 * | `parts` | Version 0.1.0-6bd1388 wrote these with `--shard`. Each `.json` names its command, and the `.txt` is what that release printed for `merge`. |
 */

import { spawnSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { isRaftMessage } from "../../../impl/algorithms/raft/index.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { createTabElector } from "../../../impl/hosts/browser/index.ts";
import { epochAt } from "../../../impl/hosts/first-epoch.ts";
import { createElector, type Elector } from "../../../impl/hosts/node/index.ts";
import { pageWith } from "../../../impl/hosts/test/page.ts";
import { freePorts } from "../../../impl/hosts/test/ports.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import type { Decision, Exploration } from "../../../model/checker/index.ts";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { recorded } from "../../../model/cli/test/fixtures/one-scenario.ts";
import { nameAmong } from "../../../model/output/text/claims.ts";

const released = join(import.meta.dirname, "released");

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

/** Runs a command that must write nothing to standard error, and returns its JSON. */
async function jsonOf(...args: readonly string[]): Promise<unknown> {
  const { out, err } = await recorded([...args, "--json"], { algorithms: registry });
  expect(err).toBe("");
  return JSON.parse(out);
}

test("electors boot from their files with the term and the vote that they had", {
  tags: ["long", "gate"],
}, async () => {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-stored-"));
  cleanups.push(() => rmSync(directory, { recursive: true, force: true }));
  const [dataDir, logDir] = [join(directory, "disks"), join(directory, "logs")];
  cpSync(join(released, "disks"), dataDir, { recursive: true });
  const ports = await freePorts(3);
  const processes = Object.fromEntries(ports.map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  const start = async (id: number, tickMs: number): Promise<Elector> => {
    const options = { id, processes, algorithm: raftModel, isMessage: isRaftMessage, cluster: "stored" };
    const elector = await createElector({ ...options, dataDir, logDir, tickMs, firstEpoch: 0 });
    cleanups.push(() => elector.close());
    return elector;
  };
  // Process 3 gave its vote in term 2 to process 2, which is cut off. Process 1 was in term 1: it asks for
  // a vote in term 2, does not get it, and can win from term 3 on only.
  await start(3, 60_000);
  (await start(2, 60_000)).cutOff([1, 3]);
  const candidate = await start(1, 100);
  expect(await until(() => candidate.reign !== null, 20_000)).toBe(true);
  expect(candidate.reign!.epoch).toBeGreaterThan(2);
  const boots = readdirSync(logDir)
    .sort()
    .map((file) => JSON.parse(readFileSync(join(logDir, file), "utf8").split("\n")[0]!).durable);
  const log = { term: 0, index: 0 };
  expect(boots).toEqual([
    { term: 1, votedFor: 1, log },
    { term: 2, votedFor: 2, log },
    { term: 2, votedFor: 2, log },
  ]);
});

test("a tab finds the register as it was: its numbers, who leads, and until when", async () => {
  const register = JSON.parse(readFileSync(join(released, "register.json"), "utf8"));
  const { until: end } = register.lease;
  vi.useFakeTimers({ now: end - 1000, toFake: ["Date", "performance", "setTimeout", "clearTimeout"] });
  cleanups.push(() => vi.useRealTimers());
  const databases = new Map([["interregnum:stored", new Map([["grantor", register]])]]);
  for (const [name, value] of Object.entries(pageWith(databases))) vi.stubGlobal(name, value);
  cleanups.push(() => vi.unstubAllGlobals());
  const errors: unknown[] = [];
  const tab = createTabElector({
    name: "stored",
    tickMs: 1000,
    locks: false,
    onError: (error) => errors.push(error),
  });
  cleanups.push(() => tab.close());
  await vi.advanceTimersByTimeAsync(500);
  expect(errors).toEqual([]);
  expect({ id: tab.id, leader: tab.leader, reign: tab.reign }).toEqual({ id: 4, leader: 3, reign: null });
  expect(tab.leadership.epoch).toBe(2);
  // The lease of tab 3 had one second left of two minutes: soon the next epoch begins.
  await vi.advanceTimersByTimeAsync(5000);
  expect(errors).toEqual([]);
  expect(tab.reign?.epoch).toBeGreaterThanOrEqual(epochAt(end));
});

test("a later part of a log is validated without the earlier ones, and the output says so", async () => {
  const { status, out } = await recorded(["validate", join(released, "rotated")], { algorithms: registry });
  expect(out).toMatch(
    /every step is a step of the algorithm.*earlier steps are missing.*one leader per epoch: holds at every step of the logs/s,
  );
  expect(status).toBe(0);
});

test("logs are validated, from the first line to the last", async () => {
  const { status, out, err } = await recorded(["validate", join(released, "logs")], { algorithms: registry });
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain("4 boots, 26 steps, 18 messages");
  expect(out).toContain("1 (epoch 1), 2 (epoch 2)");
});

test("logs of a reducer that has changed since are shown whole, with a remark at the first difference", async () => {
  const { raft } = registry as { readonly raft: (typeof registry)[string] };
  const { protocol } = raft.model;
  // Today's reducer sends no heartbeats.
  const step: typeof protocol.step = (cluster, state, event) => {
    const [next, ...effects] = protocol.step(cluster, state, event);
    return [next, ...effects.filter((one) => one.type !== "setTimer" || one.timer !== "heartbeat")];
  };
  const algorithms = { ...registry, raft: { ...raft, model: { ...raft.model, protocol: { ...protocol, step } } } };
  const { status, out } = await recorded(["validate", join(released, "logs"), "--steps"], { algorithms });
  expect(status).toBe(1);
  const [before, after, ...others] = out.split("! Here the reducer answers otherwise");
  expect(others).toEqual([]);
  expect(before!.replaceAll(/\s+/g, " ")).toMatch(/RequestVoteResponse \{term 1, voteGranted\} from 2: [^:]+ $/);
  expect(after).toContain("process 2 boots");
  expect(out.match(/^ +\d+\.\d{3} s {2}process \d /gm)).toHaveLength(4 + 26 + 4);
});

test.each(["partition", "endless", "failing-link"])(
  "the trace file “%s” is replayed to the same steps",
  async (name) => {
    const file = join(released, `${name}.trace.json`);
    const { format, version, model, claims, fairness, ...shown } = JSON.parse(readFileSync(file, "utf8"));
    expect(await jsonOf("replay", file)).toEqual(shown);
  },
);

test.each([
  ["restart", "--crashes 1 --restarts 1 --bound term=2", 200],
  ["orbits", "--losses 1 --symmetry --relative-epochs --bound spread=1 --requests 0", 100],
  ["failing-link", "--crisis failing-link --bound term=2 --requests 0", 300],
])(
  "the checkpoint “%s” is resumed, and ends as an exploration without a break",
  { tags: "long" },
  async (name, options, states) => {
    const check = ["check", "raft", "--nodes", "2", ...options.split(" ")];
    const resume = ["--resume", join(released, `${name}.checkpoint`)];
    const unbroken = (await jsonOf(...check)) as Decision;
    expect(unbroken.stopped).toBeNull();
    expect(unbroken.states).toBeGreaterThan(states);
    // Version 0.1.0-79de08a asked one claim more often, and its checkpoint has the cells on which it checked the
    // reductions then.
    const cells = unbroken.cells + (name === "orbits" ? 2 : 0);
    const verdicts = unbroken.verdicts.map((one) => ({ ...one, evidence: { ...one.evidence, cells } }));
    expect(await jsonOf(...check, ...resume)).toEqual({ ...unbroken, cells, verdicts, seconds: expect.any(Number) });
    // It goes on from where it stood: with the lowest limit, it stops there and not at the beginning.
    const stopped = (await jsonOf(...check, ...resume, "--max-states", "1")) as Exploration;
    expect(stopped.depth).toBeGreaterThan(5);
  },
);

test("A resumed search shows its claims the steps that only send, which version 0.1.0-e04b141 left out", async () => {
  const check = ["check", join(import.meta.dirname, "refusing.ts"), "--nodes", "2"];
  const { verdicts, states } = (await jsonOf(
    ...check,
    "--resume",
    join(released, "refusing.checkpoint"),
  )) as Exploration;
  expect({ states, ...verdicts[0] }).toMatchObject({ states: 15, verdict: "violated", steps: 1 });
});

test("An authority signs more certificates", { tags: "long" }, async () => {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-stored-"));
  cleanups.push(() => rmSync(directory, { recursive: true }), vi.useRealTimers);
  cpSync(join(released, "tls"), directory, { recursive: true });
  const read = (file: string): X509Certificate => new X509Certificate(readFileSync(join(directory, file)));
  const authority = read("authority.pem");
  // The authority expires after ten years.
  vi.setSystemTime(Date.parse(authority.validFrom));
  expect(await recorded(["certificates", directory, "2"])).toMatchObject({ status: 0, err: "" });
  const added = read("process-2.pem");
  expect([added.checkIssued(authority), added.verify(authority.publicKey)]).toEqual([true, true]);
});

test.each([
  ["walks", 1],
  ["connectivity", 0],
  ["matrix", 0],
  ["soak", 0],
])(
  "the parts of “%s” are merged to the same report, with a remark about their version",
  { tags: "long" },
  (name, status) => {
    const parts = join(released, "parts");
    const files = readdirSync(parts).filter((file) => file.startsWith(name) && file.endsWith(".json"));
    // A process of its own: `merge` would notice the protocol files that other tests have imported.
    const program = [join(import.meta.dirname, "../../../model/cli/bin.js"), "merge", ...files];
    const env = { PATH: process.env["PATH"] };
    const merged = spawnSync(process.execPath, program, { cwd: parts, env, encoding: "utf8" });
    // Words, legends and the layout have changed since. Compare the answers, the numbers and the commands.
    const results = (text: string): readonly string[] => {
      const plain = text.replace(/, the slowest of (\d+ ms)/, " (the slowest took $1)").replaceAll(/ +/g, " ");
      const found = {
        walks: () =>
          plain.replaceAll("\n ", " ").match(/[✓✗] [^:]+|\d+ (seeds?|steps?|random walks)|seed \d+|--claim \S+/g),
        matrix: () => [
          ...[...plain.matchAll(/^([a-z ]+) \(?(one|two)\b[ \d()]*(hold|violated)/gm)].map((cell) =>
            cell.slice(1).join(),
          ),
          ...plain.match(/^npx interregnum check .*/gm)!,
        ],
      }[name as "walks"]?.();
      expect(found?.length ?? 17).toBeGreaterThan(16);
      return (found ?? plain.replace(/^(\?2|undecided) .*\n/m, "").split("\n")).sort();
    };
    // That release printed the names of claims that have a title now.
    const printed = readFileSync(join(parts, `${name}.txt`), "utf8").replaceAll(/(?<=^✗ )[^:\n]+(?=:)/gm, (claim) =>
      nameAmong(claim, bullyModel.claims),
    );
    expect({ ...merged, stdout: results(merged.stdout) }).toMatchObject({
      status,
      // It suggested the shortest run. Today's commands name the mildest fault.
      stdout: results(printed.replaceAll("check bully --crisis slow-network", "check bully --crisis partition")),
      stderr: expect.stringMatching(/^These results are from interregnum 0\.1\.0-4b421688\./),
    });
  },
);
