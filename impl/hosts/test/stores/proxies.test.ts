// @module-tag long
/** Redis behind a real proxy for several shards, which does not check the keys of a script. */
import { expect, onTestFinished, test } from "vitest";
import { redis, runOnce, type Store } from "../../store/index.ts";
import { findServer } from "./servers/installed.ts";
import { askRedis, openIoRedis, redisKinds } from "./servers/kinds/redis.ts";
import { startRedis } from "./servers/servers.ts";
import { isPassedOver, never, record } from "./servers/tools.ts";
import { startTwemproxy } from "./servers/twemproxy.ts";

const missing = redisKinds[0]!.missing ?? (findServer("nutcracker") === null ? "there is no nutcracker" : null);

test.skipIf(isPassedOver({ ...redisKinds[0]!, missing }))("Behind twemproxy, each record is on one shard", async () => {
  const shards = [await startRedis(), await startRedis()];
  const proxy = await startTwemproxy(shards.map(({ port }) => port));
  onTestFinished(async () => void (await Promise.all([proxy, ...shards].map((server) => server.close()))));
  const open = async (): Promise<Store> => {
    // The proxy knows neither INFO, HELLO nor CLIENT.
    const client = await openIoRedis({
      port: proxy.port,
      enableReadyCheck: false,
      disableClientInfo: true,
      protocol: 2,
    });
    const store = redis(client, { timeoutMs: 60_000 });
    onTestFinished(() => [store.close?.(), client.disconnect()][0]);
    return store;
  };
  const [names, runs] = [[..."abcdefgh"], [] as string[]];
  const versions: (string | null)[] = [];
  // Each name comes first in one batch.
  for (const first of names.keys()) {
    const [store, turned] = [await open(), [...names.slice(first), ...names.slice(0, first)]];
    await Promise.all(
      turned.map((name) => runOnce({ store, name, at: 0, toleranceMs: 0, tickMs: 60_000 }, () => runs.push(name))),
    );
    versions.push(...(await Promise.all(turned.map((name) => store.write(name, record, null, never())))));
  }
  expect([runs.toSorted(), versions.filter((version) => version !== null).length]).toEqual([names, names.length]);
  const sizes = await Promise.all(shards.map(async ({ port }) => Number(await askRedis(port, "dbsize"))));
  expect([Math.min(...sizes) > 0, sizes[0]! + sizes[1]!]).toEqual([true, 2 * names.length]);

  // A script reaches each shard, although the proxy knows no INFO.
  for (const { port } of shards) await askRedis(port, "config", "set", "appendonly", "no");
  const job = { store: await open(), name: "forgetful", at: 0, toleranceMs: 0, tickMs: 60_000 };
  await expect(runOnce(job, () => {})).rejects.toThrow("appendonly off");

  // A shard that is down fails only its own elections.
  const alive = await askRedis(shards[0]!.port, "keys", "interregnum:?");
  await shards[1]!.kill();
  const store = await open();
  const answers = await Promise.allSettled(names.map((name) => store.read(name, never())));
  expect(answers.map(({ status }) => status === "fulfilled")).toEqual(
    names.map((name) => alive.includes(`interregnum:${name}`)),
  );
});
