// @module-tag long
/** Tests that only apply to PostgreSQL: its table, its settings, and the pool or client of the program. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createStoreElector, type PostgresPool, postgres, postgresTable, runOnce } from "../../store/index.ts";
import { Election, later, type Member, until } from "./election.ts";
import { expectRest } from "./rest.ts";
import { askPostgres, openPool } from "./servers/kinds/postgres.ts";
import { client, missingPostgres } from "./servers/kinds.ts";
import { startProxy } from "./servers/proxy.ts";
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

  test("Tenants with a schema each run their own job", async () => {
    await askPostgres(server.port, "create schema shop");
    const shop = await openPool(server.port, {
      onConnect: (each: Pool) => each.query({ text: "set search_path = shop" }),
    });
    const runs: string[] = [];
    for (const [tenant, own] of Object.entries({ pool, shop }))
      await runOnce({ store: postgres(own), name: "invoices", at: 0, toleranceMs: 0, tickMs: 60_000 }, () =>
        runs.push(tenant),
      );
    await shop.end();
    expect(runs).toEqual(["pool", "shop"]);
  });

  test("Only a process that waits for the lead listens", () =>
    Election.run(async (election) => {
      const connections: Pool[] = [];
      const open = async () => {
        const own = await openPool(server.port, { onConnect: (each: Pool) => connections.push(each) });
        election.defer(() => own.end());
        return postgres(own, { table: "public.listeners" });
      };
      const listChannels = (): Promise<unknown[]> =>
        Promise.all(
          connections.map(async (each) => (await each.query({ text: "select pg_listening_channels()" })).rows.length),
        );
      await (await election.join(await open())).elector.whenLeader();
      await election.join(await open());
      await election.join(await open(), { wakeUps: false });
      await runOnce({ store: await open(), name: "job", at: 0, toleranceMs: 0, tickMs: 60_000 }, async () => {
        await until("only the follower listens", async () => (await listChannels()).join() === "0,1,0,0");
      });
    }, 3_000));

  test("A client whose login has expired serves the election itself, with a warning", () =>
    Election.run(async (election) => {
      type Client = Pool & { connect(): Promise<void> };
      const { default: pg } = await client<{ default: { Client: new (options: object) => Client } }>("pg");
      await askPostgres(server.port, "create role expiring login superuser");
      const own = new pg.Client({ host: "127.0.0.1", port: server.port, user: "expiring", database: "postgres" });
      await own.connect();
      election.defer(() => own.end());
      await askPostgres(server.port, "alter role expiring nologin");
      const warnings: string[] = [];
      await election.join(postgres(own), { onWarning: ({ message }) => warnings.push(message) });
      await election.findLeader();
      expect(warnings).toEqual([expect.stringMatching(/use the client itself.*\nGive a Pool/)]);
    }));

  test("The pool itself can be used", async () => {
    const store = postgres(pool, { ownConnection: false });
    const elector = await createStoreElector({ store, name: "pool", tickMs: 100 });
    expect(await elector.whenLeader()).not.toBeNull();
    await elector.close();
  });

  describe.concurrent("With other settings,", () => {
    const sql = (text: string): Promise<unknown> => askPostgres(server.port, text);
    const open = async (election: Election, settings: object = {}): Promise<Pool> => {
      const opened = await openPool(server.port, settings);
      election.defer(() => opened.end());
      return opened;
    };
    const connect = async (election: Election): Promise<Pool> => {
      type Client = Pool & { connect(): Promise<void> };
      const { default: pg } = await client<{ default: { Client: new (options: object) => Client } }>("pg");
      const single = new pg.Client({ host: "127.0.0.1", port: server.port, user: "postgres" });
      await single.connect();
      election.defer(() => single.end());
      return single;
    };
    const record = { epoch: 1, holder: "a", leaseMs: 600 };
    const patient = { timeoutMs: 60_000 };

    test("the hooks of a pool, and the schema of a client, choose the table", () =>
      Election.run(async (election) => {
        await sql("create schema a; create schema b; create schema c; create schema d");
        const choose = (schema: string) => (single: Pool) => single.query({ text: `set search_path to ${schema}` });
        const verify = (single: Pool, done: () => void): unknown => choose("c")(single).then(() => done());
        const [listening, single] = [await open(election), await connect(election)];
        (listening as Pool & { on(event: string, listener: unknown): void }).on("connect", choose("b"));
        await choose("d")(single);
        const pools = [await open(election, { onConnect: choose("a") }), listening, await open(election, { verify })];
        for (const each of [...pools, single]) {
          await election.findLeader([await election.join(postgres(each, { table: "hooked" }), { name: "cron" })]);
        }
        const schemas =
          "select string_agg(schemaname, '' order by schemaname) from pg_tables where tablename = 'hooked'";
        expect(await sql(schemas)).toBe("abcd");
      }));

    test("a pool with a hook opens no connections at rest", () =>
      Election.run(async (election) => {
        const proxy = await startProxy(server.port);
        election.defer(proxy.close);
        const pool = await open(election, { port: proxy.port, onConnect() {} });
        await expectRest(election, postgres(pool), proxy, 500);
      }));

    test("the election stays outside the transaction of a client, or says that it cannot", () =>
      Election.run(async (election) => {
        const single = await connect(election);
        await single.query({ text: "begin" });
        await election.findLeader([await election.join(postgres(single, { table: "outside" }))]);
        const inside = await election.join(postgres(single, { ownConnection: false }), { name: "inside" });
        await election.findError(inside, /is in a transaction/);
        await single.query({ text: "rollback" });
        expect(await sql("select count(*) from outside")).toBe("1");
        await election.findLeader([inside]);
      }));

    test("a schema that a transaction has set does not choose the table, and the transaction notices nothing", () =>
      Election.run(async (election) => {
        const single = await connect(election);
        await sql("create schema passing");
        await single.query({ text: "begin; set local search_path to passing" });
        const elector = await election.join(postgres(single, { table: "settled" }));
        await election.findError(elector, /may end with that/);
        await single.query({ text: "set transaction isolation level serializable; commit" });
        await election.findLeader([elector]);
        expect(await sql("select schemaname from pg_tables where tablename = 'settled'")).toBe("public");
      }));

    test("a write is synchronous even if the default is not, and the default stays", () =>
      Election.run(async (election) => {
        await sql(`${postgresTable("durable")}; create table commits (setting text);
          create function note() returns trigger language plpgsql as
            'begin insert into commits values (current_setting(''synchronous_commit'')); return null; end';
          create constraint trigger note after insert or update on durable initially deferred
            for each row execute function note()`);
        const hasty = await open(election, { max: 1, options: "-c synchronous_commit=off" });
        const store = postgres(hasty, { table: "durable", ownConnection: false, ...patient });
        await store.write("cron", record, await store.write("cron", record, null, signal), signal);
        expect(await sql("select string_agg(setting, ' ') from commits")).toBe("on on");
        expect((await hasty.query({ text: "show synchronous_commit" })).rows).toEqual([{ synchronous_commit: "off" }]);
      }));

    test.each([true, false])("no backend goes on waiting for a lock, with ownConnection: %s", (ownConnection) =>
      Election.run(async (election) => {
        const table = `locked_${ownConnection}`;
        const member = await election.join(postgres(await open(election), { table, ownConnection, timeoutMs: 500 }));
        await election.findLeader();
        const locking = await connect(election);
        await locking.query({ text: `begin; lock table ${table}` });
        const count = `select count(*) from pg_locks where relation = '${table}'::regclass and not granted`;
        await later(3_000);
        await until("at most one waits", async () => Number(await sql(count)) <= 1);
        await member.elector.close();
        await until("none waits", async () => (await sql(count)) === "0");
      }),
    );

    test("a backend that a broken network has left behind is ended", () =>
      Election.run(async (election) => {
        const proxy = await startProxy(server.port);
        election.defer(proxy.close);
        const stranded = await open(election, { port: proxy.port, application_name: "stranded" });
        await election.findLeader([await election.join(postgres(stranded))]);
        const backends = "select string_agg(pid::text, ' ') from pg_stat_activity where application_name = 'stranded'";
        const before = String(await sql(backends));
        proxy.strand();
        await until("it is gone", async () => !String(await sql(backends)).includes(before));
      }));

    test("a locked table holds up no election in another one", () =>
      Election.run(async (election) => {
        const shared = await open(election);
        const join = (table: string): Promise<Member> => election.join(postgres(shared, { table }), { name: table });
        const [locked, free] = [await join("held"), await join("free")];
        await election.findLeader([locked]);
        const locking = await connect(election);
        await locking.query({ text: "begin; lock table held" });
        await election.findError(locked, /is locked by the backend \d+\nEnd its transaction/);
        await election.outlast([free], () => later(3_000));
        await locking.query({ text: "rollback" });
        await election.findLeader([locked]);
      }, 600));

    test("the lease is given back after the pool has ended, and a new connection has the present settings", () =>
      Election.run(async (election) => {
        await sql("create role earlier login superuser");
        const rotating = await openPool(server.port, { user: "earlier" });
        const member = await election.join(postgres(rotating, { table: "rotated", ...patient }));
        await election.findLeader();
        Object.assign(Object(rotating).options, { user: "postgres" });
        await sql("alter role earlier nologin");
        await sql("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'earlier'");
        const version = await sql("select version from rotated");
        await until("it renews", async () => (await sql("select version from rotated")) !== version);
        await Promise.all([rotating.end(), member.elector.close()]);
        expect(await sql("select holder from rotated")).toBeNull();
      }, 2_000));

    test("a bad name or a locked row holds up no other election", () =>
      Election.run(async (election) => {
        const store = postgres(await open(election), { table: "mixed", ...patient });
        election.defer(() => store.close?.());
        const long = Array.from({ length: 400 }, () => crypto.randomUUID()).join("");
        const names = ["a", long, "nul\0", "half \ud800", `'"{,}\\`, "b"];
        const written = await Promise.allSettled(names.map((name) => store.write(name, record, null, signal)));
        expect(written.flatMap(({ status }, index) => (status === "rejected" ? [index] : []))).toEqual([1, 2]);
        const [a, b] = await Promise.all(["a", "b"].map((name) => store.read(name, signal)));
        await (await connect(election)).query({ text: "begin; select from mixed where election = 'a' for update" });
        const renewed = [store.write("a", record, a!.version, signal), store.write("b", record, b!.version, signal)];
        expect(await Promise.all(renewed)).toEqual([null, expect.any(String)]);
      }));
  });
});
