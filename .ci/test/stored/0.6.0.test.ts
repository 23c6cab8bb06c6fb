/**
 * Today's code opens what version 0.6.0 stores in formats that it adds or extends.
 *
 * | files | how they were made |
 * |---|---|
 * | `0.6.0-ring-runner.json` | `storage` and `texts`: what runner 2 of a token ring saved and received, with the list `[2, 1]` and a tick of 100 ms. `excluded`: what it saved when it had run alone and then met the list `[1, 2]`. `neverAdmitted`: what it saved when it met that list at its first start. |
 * | `0.6.0-named-runner.json` | `storage` and `texts`: what runner web-1 saved and received while it elected web-0. `hosted`: the candidate web-0, which got a request for its vote during a write. |
 * | `0.6.0-fence.json` | `rows`: the columns `connection_id`, `epoch` and `transactions` on one node of Galera. One connection had called `raiseFence` with the epoch 7, `fence.transaction` and `fence.protect`. `node` and `connection` are the numbers that the server gave for it. |
 * | `0.6.0-replays.json` | The option `replay` of the failures of the election below. |
 * | `0.6.0-copy.txt` | `new mine.ts --from raft`. `model/cli/copy/hosts.test.ts` checks it and runs it. |
 * | `0.6.0-*.matrix.json` | `matrix` with the file and the options in the tests below, and `--update` |
 * | `parts/0.6.0-fixed.mjs` | By hand. It is the protocol of one table and of both parts, which have its checksum. |
 * | `parts/0.6.0-titles.json` | `matrix ./0.6.0-fixed.mjs --crisis calm --crisis crash-and-return --restarts 0 --json --shard 1/1` |
 * | `parts/0.6.0-two-nodes.json` | `matrix ./slow.mjs --nodes 2 --safe --json --shard 1/1` |
 * | `parts/0.6.0-open-rest.json` | `matrix ./0.6.0-fixed.mjs --crisis crash-and-return --restarts 0 --crashing 2,3 --max-states 1 --json --shard 1/1` |
 * | the explorer link below | The manual's generator wrote it into the page of Bully's invariants. |
 */

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { raft } from "../../../impl/algorithms/raft/index.ts";
import { tokenRing } from "../../../impl/algorithms/token-ring/index.ts";
import { createRunner, feed } from "../../../impl/hosts/runner/index.ts";
import { findLocalConnection, fixedRows, isRaisedInCluster } from "../../../impl/hosts/store/fence/mysql-cluster.ts";
import { interregnum } from "../../../model/cli/test/fixtures/program.ts";
import { checkElection, type Election, type SearchOptions } from "../../../model/testing/index.ts";
import { open } from "../../../model/web/play/address.ts";
import { snapshotIn } from "../../../model/web/play/run.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";

const released = join(import.meta.dirname, "released");
const read = (file: string): string => readFileSync(join(released, file), "utf8");
const ring = JSON.parse(read("0.6.0-ring-runner.json"));
const named = JSON.parse(read("0.6.0-named-runner.json"));
const fence = JSON.parse(read("0.6.0-fence.json"));
const replays = JSON.parse(read("0.6.0-replays.json"));

const parseStorage = (text: string): Readonly<Record<string, unknown>> => JSON.parse(text.split("\n")[0]!);

/** The start of a runner, and what happens to it. */
interface Start {
  readonly cluster: { readonly self: number | string; readonly processes: readonly (number | string)[] };
  /** The storage of the runner that got the texts. The clock begins at its incarnation. */
  readonly sample: string;
  readonly stored?: string;
  readonly texts?: readonly string[];
  readonly tickMs?: number;
  readonly waitMs?: number;
}

/** What a runner has reported and saved last, and the codes of its warnings. */
interface Outcome {
  readonly leadership: unknown;
  readonly saved: unknown;
  readonly warnings: readonly string[];
}

async function run<V extends Vocabulary>(protocol: Protocol<V>, start: Start): Promise<Outcome> {
  const { cluster, sample, stored = null, texts = [], tickMs = 100, waitMs = 0 } = start;
  vi.useFakeTimers({ now: Number(parseStorage(sample)["incarnation"]) });
  onTestFinished(() => void vi.useRealTimers());
  const reported: unknown[] = [];
  const saved: string[] = [];
  const warnings: string[] = [];
  const runner = createRunner({
    protocol,
    cluster: cluster as never,
    tickMs,
    firstEpoch: 0,
    send() {},
    storage: { load: () => stored, save: (text) => void saved.push(text) },
    onLeader: (leadership) => reported.push(leadership),
    onWarning: ({ code }) => void warnings.push(code),
  });
  await vi.advanceTimersByTimeAsync(0);
  for (const text of texts) runner.receive(text);
  await vi.advanceTimersByTimeAsync(waitMs);
  const outcome = { leadership: reported.at(-1), saved: parseStorage(saved.at(-1)!), warnings };
  await runner.stop();
  return outcome;
}

