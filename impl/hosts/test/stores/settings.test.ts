// @module-tag long
/** Stores with other settings than the defaults. */
import { describe, expect, test } from "vitest";
import { etcd, type NodeRedisClient, redis, type Store } from "../../store/index.ts";
import { Election, later, until } from "./election.ts";
import { askEtcd } from "./servers/kinds/etcd.ts";
import { askRedis, openIoRedis } from "./servers/kinds/redis.ts";
import { client, storeKinds } from "./servers/kinds.ts";
import { startEtcd, startRedis, startRedisNode, startSentinel } from "./servers/servers.ts";

const isPassedOver = (name: string): boolean =>
  storeKinds.find((kind) => kind.name.includes(name))!.missing !== null &&
  process.env["INTERREGNUM_RUNTIMES"] !== "all";
const { signal } = new AbortController();
const record = { epoch: 3, holder: "a", leaseMs: 2_100 };

/** Writes a record, renews it, and checks that an old version is refused. */
async function tried(store: Store, election: string): Promise<void> {
  expect(await store.read(election, signal)).toBeNull();
  const first = await store.write(election, record, null, signal);
  const second = await store.write(election, { ...record, holder: null }, first, signal);
  expect(await store.write(election, record, first, signal)).toBeNull();
  expect(await store.read(election, signal)).toEqual({ ...record, holder: null, version: second });
}

describe.skipIf(isPassedOver("etcd"))("etcd", { concurrent: true }, () => {
  const start = async (election: Election, flags: readonly string[]): ReturnType<typeof startEtcd> => {
    const server = await startEtcd(["--unsafe-no-fsync", ...flags]);
    election.defer(server.close);
    await until("etcd answers", async () => "header" in (await askEtcd(server.port, "kv/range", { key: "AA==" })));
    return server;
  };

  test("gets a new token when the old one has ended, and shows no password", () =>
    Election.run(async (election) => {
      const server = await start(election, ["--bcrypt-cost=4", "--snapshot-count=5"]);
      const at = `127.0.0.1:${server.port}`;
      const early = await election.join(etcd({ url: `http://${at}`, user: "root", password: "p@ss:word" }));
      await election.findLeader();
      await askEtcd(server.port, "auth/user/add", { name: "root", password: "p@ss:word" });
      await askEtcd(server.port, "auth/role/add", { name: "root" });
      await askEtcd(server.port, "auth/user/grant", { user: "root", role: "root" });
      await askEtcd(server.port, "auth/enable");
      const inUrl = await election.join(etcd({ url: `http://root:p%40ss:word@${at}` }), { name: "url" });
      const wrong = await election.join(etcd({ url: `http://root:guessed@${at}` }), { name: "wrong" });
      const fixed = await election.join(etcd({ url: `http://${at}`, headers: { authorization: "a.1" } }), {
        name: "a",
      });
      expect((await election.findError(wrong, /Check the user/)).message).not.toContain("guessed");
      await election.findError(fixed, /Give the options user and password/);
      await later(1_000);
      await server.kill();
      await until("the lead is lost", () => early.elector.reign === null && inUrl.elector.reign === null);
      await server.start();
      for (const member of [early, inUrl]) await election.findLeader([member]);
    }));

  test("is not filled: elections warn, stop, and go on after a compaction", () =>
    Election.run(async (election) => {
      const { port } = await start(election, ["--quota-backend-bytes=400000", "--backend-batch-interval=10ms"]);
      const store = etcd({ url: `http://127.0.0.1:${port}` });
      const warnings: Error[] = [];
      const options = { tickMs: 20, onWarning: (warning: Error) => warnings.push(warning) };
      const [member] = await Promise.all([..."abcd"].map((name) => election.join(store, { name, ...options })));
      await until("writes stop", () => election.members.some(({ errors }) => /write no more/.test(errors.join())));
      expect(warnings.join()).toMatch(/will stop at 80%/);
      expect(election.members.flatMap(({ errors }) => errors).join()).not.toMatch(/will stop/);
      const { header } = await askEtcd(port, "kv/put", { key: btoa("other"), value: btoa("works") });
      await until("the lead is lost", () => member!.elector.reign === null);
      await askEtcd(port, "kv/compaction", { revision: (header as { revision: string }).revision, physical: true });
      await election.findLeader([member!]);
    }));

  test("does not write the epoch of one election over the record of another", () =>
    Election.run(async (election) => {
      const store = etcd({ url: `http://127.0.0.1:${(await start(election, [])).port}` });
      const first = await election.findLeader([await election.join(store, { name: "a/epoch" })]);
      await election.findError(await election.join(store, { name: "a" }), /other data in its place/);
      await election.findLeader([first]);
    }));
});

