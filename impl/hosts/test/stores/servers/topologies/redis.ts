import { type IoRedisClient, type NodeRedisClient, redis } from "../../../../store/index.ts";
import { until } from "../../election.ts";
import { client, type Emitter, type Repair } from "../kind.ts";
import { askRedis, openIoRedis, redisKinds } from "../kinds/redis.ts";
import { startRedis, startRedisNode, startSentinel } from "../servers.ts";
import { type Deployment, describeSingleServer, type Topology, type TopologyClient } from "../topology.ts";

type IoRedis = IoRedisClient & Emitter & { call(...command: readonly string[]): Promise<unknown>; disconnect(): void };

interface NodeRedis extends NodeRedisClient, Emitter {
  connect(): Promise<unknown>;
  set(key: string, value: string): Promise<unknown>;
  blPop(key: string, seconds: number): Promise<unknown>;
  destroy?(): unknown;
  disconnect(): Promise<unknown>;
}

const host = "127.0.0.1";
const { missing } = redisKinds[0]!;

export const shows = (port: number, command: string, pattern: RegExp): Promise<void> =>
  until(`${command} shows ${pattern}`, async () => pattern.test(await askRedis(port, ...command.split(" "))));

/** A sentinel and the primary, which die together, and another sentinel with the replica. */
async function startWithSentinels(): Promise<Deployment> {
  const primary = await startRedis();
  const replica = await startRedis(primary.port);
  // A sentinel looks for replicas at its start, and then every ten seconds.
  await shows(primary.port, "info", /state=online/);
  const [listed, other] = [await startSentinel(primary.port), await startSentinel(primary.port)];
  for (const { port } of [listed, other]) await shows(port, "info", /slaves=1,sentinels=2/);
  // A client learns only of sentinels that are not marked as disconnected.
  await shows(listed.port, "sentinel sentinels main", /flags,sentinel,link/);
  return {
    servers: [listed, other, primary, replica],
    async failOver() {
      await Promise.all([listed.kill(), primary.kill()]);
      // One of two sentinels is no majority, so it needs the order.
      await until("it fails over", () => askRedis(other.port, "sentinel", "failover", "main").catch(() => false));
      await shows(other.port, "info", new RegExp(`address=${host}:${replica.port}`));
    },
  };
}

/** The first primary has all slots but one, and a replica. */
export async function startCluster(): Promise<Deployment> {
  const [listed, other, replica] = [await startRedisNode(), await startRedisNode(), await startRedisNode()];
  const servers = [listed, other, replica];
  await askRedis(listed.port, "cluster", "addslotsrange", "1", "16383");
  await askRedis(other.port, "cluster", "addslots", "0");
  await askRedis(listed.port, "config", "set", "repl-diskless-sync-delay", "0");
  for (const [from, to] of [
    [listed, other],
    [listed, replica],
    [other, replica],
  ] as const) {
    await askRedis(from.port, "cluster", "meet", host, `${to.port}`, `${to.busPort}`);
  }
  for (const { port } of servers) await shows(port, "cluster info", /cluster_state:ok/);
  await askRedis(replica.port, "cluster", "replicate", await askRedis(listed.port, "cluster", "myid"));
  await shows(replica.port, "info", /master_link_status:up/);
  return {
    servers,
    async failOver() {
      await listed.kill();
      await askRedis(replica.port, "cluster", "failover", "takeover");
      await shows(other.port, "cluster nodes", new RegExp(`:${replica.port}@.* 1-16383`));
    },
  };
}

function useIoRedis(connection: IoRedis): TopologyClient {
  connection.on("error", () => {});
  return {
    store: redis(connection),
    close: async () => connection.disconnect(),
    write: () => connection.call("set", "key", "value"),
    occupy: async () => ignore(connection.call("blpop", "nothing", "0")),
  };
}

export async function openIoRedisCluster(port: number, settings: object = {}): Promise<TopologyClient> {
  const { Cluster } = await client<{ Cluster: new (nodes: readonly object[], settings: object) => IoRedis }>("ioredis");
  return useIoRedis(new Cluster([{ host, port }], settings));
}

export async function openNodeRedis(name: string, creator: string, settings: object): Promise<TopologyClient> {
  const connection = (await client<Record<string, (settings: object) => NodeRedis>>(name))[creator]!(settings);
  connection.on("error", () => {});
  await connection.connect();
  return {
    store: redis(connection),
    close: async () => (connection.destroy === undefined ? connection.disconnect() : connection.destroy()),
    write: () => connection.set("key", "value"),
    occupy: async () => ignore(connection.blPop("nothing", 0)),
  };
}

/** The command ends with its client. */
function ignore(command: Promise<unknown>): Repair {
  command.catch(() => {});
  return async () => {};
}

export const redisTopologies: readonly Topology[] = [
  {
    ...describeSingleServer(redisKinds[0]!),
    name: "Redis with redis 4",
    open: ([port]) => openNodeRedis("redis-4", "createClient", { socket: { host, port } }),
  },
  {
    name: "Redis Sentinel with ioredis",
    missing,
    start: startWithSentinels,
    open: async ([port]) => useIoRedis(await openIoRedis({ name: "main", sentinels: [{ host, port }] })),
  },
  {
    name: "Redis Sentinel with redis",
    missing,
    start: startWithSentinels,
    open: ([port]) => openNodeRedis("redis", "createSentinel", { name: "main", sentinelRootNodes: [{ host, port }] }),
  },
  {
    name: "Redis Cluster with ioredis",
    missing,
    start: startCluster,
    open: ([port]) => openIoRedisCluster(port!),
  },
  {
    name: "Redis Cluster with redis",
    missing,
    start: startCluster,
    open: ([port]) => openNodeRedis("redis", "createCluster", { rootNodes: [{ url: `redis://${host}:${port}` }] }),
  },
  {
    name: "Redis Cluster with redis 4",
    missing,
    start: startCluster,
    async open([port]) {
      const rootNodes = [{ socket: { host, port } }];
      // This client waits for its dead node. The election must still follow the nodes that the client knows.
      const { store, close } = await openNodeRedis("redis-4", "createCluster", { rootNodes });
      return { store, close };
    },
  },
];
