/**
 * Today's code opens what version 0.7.0 stores in formats that it adds or extends.
 *
 * | files | how they were made |
 * |---|---|
 * | `0.7.0-runners.json` | Runners with default options elected a leader. Then one stopped, and started again an hour later. `storage` is what it had saved before, and `texts` is what it received afterwards. With Raft and Stoller's algorithm, it was the follower of two. With Paxos, it was the leader of three, and had a successor by then. |
 * | `0.7.0-frames.json` | The same for web-0, the follower of two electors with `algorithm: paxosModel`. It started again after three seconds. |
 * | `0.7.0-voters.json` | The files of two electors with default options, after web-1 had founded their cluster. |
 * | `0.7.0-voters-logs` | The logs of that cluster. Then web-0 restarted alone with `allowTwoLeadersOnRemoval`. It restarted again with web-2 in its list, met that process in a rival cluster, and led again after web-2 had stopped. |
 * | `0.7.0-skip-logs` | Two electors with `algorithm: raftModel` elected a leader. Both stopped, and skipped to the clock's epoch at their next start. |
 * | `0.7.0-copy.txt` | `new mine.ts --from token-ring` |
 * | `parts/0.7.0-asked.mjs` | By hand. It is the protocol of the next three files, and the parts have its checksum. |
 * | `parts/0.7.0-evidence.json` | `matrix ./0.7.0-asked.mjs --nodes 2 --crisis calm --json --shard 1/1` |
 * | `parts/0.7.0-links.json` | `matrix ./0.7.0-asked.mjs --crisis missing-link --notes --shard 1/1` |
 * | `parts/0.7.0-docs` | The run that `docs ./0.7.0-asked.mjs --nodes 2 --crisis calm --out .` saved, in a folder with another name. |
 * | `parts/0.7.0-requested.json` | `matrix lease --safe --shard 1/1` |
 * | the explorer links below | `addressOf` wrote them for runs of the explorer, at their first step. |
 */

import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { paxos } from "../../../impl/algorithms/paxos/index.ts";
import { paxosModel } from "../../../impl/algorithms/paxos/model.ts";
import { raft } from "../../../impl/algorithms/raft/index.ts";
import { stoller } from "../../../impl/algorithms/stoller/index.ts";
import { createMemoryCluster } from "../../../impl/hosts/memory/index.ts";
import { type ChannelListener, createElector, type Transport } from "../../../impl/hosts/portable/index.ts";
import { createRunner } from "../../../impl/hosts/runner/index.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { loadModel } from "../../../model/cli/load/load.ts";
import { withFile } from "../../../model/cli/test/fixtures/program.ts";
import { type Recording, recorded } from "../../../model/cli/test/fixtures/recorder.ts";
import { open } from "../../../model/web/play/address.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";

const released = join(import.meta.dirname, "released");
const read = (file: string): string => readFileSync(join(released, file), "utf8");
const runners = JSON.parse(read("0.7.0-runners.json"));
const connection = JSON.parse(read("0.7.0-frames.json"));
const voters = JSON.parse(read("0.7.0-voters.json"));

const parseStorage = (text: string): Readonly<Record<string, unknown>> => JSON.parse(text.split("\n")[0]!);

function setTime(now: number): void {
  vi.useFakeTimers({ now });
  onTestFinished(() => void vi.useRealTimers());
}

/** What a runner had saved before its restart, and what it received afterwards. */
interface Sample {
  readonly storage: string;
  readonly texts: readonly string[];
}

/** How a restart differs from that of the sample. */
interface Restart {
  readonly processes?: readonly number[];
  readonly parameters?: object;
  readonly firstEpoch?: number;
  readonly stored?: null;
  readonly texts?: readonly string[];
  readonly waitMs?: number;
}

/** What a runner has reported, and the codes of its warnings and errors. */
interface Outcome {
  readonly reported: readonly Leadership[];
  readonly codes: readonly string[];
}

/** Starts a runner at the time of its restart in the sample, so that the texts are addressed to it. */
async function restart<V extends Vocabulary>(
  protocol: Protocol<V>,
  sample: Sample,
  changes: Restart = {},
): Promise<Outcome> {
  const { process: self, order } = parseStorage(sample.storage);
  const { processes = order, parameters, firstEpoch, stored = sample.storage, texts = sample.texts } = changes;
  setTime(JSON.parse(sample.texts[0]!).toIncarnation);
  const reported: Leadership[] = [];
  const codes: string[] = [];
  const runner = createRunner({
    protocol,
    cluster: { self, processes, parameters } as never,
    ...(firstEpoch !== undefined && { firstEpoch }),
    send() {},
    storage: { load: () => stored, save() {} },
    onLeader: (leadership) => reported.push(leadership),
    onWarning: ({ code }) => void codes.push(code),
    onError: (error) => void codes.push(Object(error).code),
  });
  await vi.advanceTimersByTimeAsync(0);
  for (const text of texts) runner.receive(text);
  await vi.advanceTimersByTimeAsync(changes.waitMs ?? 0);
  const outcome = { reported: [...reported], codes };
  await runner.stop();
  return outcome;
}

