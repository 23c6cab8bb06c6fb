/**
 * Puts the records of `.ci/test/stored/released/records.json` into their stores, without an adapter. They are what the
 * adapters of version 0.1.0-6bd1388 sent when they wrote {@link storedRecord} for the election “stored”.
 */
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import {
  field,
  int,
  requestTypes,
  text,
  ZooKeeperConnection,
} from "../../impl/hosts/store/adapters/zookeeper/zookeeper-connection.ts";
import { leasesPath } from "../../impl/hosts/test/stores/servers/kinds/kubernetes.ts";
import { client } from "../../impl/hosts/test/stores/servers/kinds.ts";
import { askKubernetes } from "../../impl/hosts/test/stores/servers/kubernetes.ts";

export const storedRecord = { epoch: 41, holder: "web-0_6f1c2a9e-3b7d-4c58-9a10-d2e4f6a8b0c3", leaseMs: 2100 } as const;

const samples = JSON.parse(readFileSync(join(import.meta.dirname, "../test/stored/released/records.json"), "utf8"));
const host = "127.0.0.1";

/** The module of a client. Only one or two of its functions are called here. */
type Module<Client> = Record<"default" | "Client" | "Redis" | "DatabaseSync", new (options: unknown) => Client>;

type Restore = (port: number, directory: string) => Promise<unknown>;

/** By a word in the name of a kind of store. */
const restorers: Readonly<Record<string, Restore>> = {
  async PostgreSQL(port) {
    type Connection = { connect(): Promise<void>; query(text: string, values: unknown): unknown; end(): unknown };
    const { default: pg } = await client<{ default: Module<Connection> }>("pg");
    const connection = new pg.Client({ host, port, user: "postgres" });
    await connection.connect();
    for (const [statement, values] of samples.postgres) await connection.query(statement, values);
    await connection.end();
  },
  async Redis(port) {
    const { Redis } = await client<Module<{ hset(key: string, hash: object): unknown; quit(): unknown }>>("ioredis");
    const connection = new Redis({ host, port });
    await connection.hset(samples.redis.key, samples.redis.hash);
    await connection.quit();
  },
  async SQLite(_port, directory) {
    type Database = { prepare(text: string): { run(values: unknown): unknown }; close(): void };
    const database = new (await client<Module<Database>>("better-sqlite3")).default(join(directory, "data"));
    for (const [statement, values] of samples.sqlite) database.prepare(statement).run(values);
    database.close();
  },
  async etcd(port) {
    const encode = (value: unknown): string => Buffer.from(String(value)).toString("base64");
    for (const [key, value] of Object.entries(samples.etcd))
      await post(port, "v3/kv/put", { key: encode(key), value: encode(value) });
  },
  async ZooKeeper(port) {
    const connection = await ZooKeeperConnection.begin(connect(port, host), host, 30_000);
    const openToAll = [int(1), int(31), text("world"), text("anyone")];
    for (const [node, data] of Object.entries<string>(samples.zookeeper))
      await connection.ask(requestTypes.create, text(node), field(Buffer.from(data)), ...openToAll, int(0));
    connection.close();
  },
  Kubernetes: (port) => askKubernetes(port, "POST", leasesPath, samples.kubernetes),
};

async function post(port: number, path: string, body: object): Promise<void> {
  const response = await fetch(`http://${host}:${port}/${path}`, { method: "POST", body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
}

/** Whether there is a sample for a kind of store. */
export function hasSample(kind: string): boolean {
  return Object.keys(restorers).some((word) => kind.includes(word));
}

/** Puts the sample of a kind of store into its server, or into its file in `directory`. */
export function restoreRecord(kind: string, port: number, directory: string): Promise<unknown> {
  return Object.entries(restorers).find(([word]) => kind.includes(word))![1](port, directory);
}
