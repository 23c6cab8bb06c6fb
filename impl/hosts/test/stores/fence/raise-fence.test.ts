// @module-tag long
// @module-tag gate
/** `raiseFence` over each of its clients, with real servers. The programs of the pages run in `page.test.ts`. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, onTestFinished, test } from "vitest";
import { createStoreElector, type Fence, type Isolation, raiseFence, runOnce } from "../../../store/index.ts";
import { client as load, testDirectory } from "../servers/kind.ts";
import { openPool } from "../servers/kinds/postgres.ts";
import { Memory } from "../servers/memory.ts";
import { startPausingProxy } from "../servers/pausing-proxy.ts";
import { awkwardNames } from "../servers/tools.ts";
import { type Client, mysql2, pg, postgresJs } from "./pools.ts";
import { createLatch, findCode, isPassedOver, servers, setUp, useServers, ways } from "./set-up.ts";

const isolations: readonly Isolation[] = ["read committed", "repeatable read", "serializable"];

describe.skipIf(isPassedOver)("raiseFence", () => {
  useServers();

  describe.each(ways)("in %s with %s", (place, _name, driver) => {
    const isMysql = place === "MySQL" || place === "MariaDB";
    // This PgBouncer has one user, and refuses settings at the login.
    const isDirect = place !== "PgBouncer";
    // postgres.js 4 refuses late statements itself.
    const refusal =
      driver.name === "postgres"
        ? expect.stringMatching(/^(UNSAFE_TRANSACTION|CONNECTION_CLOSED|57P01)$/)
        : "transaction";

    test("commits until a later epoch has raised the fence, and then refuses", async () => {
      const { pool, name, read, add } = await setUp(place, driver);
      const first = await raiseFence(pool, name, { epoch: 1 });
      const again = await raiseFence(pool, name, { epoch: 1 });
      await again.transaction(add);
      expect(await first.transaction(async (client) => [await read(client)])).toEqual([1]);
      const next = await raiseFence(pool, name, { epoch: 2 ** 53 - 1 });
      expect(await findCode(first.transaction(add))).toBe("fenced");
      expect(await findCode(raiseFence(pool, name, { epoch: 2 }))).toBe("fenced");
      await next.transaction(add);
      expect(await read()).toBe(2);
    });

    test("continues from the table and the rows that 0.3.0 stored", async () => {
      const { ask, pool, name, read, add } = await setUp(place, driver);
      const table = `${name}_fences`;
      const columns = isMysql
        ? "name varbinary(750) not null, connection_id bigint unsigned not null, epoch bigint not null, transactions bigint not null default 0, primary key (name, connection_id)"
        : "name text primary key, epoch bigint not null";
      const rows = isMysql ? "('größe', 0, 41, 0), ('größe', 5, 41, 1)" : "('größe', 41)";
      await ask(pool, `create table ${table} (${columns})`);
      await ask(pool, `insert into ${table} values ${rows}`);
      expect(await findCode(raiseFence(pool, "größe", { epoch: 40 }, { table }))).toBe("fenced");
      const fence = await raiseFence(pool, "größe", { epoch: 42 }, { table });
      await fence.transaction(add);
      expect(await read()).toBe(1);
    });

    test.each(isDirect ? isolations : [undefined])(
      "loses nothing if a leader is paused at any request, and its successor does not wait for it: %s",
      async (isolation) => {
        const { open, name, read, write, add } = await setUp(place, driver);
        const settings = isolation === undefined ? {} : { isolation };
        const proxy = await startPausingProxy(servers.get(place)!.port);
        const [slow, quick] = await Promise.all([open(settings, proxy.port), open(settings)]);
        onTestFinished(() => proxy.close());
        const outcomes = new Set<unknown>();
        for (let requests = 0, isPaused = true; isPaused; requests++) {
          const before = await read(slow);
          const paused = proxy.pauseAfter(requests);
          const old = findCode(raiseFence(slow, name, { epoch: 2 * requests }).then((fence) => fence.transaction(add)));
          isPaused = await Promise.race([paused.then(() => true), old.then(() => false)]);
          const fence = await raiseFence(quick, name, { epoch: 2 * requests + 1 });
          const seen = await read(quick);
          proxy.resume();
          const outcome = await old;
          outcomes.add(outcome);
          expect(await read(quick)).toBe(seen);
          expect(seen).toBe(outcome === "done" ? before + 1 : before);
          await fence.transaction((client) => write(client, seen + 1));
        }
        expect([...outcomes].sort()).toEqual([...(isMysql ? ["commit-unknown"] : []), "done", "fenced"]);
      },
    );

    test.each(isolations)("runs several transactions at once, at the level %s", async (isolation) => {
      const { ask, pool, name } = await setUp(place, driver);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const latches = [createLatch(), createLatch(), createLatch()];
      const levels = latches.map((latch, at) =>
        fence.transaction(
          async (client) => {
            await ask(client, `insert into ${name} values (${at + 2}, 0)`);
            latch.open();
            await Promise.all(latches.map(({ opened }) => opened));
            // MySQL refreshes this table at most every 100 milliseconds.
            if (isMysql) await sleep(150);
            const statement = isMysql
              ? "select lower(trx_isolation_level) from information_schema.innodb_trx where trx_mysql_thread_id = connection_id()"
              : "show transaction_isolation";
            return `${Object.values((await ask(client, statement))[0]!)}`;
          },
          { isolation },
        ),
      );
      expect(await Promise.all(levels)).toEqual([isolation, isolation, isolation]);
    });

    test("leaves the transaction of the current leader alone, also while other fences are raised", async () => {
      const { pool, name, read, stall } = await setUp(place, driver);
      const stalled = await stall(await raiseFence(pool, name, { epoch: 5 }));
      expect(await findCode(raiseFence(pool, name, { epoch: 4 }))).toBe("fenced");
      await raiseFence(pool, name, { epoch: 5 });
      const other = await setUp(place, driver);
      for (const [fence, options] of [[`${name}!`], [name, { table: `${name}_fences` }]] as const) {
        const replaced = await other.stall(await raiseFence(other.pool, fence, { epoch: 5 }, options));
        await raiseFence(other.pool, fence, { epoch: 6 }, options);
        expect(await replaced.finish()).toBe("fenced");
      }
      expect(await stalled.finish()).toBe("done");
      expect(await read()).toBe(100);
    });

    if (isDirect && !driver.name.startsWith("postgres"))
      test("gets past a paused leader although statements that wait for it fill the pool", async () => {
        const { open, pool, name, read, write, stall } = await setUp(place, driver);
        const stalled = await stall(await raiseFence(pool, name, { epoch: 1 }));
        const full = await open({ size: 1 });
        const waiting = write(full, 7);
        await Promise.all([`${name}!`, name].map((each) => raiseFence(full, each, { epoch: 2 })));
        await waiting;
        expect([await stalled.finish(), await read()]).toEqual(["fenced", 7]);
      });

    test("gets past an old leader that begins one transaction after another", async () => {
      const { open, pool, name } = await setUp(place, driver);
      const old = await raiseFence(await open(), name, { epoch: 1 });
      const loop = async (pauseMs: number): Promise<void> => {
        while ((await findCode(old.transaction(() => sleep(pauseMs)))) !== "fenced");
      };
      const loops = Promise.all([20, 50, 300].map(loop));
      await sleep(100);
      await raiseFence(pool, name, { epoch: 2 });
      await loops;
      expect(await findCode(old.transaction(() => {}))).toBe("fenced");
    });

    test("rolls back if the work throws, refuses its later statements, and needs only one connection", async () => {
      const { open, name, read, write, add } = await setUp(place, driver);
      const pool = await open({ size: 1 });
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const failure = new Error("no stock");
      let kept: Client = {};
      const failing = fence.transaction(async (client) => {
        kept = client;
        await write(client, 7);
        throw failure;
      });
      await expect(failing).rejects.toBe(failure);
      expect(await findCode(write(kept, 8))).toEqual(refusal);
      await fence.transaction(async (client) => {
        kept = client;
        await add(client);
      });
      expect(await findCode(write(kept, 9))).toEqual(refusal);
      expect(await read()).toBe(1);
      await write(pool, 2);
      expect(await read()).toBe(2);
    });

    test("does not report success if the work has ended the transaction", async () => {
      const { ask, pool, name, add } = await setUp(place, driver);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const rollBack = (client: Client): Promise<unknown> => add(client).then(() => ask(client, "rollback"));
      expect(await findCode(fence.transaction(rollBack))).toBe("transaction");
    });

    if (!isMysql)
      test("does not report success if the work has caught an error of the server", async () => {
        const { ask, pool, name, read, add } = await setUp(place, driver);
        const fence = await raiseFence(pool, name, { epoch: 1 });
        const catching = (client: Client): Promise<unknown> =>
          add(client).then(() => findCode(ask(client, "select 1/0")));
        expect(["25P02", "22012"]).toContain(await findCode(fence.transaction(catching)));
        expect(await read()).toBe(0);
      });

    if (!isMysql)
      test("throws the error of a commit that the server has refused", async () => {
        const { ask, pool, name } = await setUp(place, driver);
        await ask(pool, `alter table ${name} add unique (total) deferrable initially deferred`);
        const fence = await raiseFence(pool, name, { epoch: 1 });
        const doubling = fence.transaction((client) => ask(client, `insert into ${name} values (2, 0)`));
        expect(await findCode(doubling)).toBe("23505");
      });

    if (isMysql)
      test("commits nothing that the work writes after it has caught a deadlock", async () => {
        const { ask, pool, name, read, write } = await setUp(place, driver);
        await ask(pool, `insert into ${name} values (2, 0)`);
        const fence = await raiseFence(pool, name, { epoch: 1 });
        const latches = [createLatch(), createLatch()];
        const cross = async (client: Client, own: number): Promise<void> => {
          await ask(client, `update ${name} set total = 1 where id = ${own + 1}`);
          latches[own]!.open();
          await latches[1 - own]!.opened;
          await ask(client, `update ${name} set total = 1 where id = ${2 - own}`).catch(() => write(client, 99));
        };
        const outcomes = await Promise.all(
          [0, 1].map((own) => findCode(fence.transaction((client) => cross(client, own)))),
        );
        expect(outcomes.sort()).toEqual(["done", "transaction"]);
        expect(await read()).toBe(1);
      });

    if (isMysql)
      test("deletes the rows of earlier leaders' connections", async () => {
        const { ask, pool, name, add } = await setUp(place, driver);
        const count = async () => (await ask(pool, `select 1 from interregnum_fences where name = '${name}'`)).length;
        await (await raiseFence(pool, name, { epoch: 1 })).transaction(add);
        expect(await count()).toBe(2);
        await raiseFence(pool, name, { epoch: 2 });
        expect(await count()).toBe(1);
      });

    if (isMysql)
      test("needs no row of another fence to delete them, although the table is small", async () => {
        const { ask, pool, name, stall } = await setUp(place, driver);
        const table = `${name}_fences`;
        const stalled = await stall(await raiseFence(pool, "relay", { epoch: 1 }, { table }));
        const earlier = [0, 901, 902, 903, 904, 905, 906, 907].map((id) => `('fees', ${id}, 1, 1)`);
        await ask(pool, `insert into ${table} values ${earlier.join(", ")}`);
        await ask(pool, `analyze table ${table}`);
        await raiseFence(pool, "fees", { epoch: 2 }, { table });
        expect(await ask(pool, `select 1 from ${table} where name = 'fees'`)).toHaveLength(1);
        expect(await stalled.finish()).toBe("done");
      });

    if (driver.name.startsWith("postgres"))
      test("refuses the statements of a savepoint whose connection has ended", async () => {
        const { ask, open, pool, name, read, write } = await setUp(place, driver);
        const single = await open({ size: 1 });
        const old = await raiseFence(single, name, { epoch: 1 });
        const begun = createLatch();
        const replaced = createLatch();
        let late: Promise<unknown> | undefined;
        const outcome = old.transaction((sql) =>
          Object(sql).savepoint((inner: Client) => {
            late = findCode(replaced.opened.then(() => write(inner, 100)));
            begun.open();
            return late;
          }),
        );
        const code = findCode(outcome);
        await begun.opened;
        await raiseFence(pool, name, { epoch: 2 });
        expect(await code).toBe("fenced");
        await ask(single, "select 1");
        replaced.open();
        expect(await late).toEqual(refusal);
        expect(await read()).toBe(0);
      });

    if (driver.name.startsWith("postgres"))
      test("refuses a statement that was built before the connection ended, and is awaited after that", async () => {
        const { ask, open, pool, name, read } = await setUp(place, driver);
        const single = await open({ size: 1 });
        const old = await raiseFence(single, name, { epoch: 1 });
        const statements: PromiseLike<unknown>[] = [];
        const built = createLatch();
        const outcome = findCode(
          old.transaction((client) => {
            const sql = Object(client);
            statements.push(sql`update ${sql(name)} set total = 100`, sql.unsafe(`update ${name} set total = 100`));
            built.open();
            return new Promise(() => {});
          }),
        );
        await built.opened;
        await raiseFence(pool, name, { epoch: 2 });
        expect(await outcome).toBe("fenced");
        await ask(single, "select 1");
        for (const statement of statements) expect(await findCode(Promise.resolve(statement))).toEqual(refusal);
        expect(await read()).toBe(0);
      });

    if (isMysql)
      test("refuses a prepared statement after the transaction, and lets one transaction be in two fences", async () => {
        const { ask, pool, name, read } = await setUp(place, driver);
        const fence = await raiseFence(pool, name, { epoch: 1 });
        const other = await raiseFence(pool, `${name}!`, { epoch: 7 });
        const prepare = (client: Client) => Object(client).prepare(`update ${name} set total = 100`);
        const prepared = await fence.transaction((client) =>
          other.protect(
            (statement) => ask(client, statement),
            () => prepare(client),
          ),
        );
        expect(() => prepared.execute([])).toThrow(expect.objectContaining({ code: "transaction" }));
        expect(await read()).toBe(0);
      });

    if (driver.name.startsWith("postgres")) {
      test("runs a list of statements that the work returns", async () => {
        const { ask, pool, name, read } = await setUp(place, driver);
        const fence = await raiseFence(pool, name, { epoch: 1 });
        const list = (sql: Client) => [1, 2].map(() => Object(sql).unsafe(`update ${name} set total = total + 1`));
        await fence.transaction(list);
        await Object(pool).begin((sql: Client) =>
          fence.protect(
            (statement) => ask(sql, statement),
            () => list(sql),
          ),
        );
        expect(await read()).toBe(4);
      });

      test("runs a file, but not if the transaction ends while the file is read", async () => {
        const { pool, name, read } = await setUp(place, driver);
        const directory = testDirectory();
        onTestFinished(directory.remove);
        const file = join(directory.path, "add.sql");
        writeFileSync(file, `update ${name} set total = total + 1`);
        const fence = await raiseFence(pool, name, { epoch: 1 });
        await fence.transaction((sql) => Object(sql).file(file));
        let late: Promise<unknown> | undefined;
        const failing = fence.transaction((sql) => {
          late = findCode(Object(sql).file(file));
          return Promise.resolve().then(() => Promise.reject(new Error("no stock")));
        });
        await expect(failing).rejects.toThrow("no stock");
        await late;
        expect(await read()).toBe(1);
      });
    }

    test("says that the outcome is unknown if the server is gone at the commit", async () => {
      const { open, name, add } = await setUp(place, driver);
      const proxy = await startPausingProxy(servers.get(place)!.port);
      const fence = await raiseFence(await open({}, proxy.port), name, { epoch: 1 });
      const outcome = fence.transaction(async (client) => {
        await add(client);
        // One request asks whether the transaction is still open, and one for `read_only`.
        const beforeCommit = { PostgreSQL: 1, PgBouncer: 1, MySQL: 2, MariaDB: 2 }[place];
        void proxy.pauseAfter(beforeCommit).then(() => proxy.close());
      });
      expect(await findCode(outcome)).toBe("commit-unknown");
    });

    test("does not raise the fence in a transaction that was left open in the pool", async () => {
      const { ask, open, pool, name, read, write, add } = await setUp(place, driver);
      const old = await raiseFence(pool, name, { epoch: 1 });
      const single = await open({ size: 1 });
      await findCode(ask(single, "begin"));
      await write(single, 100);
      const fence = await raiseFence(single, name, { epoch: 2 });
      expect(await findCode(old.transaction(() => {}))).toBe("fenced");
      await fence.transaction(add);
      expect(await read()).toBe(1);
    });

    test("lets all of a returned list end before the rollback, and starts nothing after a failure", async () => {
      const { pool, name } = await setUp(place, driver);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const log: string[] = [];
      // biome-ignore lint/suspicious/noThenProperty: it stands for a statement that is sent when it is awaited
      const lazy = { then: (resolve: (value: unknown) => void) => resolve(log.push("sent")) };
      const list = () => [Promise.reject(new Error("no stock")), lazy, sleep(50).then(() => log.push("ended"))];
      await expect(fence.transaction(list)).rejects.toThrow("no stock");
      expect(log).toEqual(["ended"]);
    });

    test("refuses a leader whose row is lost, and the next one raises the fence again", async () => {
      const { ask, pool, name, read, add } = await setUp(place, driver);
      const fence = await raiseFence(pool, name, { epoch: 9 });
      await expect(raiseFence(pool, name, { epoch: 3 })).rejects.toThrow(/has the epoch 9,.*\n.*If epochs go back/);
      await ask(pool, `delete from interregnum_fences where name = '${name}'`);
      expect(await findCode(fence.transaction(add))).toBe("fenced");
      await (await raiseFence(pool, name, { epoch: 3 })).transaction(add);
      expect(await findCode(fence.transaction(add))).toBe("fenced");
      expect(await read()).toBe(1);
    });

    test("keeps names apart, and creates a table once for all who ask at the same time", async () => {
      const { pool, name } = await setUp(place, driver);
      const table = `${name} "a\`b' c`;
      const all = [...awkwardNames.filter((each) => !each.includes("\0")), "é".repeat(375)];
      const fences = await Promise.all(all.map((each, epoch) => raiseFence(pool, each, { epoch }, { table })));
      expect(await Promise.all(fences.map((fence) => fence.transaction(() => 1)))).toEqual(all.map(() => 1));
    });

    test("gives the statement for a table that it may not create", async () => {
      const { ask, pool, name } = await setUp(place, driver);
      const options = { table: `${name}_fences`, create: false };
      const error = await raiseFence(pool, name, { epoch: 1 }, options).catch((thrown) => thrown);
      expect(error.code).toBe("option");
      await ask(pool, /create table .*/.exec(error.message)![0]);
      expect(await findCode(raiseFence(pool, name, { epoch: 1 }, options))).toBe("done");
    });

    if (isDirect)
      test("ends the transaction of its own user, and that of another one with the privilege", async () => {
        const { ask, open, pool, name, stall } = await setUp(place, driver);
        await raiseFence(pool, name, { epoch: 0 });
        const createUser = async (user: string) => {
          await ask(pool, `create user ${user}`);
          await ask(pool, `grant select, update on ${name} to ${user}`);
          await ask(pool, `grant select, insert, update${isMysql ? ", delete" : ""} on interregnum_fences to ${user}`);
          return open({ user });
        };
        const [one, other] = [await createUser(`${name}_one`), await createUser(`${name}_other`)];
        const first = await stall(await raiseFence(one, name, { epoch: 1 }));
        const second = await stall(await raiseFence(one, name, { epoch: 2 }));
        expect(await first.finish()).toBe("fenced");

        const error = await raiseFence(other, name, { epoch: 3 }).catch((thrown) => thrown);
        expect(error).toMatchObject({ code: "transaction", message: expect.stringContaining("grant") });
        const signal = AbortSignal.abort("resigned");
        await expect(raiseFence(other, name, { epoch: 3, signal })).rejects.toBe("resigned");

        const privilege = { MySQL: "CONNECTION_ADMIN on *.*", MariaDB: "CONNECTION ADMIN on *.*" }[place as string];
        await ask(pool, `grant ${privilege ?? "pg_signal_backend"} to ${name}_other`);
        await raiseFence(await open({ user: `${name}_other` }), name, { epoch: 3 });
        expect(await second.finish()).toBe("fenced");
      });
  });

  test("ends the transaction of its own login after set role, and keeps its table in another search_path", async () => {
    const { ask, open, pool, name, stall } = await setUp("PostgreSQL", pg);
    await raiseFence(pool, name, { epoch: 0 });
    await ask(pool, `create role staff; create user web in role staff; alter user web set role staff`);
    await ask(pool, `grant all on ${name}, interregnum_fences to staff`);
    const web = await open({ user: "web" });
    const stalled = await stall(await raiseFence(web, name, { epoch: 1 }));
    const fence = await raiseFence(web, name, { epoch: 2 });
    expect(await stalled.finish()).toBe("fenced");
    await fence.transaction(async (client) => {
      await ask(client, "set local search_path to pg_catalog");
      await fence.protect(
        (statement) => ask(client, statement),
        () => {},
      );
    });
  });

  test("frees the place of a client that has ended, although nobody has released it yet", async () => {
    const { ask, open, name } = await setUp("PostgreSQL", pg);
    const pool = await open({ size: 1 });
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const lost = await Object(pool).connect();
    await expect(ask(lost, "select pg_terminate_backend(pg_backend_pid())")).rejects.toThrow();
    expect(await fence.transaction(async () => "works")).toBe("works");
    lost.release();
    expect(await ask(pool, "select 1 as one")).toEqual([{ one: 1 }]);
  });

  test("uses a table in the schema of a login only if that schema is named", async () => {
    const { ask, open, pool, name } = await setUp("PostgreSQL", pg);
    const table = `${name}_fences`;
    for (const [user, epoch] of [
      ["blue", 2],
      ["green", 1],
    ] as const) {
      await ask(pool, `create user ${user}; create schema authorization ${user}`);
      const own = await open({ user });
      await expect(raiseFence(own, name, { epoch }, { table })).rejects.toThrow("search_path");
      await raiseFence(own, name, { epoch }, { table: `${user}.${table}` });
      await expect(raiseFence(own, name, { epoch }, { table })).rejects.toThrow(`fences in ${user}.${table}`);
    }
    await ask(pool, "alter user blue set search_path = blue");
    const alone = await open({ user: "blue" });
    expect(await findCode(raiseFence(alone, name, { epoch: 1 }, { table: `${table}_2` }))).toBe("done");
  });

  test("decides by the setting of search_path, whichever of its schemas a login can use", async () => {
    const { ask, open, pool, name } = await setUp("PostgreSQL", pg);
    await ask(pool, `create user ${name}; create schema authorization ${name}`);
    await ask(pool, `create schema forbidden; create schema "a, b" authorization ${name}`);
    const own = await open({ user: name, size: 1 });
    const raiseWith = async (path: string): Promise<unknown> => {
      await ask(own, `select set_config('search_path', '${path}', false)`);
      return raiseFence(own, name, { epoch: 1 }, { table: `${name}_fences` });
    };
    for (const path of ['"$user", forbidden', '"$user", gone', '"$user"', "$USER", `gone,${name}`, "gone, public"]) {
      await expect(raiseWith(path), path).rejects.toThrow("search_path");
    }
    for (const path of ['"a, b"', name]) expect(await findCode(raiseWith(path))).toBe("done");
  });

  test.each([
    ["PostgreSQL", { connectionTimeoutMillis: 900 }, pg, 1],
    ["MySQL", { waitForConnections: false }, mysql2("mysql2/promise"), 1],
    ["MySQL", { queueLimit: 1 }, mysql2("mysql2"), 2],
  ] as const)(
    "gets past a paused leader in %s if a full pool rejects, with %j",
    async (place, more, driver, length) => {
      const { open, pool, name, read, write, stall } = await setUp(place, driver);
      const stalled = await stall(await raiseFence(pool, name, { epoch: 1 }));
      const full = await open({ size: 1, more });
      // The time limit of `pg` also applies to the login.
      await expect.poll(() => read(full), { timeout: 30_000 }).toBe(0);
      const waiting = Array.from({ length }, () => write(full, 7));
      await Promise.all([...waiting, raiseFence(full, name, { epoch: 2 })]);
      expect([await stalled.finish(), await read()]).toEqual(["fenced", 7]);
    },
  );

  test("takes the epochs of an elector and of runOnce, and firstEpoch repairs epochs that have gone back", async () => {
    const { pool, name, read, add } = await setUp("PostgreSQL", pg);
    const store = new Memory();
    const lead = async (firstEpoch: number): Promise<unknown> => {
      await using elector = await createStoreElector({ store, name, firstEpoch });
      const reign = (await elector.whenLeader())!;
      return await findCode(raiseFence(pool, name, reign).then((fence) => fence.transaction(add)));
    };
    await raiseFence(pool, name, { epoch: 50 });
    expect([await lead(1), await lead(51)]).toEqual(["fenced", "done"]);
    await runOnce({ store: new Memory(), name, at: new Date(), toleranceMs: 0 }, async (run) =>
      (await raiseFence(pool, `${name} job`, run)).transaction(add),
    );
    expect(await read()).toBe(2);
  });

  test.each(["postgres", "postgres-3"] as const)(
    "protect refuses the transactions of %s that it cannot guard",
    async (version) => {
      const { ask, open, pool, name } = await setUp("PostgreSQL", postgresJs(version));
      const protect = (fence: Fence<Client>, sql: Client): Promise<unknown> =>
        findCode(
          fence.protect(
            (statement) => ask(sql, statement),
            () => {},
          ),
        );
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const overPg = await raiseFence((await setUp("PostgreSQL", pg)).pool, name, { epoch: 1 });
      const other = Object(await open());
      expect(await other.begin((sql: Client) => protect(fence, sql))).toBe("transaction");
      expect(await other.begin((sql: Client) => protect(overPg, sql))).toBe("transaction");
      const reserved = await Object(pool).reserve();
      await ask(reserved, "begin");
      expect(await protect(fence, reserved)).toBe("transaction");
      await ask(reserved, "rollback");
      reserved.release();
      expect(await Object(pool).begin((sql: Client) => protect(fence, sql))).toBe("done");
    },
  );

  test("gets past a paused leader although statement_timeout is shorter than its wait", async () => {
    const { ask, open, pool, name, stall } = await setUp("PostgreSQL", pg);
    const stalled = await stall(await raiseFence(pool, name, { epoch: 1 }));
    const hasty = await open({ size: 1 });
    await ask(hasty, "set statement_timeout = 95");
    await raiseFence(hasty, name, { epoch: 2 });
    expect(await stalled.finish()).toBe("fenced");
  });

  /** Each gives a query builder over a pool, and the function for `protect` in one of its transactions. */
  const builders = [
    ["Knex", "PostgreSQL", pg, "pg"],
    ["Knex", "MySQL", mysql2("mysql2"), "mysql2"],
    ["Drizzle", "PostgreSQL", pg, "node-postgres"],
    ["Drizzle", "PostgreSQL", postgresJs("postgres"), "postgres-js"],
    ["Drizzle", "PostgreSQL", postgresJs("postgres-3"), "postgres-js"],
    ["Drizzle", "MySQL", mysql2("mysql2/promise"), "mysql2"],
    ["Drizzle", "MariaDB", mysql2("mysql2"), "mysql2"],
  ] as const;

  async function openBuilder(builder: "Knex" | "Drizzle", dialect: string, pool: object) {
    const db =
      builder === "Knex"
        ? Object(await load("knex")).default({ client: dialect, connectionPool: pool })
        : Object(await load(`drizzle-orm/${dialect}`)).drizzle(pool);
    const runIn = (tx: object) => (statement: string) => Object(tx)[builder === "Knex" ? "raw" : "execute"](statement);
    return { db, runIn };
  }

  test.each(builders)("protect fences a transaction of %s in %s (%#)", async (builder, place, driver, dialect) => {
    const { ask, open, pool: other, name, read } = await setUp(place, driver);
    const pool = await open({ size: 1 });
    const { db, runIn } = await openBuilder(builder, dialect, pool);
    let statements = 0;
    /** postgres.js rejects a transaction before its work has ended. */
    let working: Promise<void> = Promise.resolve();
    const add = (fence: Fence<Client>, meanwhile = async (): Promise<void> => {}): Promise<unknown> => {
      const work = (tx: object): Promise<void> =>
        fence.protect(runIn(tx), async () => {
          await meanwhile();
          await runIn(tx)(`update ${name} set total = total + 1`);
          statements += 1;
        });
      return db.transaction((tx: object) => (working = work(tx)));
    };
    const old = await raiseFence(pool, name, { epoch: 1 });
    await add(old);
    expect(await findCode(old.protect(runIn(db), expect.unreachable))).toBe("transaction");
    expect(await findCode(db.transaction((tx: never) => old.protect(tx, expect.unreachable)))).toBe("option");
    const forgetful = (tx: object) => async (statement: string) => void (await runIn(tx)(statement));
    expect(await findCode(db.transaction((tx: object) => old.protect(forgetful(tx), expect.unreachable)))).toBe(
      "option",
    );
    const ending = (tx: object): Promise<unknown> => old.protect(runIn(tx), () => runIn(tx)("rollback"));
    await expect(db.transaction(ending)).rejects.toMatchObject({ code: "transaction" });
    const replace = async (): Promise<void> => {
      await raiseFence(other, name, { epoch: 2 });
      // postgres.js connects again for this, and version 3 would send the rest of the transaction there.
      if (dialect === "postgres-js") await ask(pool, "select 1");
    };
    await expect(add(old, replace)).rejects.toThrow();
    await expect(working).rejects.toThrow();
    expect(statements).toBe(1);
    expect(await findCode(add(old))).toBe("fenced");
    expect(await read()).toBe(1);
  });

  test.each(builders)(
    "protect refuses a step of %s in %s that goes on after the rollback (%#)",
    async (builder, place, driver, dialect) => {
      const { ask, open, name, read } = await setUp(place, driver);
      const pool = await open({ size: 1 });
      const { db, runIn } = await openBuilder(builder, dialect, pool);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const add = `update ${name} set total = total + 1`;
      const rolledBack = createLatch();
      let late: Promise<unknown> | undefined;
      const failing = (tx: object): Promise<unknown> => {
        late = findCode(rolledBack.opened.then(() => runIn(tx)(add)));
        return Promise.all([late, Promise.reject(new Error("no stock"))]);
      };
      const transact = (work: (tx: object) => unknown): Promise<unknown> =>
        db.transaction((tx: object) => fence.protect(runIn(tx), () => work(tx)));
      await expect(transact(failing)).rejects.toThrow("no stock");
      rolledBack.open();
      expect(await late).not.toBe("done");
      await transact((tx) => runIn(tx)(add));
      await ask(pool, add);
      expect(await read()).toBe(2);
    },
  );

  test.each(builders)(
    "protect lets %s in %s skip a part in a savepoint (%#)",
    async (builder, place, driver, dialect) => {
      const { pool, name, read } = await setUp(place, driver);
      const { db, runIn } = await openBuilder(builder, dialect, pool);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const add = async (tx: object, amount: number): Promise<void> => {
        await runIn(tx)(`update ${name} set total = total + ${amount}`);
        if (amount === 10) throw new Error("no stock");
      };
      const addAll = async (tx: object): Promise<void> => {
        for (const amount of [1, 10, 100]) await findCode(Object(tx).transaction((part: object) => add(part, amount)));
      };
      await db.transaction((tx: object) => fence.protect(runIn(tx), () => addAll(tx)));
      expect(await read()).toBe(101);
    },
  );

  // PostgreSQL gives up the fence's lock at a rollback to an earlier savepoint.
  test.each(builders.filter(([, , , dialect]) => dialect !== "postgres-js"))(
    "protect refuses a commit of %s in %s after work that has failed in a savepoint (%#)",
    async (builder, place, driver, dialect) => {
      const { pool, name, read } = await setUp(place, driver);
      const { db, runIn } = await openBuilder(builder, dialect, pool);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const fail = (part: object) => fence.protect(runIn(part), () => Promise.reject(new Error("no stock")));
      const outcome = db.transaction(async (tx: object) => {
        await findCode(Object(tx).transaction(fail));
        await runIn(tx)(`update ${name} set total = 1`);
      });
      const error = await outcome.catch((thrown: Error) => thrown.cause ?? thrown);
      expect([error?.code, await read()]).toEqual(["transaction", 0]);
    },
  );

  describe.each(builders.filter(([, place]) => place !== "PostgreSQL"))("protect for %s in %s (%#)", (...way) => {
    const [builder, place, driver, dialect] = way;
    type Send = () => Promise<unknown>;
    /** What the work does with a statement that may lose a deadlock, and with the statement after it. */
    const works: Readonly<Record<string, (risky: Send, next: Send) => Promise<unknown>>> = {
      "has caught it": (risky, next) => risky().catch(next),
      "has queued the next statement": (risky, next) => Promise.all([risky(), next()]),
    };
    const cases = Object.keys(works).flatMap((what) => [false, true].map((isCaught) => [what, isCaught] as const));

    test.each(cases)("commits nothing after a deadlock if the work %s (error caught: %s)", async (what, isCaught) => {
      const { ask, pool, name, read } = await setUp(place, driver);
      await ask(pool, `insert into ${name} values (2, 0), (3, 0), (4, 0)`);
      const { db, runIn } = await openBuilder(builder, dialect, pool);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      const latches = [createLatch(), createLatch()];
      const cross = async (tx: object, own: number): Promise<void> => {
        const add = async (id: number) => runIn(tx)(`update ${name} set total = total + 1 where id = ${id}`);
        await add(own + 1);
        latches[own]!.open();
        await latches[1 - own]!.opened;
        await works[what]!(
          () => add(2 - own),
          () => add(3 + own),
        );
      };
      const transact = (tx: object, own: number): Promise<unknown> => {
        const protecting = fence.protect(runIn(tx), () => cross(tx, own));
        return isCaught ? findCode(protecting) : protecting;
      };
      const outcomes = await Promise.all(
        [0, 1].map((own) => findCode(db.transaction((tx: object) => transact(tx, own)))),
      );
      expect(outcomes.filter((outcome) => outcome === "done")).toHaveLength(1);
      const loser = 1 - outcomes.indexOf("done");
      expect(await ask(pool, `select total from ${name} where id = ${3 + loser}`)).toEqual([{ total: 0 }]);
      expect(await read()).toBe(1);
    });

    test.each([0, 1])("leaves autocommit at %d, after a commit and after a rollback", async (autocommit) => {
      const { ask, open, name, read } = await setUp(place, driver);
      const pool = await open({ size: 1 });
      const { db, runIn } = await openBuilder(builder, dialect, pool);
      const fence = await raiseFence(pool, name, { epoch: 1 });
      await ask(pool, `set autocommit = ${autocommit}`);
      const describeConnection = () => ask(pool, "select connection_id(), @@autocommit");
      const before = await describeConnection();
      const add = (tx: object) => fence.protect(runIn(tx), () => runIn(tx)(`update ${name} set total = total + 1`));
      await db.transaction((tx: object) => fence.protect(runIn(tx), () => add(tx)));
      expect(await describeConnection()).toEqual(before);
      const regretted = db.transaction((tx: object) => add(tx).then(() => Promise.reject(new Error("no stock"))));
      await expect(regretted).rejects.toThrow("no stock");
      expect(await describeConnection()).toEqual(before);
      expect(await read()).toBe(1);
    });
  });

  test("protect keeps an old leader out after MariaDB has rolled back at a conflict that is no deadlock", async () => {
    const { ask, pool, name, read, add } = await setUp("MariaDB", mysql2("mysql2"));
    const { db, runIn } = await openBuilder("Drizzle", "mysql2", pool);
    const old = await raiseFence(pool, name, { epoch: 1 });
    const work = async (run: (statement: string) => Promise<unknown>): Promise<void> => {
      await run("set innodb_snapshot_isolation = 1");
      await run(`select total from ${name}`);
      await ask(pool, `update ${name} set total = 10`);
      await expect(run(`update ${name} set total = 1`)).rejects.toMatchObject({ cause: { code: "ER_CHECKREAD" } });
      await (await raiseFence(pool, name, { epoch: 2 })).transaction(add);
      await run(`update ${name} set total = 1`);
    };
    const outcome = await findCode(db.transaction((tx: object) => old.protect(runIn(tx), () => work(runIn(tx)))));
    expect([outcome, await read()]).toEqual(["transaction", 11]);
  });

  test.each([
    ["PostgreSQL", "/* a * b */ -- c\n", pg],
    ["MySQL", "# a\n/** b **/", mysql2("mysql2/promise")],
  ] as const)("protect sees the end of a transaction in %s behind the comment %j", async (place, comment, driver) => {
    const { ask, pool, name, read, write } = await setUp(place, driver);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const client = await (Object(pool).getConnection?.() ?? Object(pool).connect());
    const protect = (work: () => unknown) => findCode(fence.protect((statement) => ask(client, statement), work));
    await ask(client, "begin");
    const work = async (): Promise<void> => {
      for (const statement of ["savepoint a", "rollback /* e */ to a"]) await ask(client, statement);
      await write(client, 1);
    };
    expect(await protect(work)).toBe("done");
    await ask(client, `${comment} commit /* d */`);
    await write(client, 2);
    expect(await read()).toBe(2);
    await ask(client, "begin");
    await protect(() => Promise.reject(new Error("no stock")));
    await ask(client, `${comment} rollback`);
    expect(await findCode(write(client, 3))).toBe("transaction");
    client.release();
  });

  test.each(["MySQL", "MariaDB"] as const)("waits for a lock on the whole table in %s", async (place) => {
    const { ask, pool, name } = await setUp(place, mysql2("mysql2/promise"));
    await raiseFence(pool, name, { epoch: 1 });
    const locker = await Object(pool).getConnection();
    await ask(locker, "lock tables interregnum_fences write");
    const raising = findCode(raiseFence(pool, name, { epoch: 2 }));
    await sleep(2_500);
    locker.destroy();
    expect(await raising).toBe("done");
  });

  // Prisma does this at its timeout, and in `$disconnect`.
  test("protect refuses statements if the transaction is rolled back while the work runs", async () => {
    const { ask, pool, name, read, write } = await setUp("PostgreSQL", pg);
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const client = await Object(pool).connect();
    const protect = (work: () => unknown) => findCode(fence.protect((statement) => ask(client, statement), work));
    await ask(client, "begin");
    const interrupted = () => Promise.all([ask(client, "ROLLBACK"), write(client, 100)]);
    expect([await protect(interrupted), await read()]).toEqual(["transaction", 0]);
    // The same connection can try again.
    await ask(client, "begin");
    expect(await protect(() => write(client, 1))).toBe("done");
    await ask(client, "commit");
    client.release();
    expect(await read()).toBe(1);
  });

  test("a failed transaction whose rollback has timed out is not committed by the next one", async () => {
    const { ask, pool: other, name, read } = await setUp("PostgreSQL", pg);
    const pool = await openPool(servers.get("PostgreSQL")!.port, { max: 1, query_timeout: 1_000 });
    onTestFinished(() => void pool.end());
    const { db, runIn } = await openBuilder("Drizzle", "node-postgres", pool);
    const fence = await raiseFence(pool as never, name, { epoch: 1 });
    const blocker = await Object(other).connect();
    await ask(blocker, "select pg_advisory_lock(1)");
    const failing = db.transaction((tx: object) =>
      fence.protect(runIn(tx), () => runIn(tx)(`update ${name} set total = 100; select pg_advisory_xact_lock(1)`)),
    );
    await expect(failing).rejects.toThrow();
    blocker.release(true);
    await db.transaction(async () => {});
    expect(await read()).toBe(0);
  });
});