describe.skipIf(isPassedOver("Redis"))("Redis", { concurrent: true }, () => {
  test("uses the selected database, and leaves keys of other programs alone", () =>
    Election.run(async (election) => {
      const { port, close } = await startRedis();
      const connection = await openIoRedis({ port });
      election.defer(close);
      election.defer(() => connection.disconnect());
      await connection.call("select", "2");
      await connection.call("set", "text", "kept");
      await connection.call("hset", "hash", "holder", "kept");
      const store = redis(connection, { prefix: "" });
      const [text, hash, cron] = await Promise.all(
        ["text", "hash", "cron"].map((name) => election.join(store, { name })),
      );
      for (const member of [text!, hash!]) await election.findError(member, /other data in its place/);
      await election.findLeader([cron!]);
      expect([await connection.call("hget", "hash", "holder"), await connection.call("exists", "cron")]).toEqual([
        "kept",
        1,
      ]);
    }));

  test("keeps its connection between long ticks, with the package redis", () =>
    Election.run(async (election) => {
      const { port, close } = await startRedis();
      election.defer(close);
      const { store } = await storeKinds.find(({ name }) => name === "Redis with redis")!.open(port, "");
      await election.findLeader([await election.join(store, { tickMs: 1_500 })]);
      const find = async (): Promise<unknown> => /id=(\d+).*cmd=eval/.exec(await askRedis(port, "client", "list"))![1];
      const before = await find();
      await later(3_200);
      expect(await find()).toBe(before);
    }));

  test.each(["ioredis", "redis"])("follows a planned failover of Sentinel at once, with %s", (name) =>
    Election.run(async (election) => {
      const primary = await startRedis();
      const replica = await startRedis(primary.port);
      // A sentinel looks for replicas at its start, and then every ten seconds.
      await until("the replica is there", async () => /state=online/.test(await askRedis(primary.port, "info")));
      const sentinel = await startSentinel(primary.port);
      election.defer(() => Promise.all([primary, replica, sentinel].map((server) => server.close())));
      const nodes = [{ host: "127.0.0.1", port: sentinel.port }];
      const join = async (): Promise<unknown> => {
        if (name === "redis") {
          const { createSentinel } = await client<{ createSentinel(options: object): NodeRedisClient }>("redis");
          return election.join(redis(createSentinel({ name: "main", sentinelRootNodes: nodes })));
        }
        return election.join(redis(await openIoRedis({ name: "main", sentinels: nodes, lazyConnect: true })));
      };
      await join();
      await election.findLeader();
      await until("the replica has the record", () => askRedis(replica.port, "exists", `interregnum:${election.name}`));
      const ask = (...command: readonly string[]): Promise<string> => askRedis(sentinel.port, "sentinel", ...command);
      await until("it fails over", () => ask("failover", "main").catch(() => later(200)));
      await until(
        "it has failed over",
        async () => (await ask("get-master-addr-by-name", "main"))[1] === `${replica.port}`,
      );
      // This process finds the new primary. It would lead after a lease, if the leader stayed with the old one.
      await join();
      await later(9 * election.tickMs);
      await election.findLeader();
    }, 350),
  );
});

describe.skipIf(isPassedOver("Redis"))("Redis Cluster", { concurrent: true }, () => {
  interface Cluster {
    disconnect?(): void;
    destroy?(): void;
  }
  type Node = { call(...command: readonly string[]): Promise<string>; disconnect(): void };

  test("keeps the record of each election in one of its nodes, and waits for no other, with both clients", async () => {
    const servers = [await startRedisNode(), await startRedisNode()] as const;
    const { Redis, Cluster } = await client<{
      Redis: new (options: object) => Node;
      Cluster: new (nodes: readonly object[], options: object) => Parameters<typeof redis>[0] & Cluster;
    }>("ioredis");
    const nodes = servers.map(({ port }) => new Redis({ host: "127.0.0.1", port }));
    await nodes[0]!.call("cluster", "addslotsrange", "0", "8191");
    await nodes[1]!.call("cluster", "addslotsrange", "8192", "16383");
    await nodes[0]!.call("cluster", "meet", "127.0.0.1", `${servers[1].port}`, `${servers[1].busPort}`);
    for (const node of nodes) {
      while (!(await node.call("cluster", "info")).includes("cluster_state:ok")) {
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    }
    const address = { host: "127.0.0.1", port: servers[0].port };
    const one = new Cluster([address], { slotsRefreshTimeout: 600_000 });
    const { createCluster } = await client<{
      createCluster(options: object): NodeRedisClient & Cluster & { connect(): Promise<unknown> };
    }>("redis");
    const other = createCluster({ rootNodes: [{ url: `redis://127.0.0.1:${address.port}` }] });
    await other.connect();
    // These names are enough to use both nodes.
    for (const name of ["a", "b", "c", "d", "e", "f"]) {
      await tried(redis(one), name);
      await tried(redis(other), `other-${name}`);
    }
    const sizes = await Promise.all(nodes.map((node) => node.call("dbsize")));
    expect(sizes.map(Number).every((size) => size > 0)).toBe(true);
    await Election.run(async (election) => {
      const there = (await nodes[1]!.call("keys", "*")) as unknown as readonly string[];
      const names = [..."abcdef"].flatMap((name) => [name, `other-${name}`]);
      const members = await Promise.all(
        names.map((name) => election.join(redis(name.length === 1 ? one : other), { name })),
      );
      const healthy = members.filter((_, index) => there.includes(`interregnum:${names[index]}`));
      await until("all lead", () => members.every(({ elector }) => elector.reign !== null));
      await nodes[0]!.call("client", "pause", "600000", "write");
      await election.outlast(healthy, () => later(3_000));
      expect(members.filter(({ elector }) => elector.reign !== null)).toEqual(healthy);
      await nodes[0]!.call("client", "unpause");
      await until("all lead again", () => members.every(({ elector }) => elector.reign !== null));
    }, 600);
    one.disconnect?.();
    other.destroy?.();
    for (const node of nodes) node.disconnect();
    await Promise.all(servers.map((server) => server.close()));
  });
});
