// @module-tag long
/** What a copy of a client takes over from the user's client, and what happens if it cannot connect. */
import { describe, expect, test } from "vitest";
import { mongodb, postgres, redis, type Store } from "../../store/index.ts";
import { Election, later, until } from "./election.ts";
import { askMongodb, mongodbKinds, occupyMongoClient, type openMongoClient } from "./servers/kinds/mongodb.ts";
import { askPostgres, openPool, postgresKinds } from "./servers/kinds/postgres.ts";
import { askRedis, openIoRedis, redisKinds } from "./servers/kinds/redis.ts";
import { client } from "./servers/kinds.ts";
import { startMongodb } from "./servers/mongodb.ts";
import { startProxy } from "./servers/proxy.ts";
import { type Server, startPostgres, startRedis, startRedisNode, startSentinel } from "./servers/servers.ts";
import { isPassedOver, never } from "./servers/tools.ts";
import { openIoRedisCluster, openNodeRedis, shows, startCluster } from "./servers/topologies/redis.ts";
import { topologies } from "./servers/topologies.ts";
import type { Topology, TopologyClient } from "./servers/topology.ts";

const host = "127.0.0.1";

async function keep<Started extends { close(): Promise<unknown> }>(
  election: Election,
  starting: Promise<Started>,
): Promise<Started> {
  const server = await starting;
  election.defer(server.close);
  return server;
}

/** Shows that an election over this store has a leader, and gives one warning in all. */
async function expectOneWarning(election: Election, store: Store, pattern: RegExp): Promise<void> {
  const warnings: string[] = [];
  await election.join(store, { tickMs: 500, onWarning: ({ message }) => warnings.push(message) });
  await until("it warns", () => warnings.length > 0);
  await later(5_000);
  await election.findLeader();
  expect(warnings).toEqual([expect.stringMatching(pattern)]);
}

function findTopology(name: string): Topology {
  return topologies.find((topology) => topology.name === name)!;
}

/** Starts the servers of a topology, and opens a client that has used them. */
async function deploy(election: Election, name: string): Promise<TopologyClient & { servers: readonly Server[] }> {
  const topology = findTopology(name);
  const { servers } = await topology.start();
  for (const { close } of servers) election.defer(close);
  const own = await keep(election, topology.open(servers.map(({ port }) => port)));
  await own.write!();
  return { ...own, servers };
}

async function hang(servers: readonly Server[], ms: number): Promise<void> {
  const pauses = servers.map((server) => server.pause());
  await later(ms);
  for (const { resume } of pauses) resume();
}

/** Shows that an election stays away from a busy client, although no copy could connect for a long time. */
async function outlastHangBesideBusyClient(election: Election, topology: string): Promise<void> {
  const { store, servers, occupy } = await deploy(election, topology);
  const warnings: string[] = [];
  await election.join(store, { onWarning: ({ message }) => warnings.push(message) });
  await election.findLeader();
  await occupy!();
  // MongoDB gets its first copy only now.
  await later(3_000);
  await hang(servers, 15_000);
  await election.findLeader();
  expect(warnings).toEqual([]);
}

describe.skipIf(isPassedOver(mongodbKinds[0]!))("MongoDB", { concurrent: true }, () => {
  const auth = { username: "app", password: "s3cret-Of-the-test" };

  /** A client with the mechanism in its address, and the user in its options. */
  async function openWithLogin(election: Election, port: number): ReturnType<typeof openMongoClient> {
    await askMongodb(port, { createUser: auth.username, pwd: auth.password, roles: ["readWrite"] });
    type Client = new (url: string, options: object) => Awaited<ReturnType<typeof openMongoClient>>;
    const { MongoClient } = await client<{ MongoClient: Client }>("mongodb");
    const own = new MongoClient(`mongodb://${host}:${port}/test?authMechanism=SCRAM-SHA-256&maxPoolSize=2`, { auth });
    election.defer(() => own.close());
    return own;
  }

  test("keeps the lead beside a busy pool, if the login is in the options", () =>
    Election.run(async (election) => {
      const own = await openWithLogin(election, (await keep(election, startMongodb())).port);
      const member = await election.join(mongodb(own.db()));
      await election.findLeader();
      await occupyMongoClient(own);
      await election.outlast([member], () => later(5 * election.tickMs), true);
    }, 1_200));

  test("leads again after a long hang, beside a busy pool", () =>
    Election.run((election) => outlastHangBesideBusyClient(election, mongodbKinds[0]!.name), 350));

  test("warns once if the copy cannot log in, without the password", () =>
    Election.run(async (election) => {
      const { port } = await keep(election, startMongodb());
      const own = await openWithLogin(election, port);
      const sleep = (secs: number): Promise<unknown> => own.db("admin").command({ sleep: 1, secs, lock: "none" });
      await Promise.all([sleep(1), sleep(1)]);
      await askMongodb(port, { updateUser: auth.username, pwd: "another" });
      const busy = Promise.all([sleep(4), sleep(4)]);
      await expectOneWarning(election, mongodb(own.db()), /^a copy .* MongoDB fails: Authentication failed\.\n/);
      await busy;
    }));
});

