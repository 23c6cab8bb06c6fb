// @module-tag long
/**
 * Tests that only apply to ZooKeeper: users, several servers, names of nodes, and the protocol, which the kit
 * implements itself.
 */
import { createServer } from "node:net";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { type Store, type ZooKeeperOptions, zookeeper } from "../../store/index.ts";
import { freePort } from "../ports.ts";
import { startProxy, type TestProxy } from "./servers/proxy.ts";
import { hasZooKeeper, type Server, startZooKeeper } from "./servers/servers.ts";

const isPassedOver = process.env["INTERREGNUM_RUNTIMES"] !== "all" && !hasZooKeeper();
const { signal } = new AbortController();
const record = { epoch: 1, holder: "a", leaseMs: 2_100 };

describe.skipIf(isPassedOver)("ZooKeeper", () => {
  let server: Server;
  let proxy: TestProxy;
  const stores: Store[] = [];
  const open = (options: Partial<ZooKeeperOptions>): Store => {
    const store = zookeeper({ addresses: `127.0.0.1:${server.port}`, ...options });
    stores.push(store);
    return store;
  };
  beforeAll(async () => {
    server = await startZooKeeper();
    proxy = await startProxy(server.port);
  });
  afterEach(() => {
    for (const store of stores.splice(0)) store.close?.();
  });
  afterAll(async () => {
    await proxy?.close();
    await server?.close();
  });

  test("A record belongs to the user who created it", async () => {
    const path = "/of/web";
    const ours = open({ path, user: "web:secret" });
    const version = await ours.write("cron", record, null, signal);
    expect(await ours.write("cron", { ...record, epoch: 2 }, version, signal)).not.toBeNull();
    await expect(open({ path }).read("cron", signal)).rejects.toThrow("another user");
    await expect(open({ path, user: "web:guess" }).write("cron", record, "1", signal)).rejects.toThrow("another user");
  });

  test("An election may have any name", async () => {
    const store = open({});
    for (const name of ["..", ".", "a/b", "Zählung 1", "a%2Fb"]) {
      expect(await store.read(name, signal)).toBeNull();
      await store.write(name, { ...record, holder: name }, null, signal);
      expect(await store.read(name, signal)).toMatchObject({ holder: name });
    }
  });

  test("If a server is missing, the next one is used", async () => {
    const store = open({ addresses: `127.0.0.1:${await freePort()}, 127.0.0.1:${server.port}` });
    const first = await store.read("servers", signal).catch((error: Error) => error.message);
    expect([null, expect.stringContaining("cannot be reached")]).toContainEqual(first);
    expect(await store.read("servers", signal)).toBeNull();
  });

  test("A truncated answer fails, and the next request gets a complete one", async () => {
    const store = open({ addresses: `127.0.0.1:${proxy.port}` });
    await store.write("half", record, null, signal);
    for (const bytes of [1, 4, 19, 60]) {
      proxy.cutAfter(bytes);
      await expect(store.read("half", signal)).rejects.toThrow("closed the connection");
      expect(await store.read("half", signal)).toMatchObject(record);
    }
  });

  test("A server that speaks another protocol, or none, is named in the error", async () => {
    const stranger = createServer((socket) =>
      socket
        .on("error", () => {})
        .resume()
        .end("HTTP/1.1 400 Bad Request\r\n\r\n"),
    );
    const silent = createServer((socket) => socket.on("error", () => {}).resume());
    for (const [other, message] of [
      [stranger, "does not speak the protocol of ZooKeeper"],
      [silent, "did not answer within 200 ms"],
    ] as const) {
      await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
      const { port } = other.address() as { readonly port: number };
      const store = open({ addresses: `127.0.0.1:${port}`, timeoutMs: 200 });
      await expect(store.read("cron", signal)).rejects.toThrow(`ZooKeeper at 127.0.0.1:${port} ${message}`);
      await new Promise((resolve) => other.close(resolve));
    }
  });
});

test("Addresses that cannot be read are refused", () => {
  expect(() => zookeeper({} as ZooKeeperOptions)).toThrow("addresses is missing");
  expect(() => zookeeper({ addresses: "zk-0" })).toThrow("addresses is no list of hosts with ports\nWrite them as");
});
