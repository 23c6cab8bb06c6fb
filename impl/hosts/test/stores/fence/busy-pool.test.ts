// @module-tag long
/** Other work uses all connections of the pool for longer than the fence's time limit. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { hostTime } from "../../../portable/time.ts";
import { raiseFence } from "../../../store/index.ts";
import { warn } from "../../../warnings.ts";
import { startProxy } from "../servers/proxy.ts";
import { type Client, mysql2, pg, postgresJs } from "./pools.ts";
import { createLatch, findCode, hurryTimers, isPassedOver, servers, setUp, useServers } from "./set-up.ts";

vi.mock("../../../warnings.ts", () => ({ warn: vi.fn() }));

function borrow(pool: object): Promise<Client & { release(): void }> {
  return Object(pool).getConnection?.() ?? Object(pool).reserve?.() ?? Object(pool).connect();
}

/** Returns when this many seconds of the fence's hurried clock have passed. */
async function passSeconds(seconds: number): Promise<void> {
  for (let left = seconds; left > 0; left--) await new Promise<void>((resolve) => hostTime.wait(1_000, resolve));
}

describe.skipIf(isPassedOver)("Behind a busy pool", () => {
  useServers();

  describe.each([
    ["PostgreSQL", {}, pg],
    ["MySQL", {}, mysql2("mysql2/promise")],
    ["MariaDB", { waitForConnections: false }, mysql2("mysql2/promise")],
  ] as const)("of %s with %j, raiseFence", (place, more, driver) => {
    /** A pool of one connection. Its fence `other` is that of another job. */
    async function openPool() {
      const given = await setUp(place, driver);
      const proxy = await startProxy(servers.get(place)!.port);
      onTestFinished(proxy.close);
      const busy = await given.open({ size: 1, more }, proxy.port);
      const otherRun = new AbortController();
      const other = await raiseFence(busy, `${given.name}_other`, { epoch: 1, signal: otherRun.signal });
      vi.mocked(warn).mockClear();
      return { ...given, proxy, busy, other, otherRun, options: { table: `${given.name}_fences` } };
    }

    /** The other job keeps the connection in a fenced transaction, until `release`. */
    async function fillPool() {
      const given = await openPool();
      const [begun, released] = [createLatch(), createLatch()];
      void findCode(given.other.transaction(() => Promise.all([begun.open(), released.opened])));
      await begun.opened;
      onTestFinished(released.open);
      hurryTimers(15);
      return { ...given, release: released.open };
    }

    test.each([true, false])("waits and warns while the server answers (the table exists: %s)", async (exists) => {
      const { pool, name, read, add, busy, release, options } = await fillPool();
      if (exists) await raiseFence(pool, name, { epoch: 1 }, options);
      const outcome = findCode(raiseFence(busy, name, { epoch: 2 }, options).then((fence) => fence.transaction(add)));
      await passSeconds(45);
      release();
      expect([await outcome, await read()]).toEqual(["done", 1]);
      expect(vi.mocked(warn).mock.calls.map(([, { message }]) => message)).toEqual([expect.stringContaining("pool")]);
    });

    test("ends that wait at its signal", async () => {
      const { name, busy, options } = await fillPool();
      const run = new AbortController();
      const outcome = findCode(raiseFence(busy, name, { epoch: 1, signal: run.signal }, options));
      await passSeconds(35);
      run.abort("too long");
      expect(await outcome).toBe("too long");
    });

    test("gives up after 30 seconds if the connection has leaked", async () => {
      const { name, busy, other, options } = await openPool();
      await other.transaction(() => {});
      const client = await borrow(busy);
      Object(client).on("error", () => {});
      hurryTimers(15);
      await expect(raiseFence(busy, name, { epoch: 1 }, options)).rejects.toThrow(/pool .* come back for 30 seconds/);
      client.release();
    });

    test("gives up after 30 seconds if a fenced transaction has outlived its run", async () => {
      const { name, busy, otherRun, options } = await fillPool();
      otherRun.abort();
      await expect(raiseFence(busy, name, { epoch: 1 }, options)).rejects.toThrow("come back for 30 seconds");
    });

    test("waits as long as other work passes the connection on", async () => {
      const { name, busy, options } = await openPool();
      let client = await borrow(busy);
      hurryTimers(15);
      // A pool without a queue rejects these requests, so the connection is taken again at once.
      const queue = "waitForConnections" in more ? [] : [borrow(busy), borrow(busy)];
      const outcome = findCode(raiseFence(busy, name, { epoch: 1 }, options));
      for (let turn = 0; turn < 2; turn++) {
        await passSeconds(20);
        client.release();
        client = await (queue[turn] ?? borrow(busy));
      }
      await passSeconds(5);
      client.release();
      expect(await outcome).toBe("done");
    });

    test("gives up and names the pool once the server is silent", async () => {
      const { name, proxy, busy, options } = await fillPool();
      const outcome = raiseFence(busy, name, { epoch: 1 }, options).catch((error) => error);
      await passSeconds(5);
      proxy.isHanging = true;
      expect(await outcome).toMatchObject({ code: "transaction", message: expect.stringContaining("all in use") });
    });
  });

  test("of postgres.js, raiseFence gives up and names the pool", async () => {
    const { open, name } = await setUp("PostgreSQL", postgresJs("postgres"));
    const busy = await open({ size: 1 });
    const client = await borrow(busy);
    hurryTimers();
    await expect(raiseFence(busy, name, { epoch: 1 })).rejects.toThrow("all connections of the pool are in use");
    client.release();
  });
});
