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
import { startPostgres, startRedis, startSentinel } from "./servers/servers.ts";
import { isPassedOver, never } from "./servers/tools.ts";
import { openNodeRedis, startCluster } from "./servers/topologies/redis.ts";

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
