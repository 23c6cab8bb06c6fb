// @module-tag long
/**
 * A database that fails over to a replica without the record. Then there can be two leaders in one epoch.
 * These tests check what docs/reference/stores/README.md promises instead.
 */
import { describe, expect, test } from "vitest";
import { createStoreElector, type StoreElector } from "../../store/index.ts";
import { now } from "./processes/reigns.ts";
import { askPostgres } from "./servers/kinds/postgres.ts";
import { askRedis } from "./servers/kinds/redis.ts";
import { storeKinds } from "./servers/kinds.ts";
import { startProxy } from "./servers/proxy.ts";
import { type Server, startPostgresReplica, startRedis } from "./servers/servers.ts";

const tickMs = 100;
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** A way to create a replica of a store. */
interface Replication {
  /** The name of the store. */
  readonly store: string;
  replicate(port: number): Promise<Server>;
  /** Whether the replica at a port is connected to the primary, and has the primary's earlier data. */
  isInStep(port: number): Promise<boolean>;
  promote(port: number): Promise<unknown>;
}

const replications: readonly Replication[] = [
  {
    store: "Redis with ioredis",
    replicate: startRedis,
    isInStep: async (port) => (await askRedis(port, "info", "replication")).includes("master_link_status:up"),
    promote: (port) => askRedis(port, "replicaof", "no", "one"),
  },
  {
    store: "PostgreSQL with pg",
    replicate: startPostgresReplica,
    isInStep: async (port) => (await askPostgres(port, "select count(*) from pg_stat_wal_receiver")) === "1",
    promote: (port) => askPostgres(port, "select pg_promote()"),
  },
];

describe.concurrent.each(replications)(
  "$store, after a failover to a replica that lacks the record,",
  (replication) => {
    const kind = storeKinds.find(({ name }) => name === replication.store)!;
    const isPassedOver = kind.missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

    test.skipIf(isPassedOver)("has two leaders for 4 ticks at most, and then one in a later epoch", async () => {
      const primary = await kind.serve!();
      const replicating = await startProxy(primary.port);
      const replica = await replication.replicate(replicating.port);
      const way = await startProxy(primary.port);
      const stores = await Promise.all([1, 2, 3].map(() => kind.open(way.port, "")));
      const electors: StoreElector[] = [];
      const leaders = (): readonly StoreElector[] => electors.filter(({ reign }) => reign !== null);
      let togetherMs = 0;
      let isOver = false;
      const until = async (what: string, isTrue: () => boolean | Promise<boolean>): Promise<void> => {
        const limit = now() + 30_000;
        while (!(await isTrue())) {
          if (now() > limit) throw new Error(`it did not happen that ${what}`);
          await later(5);
        }
      };
      /** Measures for how long two processes lead at the same time. */
      const watch = async (): Promise<void> => {
        for (let since: number | null = null; !isOver; await later(1)) {
          const at = now();
          since = leaders().length < 2 ? null : (since ?? at);
          togetherMs = Math.max(togetherMs, at - (since ?? at));
        }
      };
      try {
        await until("the replica is in step", () => replication.isInStep(replica.port).catch(() => false));
        replicating.silence();
        for (const { store } of stores) {
          electors.push(await createStoreElector({ store, name: "failover", tickMs, onError: () => {} }));
        }
        await until("all know the leader", () => electors.every(({ leaderName }) => leaderName !== null));
        const lost = leaders()[0]!.reign!.epoch!;
        const watched = watch();
        await primary.kill();
        await replication.promote(replica.port);
        way.redirect(replica.port);
        await until("somebody leads a later epoch", () => leaders().some(({ reign }) => reign!.epoch! > lost));
        await later(10 * tickMs);
        await until("one leads", () => leaders().length === 1);
        isOver = true;
        await watched;
        expect(togetherMs).toBeLessThanOrEqual(4 * tickMs);
        expect(leaders()[0]!.reign!.epoch).toBeGreaterThan(lost);
      } finally {
        isOver = true;
        await Promise.all(electors.map((elector) => elector.close()));
        await Promise.all(stores.map((store) => store.close()));
        await Promise.all([way, replicating].map((proxy) => proxy.close()));
        await Promise.all([primary, replica].map((server) => server.close()));
      }
    });
  },
);