const inRing: Start = { cluster: { self: 2, processes: [2, 1] }, sample: ring.storage };
const inOtherRing: Start = { ...inRing, cluster: { self: 2, processes: [1, 2] } };

test("A runner whose storage has its list takes part at once, and one with another list waits", async () => {
  expect((await run(tokenRing, { ...inRing, stored: ring.storage })).leadership).toMatchObject({ epoch: 1 });
  expect(await run(tokenRing, { ...inOtherRing, stored: ring.storage })).toMatchObject({
    leadership: undefined,
    saved: { order: [2, 1], durable: 1 },
  });
});

test("A runner that had to leave the election waits until a majority has its list", async () => {
  const start = { ...inRing, stored: ring.excluded, waitMs: 5000 };
  expect(await run(tokenRing, start)).toMatchObject({ leadership: undefined, saved: { isWaiting: true } });
  const greeted = await run(tokenRing, { ...start, texts: ring.texts.slice(0, 1), waitMs: 0 });
  expect(greeted.leadership).toMatchObject({ epoch: 3 });
});

test("A runner that has only waited so far starts with a later incarnation", async () => {
  const { incarnation } = parseStorage(ring.neverAdmitted);
  expect(await run(tokenRing, { ...inRing, stored: ring.neverAdmitted, waitMs: 5000 })).toMatchObject({
    leadership: { leader: 2 },
    saved: { incarnation: Number(incarnation) + 1, order: [2, 1] },
  });
});

test("A runner follows a sender whose texts show the same list, and then only say so", async () => {
  expect(ring.texts.at(-1)).toContain('"order":"same"');
  expect(await run(tokenRing, { ...inRing, texts: ring.texts })).toMatchObject({
    leadership: { leader: 1, epoch: 1 },
    warnings: [],
  });
});

test("A runner notices another list or another tick in the stored texts", async () => {
  const greetings = ring.texts.slice(0, -1);
  const refusing = await run(tokenRing, { ...inOtherRing, texts: greetings, waitMs: 5000 });
  expect(refusing.leadership).toBeUndefined();
  expect(refusing.warnings).toContain("order");
  expect((await run(tokenRing, { ...inRing, texts: greetings, tickMs: 200 })).warnings).toEqual(["tick"]);
});

const names = ["web-0", "web-1"];
const withNames: Start = { cluster: { self: "web-1", processes: names }, sample: named.storage };
const votedForFirst = { durable: { term: 1, votedFor: "web-0" } };

test("A runner with a name starts with the term and the vote in its storage", async () => {
  const outcome = await run(raft, { ...withNames, stored: named.storage });
  expect(outcome).toMatchObject({ leadership: { epoch: 1 }, saved: votedForFirst });
});

test("A runner with a name votes for the sender of the stored texts, and follows it", async () => {
  const outcome = await run(raft, { ...withNames, texts: named.texts });
  expect(outcome).toMatchObject({ leadership: { leader: "web-0" }, saved: votedForFirst });
});

test("A process with a name that was stored during a write sends what it held, and answers what waited", () => {
  const [, ...commands] = feed(raft, { self: "web-0", processes: names }, named.hosted, { type: "written" });
  expect(commands.filter(({ type }) => type === "send")).toMatchObject([
    { to: "web-1", incarnation: 5, message: { type: "RequestVote", term: 1 } },
    { to: "web-1", incarnation: 5, message: { type: "RequestVoteResponse", voteGranted: false } },
  ]);
});

const fenceRows = new Map<string, { readonly epoch: number }>(
  fence.rows.map(([id, epoch]: [string, number]) => [id, { epoch }]),
);
const protectedRow: string = fence.connection;
const registeredRow = `${BigInt(fence.node) + BigInt(fence.connection)}`;

// A cluster finds a conflict between two versions only if both write the same lanes.
test("A fence in a cluster has the same lanes, and its stored raise is complete", () => {
  expect([...fenceRows.keys()].filter((id) => id !== protectedRow && id !== registeredRow)).toEqual(fixedRows);
  expect([isRaisedInCluster(fenceRows, 7), isRaisedInCluster(fenceRows, 8)]).toEqual([true, false]);
});

test("A raise in a cluster waits for the stored row of fence.transaction, but not for that of protect", () => {
  const isRaisedDespite = (id: string): boolean => isRaisedInCluster(new Map([...fenceRows, [id, { epoch: 6 }]]), 7);
  expect([isRaisedDespite(registeredRow), isRaisedDespite(protectedRow)]).toEqual([false, true]);
});

