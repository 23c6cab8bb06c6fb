import { type IoRedisClient, type NodeRedisClient, redis } from "../../../../store/index.ts";
import { client, type Emitter, missingProgram, type OpenStore, type Repair, type StoreKind } from "../kind.ts";
import { startRedis } from "../servers.ts";

type IoRedis = IoRedisClient & Emitter & { call(...command: readonly string[]): Promise<string>; disconnect(): void };

/** A client of the package `ioredis`. */
export async function openIoRedis(settings: object): Promise<IoRedis> {
  const { Redis } = await client<{ Redis: new (options: object) => IoRedis }>("ioredis");
  const connection = new Redis({ host: "127.0.0.1", ...settings });
  connection.on("error", () => {});
  return connection;
}

/** Runs a command over a new connection. */
export async function askRedis(port: number, ...command: readonly string[]): Promise<string> {
  const connection = await openIoRedis({ port });
  return connection.call(...command).finally(() => connection.disconnect());
}

async function openWithIoRedis(host: string, port: number, login: object): Promise<OpenStore> {
  const connection = await openIoRedis({ host, port, ...login });
  const end = async (): Promise<void> => connection.disconnect();
  const occupy = async (): Promise<Repair> => {
    connection.call("blpop", "nothing", "0").catch(() => {});
    return async () => {};
  };
  return { store: redis(connection), close: end, end, occupy };
}

async function openWithRedis(host: string, port: number, login: object): Promise<OpenStore> {
  type Client = NodeRedisClient & Emitter & { connect(): Promise<unknown>; destroy(): void };
  const { createClient } = await client<{ createClient(options: object): Client }>("redis");
  // Elections use their own connection, so this one is opened only to end it.
  const connection = createClient({ socket: { host, port, socketTimeout: 300 }, ...login });
  const end = async (): Promise<void> => {
    connection.on("error", () => {});
    await connection.connect();
    connection.destroy();
  };
  return { store: redis(connection), close: async () => {}, end };
}

const describeKind = (name: string, open: typeof openWithRedis): StoreKind => ({
  name,
  missing: missingProgram("redis-server", "valkey-server"),
  serve: () => startRedis(),
  open: (port, _directory, host = "127.0.0.1") => open(host, port, {}),
  remove: (port, _directory, election) => askRedis(port, "del", `interregnum:${election}`),
  async addOtherData(port, _directory, election) {
    await askRedis(port, "hset", `interregnum:${election}`, "note", "kept");
    return async () => (await askRedis(port, "hget", `interregnum:${election}`, "note")) === "kept";
  },
  async block(port) {
    await askRedis(port, "client", "pause", "600000", "write");
    return () => askRedis(port, "client", "unpause");
  },
  countConnections: async (port) => (await askRedis(port, "client", "list")).trim().split("\n").length,
  openRefused: async (port, _directory, password) => ({
    ...(await open("127.0.0.1", port, { username: "late", password })),
    repair: () => askRedis(port, "acl", "setuser", "late", "on", `>${password}`, "~interregnum:*", "+@all"),
  }),
});

export const redisKinds: readonly StoreKind[] = [
  describeKind("Redis with ioredis", openWithIoRedis),
  describeKind("Redis with redis", openWithRedis),
];
