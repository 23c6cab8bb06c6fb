// @module-tag long
/** The work of a fence calls the methods of its client that send no statement. */
import { describe, expect, onTestFinished, test } from "vitest";
import { raiseFence } from "../../../store/index.ts";
import { startProxy } from "../servers/proxy.ts";
import { type Client, mysql2, pg } from "./pools.ts";
import { findCode, isPassedOver, servers, setUp, useServers } from "./set-up.ts";

const driver = mysql2("mysql2/promise");

/** The three objects through which the work can reach its connection of `mysql2`. */
const handles: Readonly<Record<string, (client: Client) => Client>> = {
  "the client": (client) => client,
  "its connection with callbacks": (client) => Object(client).connection,
  "a new client with promises": (client) => Object(client).connection.promise(),
};

/** Calls a method that may be missing, and that may return a promise or take a callback. */
function call(handle: Client, method: PropertyKey): unknown {
  return Object(handle)[method]?.();
}

describe.skipIf(isPassedOver)("The client of a fenced transaction", () => {
  useServers();

  describe.each(Object.entries(handles))("in mysql2, through %s,", (_what, reach) => {
    test.each([
      ["destroy", {}],
      ["close", {}],
      ["end", { gracefulEnd: true }],
    ])("leaves the pool at %s", async (method, more) => {
      const { open, name, read, add } = await setUp("MariaDB", driver);
      const pool = await open({ size: 1, more });
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const closing = fence.transaction((client) => add(client).then(() => call(reach(client), method)));
      await expect(closing).rejects.toThrow("closed");
      await fence.transaction(add);
      expect(await read(pool)).toBe(1);
    });

    test("ends a statement that gets no answer at destroy", async () => {
      const { open, name, read, add } = await setUp("MariaDB", driver);
      const proxy = await startProxy(servers.get("MariaDB")!.port);
      onTestFinished(proxy.close);
      const fence = await raiseFence(await open({ size: 1 }, proxy.port), name, { epoch: 1 });
      const outcome = fence.transaction((client) => {
        proxy.silence();
        setImmediate(() => call(reach(client), "destroy"));
        return add(client);
      });
      await expect(outcome).rejects.toThrow("destroy()");
      await fence.transaction(add);
      expect(await read()).toBe(1);
    });

    test.each(["release", "end", Symbol.dispose, Symbol.asyncDispose])("stays lent at %s", async (method) => {
      const { open, name, read, add } = await setUp("MariaDB", driver);
      const pool = await open({ size: 1, more: { waitForConnections: false } });
      const fence = await raiseFence(pool, name, { epoch: 1 });
      await fence.transaction(async (client) => {
        await call(reach(client), method);
        await expect(read(pool)).rejects.toThrow("No connections available");
        await add(client);
      });
      expect(await read(pool)).toBe(1);
    });
  });

  test.each(["MySQL", "MariaDB"] as const)("leaves the pool in %s after a timeout and destroy", async (place) => {
    const { open, name, read, add } = await setUp(place, driver);
    const pool = await open({ size: 1 });
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const outcome = fence.transaction((client) =>
      Object(client)
        .query({ sql: "select sleep(5)", timeout: 50 })
        .finally(() => call(client, "destroy")),
    );
    expect(await findCode(outcome)).toBe("PROTOCOL_SEQUENCE_TIMEOUT");
    await fence.transaction(add);
    expect(await read(pool)).toBe(1);
  });

  test.each(["reset", "changeUser"])("lets an old leader write nothing after %s of mysql2", async (method) => {
    const { pool, name, read, add } = await setUp("MySQL", driver);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const outcome = fence.transaction(async (client) => {
      await Object(client)[method]({});
      await raiseFence(pool, name, { epoch: 2 });
      await add(client);
    });
    expect([await findCode(outcome), await read()]).toEqual(["transaction", 0]);
  });

  test("leaves the pool of pg at end", async () => {
    const { open, name, read, add } = await setUp("PostgreSQL", pg);
    const pool = await open({ size: 1 });
    const fence = await raiseFence(pool, name, { epoch: 1 });
    await expect(fence.transaction((client) => add(client).then(() => call(client, "end")))).rejects.toThrow("closed");
    await fence.transaction(add);
    expect(await read(pool)).toBe(1);
  });
});
