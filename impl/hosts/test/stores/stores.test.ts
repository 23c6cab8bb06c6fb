// @module-tag long
/**
 * Elections over real stores, with their usual clients. If a store is missing, its tests are skipped with the
 * reason, or fail with INTERREGNUM_RUNTIMES=all.
 */
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { createStoreElector, type Store, type StoreElector } from "../../store/index.ts";
import { type OpenStore, type StoreKind, storeKinds, testDirectory } from "./servers/kinds.ts";
import { startProxy, type TestProxy } from "./servers/proxy.ts";
import type { Server } from "./servers/servers.ts";

const mustBeThere = process.env["INTERREGNUM_RUNTIMES"] === "all";
const tickMs = 100;
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** A process of the election, with its own connection. */
interface Member {
  readonly elector: StoreElector;
  readonly proxy: TestProxy | null;
  readonly errors: unknown[];
  /** While this is true, no answer of the store arrives. */
  isDeaf: boolean;
}

describe.each(storeKinds.map((kind) => [kind.name, kind] as const))("%s", (_name, kind: StoreKind) => {
  const why = kind.missing === null || (mustBeThere && !kind.name.includes("node:sqlite")) ? null : kind.missing;
  describe.skipIf(why !== null)(why === null ? "in an election" : `passed over, since ${why}`, () => {
    const directory = testDirectory();
    let server: Server | null = null;
    let members: Member[] = [];
    let opened: OpenStore[] = [];
    let proxies: TestProxy[] = [];
    /** The name of this test's election, and the leader of each epoch. */
    let name = "";
    let led = new Map<number, StoreElector>();

    beforeAll(async () => {
      server = (await kind.serve?.()) ?? null;
    });
    afterAll(async () => {
      await server?.close();
      directory.remove();
    });
    afterEach(async () => {
      await Promise.all(members.map(({ elector }) => elector.close()));
      await Promise.all(opened.map((store) => store.close()));
      await Promise.all(proxies.map((proxy) => proxy.close()));
      [members, opened, proxies, led] = [[], [], [], new Map()];
    });

    const join = async (): Promise<Member> => {
      const proxy = server === null ? null : await startProxy(server.port);
      if (proxy !== null) proxies.push(proxy);
      const open = await kind.open(proxy?.port ?? 0, directory.path);
      opened.push(open);
      const errors: unknown[] = [];
      const heard = async <T>(answer: Promise<T>): Promise<T> => {
        const value = await answer;
        while (member.isDeaf) await later(tickMs);
        return value;
      };
      const store: Store = {
        read: (...question) => heard(open.store.read(...question)),
        write: (...question) => heard(open.store.write(...question)),
      };
      const member = { proxy, errors, isDeaf: false } as { -readonly [Key in keyof Member]: Member[Key] };
      member.elector = await createStoreElector({ store, name, tickMs, onError: (error) => errors.push(error) });
      members.push(member);
      member.elector.on("leader", ({ epoch }) => {
        // The processes share one clock here, so there must never be two leaders.
        expect(members.filter(({ elector }) => elector.reign !== null)).toEqual([member]);
        expect(led.get(epoch!) ?? member.elector).toBe(member.elector);
        led.set(epoch!, member.elector);
      });
      return member;
    };
    const gathered = async (election: string, size: number): Promise<void> => {
      name = election;
      for (let i = 0; i < size; i++) await join();
    };
    /** Waits until one of these processes leads. The limit allows for a busy machine. */
    const leaderAmong = async (some: readonly Member[]): Promise<Member> => {
      const limit = Date.now() + 20_000;
      for (;;) {
        const leader = some.find(({ elector }) => elector.reign !== null);
        if (leader !== undefined) return leader;
        if (Date.now() > limit) throw new Error(`nobody leads: ${members.flatMap(({ errors }) => errors).join("; ")}`);
        await later(5);
      }
    };
    const others = (member: Member): readonly Member[] => members.filter((other) => other !== member);

    test("accepts one of many writes with the same version, and none with an earlier version", async () => {
      const stores = await Promise.all(Array.from({ length: 5 }, () => kind.open(server?.port ?? 0, directory.path)));
      opened.push(...stores);
      const { signal } = new AbortController();
      const record = { epoch: 5, holder: "somebody", leaseMs: 3_000 };
      const race = async (over: string | null): Promise<string> => {
        const rivals = [...stores, ...stores].map(({ store }, index) =>
          store.write("race", { ...record, epoch: record.epoch + index }, over, signal),
        );
        const versions = (await Promise.all(rivals)).filter((version) => version !== null);
        expect(versions).toHaveLength(1);
        return versions[0]!;
      };
      const [{ store }] = stores as [OpenStore];
      expect(await store.read("race", signal)).toBeNull();
      const first = await race(null);
      const second = await race(first);
      expect(await store.write("race", record, first, signal)).toBeNull();
      expect(await store.write("race", { ...record, holder: null }, second, signal)).not.toBeNull();
      expect(await store.read("race", signal)).toMatchObject({ epoch: 5, holder: null });
    });

    test("has one leader, and a new one in a later epoch after it is closed", async () => {
      await gathered("hand-over", 10);
      const first = await leaderAmong(members);
      const { epoch } = first.elector.reign!;
      await first.elector.close();
      const second = await leaderAmong(others(first));
      expect(second.elector.reign!.epoch).toBeGreaterThan(epoch!);
    });

    test("replaces a leader without answers after its lease, and keeps the new one when it returns", async () => {
      await gathered("deaf-leader", 3);
      const first = await leaderAmong(members);
      first.isDeaf = true;
      await leaderAmong(others(first));
      expect(first.elector.reign).toBeNull();
      first.isDeaf = false;
      await later(10 * tickMs);
      await leaderAmong(members);
    });

    test.skipIf(kind.serve === undefined)(
      "continues after connections were closed, and after they became silent",
      async () => {
        await gathered("cut", 3);
        const first = await leaderAmong(members);
        for (const { proxy } of members) proxy!.cut();
        await later(2 * tickMs);
        await leaderAmong(members);
        for (const { proxy } of members) proxy!.silence();
        await later(5 * tickMs);
        await leaderAmong(members);
        expect(first.elector.identity).not.toBe("");
      },
    );

    test.skipIf(kind.serve === undefined)("continues after the server was killed and restarted", async () => {
      await gathered("restart", 3);
      await leaderAmong(members);
      const before = Math.max(...led.keys());
      await server!.kill();
      await later(8 * tickMs);
      await server!.start();
      const next = await leaderAmong(members);
      expect(next.elector.reign!.epoch).toBeGreaterThanOrEqual(before);
    });
  });
});
