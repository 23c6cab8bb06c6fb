/** `allowTwoLeadersOnDisconnect` with processes behind proxies, whose ports a test closes. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { freePorts } from "../test/ports.ts";
import { later, until } from "../test/stores/election.ts";
import { startProxy, type TestProxy } from "../test/stores/servers/proxy.ts";
import { createElector, type Elector } from "./index.ts";

/** With this tick no timeout runs out in a test, but the first follower stands within a second. */
const tickMs = 40_000;

const common = { allowTwoLeadersOnDisconnect: true, firstEpoch: 0, onError() {} };

interface Three {
  readonly electors: readonly Elector[];
  /** Closes both ports between two processes. */
  cut(a: number, b: number): Promise<unknown>;
}

/** A leader that closes waits three ticks for a successor. A test does not wait for that. */
function closeAtTheEnd(all: readonly { close(): Promise<unknown> }[]): void {
  onTestFinished(async () => {
    await Promise.race([Promise.all(all.map((each) => each.close())), later(500)]);
  });
}

/** A process without voters ignores a request to campaign. It saves them in its second write. */
function hasJoined({ connected, counters }: Elector): boolean {
  return connected.length === 2 && counters.writes >= 2;
}

/** A proxy that chose its own port could take one on which a process is about to listen. */
function startProxyAt(port: number, target: number): Promise<TestProxy> {
  return startProxy(target, { host: "127.0.0.1", port });
}

/** Process 1 leads. Each process reaches each other one through a proxy of its own. */
async function begin(options: object = {}, length = tickMs): Promise<Three> {
  const ids = [1, 2, 3];
  const ports = await freePorts(9);
  const proxies = new Map<string, TestProxy>();
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-ports-"));
  const electors: Elector[] = [];
  const parameters = { ...hostParameters, campaign: true, transfer: false, ...options };
  for (const id of ids) {
    const processes: Record<number, string> = {};
    for (const to of ids) {
      if (to !== id) proxies.set(`${id} ${to}`, await startProxyAt(ports[3 + proxies.size]!, ports[to - 1]!));
      processes[to] = `127.0.0.1:${proxies.get(`${id} ${to}`)?.port ?? ports[to - 1]}`;
    }
    electors.push(await createElector({ id, processes, dataDir, tickMs: length, parameters, ...common }));
  }
  closeAtTheEnd([...electors, ...proxies.values()]);
  await until("all are connected, and know the voters", () => electors.every(hasJoined));
  electors[0]!.ask({ type: "campaign" });
  await until("all follow process 1", () => electors.every(({ leadership }) => leadership.leader === 1));
  return { electors, cut: (a, b) => Promise.all([`${a} ${b}`, `${b} ${a}`].map((key) => proxies.get(key)!.close())) };
}

test("a leader that refuses a majority is replaced at once, and steps down", { tags: "long" }, async () => {
  const { electors, cut } = await begin();
  await Promise.all([cut(1, 2), cut(1, 3)]);
  await until("another one leads", () => electors.slice(1).some(({ reign }) => reign !== null));
  expect(electors[0]!.reign).toBeNull();
});

test("one follower that is refused does not depose the leader", { tags: "long" }, async () => {
  const { electors, cut } = await begin();
  const { reign } = electors[0]!;
  await cut(1, 2);
  await until("it has asked for pre-votes", () => electors[1]!.leadership.leader === null);
  await later(500);
  expect(electors[0]!.reign).toBe(reign);
  expect(electors.map(({ leadership }) => leadership.epoch)).toEqual([1, 1, 1]);
});

test("with a lease, the followers wait", { tags: "long" }, async () => {
  // After its start, a process waits 3 ticks for a lease that it may have granted.
  const { electors, cut } = await begin({ leaderLease: true, priority: { 1: 1 } }, 1_000);
  await Promise.all([cut(1, 2), cut(1, 3)]);
  const cutAtMs = performance.now();
  await until("another one leads", () => electors.slice(1).some(({ reign }) => reign !== null));
  expect(performance.now() - cutAtMs).toBeGreaterThan(2_000);
});

/** The leader is the process that both others connect to. Each process is behind one proxy. */
async function beginBehindOne(
  more: object = {},
): Promise<{ readonly electors: readonly Elector[]; readonly proxy: TestProxy }> {
  const all = await freePorts(6);
  const ports = all.slice(0, 3);
  const proxies = await Promise.all(ports.map((port, i) => startProxyAt(all[3 + i]!, port)));
  const processes = Object.fromEntries(proxies.map(({ port }, i) => [i + 1, `127.0.0.1:${port}`]));
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-ports-"));
  const parameters = { ...hostParameters, campaign: true, transfer: false };
  const options = { ...common, processes, dataDir, tickMs, parameters, ...more };
  const electors = await Promise.all(
    ports.map((port, i) => createElector({ ...options, id: i + 1, listen: `127.0.0.1:${port}` })),
  );
  closeAtTheEnd([...electors, ...proxies]);
  await until("all are connected, and know the voters", () => electors.every(hasJoined));
  electors[2]!.ask({ type: "campaign" });
  await until("process 3 leads", () => electors.every(({ leadership }) => leadership.leader === 3));
  return { electors, proxy: proxies[2]! };
}

test("a leader whose own proxy stops steps down before another one leads", { tags: "long" }, async () => {
  const { electors, proxy } = await beginBehindOne();
  await proxy.close();
  await until("another one leads", () => electors.slice(0, 2).some(({ reign }) => reign !== null));
  expect(electors[2]!.reign).toBeNull();
});

test("by default, a closed port deposes nobody", { tags: "long" }, async () => {
  const { electors, proxy } = await beginBehindOne({ allowTwoLeadersOnDisconnect: undefined });
  const { reign } = electors[2]!;
  await proxy.close();
  await until("the leader is cut off", () => electors[2]!.connected.length === 0);
  // With the option, the first follower stands after 0.8 seconds.
  await later(2_000);
  expect(electors.map((elector) => elector.reign)).toEqual([null, null, reign]);
});