test.skipIf(isPassedOver(postgresKinds[0]!))("PostgreSQL warns once if only the pool has a connection", () =>
  Election.run(async (election) => {
    const { port } = await keep(election, startPostgres());
    await askPostgres(port, "create user web connection limit 1; grant create on schema public to web");
    const pool = await openPool(port, { user: "web", max: 1, idleTimeoutMillis: 0 });
    election.defer(() => pool.end());
    await pool.query({ text: "select 1" });
    await expectOneWarning(election, postgres(pool), /^PostgreSQL has no free connection .*\n/);
  }),
);

describe.skipIf(isPassedOver(redisKinds[0]!))("Redis", { concurrent: true }, () => {
  async function openWithSentinels(election: Election, ports: readonly number[], settings: object): Promise<Store> {
    const sentinels = ports.map((port) => ({ host, port }));
    const connection = await openIoRedis({ name: "main", sentinels, lazyConnect: true, ...settings });
    election.defer(() => connection.disconnect());
    return redis(connection);
  }

  test.each(["redis", "redis-4"])("sends each script to the node of its key, in a cluster of %s", (name) =>
    Election.run(async (election) => {
      const { servers } = await startCluster();
      for (const { close } of servers) election.defer(close);
      const rootNodes = [{ socket: { host, port: servers[0]!.port } }];
      const { store } = await keep(election, openNodeRedis(name, "createCluster", { rootNodes }));
      await election.join(store);
      await election.findLeader();
      await later(20 * election.tickMs);
      for (const { port } of servers) expect(await askRedis(port, "info", "errorstats")).not.toContain("MOVED");
    }),
  );

  test("leads over the client from createSentinel while no sentinel is left for a copy, and warns once", () =>
    Election.run(async (election) => {
      const primary = await keep(election, startRedis());
      const sentinel = await keep(election, startSentinel(primary.port));
      const settings = { name: "main", sentinelRootNodes: [{ host, port: sentinel.port }] };
      const { store } = await keep(election, openNodeRedis("redis", "createSentinel", settings));
      const { resume } = sentinel.pause();
      await expectOneWarning(election, store, /^a copy .* no login within/).finally(resume);
    }));

  test.each(["Redis Cluster with ioredis", "Redis Cluster with redis", "Redis Sentinel with redis"])(
    "leads again after a long hang, while the client waits in BLPOP: %s",
    (topology) => Election.run((election) => outlastHangBesideBusyClient(election, topology), 350),
  );

  /** A cluster of one node. */
  async function startLoneNode(election: Election): ReturnType<typeof startRedisNode> {
    const node = await keep(election, startRedisNode());
    await askRedis(node.port, "config", "set", "cluster-announce-ip", host, "repl-diskless-sync-delay", "0");
    await askRedis(node.port, "cluster", "addslotsrange", "0", "16383");
    await shows(node.port, "cluster info", /cluster_state:ok/);
    return node;
  }

  test.each(["Redis Cluster with ioredis", "Redis Cluster with redis"])(
    "opens a new copy over a node that only the present copy knows: %s",
    (topology) =>
      Election.run(async (election) => {
        const first = await startLoneNode(election);
        const { store, write } = await keep(election, findTopology(topology).open([first.port]));
        await write!();
        await election.join(store, { onWarning() {} });
        await election.findLeader();

        const second = await keep(election, startRedisNode());
        const id = await askRedis(first.port, "cluster", "myid");
        await askRedis(second.port, "cluster", "meet", host, `${first.port}`, `${first.busPort}`);
        await shows(second.port, "cluster nodes", new RegExp(`${id} .* 0-16383`));
        await askRedis(second.port, "cluster", "replicate", id);
        await shows(second.port, "info", /master_link_status:up/);
        await askRedis(second.port, "cluster", "failover", "takeover");
        await shows(second.port, "client list", /cmd=eval/);
        await later(3_000);
        await first.kill();

        const newestId = Number(await askRedis(second.port, "client", "id"));
        // Scripts become overdue, while logins go on.
        await askRedis(second.port, "client", "pause", "3000", "write");
        await until("a new connection carries the election", async () => {
          const connections: string = await askRedis(second.port, "client", "list");
          return [...connections.matchAll(/^id=(\d+) .* cmd=eval/gm)].some(([, id]) => Number(id) > newestId);
        });
        await election.findLeader();
      }, 350),
  );

  test.each(["Redis Cluster with ioredis", "Redis Cluster with redis"])(
    "leads after a stall, while a new copy can log in only at other nodes: %s",
    (topology) =>
      Election.run(async (election) => {
        const { store, servers } = await deploy(election, topology);
        await election.join(store, { onWarning() {} });
        await election.findLeader();
        const usage = await Promise.all(servers.map(({ port }) => askRedis(port, "client", "list")));
        const owners = servers.filter((_, index) => /cmd=eval/.test(usage[index]!));
        expect(owners).not.toEqual([]);
        for (const { port } of owners) await askRedis(port, "config", "set", "maxclients", "1");
        await hang(owners, 1_500);
        await later(6_000);
        await election.findLeader();
      }, 500),
  );

  test("starts without an error while the client from createSentinel waits in BLPOP", () =>
    Election.run(async (election) => {
      const { store, occupy } = await deploy(election, "Redis Sentinel with redis");
      await occupy!();
      // This is the first request of a job.
      await store.findDataLoss!("job", AbortSignal.timeout(10_000));
      store.close!();
      const { errors } = await election.join(store);
      await election.findLeader();
      expect(errors).toEqual([]);
    }, 1_000));

  describe("names a wrong password in its warning, and does not show it:", () => {
    const login = { username: "app", password: "s3cret-Of-the-test" };

    async function changePassword(
      election: Election,
      port: number,
      open: () => Promise<TopologyClient>,
    ): Promise<void> {
      await askRedis(port, "acl", "setuser", "app", "on", `>${login.password}`, "~*", "&*", "+@all");
      const { store, write } = await keep(election, open());
      await write!();
      await askRedis(port, "acl", "setuser", "app", "resetpass", ">another");
      await expectOneWarning(election, store, /^(?!.*s3cret)a copy .* Redis fails: WRONGPASS /s);
    }

    test("a cluster of ioredis", () =>
      Election.run(async (election) => {
        const { port } = await startLoneNode(election);
        await changePassword(election, port, () => openIoRedisCluster(port, { redisOptions: login }));
      }));

    test("createSentinel", () =>
      Election.run(async (election) => {
        const { port } = await keep(election, startRedis());
        const sentinel = await keep(election, startSentinel(port));
        const settings = { name: "main", sentinelRootNodes: [{ host, port: sentinel.port }], nodeClientOptions: login };
        await changePassword(election, port, () => openNodeRedis("redis", "createSentinel", settings));
      }));
  });

  test("reaches the primary of sentinels through the natMap of ioredis, also for wake-ups", () =>
    Election.run(async (election) => {
      const primary = await keep(election, startRedis());
      const sentinel = await keep(election, startSentinel(primary.port));
      const proxy = await keep(election, startProxy(primary.port));
      const natMap = { [`${host}:${primary.port}`]: { host, port: proxy.port } };
      for (const _ of [1, 2]) await election.join(await openWithSentinels(election, [sentinel.port], { natMap }));
      await election.findLeader();
      const countListeners = async (): Promise<unknown> =>
        (await askRedis(primary.port, "pubsub", "numsub", "interregnum:released"))[1];
      await until("the follower listens", async () => (await countListeners()) === 1);
      await until("all three connections pass the proxy", () => proxy.connections === 3);
    }));

  test("leaves a sentinel of ioredis that names a replica", () =>
    Election.run(async (election) => {
      const primary = await keep(election, startRedis());
      const replica = await keep(election, startRedis(primary.port));
      const [wrong, right] = [
        await keep(election, startSentinel(replica.port)),
        await keep(election, startSentinel(primary.port)),
      ];
      // The sentinel must neither correct itself nor promote the replica.
      await askRedis(wrong.port, "sentinel", "set", "main", "down-after-milliseconds", "600000");
      await election.join(await openWithSentinels(election, [wrong.port, right.port], {}));
      await election.findLeader();
    }));

  test("says so if the sentinels of ioredis do not know the name", () =>
    Election.run(async (election) => {
      const { port } = await keep(election, startSentinel((await keep(election, startRedis())).port));
      const member = await election.join(await openWithSentinels(election, [port], { name: "mian" }));
      await election.findError(member, /the name mian is unknown\nCheck the addresses of the sentinels/);
    }));

  test("ends the question of a job about the server's settings when the store is closed", () =>
    Election.run(async (election) => {
      const proxy = await keep(election, startProxy((await keep(election, startRedis())).port));
      const store = redis(await openIoRedis({ port: proxy.port, lazyConnect: true }), { timeoutMs: 60_000 });
      await store.read("job", never());
      proxy.connectMs = 15_000;
      const asking = store.findDataLoss!("job", never());
      await until("it opens a second connection", () => proxy.opened > 1);
      store.close!();
      await expect(asking).rejects.toThrow("the store was closed");
      await until("no connection is left", () => proxy.connections === 0);
    }));
});
