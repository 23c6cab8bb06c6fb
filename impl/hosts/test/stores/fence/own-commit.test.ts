// @module-tag long
/** Work that tries to end its fenced transaction. */
import { describe, expect, test } from "vitest";
import { raiseFence } from "../../../store/index.ts";
import { client as load } from "../servers/kind.ts";
import { type Client, mysql2, pg, postgresJs } from "./pools.ts";
import { findCode, isPassedOver, setUp, useServers, ways } from "./set-up.ts";

describe.skipIf(isPassedOver)("A fenced transaction", () => {
  useServers();

  describe.each(ways)("in %s with %s", (place, _name, driver) => {
    test.each(["commit", "/* traced */ COMMIT;", "commit and chain", "rollback"])(
      "commits nothing if the work sends %j and catches each error",
      async (statement) => {
        const { ask, open, name, read, write, add } = await setUp(place, driver);
        const fence = await raiseFence(await open({ size: 1 }), name, { epoch: 1 });
        const outcome = fence.transaction(async (client) => {
          await write(client, 10);
          await findCode(ask(client, statement));
          await findCode(write(client, 20));
        });
        expect(await findCode(outcome)).toBe("transaction");
        await fence.transaction(add);
        expect(await read()).toBe(1);
      },
    );

    test("keeps the error because of which the work has rolled back", async () => {
      const { ask, pool, name } = await setUp(place, driver);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const outcome = fence.transaction(async (client) => {
        await ask(client, "rollback");
        throw new Error("no stock");
      });
      await expect(outcome).rejects.toThrow("no stock");
    });
  });

  test.each([
    ["PostgreSQL", "node-postgres", pg],
    ["MySQL", "mysql2", mysql2("mysql2/promise")],
  ] as const)("commits nothing in %s if the work has a transaction of Drizzle", async (place, dialect, driver) => {
    const { pool, name, read, add } = await setUp(place, driver);
    const { drizzle } = Object(await load(`drizzle-orm/${dialect}`));
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const outcome = fence.transaction(async (client) => {
      await add(client);
      await drizzle({ client }).transaction(() => add(client));
    });
    expect([await findCode(outcome), await read()]).toEqual(["transaction", 0]);
  });

  test.each(["postgres", "postgres-3"] as const)(
    "of %s refuses a commit in a savepoint, but no fragment",
    async (version) => {
      const { pool, name, read, add } = await setUp("PostgreSQL", postgresJs(version));
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const outcome = fence.transaction(async (sql) => {
        await add(sql);
        await Object(sql).savepoint((inner: Client) => Object(inner)`commit`);
      });
      expect([await findCode(outcome), await read()]).toEqual(["transaction", 0]);
      const [row] = await fence.transaction((sql) => Object(sql)`select 1 as ${Object(sql)`commit`}`);
      expect(row).toEqual({ commit: 1 });
    },
  );
});
