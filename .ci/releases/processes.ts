/** Rolling upgrades of elections between processes. */
import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import type * as Host from "../../impl/hosts/node/index.ts";
import { freePorts } from "../../impl/hosts/test/ports.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded } from "../../model/cli/test/fixtures/recorder.ts";
import { importEntry, scratch, type Version, waitUntil } from "./packages.ts";
import { release } from "./release.ts";

const defaultAlgorithm = { algorithm: undefined, tickMs: 100 };

/** Three processes of one program. Each can be replaced by another version, which finds its files. */
async function createCluster(context: TestContext, name: string, options: object = {}) {
  const processes = Object.fromEntries((await freePorts(3)).map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  const dataDir = mkdtempSync(join(scratch, "data-"));
  const logDir = join(dataDir, "logs");
  const running = new Map<number, Host.Elector>();
  const errors: Host.HostError[] = [];
  const epochs: number[] = [];
  /** The number of leaders at the beginning of each reign. */
  const counts: number[] = [];
  const close = (): Promise<unknown> => Promise.all([...running.values()].map((elector) => elector.close()));
  context.after(close);
  const start = async (id: number, version: Version): Promise<Host.Elector> => {
    await running.get(id)?.close();
    const { createElector } = await importEntry<typeof Host>(version, "hosts/node");
    const exported = `${name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())}Model`;
    const algorithm = (await importEntry<Record<string, object>>(version, `${name}/model`))[exported];
    const all = { id, processes, dataDir, logDir, algorithm, onError: errors.push.bind(errors), ...options };
    const elector = await createElector(all as Host.DefaultElectorOptions);
    elector.on("leader", ({ epoch }) => {
      epochs.push(epoch!);
      counts.push(findLeaders().length);
    });
    running.set(id, elector);
    return elector;
  };
  const findLeaders = (): readonly number[] => [...running].flatMap(([id, { reign }]) => (reign === null ? [] : [id]));
  const agree = (): Promise<void> =>
    waitUntil("all follow one leader", () => {
      const [leader] = findLeaders();
      return leader !== undefined && [...running.values()].every(({ leadership }) => leadership.leader === leader);
    });
  return { start, close, agree, findLeaders, running, errors, epochs, counts, logDir };
}

for (const [name, options] of [
  ["raft", {}],
  ["lease", { tickMs: 50 }],
] as const) {
  test(`${name} with ${JSON.stringify(options)} is upgraded from version ${release}, one process at a time`, async (context) => {
    const cluster = await createCluster(context, name, options);
    for (const id of [1, 2, 3]) await cluster.start(id, release);
    await cluster.agree();
    for (const id of [1, 2, 3]) {
      await cluster.start(id, "today");
      await cluster.agree();
    }
    // The upgrade can be undone.
    await cluster.start(3, release);
    await cluster.agree();
    await cluster.close();
    const { epochs, errors, logDir } = cluster;
    assert.ok(epochs.length >= 2);
    assert.equal(new Set(epochs).size, epochs.length);
    assert.deepEqual(
      errors.filter(({ code }) => code === "tick"),
      [],
    );
    const { status, out, err } = await recorded(["validate", logDir], { algorithms: registry });
    assert.equal(status, 0, out + err);
    assert.doesNotMatch(out, /has changed/);
  });
}

test(`Paxos with only a part of its parameters is upgraded from version ${release}, one process at a time`, async (context) => {
  const cluster = await createCluster(context, "paxos", { tickMs: 100, parameters: { backOff: true } });
  for (const version of [release, "today"] as const) {
    for (const id of [1, 2, 3]) {
      await cluster.start(id, version);
      if (cluster.running.size === 3) await cluster.agree();
    }
  }
  assert.deepEqual(
    cluster.errors.filter(({ code }) => code === "parameters"),
    [],
  );
});

test(`A token ring whose \`skip\` was off in version ${release} stays out until all are upgraded`, async (context) => {
  const parameters = { generations: true, regenerate: true };
  const cluster = await createCluster(context, "token-ring", { tickMs: 100, parameters, onWarning() {} });
  for (const id of [1, 2, 3]) await cluster.start(id, release);
  await cluster.agree();
  const [leader] = cluster.findLeaders();
  for (const id of [1, 2, 3].filter((other) => other !== leader)) {
    const upgraded = await cluster.start(id, "today");
    const refusal = `process ${id} was started with other parameters`;
    await waitUntil("it says why it stays out", () =>
      cluster.errors.some(({ message }) => message.startsWith(refusal)),
    );
    // Alone, it would lead within this time.
    await sleep(4_000);
    assert.deepEqual([upgraded.reign, upgraded.counters.received], [null, 0]);
  }
  await cluster.start(leader!, "today");
  await cluster.agree();
  assert.equal(Math.max(...cluster.counts), 1);
});

test(`The default algorithm is upgraded from version ${release}, and downgraded again`, async (context) => {
  const cluster = await createCluster(context, "raft", defaultAlgorithm);
  for (const id of [1, 2, 3]) await cluster.start(id, release);
  await cluster.agree();
  for (const version of ["today", release] as const) {
    for (const id of [1, 2, 3]) {
      await cluster.start(id, version);
      await cluster.agree();
    }
  }
  await cluster.close();
  const { epochs, errors, logDir } = cluster;
  assert.deepEqual(
    epochs,
    [...new Set(epochs)].sort((a, b) => a - b),
  );
  assert.deepEqual(
    errors.filter(({ code }) => code !== "no-leader"),
    [],
  );
  const { status, out, err } = await recorded(["validate", logDir], { algorithms: registry });
  assert.equal(status, 0, out + err);
});

test(`Processes that may not lead elect a process of version ${release}, and take over later`, async (context) => {
  const cluster = await createCluster(context, "raft", defaultAlgorithm);
  for (const id of [2, 3]) (await cluster.start(id, "today")).mayLead = false;
  const old = await cluster.start(1, release);
  await cluster.agree();
  assert.deepEqual(cluster.findLeaders(), [1]);
  cluster.running.get(3)!.mayLead = true;
  await old.close();
  await waitUntil("the process that may lead does", () => cluster.findLeaders().includes(3));
  await cluster.close();
  const { status, out, err } = await recorded(["validate", cluster.logDir], { algorithms: registry });
  assert.equal(status, 0, out + err);
});
