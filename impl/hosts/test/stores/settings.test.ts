// @module-tag long
/** Stores with other settings than the defaults. */
import { describe, expect, test } from "vitest";
import { type NodeRedisClient, redis, type SqliteDatabase, type Store, sqlite } from "../../store/index.ts";
import { client, storeKinds } from "./servers/kinds.ts";
import { startRedisNode } from "./servers/servers.ts";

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

test.skipIf(isPassedOver("better-sqlite3"))("SQLite may read integers as bigint", async () => {
  type Database = SqliteDatabase & { defaultSafeIntegers(): void; close(): void };
  const { default: Database } = await client<{ default: new (file: string) => Database }>("better-sqlite3");
  const database = new Database(":memory:");
  database.defaultSafeIntegers();
  await tried(sqlite(database), "cron");
  database.close();
});

describe.skipIf(isPassedOver("Redis"))("Redis Cluster", () => {
  interface Cluster {
    disconnect?(): void;
    destroy?(): void;
  }
  type Node = { call(...command: readonly string[]): Promise<string>; disconnect(): void };

  test("keeps the record of each election in one of its nodes, with both clients", async () => {
    const servers = [await startRedisNode(), await startRedisNode()] as const;
    const { Redis, Cluster } = await client<{
      Redis: new (options: object) => Node;
      Cluster: new (nodes: readonly object[]) => Parameters<typeof redis>[0] & Cluster;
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
    const one = new Cluster([address]);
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
    one.disconnect?.();
    other.destroy?.();
    for (const node of nodes) node.disconnect();
    await Promise.all(servers.map((server) => server.close()));
  });
});
