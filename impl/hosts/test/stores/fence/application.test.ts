// @module-tag long
/** What a fence does to the application around it: to its pool, its server, and its work if connections fall silent. */
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { raiseFence } from "../../../store/index.ts";
import { warn } from "../../../warnings.ts";
import { client as load } from "../servers/kind.ts";
import { startPausingProxy } from "../servers/pausing-proxy.ts";
import { startProxy } from "../servers/proxy.ts";
import { orms, type Run } from "./orms.ts";
import { type Client, mysql2, pg } from "./pools.ts";
import { findCode, hurryTimers, isPassedOver, servers, setUp, useServers, ways } from "./set-up.ts";

vi.mock("../../../warnings.ts", () => ({ warn: vi.fn() }));

const lenders = [
  ["PostgreSQL", pg],
  ["MySQL", mysql2("mysql2/promise")],
] as const;

function borrow(pool: object): Promise<Client & { release(): void }> {
  return Object(pool).getConnection?.() ?? Object(pool).connect();
}

describe.skipIf(isPassedOver)("A fence", () => {
  useServers();

  test.each(lenders)("replaces no method in %s, unless protect needs its guard", async (place, driver) => {
    const { ask, open, name, add } = await setUp(place, driver);
    for (const isReadOnly of [false, true]) {
      const pool = await open({ size: 1, isReadOnly });
      const client = await borrow(pool);
      const owners: object[] = [pool, client, Object(pool).pool ?? {}, Object(client).connection];
      const listOwnMethods = () =>
        owners.map((owner) => Object.keys(owner).filter((key) => typeof Reflect.get(owner, key) === "function"));
      const before = listOwnMethods();
      client.release();
      const fence = await raiseFence(pool, name, { epoch: 1 }, { readOnlyPool: isReadOnly });
      await fence.transaction(add);
      expect(listOwnMethods()).toEqual(before);
      await fence.transaction((inner) =>
        fence.protect(
          (statement) => ask(inner, statement),
          () => add(inner),
        ),
      );
      expect(`${listOwnMethods()}` === `${before}`).toBe(isReadOnly && place === "PostgreSQL");
    }
  });

  test.each(lenders)("keeps its connection in %s, although the work releases it", async (place, driver) => {
    const { open, name, read, add } = await setUp(place, driver);
    const pool = await open({ size: 1 });
    const fence = await raiseFence(pool, name, { epoch: 1 });
    await fence.transaction((client) => add(client).finally(() => Object(client).release()));
    let unrelated: Promise<unknown> | undefined;
    const failing = fence.transaction(async (client) => {
      Object(client).release();
      unrelated = add(pool);
      await add(client);
      throw new Error("no stock");
    });
    await expect(failing).rejects.toThrow("no stock");
    await unrelated;
    expect(await read()).toBe(2);
  });

  test.each([
    ["/* traced */ COMMIT", ...lenders[0]],
    ["rollback", ...lenders[0]],
    ["commit", ...lenders[1]],
    ["begin", ...lenders[1]],
    ["beginTransaction", ...lenders[1]],
  ] as const)("lets an old leader write nothing after its own %s in %s", async (end, place, driver) => {
    const { ask, pool, name, read, add } = await setUp(place, driver);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const outcome = fence.transaction(async (client) => {
      await (Object(client)[end]?.() ?? ask(client, end));
      await raiseFence(pool, name, { epoch: 2 });
      await add(client);
      await ask(client, "commit");
    });
    expect(await findCode(outcome)).toBe("transaction");
    expect(await read()).toBe(0);
  });

  test.each(lenders)("guards calls with callbacks in %s, and keeps its own error", async (place, driver) => {
    const { pool, name, read } = await setUp(place, driver);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    let refusal: unknown;
    const outcome = fence.transaction(async (client) => {
      const handle = place === "MySQL" ? Object(client).connection : client;
      const send = (text: string): Promise<unknown> => new Promise((resolve) => handle.query(text, resolve));
      await send("rollback");
      await raiseFence(pool, name, { epoch: 2 });
      refusal = await send(`update ${name} set total = 5`);
      await send("commit");
      throw new Error("a query builder's error", { cause: refusal });
    });
    expect([await findCode(outcome), Object(refusal).code, await read()]).toEqual(["transaction", "transaction", 0]);
  });

  test("refuses the late use of a statement that mysql2 has prepared for a callback", async () => {
    const { pool, name, read } = await setUp(...lenders[1]);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const execute = await fence.transaction(async (client) => {
      const { connection } = Object(client);
      const prepare = promisify(connection.prepare.bind(connection));
      await expect(prepare("select from")).rejects.toThrow("syntax");
      const statement = await prepare(`update ${name} set total = total + 1`);
      const addOne = promisify(statement.execute.bind(statement));
      await addOne();
      return addOne;
    });
    expect([await findCode(execute()), await read()]).toEqual(["transaction", 1]);
  });

  test.each(orms)(
    "leaves %s in %s working after a duplicate key, and does not warn",
    async (_name, place, driver, openOrm) => {
      const { open, name, read } = await setUp(place, driver);
      vi.mocked(warn).mockClear();
      const pool = await open({ size: 1 });
      const orm = await openOrm(pool);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const insert = (id: number) =>
        orm.transact((run) => fence.protect(run, () => run(`insert into ${name} values (${id}, 0)`)));
      await insert(2);
      await expect(insert(2)).rejects.toThrow();
      await orm.run(`update ${name} set total = 5`);
      expect(await read()).toBe(5);
      expect(warn).not.toHaveBeenCalled();
    },
  );

  test.each(lenders)(
    "guards a connection in %s that was lent earlier, and whose statements get comments",
    async (place, driver) => {
      const { ask, pool, name, read } = await setUp(place, driver);
      const client = await borrow(pool);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const run = (statement: string) => ask(client, `/* shop */ ${statement} /*route='orders'*/`);
      await run("begin");
      await fence.protect(run, () => run("select no_such_column")).catch(() => run("rollback"));
      expect(await findCode(run(`update ${name} set total = 1`))).toBe("transaction");
      client.release();
      expect(await read()).toBe(0);
    },
  );

  test.each([
    [...lenders[0], false, "transaction"],
    [...lenders[0], true, "done"],
    [...lenders[1], false, "transaction"],
    [...lenders[1], true, "transaction"],
  ] as const)(
    "runs protect on another pool of %s only if the server refuses late writes (%#)",
    async (place, driver, isReadOnly, code) => {
      const { ask, open, name, read, add } = await setUp(place, driver);
      const fence = await raiseFence(await open({ isReadOnly }), name, { epoch: 1 }, { readOnlyPool: isReadOnly });
      const client = await borrow(await open({ isReadOnly }));
      const run: Run = (statement) => ask(client, statement);
      await run("begin");
      const outcome = await findCode(fence.protect(run, () => add(client)));
      await run("commit");
      client.release();
      expect([outcome, await read()]).toEqual([code, code === "done" ? 1 : 0]);
    },
  );

  test.each([
    ["PostgreSQL", "node-postgres", pg],
    ["MySQL", "mysql2", mysql2("mysql2/promise")],
  ] as const)("lends Drizzle its client in %s, until the transaction ends", async (place, dialect, driver) => {
    const { pool, name, read } = await setUp(place, driver);
    const { drizzle } = Object(await load(`drizzle-orm/${dialect}`));
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const add = `update ${name} set total = total + 1`;
    const late = await fence.transaction(async (client) => {
      const tx = drizzle({ client });
      await tx.execute(add);
      return async () => tx.execute(add);
    });
    await fence.transaction(() => expect(late()).rejects.toMatchObject({ cause: { code: "transaction" } }));
    expect(await read()).toBe(1);
  });

  test.each(orms.filter(([, place]) => place !== "PostgreSQL"))(
    "lets a statement of %s fail if %s ends its connection",
    async (_name, place, driver, openOrm) => {
      const { open, pool, name } = await setUp(place, driver);
      const own = await open({ size: 1 });
      const orm = await openOrm(own);
      const fence = await raiseFence(own, name, { epoch: 1 });
      const work = (run: Run) => Promise.all([run("select sleep(20)"), raiseFence(pool, name, { epoch: 2 })]);
      await expect(orm.transact((run) => fence.protect(run, () => work(run)))).rejects.toThrow();
      await orm.run("select 1");
    },
  );

  test.each(lenders)("fails a statement that is under way when it closes a connection to %s", async (place, driver) => {
    const { ask, open, name } = await setUp(place, driver);
    const proxy = await startProxy(servers.get(place)!.port);
    onTestFinished(proxy.close);
    const pool = await open({}, proxy.port);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const client = await borrow(pool);
    const run: Run = (statement) => ask(client, statement);
    await run("begin");
    await findCode(fence.protect(run, () => Promise.reject(new Error("no stock"))));
    proxy.silence();
    const pending = run("select 1");
    client.release();
    await expect(pending).rejects.toThrow();
  });

  test("waits only once if all connections of mysql2 fall silent", async () => {
    const { open, name, read, add } = await setUp("MySQL", mysql2("mysql2/promise"));
    const proxy = await startProxy(servers.get("MySQL")!.port);
    onTestFinished(proxy.close);
    const pool = await open({}, proxy.port);
    await Promise.all([read(pool), read(pool), read(pool)]);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    hurryTimers();
    proxy.silence();
    expect(await findCode(fence.transaction(add))).toBe("transaction");
    expect(await findCode(fence.transaction(add))).toBe("done");
  });

  test("sends MySQL the same statements in each transaction, also after failures", async () => {
    const { open, name } = await setUp("MySQL", mysql2("mysql2/promise"));
    const pool = await open({ size: 1 });
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const client = await borrow(pool);
    const query = vi.spyOn(Object(client).connection, "query");
    client.release();
    const counts = new Set<number>();
    for (let round = 0; round < 5; round++) {
      await fence.transaction(() => {});
      await findCode(fence.transaction(() => Promise.reject(new Error("no stock"))));
      counts.add(new Set(query.mock.calls.map(([statement]) => statement)).size);
    }
    expect(query).toHaveBeenCalled();
    expect(counts.size).toBe(1);
  });

  test.each(ways)(
    "gives up in %s with %s at whichever request the connection falls silent",
    async (place, _name, driver) => {
      const { open, name } = await setUp(place, driver);
      const proxy = await startPausingProxy(servers.get(place)!.port);
      onTestFinished(() => proxy.close());
      const fence = await raiseFence(await open({ size: 1 }, proxy.port), name, { epoch: 1 });
      hurryTimers();
      const outcomes = new Set<unknown>();
      for (let requests = 0; !outcomes.has("done"); requests++) {
        void proxy.pauseAfter(requests);
        outcomes.add(await findCode(fence.transaction(() => {})));
        proxy.resume();
        await fence.transaction(() => {});
      }
      expect([...outcomes]).toEqual(["transaction", "commit-unknown", "done"]);
    },
  );
});
