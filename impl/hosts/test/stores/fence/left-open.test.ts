// @module-tag long
/** A pool lends a connection on which other code has left a transaction open. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import * as database from "../../../store/fence/database.ts";
import { raiseFence } from "../../../store/index.ts";
import { startProxy } from "../servers/proxy.ts";
import { pg, postgresJs } from "./pools.ts";
import { findCode, isPassedOver, servers, setUp, useServers, ways } from "./set-up.ts";

describe.skipIf(isPassedOver)("A transaction that was left open", () => {
  useServers();

  describe.each(ways)("in %s with %s", (place, _name, driver) => {
    const isMysql = place === "MySQL" || place === "MariaDB";
    const write = "update TABLE set total = 100";
    const leftovers: Readonly<Record<string, readonly string[]>> = {
      "has written": ["start transaction read write", write],
      "is read-only": ["start transaction read only", "select * from TABLE"],
      "has failed": ["start transaction read write", write, "select no_such_column"],
      "has other settings": isMysql
        ? ["set autocommit = 0", "start transaction read write", write]
        : ["begin isolation level repeatable read read write", write],
    };
    // This PgBouncer refuses settings at the login.
    const modes = place === "PgBouncer" ? [false] : [false, true];
    const cases = Object.keys(leftovers).flatMap((what) => modes.map((isReadOnly) => [what, isReadOnly] as const));

    test.each(cases)("is rolled back if it %s (read-only pool: %s)", async (what, isReadOnly) => {
      const { ask, open, name, read, add } = await setUp(place, driver);
      const pool = await open({ size: 1, isReadOnly });
      async function leaveOpen(): Promise<void> {
        const client = driver === pg ? await Object(pool).connect() : pool;
        for (const statement of leftovers[what]!) await findCode(ask(client, statement.replace("TABLE", name)));
        client.release?.();
      }
      const options = { table: `${name}_fences`, readOnlyPool: isReadOnly };
      const warning = vi.spyOn(database, "warnOfLeftOpen");
      onTestFinished(() => warning.mockRestore());
      await leaveOpen();
      await raiseFence(pool, name, { epoch: 1 }, options);
      expect(warning).toHaveBeenCalledOnce();
      await leaveOpen();
      await raiseFence(pool, name, { epoch: 2 }, options);
      const fence = await raiseFence(pool, name, { epoch: 3 }, options);
      expect(warning).toHaveBeenCalledTimes(2);
      expect(await read()).toBe(0);
      // This client never frees a connection whose `begin` has failed.
      if (driver.name === "postgres-3" && what === "has failed") return;
      warning.mockClear();
      await leaveOpen();
      await fence.transaction(add);
      expect(warning).toHaveBeenCalledOnce();
      await leaveOpen();
      await fence.transaction(add, { isolation: "serializable" });
      expect(await read()).toBe(2);
    });

    test("costs no round trip if there is none", async () => {
      const { open, name } = await setUp(place, driver);
      const proxy = await startProxy(servers.get(place)!.port);
      onTestFinished(proxy.close);
      const fence = await raiseFence(await open({ size: 1 }, proxy.port), name, { epoch: 1 });
      const before = proxy.roundTrips;
      await fence.transaction(() => {});
      expect(proxy.roundTrips - before).toBe({ PostgreSQL: 4, PgBouncer: 4, MySQL: 9, MariaDB: 9 }[place]);
    });
  });

  test.each([pg, postgresJs("postgres-3")])(
    "on each connection of $name is not committed after set role",
    async (driver) => {
      const { ask, open, pool, name } = await setUp("PostgreSQL", driver);
      await raiseFence(pool, name, { epoch: 0 });
      await ask(pool, `create role ${name}_staff; create user ${name} in role ${name}_staff`);
      await ask(pool, `alter user ${name} set role ${name}_staff`);
      await ask(pool, `grant all on ${name}, interregnum_fences to ${name}_staff`);
      const own = await open({ user: name, size: 6 });
      const borrow = () => Object(own).connect?.() ?? Object(own).reserve();
      const clients = await Promise.all(Array.from({ length: 6 }, borrow));
      for (const [at, client] of clients.entries()) {
        await ask(client, `begin; insert into ${name} values (${at + 2}, 0)`);
        client.release();
      }
      const fence = await raiseFence(own, name, { epoch: 1 });
      await Promise.all(clients.map(() => fence.transaction(() => {})));
      expect(await ask(pool, `select id from ${name}`)).toHaveLength(1);
    },
  );
});
