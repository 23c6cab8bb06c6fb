/**
 * `npm run bench -- failover` measures the time without a leader, beside the locks that people use instead. Each row has
 * three real processes on this machine with default options. Then it simulates Raft at several latencies.
 *
 * The defaults are `-- --times 9 --runs 1000 --only ""`: how often a leader is replaced in each row, the runs of each
 * simulation, and a pattern for the names of the rows. A row whose server is not installed is left out.
 */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { availableParallelism, loadavg } from "node:os";
import { parseArgs } from "node:util";
import { freePort } from "../ports.ts";
import { later, until } from "./election.ts";
import { Group } from "./processes/group.ts";
import type { Way } from "./processes/ways.ts";
import { storeKinds, testDirectory } from "./servers/kinds.ts";
import { startScheduler } from "./servers/kubernetes.ts";
import { compareRafts } from "./simulated/compare.ts";

const { values } = parseArgs({
  options: {
    times: { type: "string", default: "9" },
    runs: { type: "string", default: "1000" },
    only: { type: "string", default: "" },
  },
});
const [times, runs, only] = [Number(values.times), Number(values.runs), new RegExp(values.only)];
const directory = testDirectory();

const deeds = {
  close: (leader: ChildProcess) => leader.send("stop"),
  "kill -9": (leader: ChildProcess) => leader.kill("SIGKILL"),
} as const;

type Row = readonly [way: Way | "client-go", deed: keyof typeof deeds];

/** The rows, by the kind of store whose server they use. */
const rows: Readonly<Record<string, readonly Row[]>> = {
  "PostgreSQL with pg": [
    ["interregnum, PostgreSQL", "close"],
    ["interregnum, postgres.js", "close"],
    ["advisory lock", "close"],
    ["interregnum, PostgreSQL", "kill -9"],
    ["interregnum, PostgreSQL, allowTwoLeadersOnDisconnect", "kill -9"],
    ["advisory lock", "kill -9"],
  ],
  "Redis with ioredis": [
    ["interregnum, Redis", "close"],
    ["interregnum, node-redis", "close"],
    ["redis-semaphore", "close"],
  ],
  etcd: [
    ["interregnum, etcd", "close"],
    ["etcd3", "close"],
  ],
  ZooKeeper: [["interregnum, ZooKeeper", "close"]],
  "Kubernetes with @kubernetes/client-node": [
    ["interregnum, Kubernetes", "close"],
    ["client-go", "close"],
  ],
  none: [
    ["interregnum, TCP", "kill -9"],
    ["interregnum, TCP, allowTwoLeadersOnDisconnect", "kill -9"],
  ],
};

async function measure([way, deed]: Row, port: number): Promise<readonly number[]> {
  if (way === "client-go") return measureClientGo(port);
  const processes = { 1: "", 2: "", 3: "" };
  for (const id of [1, 2, 3] as const) processes[id] = `127.0.0.1:${await freePort()}`;
  const group = new Group({ way, port, tickMs: 350, cluster: { processes, dataDir: directory.path } });
  const all: number[] = [];
  try {
    while (all.length < times) {
      await group.fill(3);
      // At a random moment of a tick, after the new process has connected.
      await later(1_000 + 350 * Math.random());
      all.push((await group.replace(deeds[deed], 15_000)) ?? Number.POSITIVE_INFINITY);
    }
  } finally {
    await group.close();
  }
  return all;
}

/** The scheduler of Kubernetes runs client-go, here with its default period of 2 s. */
async function measureClientGo(port: number): Promise<readonly number[]> {
  const running = new Map<ChildProcess, { hasTried: boolean; ledAt: number | null }>();
  const findLeader = () => [...running].find(([, { ledAt }]) => ledAt !== null);
  const all: number[] = [];
  try {
    while (all.length < times) {
      while (running.size < 3) {
        const [child, seen] = [
          startScheduler(port, "go", directory.path, "2s"),
          { hasTried: false, ledAt: null as number | null },
        ];
        child.stderr!.on("data", (text) => {
          seen.hasTried ||= /attempting to acquire/i.test(String(text));
          if (/successfully acquired lease/i.test(String(text))) seen.ledAt ??= performance.now();
        });
        running.set(child, seen);
      }
      await until("all take part", () => findLeader() && [...running.values()].every(({ hasTried }) => hasTried));
      await later(1_000 + 2_000 * Math.random());
      const [[leader], begun] = [findLeader()!, performance.now()];
      running.delete(leader);
      leader.kill("SIGTERM");
      await Promise.all([once(leader, "exit"), until("the next one leads", findLeader)]);
      all.push(Math.round(findLeader()![1].ledAt! - begun));
    }
  } finally {
    for (const child of running.keys()) child.kill("SIGKILL");
  }
  return all;
}

console.log(`Milliseconds without a leader, of ${times} times, on ${availableParallelism()} processors\n`);
console.log("| | after | median | worst | load |\n|---|---|--:|--:|--:|");
try {
  for (const [store, all] of Object.entries(rows)) {
    const [kind, chosen] = [storeKinds.find(({ name }) => name === store), all.filter(([way]) => only.test(way))];
    if (chosen.length === 0 || times === 0) continue;
    if (kind?.missing) console.error(`${store} is left out, since ${kind.missing}`);
    const server = kind?.missing ? null : await kind?.serve?.();
    try {
      for (const row of server === null ? [] : chosen) {
        const sorted = (await measure(row, server?.port ?? 0)).toSorted((a, b) => a - b);
        console.log(`| ${[...row, sorted[times >> 1], sorted.at(-1), loadavg()[0]!.toFixed(1)].join(" | ")} |`);
      }
    } finally {
      await server?.close();
    }
  }
  if (runs > 0) compareRafts(runs, directory.path);
} finally {
  directory.remove();
}
