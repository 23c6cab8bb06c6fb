// @module-tag long
/** After a switchover, the old primary is read-only and keeps its connections. New connections reach the new primary. */
import { connect } from "node:net";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { raiseFence } from "../../../store/index.ts";
import { askMysql } from "../servers/kinds/mysql.ts";
import { startMariadb, startMysql } from "../servers/mysql.ts";
import type { Server } from "../servers/servers.ts";
import { type Client, mysql2 } from "./pools.ts";
import { findCode, isPassedOver, protect } from "./set-up.ts";

const { ask, open } = mysql2("mysql2/promise");
let names = 0;

describe.skipIf(isPassedOver).each([
  ["MySQL", startMysql],
  ["MariaDB", startMariadb],
])("After a switchover of %s", (_place, start) => {
  let old: Server;
  let next: Server;
  beforeAll(async () => {
    [old, next] = await Promise.all([start(), start()]);
    for (const { port } of [old, next]) {
      await askMysql(port, "create user app");
      await askMysql(port, "grant all on test.* to app");
      await askMysql(port, "create table charges (name varchar(20))");
    }
  });
  afterAll(() => Promise.all([old, next].map((server) => server.close())));

  /** Returns a pool with five idle connections to the old primary. Both servers have the fence in epoch 1. */
  async function switchOver(user: string, isReadOnly: boolean) {
    names += 1;
    const name = `fees_${names}`;
    let primary = old;
    const stream = () => connect(primary.port, "127.0.0.1");
    const pool = await open(0, { user, size: 5, isReadOnly, more: { stream } });
    const replication = await open(next.port);
    onTestFinished(() => void Promise.all([pool.end(), replication.end()]));
    const options = { readOnlyPool: isReadOnly };
    await askMysql(old.port, "set global read_only = 0");
    const fence = await raiseFence(pool, name, { epoch: 1 }, options);
    await raiseFence(replication, name, { epoch: 1 });
    await Promise.all(Array.from({ length: 5 }, () => ask(pool, "do 0")));
    await askMysql(old.port, "set global read_only = 1");
    primary = next;
    const charge = (client: Client) => ask(client, `insert into charges values ('${name}')`);
    const count = async ({ port }: Server) =>
      (await askMysql(port, "select 1 from charges where name = ?", name)).length;
    return { pool, name, options, fence, charge, countCharges: () => Promise.all([old, next].map(count)) };
  }

  // The server lets `root` write despite `read_only`.
  describe.each([
    ["app", false],
    ["app", true],
    ["root", false],
  ])("as the user %s (read-only pool: %s),", (user, isReadOnly) => {
    test("raiseFence reaches the new primary in one call", async () => {
      const { pool, name, options, charge, countCharges } = await switchOver(user, isReadOnly);
      const fence = await raiseFence(pool, name, { epoch: 2 }, options);
      await fence.transaction(charge);
      expect(await countCharges()).toEqual([0, 1]);
    });

    test("only one call of fence.transaction fails", async () => {
      const { fence, charge, countCharges } = await switchOver(user, isReadOnly);
      await expect(fence.transaction(charge)).rejects.toThrow("read-only");
      await Promise.all([fence.transaction(charge), fence.transaction(charge)]);
      expect(await countCharges()).toEqual([0, 2]);
    });

    test("only one call of fence.protect fails", async () => {
      const { pool, fence, charge, countCharges } = await switchOver(user, isReadOnly);
      await expect(protect(pool, fence, charge)).rejects.toThrow("read-only");
      await protect(pool, fence, charge);
      expect(await countCharges()).toEqual([0, 1]);
    });
  });

  describe("behind a queue at the pool,", () => {
    /** Reads without a break, on more connections than the pool has. The old primary still answers. */
    function keepBusy(pool: Client): () => Promise<unknown> {
      let isOver = false;
      const readers = Array.from({ length: 15 }, async () => {
        while (!isOver) await ask(pool, "do sleep(0.01)");
      });
      return () => {
        isOver = true;
        return Promise.all(readers);
      };
    }

    test("raiseFence reaches the new primary in one call", async () => {
      const { pool, name, charge, countCharges } = await switchOver("app", false);
      const stop = keepBusy(pool);
      const fence = await raiseFence(pool, name, { epoch: 2 });
      for (let round = 0; round < 10; round++) await fence.transaction(charge);
      await stop();
      expect(await countCharges()).toEqual([0, 10]);
    });

    test("only one call of fence.protect fails", async () => {
      const { pool, fence, charge, countCharges } = await switchOver("app", false);
      const stop = keepBusy(pool);
      await expect(protect(pool, fence, charge)).rejects.toThrow("read-only");
      for (let round = 0; round < 10; round++) await protect(pool, fence, charge);
      await stop();
      expect(await countCharges()).toEqual([0, 10]);
    });
  });

  describe.each(["app", "root"])("while the address still leads to the old primary, the user %s", (user) => {
    const demote = () => askMysql(old.port, "set global read_only = 1");
    async function stay() {
      const given = await switchOver(user, false);
      await askMysql(old.port, "set global read_only = 0");
      const pool = await open(old.port, { user, size: 1 });
      onTestFinished(() => void pool.end());
      return { ...given, pool, fence: await raiseFence(pool, given.name, { epoch: 1 }) };
    }

    test("raises no fence there, and creates no table", async () => {
      const { pool, name } = await stay();
      await demote();
      for (const table of ["interregnum_fences", name]) {
        await expect(raiseFence(pool, name, { epoch: 2 }, { table })).rejects.toThrow("Connect to the primary");
      }
      expect(await askMysql(old.port, "show tables like ?", name)).toEqual([]);
      expect(await askMysql(old.port, "select 1 from interregnum_fences where name = ? and epoch = 2", name)).toEqual(
        [],
      );
    });

    test.each([
      ["transaction", "before"],
      ["transaction", "during"],
      ["protect", "before"],
      ["protect", "during"],
    ])("commits nothing in fence.%s if the server is demoted %s the work", async (method, when) => {
      const { pool, fence, charge, countCharges } = await stay();
      if (when === "before") await demote();
      const work = (client: Client) => charge(client).then(demote);
      await expect(method === "protect" ? protect(pool, fence, work) : fence.transaction(work)).rejects.toThrow(
        "read-only",
      );
      expect(await countCharges()).toEqual([0, 0]);
    });

    if (user === "app")
      test("gets the error of the server for a commit that read_only refuses", async () => {
        const { pool, fence, charge, countCharges } = await stay();
        const lent = await Object(pool).getConnection();
        const query = lent.query.bind(lent);
        lent.query = async (statement: string) => {
          if (statement === "commit") await demote();
          return query(statement);
        };
        vi.spyOn(Object(pool), "getConnection").mockResolvedValueOnce(lent);
        const outcome = await findCode(fence.transaction(charge));
        expect([outcome, await countCharges()]).toEqual(["ER_OPTION_PREVENTS_STATEMENT", [0, 0]]);
      });
  });
});
