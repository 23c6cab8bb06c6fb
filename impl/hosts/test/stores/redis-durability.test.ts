// @module-tag long
/** Jobs over a Redis that can forget, with each client. */
import { randomUUID } from "node:crypto";
import { describe, expect, onTestFinished, test } from "vitest";
import { type NodeRedisClient, redis, runOnce, type Store } from "../../store/index.ts";
import { until } from "./election.ts";
import { client } from "./servers/kind.ts";
import { askRedis, openIoRedis, redisKinds } from "./servers/kinds/redis.ts";
import { type Server, startRedis, startRedisNode, startSentinel } from "./servers/servers.ts";
import { isPassedOver } from "./servers/tools.ts";

type Client = NodeRedisClient & { connect(): Promise<unknown>; destroy(): unknown };
type Creator = "createClient" | "createClientPool" | "createCluster" | "createSentinel";

const host = "127.0.0.1";

async function keep<Started extends Server>(starting: Promise<Started>): Promise<Started> {
  const server = await starting;
  onTestFinished(() => server.close());
  return server;
}

async function openIo(settings: object): Promise<Parameters<typeof redis>[0]> {
  const connection = await openIoRedis(settings);
  onTestFinished(() => connection.disconnect());
  return connection;
}

async function openNode(creator: Creator, settings: object): Promise<Client> {
  const connection = (await client<Record<Creator, (settings: object) => Client>>("redis"))[creator](settings);
  await connection.connect();
  onTestFinished(async () => void (await connection.destroy()));
  return connection;
}

/** `ran`, or the message of the refusal. */
function tryJob(store: Store, options: object = {}): Promise<string> {
  const job = { store, name: randomUUID(), at: 0, toleranceMs: 0, tickMs: 5_000, ...options };
  return runOnce(job, () => {}).then(
    ({ hasRun }) => (hasRun ? "ran" : "skipped"),
    ({ code, message }) => `${code}: ${message}`,
  );
}

const set = (port: number, ...settings: readonly string[]): Promise<string> =>
  askRedis(port, "config", "set", ...settings);

const refusal = (cause: string): unknown => expect.stringMatching(new RegExp(`^option: .*${cause}.*\\n`));

describe.skipIf(isPassedOver(redisKinds[0]!))("A job over Redis", () => {
  async function openSentinel(port: number, open: (nodes: readonly object[]) => Promise<object>): Promise<object> {
    return open([{ host, port: (await keep(startSentinel(port))).port }]);
  }

  test.each<[string, (port: number) => Promise<object>]>([
    ["ioredis", (port) => openIo({ port })],
    ["ioredis with RESP2", (port) => openIo({ port, protocol: 2 })],
    ["ioredis with sentinels", (port) => openSentinel(port, (sentinels) => openIo({ name: "main", sentinels }))],
    ["redis", (port) => openNode("createClient", { socket: { host, port } })],
    ["redis with RESP2", (port) => openNode("createClient", { socket: { host, port }, RESP: 2 })],
    ["a pool of redis", (port) => openNode("createClientPool", { socket: { host, port } })],
    [
      "redis with sentinels",
      (port) => openSentinel(port, (nodes) => openNode("createSentinel", { name: "main", sentinelRootNodes: nodes })),
    ],
  ])("is refused until the server keeps each write, with %s", async (_, open) => {
    const { port } = await keep(startRedis());
    const store = redis((await open(port)) as Client);
    await set(port, "appendonly", "no", "appendfsync", "everysec");
    expect(await tryJob(store)).toEqual(refusal("appendonly off"));
    expect(await askRedis(port, "dbsize")).toBe(0);
    expect(await tryJob(store, { allowTwoRunsOnDataLoss: true })).toBe("ran");
    await set(port, "appendonly", "yes");
    expect(await tryJob(store)).toEqual(refusal("appendfsync everysec"));
    await set(port, "appendfsync", "always", "no-appendfsync-on-rewrite", "yes");
    expect(await tryJob(store)).toEqual(refusal("no-appendfsync-on-rewrite"));
    await set(port, "no-appendfsync-on-rewrite", "no");
    expect(await tryJob(store)).toBe("ran");
  });

  test("is refused only if its record can be evicted", async () => {
    const { port } = await keep(startRedis());
    const store = redis(await openIo({ port }), { ownConnection: false });
    await set(port, "maxmemory-policy", "allkeys-lru");
    expect(await tryJob(store)).toBe("ran");
    await set(port, "maxmemory", "1gb");
    expect(await tryJob(store)).toEqual(refusal("allkeys-lru"));
    await set(port, "maxmemory-policy", "volatile-lru");
    expect(await tryJob(store)).toBe("ran");
  });

  test("needs INFO, but not CONFIG", async () => {
    const { port } = await keep(startRedis());
    const rights = ["+eval", "+hmget", "+hget", "+hlen", "+hset"];
    await askRedis(port, "acl", "setuser", "job", "on", ">secret", "~interregnum:*", ...rights);
    const store = redis(await openIo({ port, username: "job", password: "secret", enableReadyCheck: false }));
    expect(await tryJob(store)).toEqual(refusal("does not say"));
    await askRedis(port, "acl", "setuser", "job", "+info");
    expect(await tryJob(store)).toBe("ran");
    await set(port, "appendonly", "no");
    expect(await tryJob(store)).toEqual(refusal("appendonly off"));
  });

  test("asks for INFO directly if a script may not", async () => {
    const { port } = await keep(startRedis());
    const connection = await openNode("createClient", { socket: { host, port } });
    const { info } = connection as unknown as { info(): Promise<string> };
    const limited = {
      eval: (script: string, options: never) => connection.eval(script.replace("'INFO'", "'NONE'"), options),
      info: () => info.call(connection),
    };
    await set(port, "appendonly", "no");
    expect(await tryJob(redis(limited))).toEqual(refusal("appendonly off"));
    await set(port, "appendonly", "yes");
    expect(await tryJob(redis(limited))).toBe("ran");
  });

  test("in a cluster is judged by the node that has its record, with both clients", async () => {
    const [fit, unfit] = [await keep(startRedisNode()), await keep(startRedisNode())];
    await askRedis(fit.port, "cluster", "addslotsrange", "0", "8191");
    await askRedis(unfit.port, "cluster", "addslotsrange", "8192", "16383");
    await askRedis(fit.port, "cluster", "meet", host, `${unfit.port}`, `${unfit.busPort}`);
    for (const { port } of [fit, unfit]) {
      await until("the cluster is up", async () => /cluster_state:ok/.test(await askRedis(port, "cluster", "info")));
    }
    const { Cluster } = await client<{ Cluster: new (nodes: object) => Client & { disconnect(): void } }>("ioredis");
    const one = new Cluster([{ host, port: fit.port }]);
    onTestFinished(() => one.disconnect());
    const other = await openNode("createCluster", { rootNodes: [{ url: `redis://${host}:${fit.port}` }] });
    for (const [cause, ...settings] of [
      ["appendfsync no", "appendfsync", "no"],
      ["appendonly off", "appendonly", "no"],
    ] as const) {
      await set(unfit.port, ...settings);
      const places = new Set<boolean>();
      for (const [index, name] of [..."abcdefghijklmnop"].map((letter) => letter + settings[0]).entries()) {
        const isFit = Number(await askRedis(fit.port, "cluster", "keyslot", `interregnum:${name}.once`)) < 8192;
        expect(await tryJob(redis(index % 2 === 0 ? one : other), { name })).toEqual(isFit ? "ran" : refusal(cause));
        places.add(isFit);
      }
      expect(places.size).toBe(2);
    }
  });
});
