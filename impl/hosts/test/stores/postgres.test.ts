// @module-tag long
/** Tests that only apply to PostgreSQL: its table, and a pool that may be busy. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createStoreElector, type PostgresPool, postgres, postgresTable } from "../../store/index.ts";
import { client, missingPostgres } from "./servers/kinds.ts";
import { type Server, startPostgres } from "./servers/servers.ts";

type Pool = PostgresPool & { end(): Promise<void> };
const why = process.env["INTERREGNUM_RUNTIMES"] === "all" ? null : missingPostgres;
const { signal } = new AbortController();

describe.skipIf(why !== null)(`PostgreSQL${why === null ? "" : `: passed over, since ${why}`}`, () => {
  let server: Server;
  let pool: Pool;
  beforeAll(async () => {
    server = await startPostgres();
    const { default: pg } = await client<{ default: { Pool: new (options: object) => Pool } }>("pg");
    pool = new pg.Pool({ host: "127.0.0.1", port: server.port, user: "postgres", max: 2 });
  });
  afterAll(async () => {
    await pool?.end();
    await server?.close();
  });

  test("A program that may not create the table gets an error with the statement, which works", async () => {
    const store = postgres(pool, { table: "public.leaders", create: false });
    await expect(store.read("cron", signal)).rejects.toThrow(postgresTable("public.leaders"));
    await pool.query({ text: postgresTable("public.leaders") });
    expect(await store.read("cron", signal)).toBeNull();
    store.close?.();
  });

  test("Many processes may create the table at the same time", async () => {
    const stores = Array.from({ length: 8 }, () => postgres(pool, { table: "raced", ownConnection: false }));
    expect(await Promise.all(stores.map((store) => store.read("cron", signal)))).toEqual(stores.map(() => null));
  });

  test("A busy pool does not delay the election", async () => {
    const busy = [1, 2].map(() => pool.query({ text: "select pg_sleep(3)" }));
    const elector = await createStoreElector({ store: postgres(pool), name: "busy", tickMs: 100 });
    const first = await Promise.race([elector.whenLeader(), Promise.all(busy)]);
    expect(first).toMatchObject({ epoch: expect.any(Number) });
    await elector.close();
    await Promise.all(busy);
  });

  test("A hundred candidates of one program share a connection, and have one leader", async () => {
    // `pg` warns if two statements run at the same time.
    const warnings: Error[] = [];
    const warn = (warning: Error): void => void warnings.push(warning);
    process.on("warning", warn);
    const joining = Array.from({ length: 100 }, () =>
      createStoreElector({ store: postgres(pool), name: "hundred", onError: () => {} }),
    );
    const electors = await Promise.all(joining);
    await Promise.race(electors.map((elector) => elector.whenLeader()));
    expect(electors.filter(({ reign }) => reign !== null)).toHaveLength(1);
    const { rows } = await pool.query({
      text: "select count(*)::int as connections from pg_stat_activity where usename = 'postgres'",
    });
    expect((rows[0] as { connections: number }).connections).toBeLessThan(10);
    await Promise.all(electors.map((elector) => elector.close()));
    process.off("warning", warn);
    expect(warnings.filter(({ name }) => name === "DeprecationWarning")).toEqual([]);
  });

  test("The pool itself can be used", async () => {
    const store = postgres(pool, { ownConnection: false });
    const elector = await createStoreElector({ store, name: "pool", tickMs: 100 });
    expect(await elector.whenLeader()).not.toBeNull();
    await elector.close();
  });
});