const raftTerm = 886755986;

test("A runner of Raft starts with its stored term, and notices that its list has changed", async () => {
  const alone = { texts: [], firstEpoch: 0 };
  expect(await restart(raft, runners.raft, alone)).toEqual({
    reported: [{ leader: null, epoch: raftTerm }],
    codes: [],
  });
  // With another list, this first epoch could repeat epochs.
  expect(await restart(raft, runners.raft, { ...alone, processes: [1, 2, 3] })).toEqual({
    reported: [],
    codes: ["option"],
  });
});

test("The floor in the stored texts keeps a runner in its term, while one without answers skips", async () => {
  expect((await restart(raft, runners.raft)).reported.at(-1)).toEqual({ leader: 1, epoch: raftTerm });
  const unanswered = await restart(raft, runners.raft, { texts: [], waitMs: 2500 });
  expect(unanswered.reported[0]!.epoch).toBeGreaterThan(raftTerm + 1);
});

test("A runner refuses the stored texts if they name other members", async () => {
  const texts = runners.raft.texts.slice(0, 1);
  expect((await restart(raft, runners.raft, { stored: null, texts })).codes).toEqual([]);
  expect((await restart(raft, runners.raft, { stored: null, texts, processes: [1, 2, 3] })).codes).toEqual(["members"]);
});

test("A runner refuses the stored texts if they name other parameters", async () => {
  const texts = runners.paxos.texts.slice(0, 1);
  expect((await restart(paxos, runners.paxos, { texts })).codes).toEqual([]);
  expect((await restart(paxos, runners.paxos, { texts, parameters: { backOff: false } })).codes).toEqual([
    "parameters",
  ]);
});

test("A former leader of Paxos does not lead again, since the stored texts name a later epoch", async () => {
  const { reported } = await restart(paxos, runners.paxos);
  expect(reported.map(({ leader }) => leader)).not.toContain(3);
  expect(reported.at(-1)).toEqual({ leader: 2, epoch: 886755986 });
});

// The first epoch turns the clock off. The runner's own counter is below the epoch of the last leader.
test.each([
  ["its storage", { texts: [] }],
  ["a stored text", { stored: null, texts: runners.stoller.texts.slice(0, 1) }],
])("A runner of Stoller's algorithm leads above the highest epoch in %s", async (_source, changes) => {
  const { reported } = await restart(stoller, runners.stoller, { ...changes, firstEpoch: 0, waitMs: 10_000 });
  const lead = reported.find(({ leader }) => leader === 1);
  expect(lead!.epoch).toBeGreaterThan(886755989);
});

const names = ["web-0", "web-1"];
const [first, second] = [170316840493222, 215992210454266];

/** Restarts web-0 with Paxos, and answers its call with the stored frames. */
async function receiveFrames(parameters?: object): Promise<{ readonly leadership: unknown; readonly codes: unknown }> {
  // The message among the frames is addressed to this incarnation.
  setTime(1799525799855);
  let listener: ChannelListener | undefined;
  const channel = { start: (given: ChannelListener) => void (listener = given), send() {}, close() {} };
  const codes: string[] = [];
  const elector = await createElector({
    id: "web-0",
    processes: names,
    algorithm: paxosModel,
    ...(parameters && { parameters }),
    transport: { listen() {}, connect: () => channel, close() {} },
    storage: { load: () => connection.storage, save() {} },
    onError: (error) => void codes.push((error as { readonly code: string }).code),
  });
  onTestFinished(() => elector.close());
  for (const frame of connection.frames) {
    await vi.advanceTimersByTimeAsync(1);
    listener!.receive(frame);
  }
  await vi.advanceTimersByTimeAsync(1);
  return { leadership: elector.leadership, codes };
}

const following = { leadership: { leader: second, epoch: 886755985 }, codes: [] };

test("The floor in the stored frames keeps a process in the epoch of their sender", async () => {
  expect(await receiveFrames()).toEqual(following);
});

test("A process compares all parameters in the stored frames, including those that it has left out", async () => {
  expect(await receiveFrames({ backOff: true })).toEqual(following);
});

test("A process refuses the stored frames if they name other parameters", async () => {
  expect(await receiveFrames({ backOff: false })).toMatchObject({
    leadership: { leader: null },
    codes: ["parameters"],
  });
});

test("A process keeps the term, the vote and the voters in its file, although its list names only itself", async () => {
  setTime(Number(parseStorage(voters["web-0"])["incarnation"]));
  const transport: Transport = { listen() {}, connect: () => ({ start() {}, send() {}, close() {} }), close() {} };
  const saved: string[] = [];
  const storage = { load: () => voters["web-0"], save: (text: string) => void saved.push(text) };
  // Without the stored voters, it would lead alone.
  const options = { id: "web-0", processes: ["web-0"], firstEpoch: 0, onError() {}, onWarning() {} };
  const elector = await createElector({ ...options, transport, storage });
  onTestFinished(() => elector.close());
  await vi.advanceTimersByTimeAsync(10_000);
  expect(elector.leadership).toEqual({ leader: null, epoch: 886755990 });
  expect(parseStorage(saved.at(-1)!)["agreed"]).toMatchObject({
    durable: { core: { votedFor: second }, roster: { identity: "6h8onkoulldvminm", voters: [first, second] } },
  });
});

