// @module-tag long
/** Which schema the table of elections is in, if its name has none. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { postgres, postgresJs, postgresTable, runDue, type Store } from "../../store/index.ts";
import { client } from "./servers/kind.ts";
import { askPostgres, openPool, postgresKinds } from "./servers/kinds/postgres.ts";
import { openPostgresJs } from "./servers/kinds/postgres-js.ts";
import { startPgBouncer } from "./servers/pgbouncer.ts";
import { type Server, startPostgres } from "./servers/servers.ts";
import { isPassedOver } from "./servers/tools.ts";

const { signal } = new AbortController();
const record = { epoch: 1, holder: "a", leaseMs: 600 };
const timeoutMs = 60_000;

interface Login {
  readonly user?: string;
  readonly path?: string;
}

describe.skipIf(postgresKinds.some(isPassedOver))("A table of PostgreSQL without a schema", () => {
  let server: Server;
  let tables = 0;
  const sql = (text: string): Promise<unknown> => askPostgres(server.port, text);
  const listSchemas = (table: string): Promise<unknown> =>
    sql(`select string_agg(schemaname, ' ' order by schemaname) from pg_tables where tablename = '${table}'`);
  beforeAll(async () => {
    server = await startPostgres();
    await sql(`create user blue superuser; create user green superuser; create schema blue; create schema green;
      create schema acme; create schema "A.""b"; create schema empty;
      create schema extensions; create schema crypto; create extension pgcrypto with schema crypto`);
  });
  afterAll(() => server?.close());

  const overPg =
    (ownConnection: boolean) =>
    async (table: string, { user = "postgres", path }: Login): Promise<Store> => {
      const pool = await openPool(server.port, { user, ...(path && { options: `-c search_path=${path}` }) });
      onTestFinished(() => pool.end());
      return postgres(pool, { table, ownConnection, timeoutMs });
    };
  const overPostgresJs =
    (name: string) =>
    async (table: string, { user = "postgres", path }: Login): Promise<Store> => {
      const connection = path === undefined ? {} : { search_path: path };
      const { sql, close } = await openPostgresJs(name, server.port, { user, connection });
      onTestFinished(async () => void (await close()));
      return postgresJs((await client<{ default: never }>(name)).default, sql, { table, timeoutMs });
    };

  describe.each([
    ["pg", overPg(true)],
    ["the pool of pg", overPg(false)],
    ["postgres.js 4", overPostgresJs("postgres")],
    ["postgres.js 3", overPostgresJs("postgres-3")],
  ])("over %s", (_, open) => {
    const runJob = async (table: string, login: Login): Promise<unknown> =>
      runDue({ store: await open(table, login), name: "fees", cron: "0 3 * * *" }, () => {});

    test.each<[Login, string]>([
      [{}, "public"],
      [{ path: '"$user",public,extensions' }, "public"],
      [{ path: "public,crypto,information_schema" }, "public"],
      [{ path: "ACME" }, "acme"],
      [{ path: '"$user",acme' }, "acme"],
      [{ path: "pg_catalog,acme,pg_temp" }, "acme"],
      [{ path: '"A.""b"' }, 'A."b'],
      [{ user: "blue", path: "blue" }, "blue"],
      [{ user: "blue", path: "public" }, "public"],
    ])("needs no option with %j", async (login, schema) => {
      const table = `Table ${tables++}`;
      expect(await runJob(table, login)).toMatchObject({ hasRun: true });
      expect(await listSchemas(table)).toBe(schema);
    });

    test.each<Login>([
      { user: "blue" },
      { path: "acme,public" },
      { path: "gone,public" },
      { path: '"$user"' },
      { path: "public,empty" },
      { path: "public,gone" },
    ])("is refused with %j", async (login) => {
      const table = `table_${tables++}`;
      const message = expect.stringContaining(`\nGive table: "SCHEMA.${table}".`);
      await expect(runJob(table, login)).rejects.toMatchObject({ code: "option", message });
      expect(await listSchemas(table)).toBeNull();
      expect(await runJob(`acme.${table}`, login)).toMatchObject({ hasRun: true });
    });

    test("is refused although it exists, and the error says where the records are", async () => {
      const table = `table_${tables++}`;
      for (const schema of ["blue", "green", "public"]) await sql(postgresTable(`${schema}.${table}`));
      await expect(runJob(table, { user: "blue" })).rejects.toThrow(
        new RegExp(`give table: "blue.${table}" to keep them.* the table of green, public\\. Stop all`),
      );
      await expect(runJob(table, { path: "acme,public" })).rejects.toThrow(`give table: "public.${table}"`);
    });

    test("stays where it is, if that is a schema for extensions", async () => {
      const table = `table_${tables++}`;
      await runJob(`extensions.${table}`, {});
      expect(await runJob(table, { path: "public,extensions" })).toEqual({ hasRun: false, reason: "done" });
    });

    test("is refused if it is in another schema behind public, and the error names its place", async () => {
      const table = `table_${tables++}`;
      await runJob(`acme.${table}`, {});
      await expect(runJob(table, { path: "public,acme" })).rejects.toThrow(`give table: "acme.${table}"`);
    });
  });

  test("stays in its schema behind a pooler, whatever search_path other clients leave in the backend", async () => {
    const pooler = await startPgBouncer(server.port);
    const pool = await openPool(pooler.port);
    const store = postgres(pool, { table: "pooled", timeoutMs });
    onTestFinished(async () => {
      store.close!();
      await pool.end();
      await pooler.close();
    });
    const version = await store.write("cron", record, null, signal);
    await pool.query({ text: "set search_path = acme, public" });
    await expect(postgres(pool, { table: "later", timeoutMs }).read("cron", signal)).rejects.toThrow("acme, public");
    await pool.query({ text: "set search_path = acme" });
    expect(await store.read("cron", signal)).toEqual({ ...record, version });
  });
});
