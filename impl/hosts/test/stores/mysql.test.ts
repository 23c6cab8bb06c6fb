// @module-tag long
/** What is special about MySQL and MariaDB. The rules for all stores are tested elsewhere. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type MysqlOptions, type MysqlPool, mysql, mysqlTable, runOnce, type Store } from "../../store/index.ts";
import { askMysql, connectMysql, type MysqlClient, mysqlKinds, openMysqlPool } from "./servers/kinds/mysql.ts";
import type { Server } from "./servers/servers.ts";
import {
  awkwardNames,
  eventually,
  isPassedOver,
  joinElection,
  never,
  record,
  writeAndReadNames,
} from "./servers/tools.ts";

for (const kind of mysqlKinds) {
  describe.skipIf(isPassedOver(kind))(kind.name, () => {
    let server: Server;
    beforeAll(async () => {
      server = await kind.serve!();
    });
    afterAll(() => server?.close());

    const ask = <Row>(sql: string): Promise<Row[]> => askMysql<Row>(server.port, sql);
    const openPool = async (settings: object = {}): Promise<MysqlClient & MysqlPool> => {
      const pool = await openMysqlPool(server.port, { connectTimeout: 60_000, ...settings });
      onTestFinished(() => pool.end());
      return pool;
    };
    const open = (pool: MysqlPool, options: MysqlOptions = {}): Store => {
      const store = mysql(pool, { timeoutMs: 60_000, ...options });
      onTestFinished(() => store.close?.());
      return store;
    };
    const setGlobal = async (name: string, value: number, before: number): Promise<void> => {
      await ask(`set global ${name} = ${value}`);
      onTestFinished(async () => void (await ask(`set global ${name} = ${before}`)));
    };

    test("keeps names apart and unchanged, whatever the settings of the pool are", async () => {
      const rows = { nestTables: true, namedPlaceholders: true, typeCast: () => "cast" };
      const pool = await openPool({ charset: "latin1", flags: ["-FOUND_ROWS"], ...rows });
      pool.on("connection", (each) =>
        each.query("set sql_mode = 'NO_BACKSLASH_ESCAPES,ANSI_QUOTES', sql_safe_updates = 1"),
      );
      const store = open(pool, { table: "test.odd `name?" });
      const names = [...awkwardNames, "x".repeat(767)];
      expect(await writeAndReadNames(store, names)).toEqual(names);
      await expect(store.read("x".repeat(768), never())).rejects.toThrow(/768 bytes, and MySQL takes 767/);
      await expect(store.read("\ud83d", never())).rejects.toThrow(/surrogate/);
      const long = { ...record, holder: "x".repeat(2_001) };
      await expect(store.write("long", long, null, never())).rejects.toThrow(/label of up to 2000 bytes/);
    });

    test("takes over a record in the format of the first version of this adapter", async () => {
      const columns =
        "election varbinary(767) primary key, epoch bigint not null, holder text character set utf8mb4, lease_ms integer not null, version varbinary(36) not null";
      await ask(`create table earlier (${columns})`);
      await ask("insert into earlier values ('cron', 7, 'web-1', 3000, 'v')");
      const store = open(await openPool(), { table: "earlier" });
      expect(await store.read("cron", never())).toEqual({ ...record, version: "v" });
      expect(await store.write("cron", record, "v", never())).not.toBeNull();
    });

    test("uses the database that a hook chooses, and commits although the hook turns that off", async () => {
      await ask("create database tenant");
      const pool = await openPool();
      pool.on("connection", (each) => [each.query("use tenant"), each.query("set autocommit = 0")]);
      await open(pool).write("hook", record, null, never());
      expect(await ask("select holder from tenant.interregnum_elections")).toEqual([{ holder: "web-1" }]);
    });

    test("works beside a pool with callbacks whose only connection is in a transaction", async () => {
      const { pool: core } = (await openPool({ connectionLimit: 1 })) as unknown as {
        pool: MysqlPool & { promise(): { getConnection(): Promise<MysqlClient> } };
      };
      const busy = await core.promise().getConnection();
      await busy.query("begin");
      const store = open(core);
      const version = await store.write("busy", record, null, never());
      await busy.query("rollback");
      expect(await store.read("busy", never())).toEqual({ ...record, version });
    });

    test("renews a thousand elections in two statements, but for one whose row is locked", async () => {
      const store = open(await openPool());
      const names = Array.from({ length: 1_000 }, (_, index) => `tenant-${index}`);
      const first = await Promise.all(names.map((name) => store.write(name, record, null, never())));
      expect(first).not.toContain(null);
      const other = await connectMysql(server.port);
      onTestFinished(() => other.end());
      await other.query("begin");
      await other.query("select 1 from interregnum_elections where election = 'tenant-5' for update");
      const count = async (): Promise<number> =>
        Number((await other.query("show global status like 'Questions'"))[0][0]!["Value"]);
      const before = await count();
      const second = await Promise.all(names.map((name, index) => store.write(name, record, first[index]!, never())));
      // The third statement is the one that counts.
      expect((await count()) - before).toBe(3);
      expect(names.filter((_, index) => second[index] === null)).toEqual(["tenant-5"]);
    });

    test("kills a statement that was given up", async () => {
      // The server itself would let it wait for an hour.
      const [store, controller] = [open(await openPool(), { timeoutMs: 3_600_000 }), new AbortController()];
      const version = await store.write("kill", record, null, never());
      const unblock = await kind.block!(server.port, "", "kill");
      onTestFinished(async () => void (await unblock()));
      const writing = store.write("kill", record, version, controller.signal).catch(() => "given up");
      const waiting = "select 1 from information_schema.processlist where info like '/* interregnum % update %'";
      await eventually(async () => expect(await ask(waiting)).toHaveLength(1));
      controller.abort();
      expect(await writing).toBe("given up");
      expect(await eventually(() => store.read("kill", never()))).toEqual({ ...record, version });
      expect(await ask(waiting)).toHaveLength(0);
    });

    test("writes nothing to a replica, even as root, and goes on when it is promoted", async () => {
      const store = open(await openPool());
      await store.read("replica", never());
      await setGlobal("read_only", 1, 0);
      await expect(store.read("replica", never())).rejects.toThrow(/read-only.*\nConnect to the primary/);
      await expect(store.write("replica", record, null, never())).rejects.toThrow(/read-only/);
      await ask("set global read_only = 0");
      expect(await store.write("replica", record, null, never())).not.toBeNull();
    });

    test("elects over a server that can lose a commit, but refuses a job until that is corrected", async () => {
      await setGlobal("innodb_flush_log_at_trx_commit", 2, 1);
      const store = mysql(await openPool());
      const { elector } = await joinElection({ store, name: "flush" });
      await elector.whenLeader();
      const run = (): Promise<unknown> => runOnce({ store, name: "flush", at: 0, toleranceMs: 0 }, () => {});
      const message = expect.stringMatching(/flush_log_at_trx_commit = 2.*\nSet it to 1/);
      await expect(run()).rejects.toMatchObject({ code: "option", message });
      await ask("set global innodb_flush_log_at_trx_commit = 1");
      expect(await run()).toMatchObject({ hasRun: true });
    });

    test("names the remedy for a table that is missing or unfit", async () => {
      const pool = await openPool();
      const read = (table: string): Promise<unknown> => open(pool, { table, create: false }).read("cron", never());
      await expect(read("missing")).rejects.toThrow(mysqlTable("missing"));
      await ask(mysqlTable("missing"));
      expect(await read("missing")).toBeNull();
      await ask(mysqlTable("fast").replace("InnoDB", "MyISAM"));
      await expect(read("fast")).rejects.toThrow(/engine MyISAM.*\nIt needs InnoDB/);
      await ask(mysqlTable("words").replace("varbinary(767)", "varchar(100)"));
      await expect(read("words")).rejects.toThrow(/type varchar/);
      await ask("create table users (id int primary key)");
      await expect(read("users")).rejects.toThrow(/Another table has this name/);
      const nowhere = open(await openPool({ database: undefined }));
      await expect(nowhere.read("cron", never())).rejects.toThrow(/Give the pool a database/);
    });

    test("refuses a single connection, and wrong options", async () => {
      const [connection, pool] = [await connectMysql(server.port), await openPool()];
      onTestFinished(() => connection.end());
      expect(() => mysql(connection as never)).toThrow(/no pool\nGive the result of createPool/);
      expect(() => mysql(undefined as never)).toThrow(/no pool/);
      expect(() => mysql(pool, { table: "a.b.c" })).toThrow(/table is "a.b.c"/);
    });
  });
}