test("The rows of a fence in a cluster name their connection and its node", () => {
  const listLocal = (node: bigint): readonly string[] =>
    [...fenceRows.keys()].filter((id) => findLocalConnection(id, `${node}`) === BigInt(fence.connection));
  expect(listLocal(BigInt(fence.node))).toEqual([protectedRow, registeredRow]);
  expect(listLocal(1n << 32n)).toEqual([protectedRow]);
});

/** One process wins at 5000 ms, and takes its last step at 5500 ms. Its `stop` throws at one moment of its reign. */
function createElection(throwsAtMs: number): Election<unknown> & SearchOptions {
  return {
    ...{ leaseMs: 3000, processes: 1, walks: 0, faults: [] },
    process() {
      let leads = false;
      const timers = [setTimeout(() => (leads = true), 5000), setTimeout(() => {}, 5500)];
      return {
        leads: () => leads,
        stop() {
          if (leads && performance.now() === throwsAtMs) throw new Error("cannot stop");
          leads = false;
          for (const timer of timers) clearTimeout(timer);
        },
      };
    },
  };
}

test.each([
  ["taking the lead", 5000],
  ["silence as the leader", 6000],
])("A replay of checkElection stops the leader at the point “%s”", async (point, ms) => {
  const election = { ...createElection(ms), replay: replays[point] };
  await expect(checkElection(election)).rejects.toThrow(new RegExp(`${point} #1.* ${ms} ms: .*cannot stop`, "s"));
});

test("An explorer link opens with its steps and its claim", () => {
  const { run, claim, problem } = open(
    "bully/partition/3/0!d1-2.d3-1.d2-1.p1-2.x3-2.x1-3.x2-3.t.o2@0?at-most-one-leads",
  );
  expect({ claim, problem, at: run.at }).toEqual({ claim: "at most one leads", problem: null, at: 0 });
  const { processes, cut } = snapshotIn({ ...run, at: run.places.length - 1 });
  expect(cut).toEqual([[1, 2], [3]]);
  expect(processes).toMatchObject([3, 2, 3].map((leader) => ({ leadership: { leader } })));
});

test("An expected table with cells for all terms still passes", { tags: "long" }, async () => {
  const file = join(import.meta.dirname, "../../../model/bench/checker/elections/forgotten-vote.ts");
  const table = join(released, "0.6.0-all-terms.matrix.json");
  const crises = ["--crisis", "calm", "--crisis", "leader-crash"];
  const { status, out } = await interregnum(["matrix", file, ...crises, "--expect", table]);
  expect(status, out).toBe(0);
  expect(out).toContain("as expected in 6 cells");
});

test("An expected table still accepts a broken promise in a row without an answer", { tags: "long" }, async () => {
  const file = join(released, "parts/0.6.0-fixed.mjs");
  const table = join(released, "0.6.0-broken-promise.matrix.json");
  const options = ["--crisis", "calm", "--crisis", "crash-and-return", "--restarts", "0"];
  const { status, out } = await interregnum(["matrix", file, ...options, "--expect", table]);
  expect(status, out).toBe(0);
  expect(out).toMatch(/as expected in 4 cells.*accepts\s1\sfailure/s);
});

function merge(part: string): { readonly status: number | null; readonly result: unknown } {
  const program = [join(import.meta.dirname, "../../../model/cli/bin.js"), "merge", part];
  const { status, stdout } = spawnSync(process.execPath, program, { cwd: join(released, "parts"), encoding: "utf8" });
  return { status, result: JSON.parse(stdout) };
}

test("A part keeps the titles of its claims, and its broken promise", { tags: ["long", "gate"] }, () => {
  const claim = "one leads for good";
  const verdict = expect.objectContaining({ claim, title: "eventually one leader stays", verdict: "holds" });
  expect(merge("0.6.0-titles.json")).toMatchObject({
    status: 1,
    result: {
      rows: [{ cells: [{ crisis: "calm", recovers: { verdicts: expect.arrayContaining([verdict]) } }] }],
      refused: [{ answer: "not tested" }, { claim, answer: "violated" }],
    },
  });
});

test("A part that has numbered its impossible rows last gives each result to its own row", {
  tags: ["long", "gate"],
}, () => {
  const cells = expect.arrayContaining([
    expect.objectContaining({ crisis: "late messages", scenario: expect.objectContaining({ lateTicks: 13 }) }),
    expect.objectContaining({ crisis: "crash and partition", scenario: expect.objectContaining({ partitions: 1 }) }),
  ]);
  expect(merge("0.6.0-two-nodes.json")).toMatchObject({
    // The protocol has no claims, so nothing was tested.
    status: 3,
    result: { rows: [{ cells }], refused: [{ crisis: "missing link" }, { crisis: "failing link" }] },
  });
});

test("A part stays undecided if the search under the remaining faults was unfinished", {
  tags: ["long", "gate"],
}, () => {
  expect(merge("0.6.0-open-rest.json")).toMatchObject({ status: 3, result: { refused: [{ answer: "not tested" }] } });
});
