// @module-tag long
/** Wake-ups over real stores. With a tick of ten minutes, only a wake-up can pass on the lead. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { etcd, postgres, redis, type Store } from "../../store/index.ts";
import { Election, later, type Member, until } from "./election.ts";
import { findServer } from "./servers/installed.ts";
import { askEtcd } from "./servers/kinds/etcd.ts";
import { askPostgres, openPool } from "./servers/kinds/postgres.ts";
import { askRedis, openIoRedis } from "./servers/kinds/redis.ts";
import { client, storeKinds } from "./servers/kinds.ts";
import { startPgBouncer } from "./servers/pgbouncer.ts";
import { startProxy } from "./servers/proxy.ts";
import { type Server, startEtcd, startRedisNode } from "./servers/servers.ts";

const mustBeThere = process.env["INTERREGNUM_RUNTIMES"] === "all";
const never = 600_000;
const kinds = storeKinds.filter(({ name }) => /^(PostgreSQL|Redis|etcd|ZooKeeper|Kubernetes)/.test(name));

/** Lets each member lead and close in turn. */
async function passOn(election: Election, stores: readonly Store[]): Promise<readonly Member[]> {
  const members: Member[] = [];
  for (const store of stores) members.push(await election.join(store));
  for (const _ of stores) await (await election.findLeader()).elector.close();
  return members;
}

/** Shows that polling passes on the lead, and that nothing is reported. */
const expectSilence = (open: (election: Election) => Promise<Store>): Promise<void> =>
  Election.run(async (election) => {
    const members = await passOn(election, [await open(election), await open(election)]);
    expect(members.flatMap(({ errors }) => errors)).toEqual([]);
  }, 1_200);

