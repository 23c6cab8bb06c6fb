/** The elections that are measured: ours, and the locks that people use instead. */
import { once } from "node:events";
import { createElector } from "../../../node/index.ts";
import type { IoRedisClient, PostgresPool } from "../../../store/index.ts";
import { createStoreElector, etcd, postgres, redis, type Store, zookeeper } from "../../../store/index.ts";
import { kubernetesKinds } from "../servers/kinds/kubernetes.ts";
import { openPostgresJs } from "../servers/kinds/postgres-js.ts";
import { redisKinds } from "../servers/kinds/redis.ts";
import { client } from "../servers/kinds.ts";

/** The setup of one process of a measurement. */
export interface Setup {
  readonly way: Way;
  /** The port of the server on this machine. */
  readonly port: number;
  /** The tick of an elector. A lock with a time to live gets the lease of the elector: 6 ticks. */
  readonly tickMs: number;
  /** Between processes: the addresses of all, and a directory. */
  readonly cluster?: { readonly processes: Readonly<Record<number, string>>; readonly dataDir: string };
  /** The lowest number from 1 that no other process has. */
  readonly id?: number;
}

/**
 * Takes part in an election. Calls `leads` each time this process becomes leader. The returned function stops
 * it cleanly.
 */
type Join = (setup: Setup, leads: (epoch: number | null) => void) => Promise<() => Promise<unknown>>;

/** How long the others wait after a leader has failed, in ticks. */
export const leaseTicks = 6;

const elect = async (store: Store, { tickMs }: Setup, leads: Parameters<Join>[1]): ReturnType<Join> => {
  const elector = await createStoreElector({ store, name: "cron", tickMs, onError: () => {} });
  elector.on("leader", ({ epoch }) => leads(epoch ?? null));
  return () => elector.close();
};

export const ways = {
  "interregnum, Redis": async (setup, leads) => elect(redis(await redisClient(setup)), setup, leads),
  redlock: async (setup, leads) => {
    type Settings = { readonly retryCount: number };
    type Redlock = {
      on(event: "error", listener: () => void): unknown;
      using(
        names: string[],
        ms: number,
        settings: Settings,
        work: (lost: AbortSignal) => Promise<unknown>,
      ): Promise<unknown>;
    };
    const { default: Redlock } = await client<{ default: new (clients: object[]) => Redlock }>("redlock");
    const redlock = new Redlock([await redisClient(setup)]);
    redlock.on("error", () => {});
    const stopping = new AbortController();
    const hold = (): Promise<unknown> =>
      // It tries without a limit, and extends the lock automatically during the work.
      redlock.using(["cron"], leaseTicks * setup.tickMs, { retryCount: -1 }, async (lost) => {
        leads(null);
        await once(AbortSignal.any([stopping.signal, lost]), "abort");
      });
    const over = (async () => {
      // Releasing a lost lock fails. Then this process tries to get it again.
      while (!stopping.signal.aborted) await hold().catch(() => {});
    })();
    return () => {
      stopping.abort();
      return over;
    };
  },
  "interregnum, PostgreSQL": async (setup, leads) => {
    const { default: pg } = await client<{ default: { Pool: new (options: object) => PostgresPool } }>("pg");
    return elect(postgres(new pg.Pool(postgresAt(setup))), setup, leads);
  },
  "advisory lock": async (setup, leads) => {
    type Client = PostgresPool & { connect(): Promise<void>; end(): Promise<void> };
    const { default: pg } = await client<{ default: { Client: new (options: object) => Client } }>("pg");
    const connection = new pg.Client(postgresAt(setup));
    await connection.connect();
    void connection.query({ text: "select pg_advisory_lock(42)" }).then(() => leads(null));
    return async () => {
      await connection.query({ text: "select pg_advisory_unlock(42)" });
      await connection.end();
    };
  },
  "interregnum, PostgreSQL, allowTwoLeadersOnDisconnect": async (setup, leads) => {
    const { default: pg } = await client<{ default: { Pool: new (options: object) => PostgresPool } }>("pg");
    return elect(postgres(new pg.Pool(postgresAt(setup)), { allowTwoLeadersOnDisconnect: true }), setup, leads);
  },
  "interregnum, postgres.js": async (setup, leads) =>
    elect((await openPostgresJs("postgres", setup.port)).store, setup, leads),
  "interregnum, node-redis": async (setup, leads) =>
    elect((await redisKinds[1]!.open(setup.port, "")).store, setup, leads),
  "redis-semaphore": async (setup, leads) => {
    type Mutex = { acquire(): Promise<void>; release(): Promise<void> };
    const { Mutex } = await client<{ Mutex: new (...all: unknown[]) => Mutex }>("redis-semaphore");
    const mutex = new Mutex(await redisClient(setup), "cron", { acquireTimeout: Number.POSITIVE_INFINITY });
    void mutex.acquire().then(() => leads(null));
    return () => mutex.release();
  },
  "interregnum, etcd": (setup, leads) => elect(etcd({ url: `http://127.0.0.1:${setup.port}` }), setup, leads),
  etcd3: async ({ port }, leads) => {
    type Campaign = { on(event: "elected", listener: () => void): unknown; resign(): Promise<void> };
    type Etcd3 = { election(name: string): { campaign(value: string): Campaign } };
    const { Etcd3 } = await client<{ Etcd3: new (options: object) => Etcd3 }>("etcd3");
    const campaign = new Etcd3({ hosts: `127.0.0.1:${port}` }).election("cron").campaign(`${process.pid}`);
    campaign.on("elected", () => leads(null));
    return () => campaign.resign();
  },
  "interregnum, ZooKeeper": (setup, leads) => elect(zookeeper({ addresses: `127.0.0.1:${setup.port}` }), setup, leads),
  "interregnum, Kubernetes": async (setup, leads) =>
    elect((await kubernetesKinds[0]!.open(setup.port, "")).store, setup, leads),
  "interregnum, TCP": overTcp(false),
  "interregnum, TCP, allowTwoLeadersOnDisconnect": overTcp(true),
} satisfies Readonly<Record<string, Join>>;

function overTcp(allowTwoLeadersOnDisconnect: boolean): Join {
  return async ({ id, cluster }, leads) => {
    const quiet = { onError: () => {}, onWarning: () => {} };
    const elector = await createElector({ ...cluster!, id: id!, allowTwoLeadersOnDisconnect, ...quiet });
    elector.on("leader", ({ epoch }) => leads(epoch));
    return () => elector.close();
  };
}

export type Way = keyof typeof ways;

type RedisClient = IoRedisClient & { on(event: "error", listener: () => void): unknown };

async function redisClient({ port }: Setup): Promise<RedisClient> {
  const { Redis } = await client<{ Redis: new (options: object) => RedisClient }>("ioredis");
  const connection = new Redis({ host: "127.0.0.1", port });
  connection.on("error", () => {});
  return connection;
}

/** The connection of `pg` to the server, as its superuser. */
export const postgresAt = ({ port }: Pick<Setup, "port">): object => ({ host: "127.0.0.1", port, user: "postgres" });
