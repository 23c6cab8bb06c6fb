// @module-tag long
/** Work that tries to end its fenced transaction. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { raiseFence } from "../../../store/index.ts";
import { client as load, testDirectory } from "../servers/kind.ts";
import { orms } from "./orms.ts";
import { type Client, mysql2, pg, postgresJs } from "./pools.ts";
import { findCode, isPassedOver, type Place, protect, setUp, useServers, ways } from "./set-up.ts";

const inPostgres = [
  "end",
  "-- done\n/* a /* b */ c */ END WORK",
  "commit and chain",
  "prepare transaction 'a'",
  "select 1; commit; update TOTAL set total = 7",
  "abort; update TOTAL set total = 7",
  "select '\\'; commit; select '--'",
];

const inMysql = [
  "truncate TOTAL",
  "# a\n/* b */ -- c\nTRUNCATE table TOTAL",
  "/*!50000 truncate TOTAL */",
  "alter table TOTAL add column more int",
  "create table TOTAL_copy (id int primary key)",
  "analyze table TOTAL",
  "lock tables TOTAL write",
  "start transaction",
  "set @a = 1, @@session.autocommit = 1",
  "call TOTAL_commits()",
  "prepare a from 'truncate TOTAL'; execute a",
  "select 1; truncate TOTAL",
  "rollback; update TOTAL set total = 7; commit",
];

/** Texts that would commit the transaction, or a write outside of it. */
function listEscapes(place: Place): readonly string[] {
  return place === "MySQL" || place === "MariaDB" ? inMysql : inPostgres;
}

const more = { multipleStatements: true };

