/** All stores with an adapter in this kit, each with its real client, and with a server if it needs one. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import {
  etcd,
  type IoRedisClient,
  type KubernetesLeases,
  kubernetes,
  type NodeRedisClient,
  type PostgresPool,
  postgres,
  redis,
  type SqliteDatabase,
  type Store,
  sqlite,
  zookeeper,
} from "../../../store/index.ts";
import { startKubernetesApi } from "./kubernetes.ts";
import {
  hasZooKeeper,
  programOf,
  type Server,
  startEtcd,
  startPostgres,
  startRedis,
  startZooKeeper,
} from "./servers.ts";

/** The clients are packages of their own folder, because few people need them. */
export const clientsFolder: string = fileURLToPath(new URL("../../stores", import.meta.url));

/** A store as one process uses it, with its own client. */
export interface OpenStore {
  readonly store: Store;
  close(): Promise<unknown>;
}

/** A kind of store. */
export interface StoreKind {
  readonly name: string;
  /** Why it cannot be tested here; `null` if it can. */
  readonly missing: string | null;
  /** Starts the server; absent if there is no server that can be killed. */
  readonly serve?: () => Promise<Server>;
  /** Connects to a port, on this machine if there is no `host`, or opens the file `data` in a directory of the test. */
  open(port: number, directory: string, host?: string): Promise<OpenStore>;
}

const missingProgram = (...names: readonly string[]): string | null =>
  names.some((name) => programOf(name) !== null) ? missingClients() : `there is no ${names.join(", nor ")}`;
const missingClients = (): string | null =>
  existsSync(join(clientsFolder, "node_modules/pg")) ? null : "npm ci --prefix impl/hosts/test/stores was not run";

/** Why PostgreSQL cannot be tested here; `null` if it can. */
export const missingPostgres: string | null = missingProgram("postgres");

/** Imports a package of the clients' folder. */
export async function client<T>(name: string): Promise<T> {
  const file = createRequire(join(clientsFolder, "package.json")).resolve(name);
  return (await import(pathToFileURL(file).href)) as T;
}

interface Emitter {
  on(event: "error", listener: () => void): unknown;
}

export const storeKinds: readonly StoreKind[] = [
  {
    name: "PostgreSQL with pg",
    missing: missingProgram("postgres"),
    serve: startPostgres,
    async open(port, _directory, host = "127.0.0.1") {
      type Pool = PostgresPool & Emitter & { end(): Promise<void> };
      const { default: pg } = await client<{ default: { Pool: new (options: object) => Pool } }>("pg");
      const pool = new pg.Pool({ host, port, user: "postgres" });
      pool.on("error", () => {});
      return { store: postgres(pool, { timeoutMs: 300 }), close: () => pool.end() };
    },
  },
  {
    name: "Redis with ioredis",
    missing: missingProgram("redis-server", "valkey-server"),
    serve: () => startRedis(),
    async open(port, _directory, host = "127.0.0.1") {
      type Client = IoRedisClient & Emitter & { disconnect(): void };
      const { Redis } = await client<{ Redis: new (options: object) => Client }>("ioredis");
      const connection = new Redis({ host, port });
      connection.on("error", () => {});
      return { store: redis(connection, { timeoutMs: 300 }), close: async () => connection.disconnect() };
    },
  },
  {
    name: "Redis with redis",
    missing: missingProgram("redis-server", "valkey-server"),
    serve: () => startRedis(),
    async open(port, _directory, host = "127.0.0.1") {
      type Client = NodeRedisClient & Emitter & { connect(): Promise<unknown>; destroy(): void };
      const { createClient } = await client<{ createClient(options: object): Client }>("redis");
      const connection = createClient({
        url: `redis://${host}:${port}`,
        socket: { socketTimeout: 300, reconnectStrategy: () => 50 },
      });
      connection.on("error", () => {});
      await connection.connect();
      return { store: redis(connection, { timeoutMs: 300 }), close: async () => connection.destroy() };
    },
  },
  {
    name: "SQLite with better-sqlite3",
    missing: missingClients(),
    async open(_port, directory) {
      type Database = SqliteDatabase & { close(): void };
      const { default: Database } = await client<{ default: new (file: string) => Database }>("better-sqlite3");
      const database = new Database(join(directory, "data"));
      return { store: sqlite(database), close: async () => database.close() };
    },
  },
  {
    name: "SQLite with node:sqlite",
    missing: hasNodeSqlite() ? null : `Node ${process.versions.node} has no node:sqlite`,
    async open(_port, directory) {
      type Database = SqliteDatabase & { close(): void };
      const name = "node:sqlite";
      const { DatabaseSync } = (await import(name)) as { DatabaseSync: new (file: string) => Database };
      const database = new DatabaseSync(join(directory, "data"));
      return { store: sqlite(database), close: async () => database.close() };
    },
  },
  {
    name: "etcd",
    missing: missingProgram("etcd"),
    serve: startEtcd,
    open: async (port, _directory, host = "127.0.0.1") => ({
      store: etcd({ url: `http://${host}:${port}` }),
      close: async () => {},
    }),
  },
  {
    name: "ZooKeeper",
    missing: hasZooKeeper() ? missingClients() : "there is no ZooKeeper",
    serve: startZooKeeper,
    async open(port, _directory, host = "127.0.0.1") {
      const store = zookeeper({ addresses: `${host}:${port}`, timeoutMs: 300 });
      return { store, close: async () => store.close?.() };
    },
  },
  {
    name: "a stand-in for Kubernetes with @kubernetes/client-node",
    missing: missingClients(),
    async serve() {
      const { port, close } = await startKubernetesApi();
      return { port, close, kill: async () => {}, start: async () => {} };
    },
    async open(port, _directory, host = "127.0.0.1") {
      const { CoordinationV1Api, KubeConfig } = await client<KubernetesClient>("@kubernetes/client-node");
      const config = new KubeConfig();
      config.loadFromClusterAndUser(
        { name: "test", server: `http://${host}:${port}`, skipTLSVerify: true },
        { name: "test" },
      );
      return { store: kubernetes(config.makeApiClient(CoordinationV1Api)), close: async () => {} };
    },
  },
];

interface KubernetesClient {
  readonly CoordinationV1Api: unknown;
  readonly KubeConfig: new () => {
    loadFromClusterAndUser(cluster: object, user: object): void;
    makeApiClient(api: unknown): KubernetesLeases;
  };
}

function hasNodeSqlite(): boolean {
  return createRequire(import.meta.url)("node:module").isBuiltin("node:sqlite");
}

/** A directory for a test, and a function that removes it. */
export function testDirectory(): { readonly path: string; remove(): void } {
  const path = mkdtempSync(join(tmpdir(), "stores-"));
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}