describe.concurrent.each(kinds.map((kind) => [kind.name, kind] as const))("%s", (name, kind) => {
  describe.skipIf(kind.missing !== null && !mustBeThere)("wakes the others", { concurrent: false }, () => {
    let server: Server;
    beforeAll(async () => {
      server = await kind.serve!();
    });
    afterAll(() => server.close());
    const open = async (election: Election, port = server.port): Promise<Store> => {
      const { store, close } = await kind.open(port, "");
      election.defer(close);
      return store;
    };

    test("when the leader closes", () =>
      Election.run(async (election) => {
        await passOn(election, [await open(election), await open(election), await open(election)]);
        expect(election.epochs).toHaveLength(3);
      }, never));

    test("of many elections over one more connection at most, which ends with the last one", () =>
      Election.run(async (election) => {
        const proxy = await startProxy(server.port);
        election.defer(proxy.close);
        const [first, second] = [await open(election), await open(election, proxy.port)];
        const [leaders, followers] = [[] as Member[], [] as Member[]];
        for (let index = 0; index < 20; index++) {
          leaders.push(await election.join(first, { name: `${election.name}-${index}` }));
          await leaders.at(-1)!.elector.whenLeader();
          followers.push(await election.join(second, { name: `${election.name}-${index}` }));
        }
        // `fetch` keeps idle connections for some seconds. The user's client of ioredis has one too.
        await until("few connections are left", () => proxy.connections <= (name.includes("ioredis") ? 3 : 2));
        await Promise.all(leaders.map(({ elector }) => elector.close()));
        await until("all followers lead", () => followers.every(({ elector }) => elector.reign !== null));
        await Promise.all(followers.map(({ elector }) => elector.close()));
        await until("no connection is left", () => proxy.connections <= (name.includes("ioredis") ? 1 : 0));
      }, never));

    test("again after their connections were closed", () =>
      Election.run(async (election) => {
        const proxy = await startProxy(server.port);
        election.defer(proxy.close);
        const store = await open(election, proxy.port);
        const leader = await election.join(await open(election));
        await leader.elector.whenLeader();
        const follower = await election.join(store);
        await later(300);
        proxy.cut();
        // This stands for the read of the next tick.
        const read = (): Promise<unknown> => store.read(election.name, new AbortController().signal).catch(() => null);
        await until("a read is answered", read);
        await leader.elector.close();
        await election.findLeader([follower]);
      }, never));

    test.runIf(name === "PostgreSQL with pg")("but not without the permission, nor through a pool of one", async () => {
      await askPostgres(server.port, "create role plain login; grant all on interregnum_elections to plain");
      await askPostgres(server.port, "revoke execute on function pg_notify, pg_backend_pid from public");
      for (const ownConnection of [true, false]) {
        await expectSilence(async (election) => {
          const pool = await openPool(server.port, { user: "plain", max: 1 });
          election.defer(() => pool.end());
          return postgres(pool, { ownConnection });
        });
      }
    });

    test.runIf(name.startsWith("PostgreSQL") && (mustBeThere || findServer("pgbouncer") !== null))(
      "but not behind PgBouncer, whose backends must not listen",
      async () => {
        const pooler = await startPgBouncer(server.port);
        try {
          await expectSilence((election) => open(election, pooler.port));
          expect(await askPostgres(pooler.port, "select count(*) from pg_listening_channels()")).toBe("0");
        } finally {
          await pooler.close();
        }
      },
    );

    test.runIf(name === "Redis with ioredis")("but not for a user without channels", async () => {
      await askRedis(server.port, "acl", "setuser", "plain", "on", ">secret", "~*", "resetchannels", "+@all");
      await expectSilence(async (election) => {
        const connection = await openIoRedis({ port: server.port, username: "plain", password: "secret" });
        election.defer(() => connection.disconnect());
        return redis(connection);
      });
    });

    test.runIf(name.startsWith("Redis"))("in a cluster", () =>
      Election.run(async (election) => {
        const node = await startRedisNode();
        election.defer(node.close);
        await askRedis(node.port, "config", "set", "cluster-announce-ip", "127.0.0.1");
        await askRedis(node.port, "cluster", "addslotsrange", "0", "16383");
        await until("it is up", async () => (await askRedis(node.port, "cluster", "info")).includes("state:ok"));
        type Cluster = Parameters<typeof redis>[0] & Record<"connect" | "disconnect" | "destroy", () => unknown>;
        const connect = async (): Promise<Store> => {
          const { Cluster } = await client<{ Cluster: new (nodes: object[], options: object) => Cluster }>("ioredis");
          const { createCluster } = await client<{ createCluster(options: object): Cluster }>("redis");
          const [socket, isIoRedis] = [{ host: "127.0.0.1", port: node.port }, name.includes("ioredis")];
          // By default ioredis gives up if the node has not named its slots in a second. A busy machine takes longer.
          const cluster = isIoRedis
            ? new Cluster([socket], { lazyConnect: true, slotsRefreshTimeout: never })
            : createCluster({ rootNodes: [{ socket }] });
          election.defer(() => (isIoRedis ? cluster.disconnect() : cluster.destroy()));
          await cluster.connect();
          return redis(cluster);
        };
        await passOn(election, [await connect(), await connect()]);
      }, never),
    );

    test.runIf(name === "etcd")("but not if fetch has only one connection", () =>
      expectSilence(async () => {
        let last: Promise<unknown> = Promise.resolve();
        const oneAtATime: typeof fetch = (url, request) => {
          const answer = last.then(() => fetch(url, request));
          last = answer.then((response) => response.clone().arrayBuffer()).catch(() => {});
          return answer;
        };
        return etcd({ url: `http://127.0.0.1:${server.port}`, fetch: oneAtATime });
      }),
    );

    test.runIf(name === "etcd")("with a login and two prefixes, but not for a user of single keys", async () => {
      const own = await startEtcd(["--bcrypt-cost", "4"]);
      const url = `http://127.0.0.1:${own.port}`;
      const allow = async (user: string, key: string, end: string): Promise<void> => {
        await askEtcd(own.port, "auth/user/add", { name: user, password: "secret" });
        await askEtcd(own.port, "auth/role/add", { name: user });
        await askEtcd(own.port, "auth/role/grant", {
          name: user,
          perm: { permType: "READWRITE", key: btoa(key), range_end: btoa(end) },
        });
        await askEtcd(own.port, "auth/user/grant", { user, role: user });
      };
      await Promise.all([
        allow("root", "a", "z"),
        allow("wide", "a", "z"),
        allow("narrow", "interregnum/t", "interregnum/u"),
      ]);
      await askEtcd(own.port, "auth/enable");
      try {
        await expectSilence(async () => etcd({ url, user: "narrow:secret" }));
        for (const prefix of ["first/", "second/"]) {
          const make = (): Store => etcd({ url, user: "wide:secret", prefix });
          await Election.run((election) => passOn(election, [make(), make()]), never);
        }
      } finally {
        await own.close();
      }
    });

    test.runIf(name.startsWith("Kubernetes"))("but not without the verb watch", async () => {
      const { store, repair } = await kind.openRefused!(server.port, "", "");
      await repair();
      await until("it is allowed", () =>
        store.read("any", new AbortController().signal).then(
          () => true,
          () => false,
        ),
      );
      await expectSilence(async () => store);
    });
  });
});