const run = (...args: readonly string[]): Promise<Recording> =>
  recorded(args, { algorithms: registry, directory: released, width: 400 });

test("Logs in which a process overrides its voters, and a rival comes and goes, are validated", {
  tags: ["long", "gate"],
}, async () => {
  const { status, out, err } = await run("validate", "0.7.0-voters-logs");
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain("4 boots, 48 steps, 11 messages received; every step is a step");
  expect(out).toContain("web-1 (epoch 886755990), web-0 (epoch 886756005), web-0 (epoch 886756027)");
});

// After a lost disk, Raft would not promise this claim, and it would not be tested.
test("A boot that has skipped epochs from the value on its disk does not count as a lost disk", async () => {
  const { status, out } = await run("validate", "0.7.0-skip-logs", "--json");
  const { deviation, judgements } = JSON.parse(out);
  expect([status, deviation]).toEqual([0, null]);
  expect(judgements).toContainEqual({ claim: "one leader per epoch", kind: "always", isKept: true });
});

test("A copy is checked, and a host runs it from its first epoch", { tags: "long" }, () =>
  withFile("mine.ts", read("0.7.0-copy.txt"), async (file) => {
    const check = ["check", file, "--nodes", "2", "--crisis", "calm", "--claim", "at-most-one-leads"];
    expect(await run(...check)).toMatchObject({ status: 0, err: "" });
    const { model } = await loadModel(file, dirname(file));
    const cluster = createMemoryCluster({ algorithm: model, size: 2, seed: 1, firstEpoch: 500 });
    cluster.advance(20);
    expect(cluster.leaders).toHaveLength(1);
    expect(cluster.leaders[0]!.reign!.epoch).toBeGreaterThanOrEqual(500);
  }),
);

test("An explorer link opens with its loop and its claim", () => {
  const steps = "0!o1.d1-2.d1-3.o2.d3-1.d2-1.o3.d2-1.o1.d2-3.d1-2.d2-3.d3-1.d3-2.o1.d3-2.d1-3";
  const link = `token-ring/slow-network/3/${steps}~3@1?one-leads-for-good/{"network":"unordered"}`;
  const { run: played, claim, problem } = open(link);
  expect({ problem, claim }).toEqual({ problem: null, claim: "one leads for good" });
  expect([played.places.length, played.loopFrom, played.at]).toEqual([18, 3, 1]);
});

/** Runs the program in a process of its own, since `merge` would notice the protocols that other tests have imported. */
function spawnInParts(...args: readonly string[]): SpawnSyncReturns<string> {
  const program = [join(import.meta.dirname, "../../../model/cli/bin.js"), ...args];
  return spawnSync(process.execPath, program, { cwd: join(released, "parts"), encoding: "utf8" });
}

function runInParts(...args: readonly string[]): { readonly status: number | null; readonly result: unknown } {
  const { status, stdout } = spawnInParts(...args);
  return { status, result: JSON.parse(stdout) };
}

test("A part keeps the evidence of each verdict", { tags: ["long", "gate"] }, () => {
  const evidence = expect.objectContaining({ shows: "run", scenario: expect.objectContaining({ requests: 1 }) });
  const verdict = expect.objectContaining({ claim: "one leads for good", verdict: "violated", evidence });
  expect(runInParts("merge", "0.7.0-evidence.json")).toMatchObject({
    status: 1,
    result: { rows: [{ cells: [{ leaders: "two", recovers: { verdicts: expect.arrayContaining([verdict]) } }] }] },
  });
});

test("A part keeps that each link was missing in turn", { tags: ["long", "gate"] }, () => {
  const { status, stdout } = spawnInParts("merge", "0.7.0-links.json");
  expect(status).toBe(1);
  expect(stdout).toContain("Left out: more faults in one run.\n");
});

test("A part of a built-in algorithm keeps its answers with requests", { tags: ["long", "gate"] }, () => {
  const { status, stdout } = spawnInParts("merge", "0.7.0-requested.json");
  expect(status).toBe(0);
  // Without requests, this row has no bound.
  expect(stdout).toMatch(/^late messages +one ≤ +epoch ≤ 3, inflight ≤ 3$/m);
});

test("A run that `docs` has saved finds its protocol, and is replayed to the same steps", { tags: "long" }, () => {
  const file = "0.7.0-docs/at-most-one-leads.json";
  const { claim, scenario, trace } = JSON.parse(read(`parts/${file}`));
  expect(runInParts("replay", file, "--json")).toMatchObject({ status: 0, result: { claim, scenario, trace } });
});

test("An explorer link into a deadlock opens with its claim about infinite runs", () => {
  const link = "lelann/leader-crash/3/0!c3.x1-3.d2-1.x1-3.d3-2.d2-1.x1-3~7@1?one-leads-for-good";
  const { run: played, claim, problem } = open(link);
  expect([problem, claim, played.loopFrom, played.at]).toEqual([null, "one leads for good", 7, 1]);
});
