// @module-tag long
/** `allowTwoLeadersOnDisconnect` over a real PostgreSQL. No lease runs out here: it takes an hour. */
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { askToResign, postgres, postgresJs, type Store } from "../../store/index.ts";
import { Election, later, type Member, until } from "./election.ts";
import { findServer } from "./servers/installed.ts";
import { askPostgres, openPool } from "./servers/kinds/postgres.ts";
import { openPostgresJs } from "./servers/kinds/postgres-js.ts";
import { client, missingPostgres } from "./servers/kinds.ts";
import { startPgBouncer } from "./servers/pgbouncer.ts";
import { startProxy, type TestProxy } from "./servers/proxy.ts";
import { type Server, startPostgres } from "./servers/servers.ts";

const mustBeThere = process.env["INTERREGNUM_RUNTIMES"] === "all";
const never = 600_000;

describe.skipIf(missingPostgres !== null && !mustBeThere)("allowTwoLeadersOnDisconnect", () => {
  let server: Server;
  beforeAll(async () => {
    server = await startPostgres();
  });
  afterAll(() => server.close());

  describe.each(["pg", "postgres", "postgres-3"])("with the package %s", (name) => {
    async function open(election: Election, port: number, allowTwoLeadersOnDisconnect = true): Promise<Store> {
      if (name === "pg") {
        const pool = await openPool(port, { max: 1 });
        election.defer(() => pool.end());
        return postgres(pool, { allowTwoLeadersOnDisconnect });
      }
      const { sql, close } = await openPostgresJs(name, port);
      election.defer(close);
      return postgresJs((await client<{ default: () => unknown }>(name)).default, sql, { allowTwoLeadersOnDisconnect });
    }

    /** A leader behind a proxy. Two may lead, so the election is not one that `Election` watches. */
    async function lead(election: Election, isAllowed = true): Promise<Member & { proxy: TestProxy; name: string }> {
      const [proxy, name] = [await startProxy(server.port), randomUUID()];
      election.defer(proxy.close);
      const member = await election.join(await open(election, proxy.port, isAllowed), { name });
      await member.elector.whenLeader();
      return { ...member, proxy, name };
    }

    test("lets another process take over in a later epoch, and the old leader stops", () =>
      Election.run(async (election) => {
        const proxy = await startProxy(server.port);
        election.defer(proxy.close);
        const [leaders, store] = [[await lead(election), await lead(election)], await open(election, proxy.port)];
        const followers = await Promise.all(leaders.map(({ name }) => election.join(store, { name })));
        await until("it has a second connection", () => proxy.connections === 2);
        for (const [index, leader] of leaders.entries()) {
          const { epoch } = leader.elector.reign!;
          await later(400);
          expect(followers[index]!.elector.reign).toBeNull();
          await leader.proxy.close();
          expect((await election.findLeader([followers[index]!])).elector.reign!.epoch).toBeGreaterThan(epoch!);
          await until("the old leader stops", () => leader.elector.reign === null);
        }
        expect(followers.flatMap(({ errors }) => errors)).toEqual([]);
        await Promise.all(followers.map(({ elector }) => elector.close()));
        await until("no connection is left", () => proxy.connections === 0);
      }, never));

    test.each([
      ["leader", false, true],
      ["follower", true, false],
    ])("does nothing if the %s lacks it", (_, first, second) =>
      Election.run(async (election) => {
        const leader = await lead(election, first);
        const follower = await election.join(await open(election, server.port, second), { name: leader.name });
        leader.proxy.isHanging = true;
        leader.proxy.cut();
        await later(700);
        expect(follower.elector.reign).toBeNull();
        leader.proxy.isHanging = false;
      }, never),
    );

    test("keeps the lock while a connection is replaced after a statement has failed", () =>
      Election.run(async (election) => {
        const store = await open(election, server.port);
        const leader = await election.join(store);
        const reign = await leader.elector.whenLeader();
        const follower = await election.join(await open(election, server.port));
        await later(400);
        // A request that is given up ends its connection, as one that is too slow does.
        const locking = askPostgres(server.port, "begin; lock interregnum_elections; select pg_sleep(1); commit");
        await until("a read is given up", () =>
          store.read("other", AbortSignal.timeout(200)).then(() => false, Boolean),
        );
        await locking;
        await store.read("other", new AbortController().signal);
        await later(700);
        expect([leader.elector.reign === reign, follower.elector.reign]).toEqual([true, null]);
      }, never));

    test("does not repeat a write that the server answers within two ticks", () =>
      Election.run(async (election) => {
        const member = await election.join(await open(election, server.port));
        await member.elector.whenLeader();
        const stall = `create or replace function stall() returns trigger language plpgsql as $$ begin perform pg_sleep(1.3); return new; end $$; create trigger stall before update on interregnum_elections for each row execute function stall()`;
        const findBackend = (): Promise<unknown> =>
          askPostgres(server.port, "select min(pid) from pg_locks where locktype = 'advisory' and mode = 'ShareLock'");
        // A busy machine may make a write slower still.
        await until("its connection outlasts slow writes", async () => {
          const before = await findBackend();
          await askPostgres(server.port, stall);
          await later(3_500);
          await askPostgres(server.port, "drop trigger stall on interregnum_elections");
          const isKept = (await findBackend()) === before;
          return isKept || later(2_500);
        });
      }, 1_000));

    test("works although the user has a short statement_timeout", () =>
      Election.run(async (election) => {
        const leader = await lead(election);
        await askPostgres(server.port, "alter role postgres set statement_timeout = 150");
        election.defer(() => askPostgres(server.port, "alter role postgres reset statement_timeout"));
        const follower = await election.join(await open(election, server.port), { name: leader.name });
        const waits =
          "select count(*) from pg_stat_activity where query like 'with recursive%' and state = 'active' and now() - query_start > '200 ms'";
        await until("it tries the lock for longer", async () => (await askPostgres(server.port, waits)) !== "0");
        await leader.proxy.close();
        await election.findLeader([follower]);
      }, never));

    test("does not end a lease with the connection of a process that has asked the leader to resign", () =>
      Election.run(async (election) => {
        const leader = await lead(election);
        await askToResign({ store: await open(election, server.port), name: leader.name });
        const follower = await election.join(await open(election, server.port), { name: leader.name });
        await later(700);
        expect(follower.elector.reign).toBeNull();
      }, never));

    test.runIf(mustBeThere || findServer("pgbouncer") !== null)("only warns behind PgBouncer", () =>
      Election.run(async (election) => {
        const pooler = await startPgBouncer(server.port);
        election.defer(pooler.close);
        const [store, warnings] = [await open(election, pooler.port), [] as Error[]];
        const { elector } = await election.join(store, { onWarning: (warning) => warnings.push(warning) });
        await elector.whenLeader();
        expect(warnings.map(({ message }) => message)).toEqual([expect.stringMatching(/has no effect.*\n.*PgBouncer/)]);
        expect((await store.read(election.name, new AbortController().signal))?.version).not.toContain("@");
      }, never),
    );
  });

  test("needs a connection of its own", async () => {
    const [pool, options] = [await openPool(server.port), { allowTwoLeadersOnDisconnect: true, ownConnection: false }];
    expect(() => postgres(pool, options)).toThrow(/needs a connection of its own\nGive a Pool/);
  });
});
