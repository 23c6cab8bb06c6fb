// @module-tag long
/** What is special about SQLite, with `better-sqlite3`. The rules for all stores are tested elsewhere. */
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { createStoreElector, type SqliteDatabase, type Store, sqlite } from "../../store/index.ts";
import { testDirectory } from "./servers/kind.ts";
import { openSqlite, sqliteKinds } from "./servers/kinds/sqlite.ts";
import { isPassedOver, never, record } from "./servers/tools.ts";

/** Opens a database until the end of the test: by default, a new file. */
async function open(name?: string): Promise<SqliteDatabase> {
  const directory = testDirectory();
  const database = await openSqlite(name ?? join(directory.path, "data"));
  onTestFinished(() => {
    database.close();
    directory.remove();
  });
  return database;
}

/** The same database, which prepares the statement that `change` returns. */
function wrap(database: SqliteDatabase, change: (sql: string) => string): SqliteDatabase {
  return { exec: (sql) => database.exec(sql), prepare: (sql) => database.prepare(change(sql)) };
}

/** Writes a record, renews it, and checks that an old version is refused. */
async function tried(store: Store): Promise<void> {
  expect(await store.read("cron", never())).toBeNull();
  const first = await store.write("cron", record, null, never());
  const second = await store.write("cron", { ...record, holder: null }, first, never());
  expect(await store.write("cron", record, first, never())).toBeNull();
  expect(await store.read("cron", never())).toEqual({ ...record, holder: null, version: second });
}

describe.skipIf(isPassedOver(sqliteKinds[0]!))("SQLite", () => {
  const refusal = { code: "option", message: expect.stringContaining("the database has no file") };

  test.each(["", ":memory:"])("is refused with the name %j, also beside a file", async (name) => {
    const directory = testDirectory();
    onTestFinished(directory.remove);
    const database = await open(name);
    database.exec(`pragma journal_mode = wal; attach '${join(directory.path, "other")}' as other`);
    expect(() => sqlite(database)).toThrow(expect.objectContaining(refusal));
  });

  test("without a file is refused by the elector, if it is opened after the adapter was made", async () => {
    const change = vi.fn((sql: string) => sql).mockReturnValueOnce("the database is not open");
    const store = sqlite(wrap(await open(":memory:"), change));
    await expect(createStoreElector({ store, name: "cron" })).rejects.toMatchObject(refusal);
  });

  test.each([
    ["hides its file", "select '' as file"],
    ["does not allow the question for its file", "this is refused"],
  ])("may be a server that %s", async (_, answer) => {
    const database = await open();
    database.exec("pragma journal_mode = wal");
    await tried(sqlite(wrap(database, (sql) => (sql === "pragma database_list" ? answer : sql))));
  });

  test("may read integers as bigint", async () => {
    const database = await open();
    Object(database).defaultSafeIntegers();
    await tried(sqlite(database));
  });

  test("stays outside transactions, and keeps the settings", async () => {
    const database = await open();
    const statements: string[] = [];
    const exec = (sql: string): unknown => statements.push(sql) && database.exec(sql);
    const store = sqlite({ exec, prepare: (sql) => database.prepare(sql) });
    database.exec("begin");
    await expect(store.write("cron", record, null, never())).rejects.toThrow("End the transaction");
    // The table is gone after this, too.
    database.exec("rollback; pragma synchronous = 0");
    await tried(store);
    expect(statements.join(";")).toContain("pragma synchronous = 2;begin immediate;commit");
    expect(database.prepare("pragma synchronous").get()).toEqual({ synchronous: 0 });
  });

  test("reads only when the program's transaction has ended", async () => {
    const database = await open();
    const change = vi.fn((sql: string) => sql);
    database.exec("begin");
    const reading = sqlite(wrap(database, change)).read("cron", never());
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
    // This pragma reads nothing from the file.
    expect(change.mock.calls).toEqual([["pragma database_list"]]);
    expect(database.prepare("select name from sqlite_master").get()).toBeUndefined();
    database.exec("commit");
    expect(await reading).toBeNull();
  });
});