/** Has a procedure that commits. */
async function setUpEscapes(...[place, driver]: Parameters<typeof setUp>) {
  const given = await setUp(place, driver);
  const { ask, pool, name } = given;
  const body = `begin start transaction; update ${name} set total = 7; commit; end`;
  if (listEscapes(place) === inMysql) await ask(pool, `create procedure ${name}_commits() ${body}`);
  return { ...given, escapes: listEscapes(place).map((text) => text.replaceAll("TOTAL", name)) };
}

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

    test("refuses each other way to commit before it has an effect", async () => {
      const { ask, open, name, read, add, escapes } = await setUpEscapes(place, driver);
      const fence = await raiseFence(await open({ size: 1, more }), name, { epoch: 1 });
      for (const text of escapes) {
        const outcome = fence.transaction((client) => add(client).then(() => ask(client, text)));
        expect([text, await findCode(outcome), await read()]).toEqual([text, "transaction", 0]);
      }
    });

    test("runs what only looks like a commit, and temporary tables", async () => {
      const { ask, open, name, read, add } = await setUp(place, driver);
      const fence = await raiseFence(await open({ size: 1, more }), name, { epoch: 1 });
      await fence.transaction(async (client) => {
        await ask(client, "select '; commit'; /* ; commit */ select case when true then 1 end; -- ; commit");
        await ask(client, `create temporary table ${name}_new (id int); insert into ${name}_new values (1)`);
        if (listEscapes(place) === inPostgres) {
          await ask(client, `do $a$ begin perform 1; end; $a$; truncate ${name}_new`);
          await ask(client, `create function ${name}() returns int begin atomic select 1; end; select 2`);
        }
        await add(client);
      });
      expect(await read()).toBe(1);
    });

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

  describe.each(orms)("of %s in %s", (_name, place, driver, openOrm) => {
    test.each([false, true])("commits nothing early under protect (read-only pool: %s)", async (isReadOnly) => {
      const { open, name, read, escapes } = await setUpEscapes(place, driver);
      const pool = await open({ size: 1, isReadOnly, more });
      const orm = await openOrm(pool);
      const fence = await raiseFence(pool, name, { epoch: 1 }, { readOnlyPool: isReadOnly });
      const add = `update ${name} set total = total + 1`;
      const transact = (text: string): Promise<unknown> =>
        orm.transact((run) => fence.protect(run, async () => [await run(add), await run(text)]));
      for (const text of escapes) {
        await expect(transact(text), text).rejects.toThrow();
        expect([text, await read()]).toEqual([text, 0]);
      }
      await transact("select 1; select 2");
      expect(await read()).toBe(1);
    });
  });

  test.each([
    ["MariaDB", "transaction", false, "transaction"],
    ["MariaDB", "transaction", true, "done"],
    ["MariaDB", "protect", false, "transaction"],
    ["MariaDB", "protect", true, "done"],
    ["MySQL", "transaction", false, "transaction"],
    ["MySQL", "transaction", true, "done"],
  ] as const)("calls a procedure in %s with fence.%s (option: %s): %s", async (place, method, isAllowed, code) => {
    const { ask, pool, name, read } = await setUp(place, mysql2("mysql2/promise"));
    await ask(pool, `create procedure ${name}() update ${name} set total = 1`);
    const fence = await raiseFence(pool, name, { epoch: 1 }, { allowCommitsInProcedures: isAllowed });
    const work = (client: Client) => ask(client, `call ${name}()`);
    const outcome = await findCode(method === "protect" ? protect(pool, fence, work) : fence.transaction(work));
    expect([outcome, await read()]).toEqual([code, code === "done" ? 1 : 0]);
  });

  test.each(["MySQL", "MariaDB"] as const)("commits nothing of a procedure that rolls back in %s", async (place) => {
    const { ask, pool, name, read } = await setUp(place, mysql2("mysql2/promise"));
    const handler = "declare continue handler for sqlexception set @failed = 1";
    await ask(pool, `create procedure ${name}() begin ${handler}; update ${name} set total = 1; rollback; end`);
    const fence = await raiseFence(pool, name, { epoch: 1 }, { allowCommitsInProcedures: true });
    const outcome = await findCode(fence.transaction((client) => ask(client, `call ${name}()`)));
    expect([outcome, await read()]).toEqual(["transaction", 0]);
  });

  test.each(["MySQL", "MariaDB"] as const)("refuses a truncate that mysql2 prepares in %s", async (place) => {
    const { pool, name, read, add } = await setUp(place, mysql2("mysql2/promise"));
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const text = `truncate ${name}`;
    const senders = [
      (client: Client) => Object(client).execute({ sql: text }),
      async (client: Client) => (await Object(client).prepare(text)).execute([]),
    ];
    for (const send of senders) {
      const work = (client: Client) => add(client).then(() => send(client));
      const outcomes = [await findCode(fence.transaction(work)), await findCode(protect(pool, fence, work))];
      expect([outcomes, await read()]).toEqual([["transaction", "transaction"], 0]);
    }
  });

  test.each(["postgres", "postgres-3"] as const)("of %s refuses a commit in each form of a query", async (version) => {
    const { ask, pool, name, read, add } = await setUp("PostgreSQL", postgresJs(version));
    const directory = testDirectory();
    onTestFinished(directory.remove);
    const file = join(directory.path, "import.sql");
    writeFileSync(file, "begin;\nselect 1;\ncommit;\n");
    const forms: ((sql: ReturnType<typeof Object>) => unknown)[] = [
      (sql) => sql.file(file),
      (sql) => sql`select 1; commit`.simple(),
      (sql) => sql`${sql`end`}`,
      (sql) => sql`select 1; ${[sql`end`, sql`work`]}`.simple(),
      (sql) => sql.savepoint`end`,
      (sql) => sql.savepoint((inner: Client) => Object(inner).file(file)),
    ];
    if (version === "postgres") forms.push((sql) => sql.batch([sql`select 1`, sql`commit`]));
    const fence = await raiseFence(pool, name, { epoch: 1 });
    for (const form of forms) {
      const work = (sql: Client) => add(sql).then(() => form(sql));
      const underProtect = (sql: Client) =>
        fence.protect(
          (statement) => ask(sql, statement),
          () => work(sql),
        );
      const outcomes = [await findCode(fence.transaction(work)), await findCode(Object(pool).begin(underProtect))];
      expect([`${form}`, outcomes, await read()]).toEqual([`${form}`, ["transaction", "transaction"], 0]);
    }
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
