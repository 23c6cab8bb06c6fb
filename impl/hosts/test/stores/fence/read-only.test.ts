// @module-tag long
/** `raiseFence` over a pool that is read-only by default. */
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { raiseFence } from "../../../store/index.ts";
import { orms, type Run } from "./orms.ts";
import { pg } from "./pools.ts";
import { createLatch, findCode, isPassedOver, servers, setUp, useServers, ways } from "./set-up.ts";

const readOnlyPool = true;

describe.skipIf(isPassedOver)("With readOnlyPool", () => {
  useServers();

  describe.each(ways.filter(([place]) => place !== "PgBouncer"))("in %s with %s,", (place, _name, driver) => {
    test("the fence creates its table, writes, replaces a paused leader, and leaves the pool read-only", async () => {
      const { open, name, read, add, stall } = await setUp(place, driver);
      const options = { readOnlyPool, table: `${name}_fences` };
      const stalled = await stall(await raiseFence(await open({ isReadOnly: true }), name, { epoch: 1 }, options));
      const pool = await open({ isReadOnly: true, size: 1 });
      const fence = await raiseFence(pool, name, { epoch: 2 }, options);
      await fence.transaction(add, { isolation: "serializable" });
      await expect(add(pool)).rejects.toThrow(/read.only/i);
      expect([await stalled.finish(), await read()]).toEqual(["fenced", 1]);
    });

    if (place === "PostgreSQL")
      test.each(["end", "select 1; commit"])("nothing is written after the work's own %s", async (end) => {
        const { ask, open, name, read, add } = await setUp(place, driver);
        const fence = await raiseFence(await open({ isReadOnly: true }), name, { epoch: 1 }, { readOnlyPool });
        const outcome = fence.transaction((client) => ask(client, end).then(() => add(client)));
        expect([await findCode(outcome), await read()]).toEqual(["transaction", 0]);
      });

    test("the option must be true of the pool, and nothing is made writable without it", async () => {
      const { open, pool, name } = await setUp(place, driver);
      expect(await findCode(raiseFence(pool, name, { epoch: 1 }, { readOnlyPool }))).toBe("option");
      await expect(raiseFence(await open({ isReadOnly: true }), name, { epoch: 1 })).rejects.toThrow(/read.only/i);
    });
  });

  describe.each(orms)("%s in %s", (_name, place, driver, openOrm) => {
    const isMysql = place !== "PostgreSQL";
    async function lead(size = 1) {
      const given = await setUp(place, driver);
      const own = await given.open({ isReadOnly: true, size });
      const orm = await openOrm(own);
      const fence = await raiseFence(own, given.name, { epoch: 1 }, { readOnlyPool });
      const addOne = (run: Run, id = 1) => run(`update ${given.name} set total = total + 1 where id = ${id}`);
      const protect = (work: (run: Run) => unknown, isolation?: "serializable") =>
        orm.transact((run) => fence.protect(run, () => work(run)), isolation);
      return { ...given, own, orm, fence, addOne, protect };
    }

    test("commits only inside protect, and only until the fence has risen", async () => {
      const { pool, name, read, orm, fence, addOne, protect } = await lead();
      await protect(addOne);
      expect(await findCode(fence.protect(orm.run, expect.unreachable))).toBe("transaction");
      await expect(addOne(orm.run)).rejects.toThrow();
      await expect(orm.transact(addOne)).rejects.toThrow();
      await raiseFence(pool, name, { epoch: 2 });
      expect(await findCode(protect(addOne))).toBe("fenced");
      await expect(orm.transact((run) => fence.protect(run, () => {}).catch(() => addOne(run)))).rejects.toThrow();
      expect(await read()).toBe(1);
    });

    test("commits no step that comes after a commit or a rollback", async () => {
      const { read, addOne, protect } = await lead();
      for (const statement of ["select 1", "select no_such_column"]) {
        let kept: Run = expect.unreachable;
        await findCode(
          protect((run) => {
            kept = run;
            return run(statement);
          }),
        );
        await expect(addOne(kept)).rejects.toThrow();
      }
      await protect(addOne);
      expect(await read()).toBe(1);
    });

    test("has one transaction for several calls of protect", async () => {
      const { own, name, read, orm, fence, addOne } = await lead();
      const other = await raiseFence(own, `${name}!`, { epoch: 7 }, { readOnlyPool });
      const addTwo = async (run: Run): Promise<void> => {
        await fence.protect(run, () => addOne(run));
        await fence.protect(run, () => other.protect(run, () => addOne(run)));
      };
      const regretted = orm.transact((run) => addTwo(run).then(() => Promise.reject(new Error("no stock"))));
      await expect(regretted).rejects.toThrow("no stock");
      await orm.transact(addTwo);
      expect(await read()).toBe(2);
    });

    test("keeps the isolation level of its transaction", async () => {
      const { protect } = await lead();
      const statement = isMysql
        ? "select trx_isolation_level from information_schema.innodb_trx where trx_mysql_thread_id = connection_id()"
        : "show transaction_isolation";
      // MySQL refreshes this table at most every 100 milliseconds.
      const answer = await protect((run) => sleep(150).then(() => run(statement)), "serializable");
      expect(JSON.stringify(answer)).toMatch(/serializable/i);
    });

    test("is refused over another pool that is writable", async () => {
      const { pool, fence } = await lead();
      const writable = await openOrm(pool);
      expect(await findCode(writable.transact((run) => fence.protect(run, expect.unreachable)))).toBe("option");
    });

    if (isMysql)
      test("commits nothing that the work writes after it has caught a deadlock", async () => {
        const { ask, pool, name, addOne, protect } = await lead(2);
        await ask(pool, `insert into ${name} values (2, 0), (3, 0)`);
        const latches = [createLatch(), createLatch()];
        const cross = async (run: Run, own: number): Promise<void> => {
          await addOne(run, own + 1);
          latches[own]!.open();
          await latches[1 - own]!.opened;
          await addOne(run, 2 - own).catch(() => addOne(run, 3));
        };
        const outcomes = await Promise.all([0, 1].map((own) => findCode(protect((run) => cross(run, own)))));
        expect(outcomes.filter((outcome) => outcome === "done")).toHaveLength(1);
        expect((await ask(pool, `select total from ${name} order by id`)).map(({ total }) => total)).toEqual([1, 1, 0]);
      });
  });

  // This comes last, since the pooler has only one role. None of its connections to the server is open yet.
  test("behind PgBouncer, a setting of the role makes the pool read-only", async () => {
    const { ask, open, pool, name, read, add } = await setUp("PostgreSQL", pg);
    await ask(pool, "alter role postgres set default_transaction_read_only = on");
    const pooled = await open({}, servers.get("PgBouncer")!.port);
    await (await raiseFence(pooled, name, { epoch: 1 }, { readOnlyPool })).transaction(add);
    await expect(add(pooled)).rejects.toThrow("read-only");
    expect(await read()).toBe(1);
  });
});
