// @module-tag long
/**
 * The rules for every adapter, against real stores with their usual clients. If a store is missing, its tests are
 * skipped with the reason, or fail with INTERREGNUM_RUNTIMES=all.
 */
import { randomUUID } from "node:crypto";
import { inspect } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
  askToResign,
  checkStore,
  readLastRun,
  runDue,
  runOnce,
  runOnSchedule,
  type Spread,
  type Store,
  spread,
} from "../../store/index.ts";
import { Election, later, type Member, until } from "./election.ts";
import { expectRest } from "./rest.ts";
import type { OpenStore } from "./servers/kind.ts";
import { type StoreKind, storeKinds, testDirectory } from "./servers/kinds.ts";
import { startProxy, type TestProxy } from "./servers/proxy.ts";
import type { Server } from "./servers/servers.ts";

const mustBeThere = process.env["INTERREGNUM_RUNTIMES"] === "all";

/** Each error has a code, a short cause and a remedy, and none is repeated. */
function expectClearErrors({ errors }: Member): void {
  expect(errors.length).toBeGreaterThan(0);
  for (const error of errors) {
    expect(error).toMatchObject({ code: expect.stringMatching(/^(store|record|no-leader)$/) });
    expect(error.message).toMatch(/^.{10,500}\n[A-Z].{10,300}$/);
  }
  expect(new Set(errors.map(({ message }) => message)).size).toBe(errors.length);
}

function describeStore(kind: StoreKind): void {
  const why = kind.missing === null || (mustBeThere && !kind.name.includes("node:sqlite")) ? null : kind.missing;
  describe.skipIf(why !== null)(why === null ? "in an election" : `passed over, since ${why}`, () => {
    const directory = testDirectory();
    const tickMs = kind.tickMs ?? 100;
    const hasServer = kind.serve !== undefined;
    let server: Server | null = null;
    let port = 0;

    beforeAll(async () => {
      server = (await kind.serve?.()) ?? null;
      port = server?.port ?? 0;
    });
    afterAll(async () => {
      await server?.close();
      directory.remove();
    });

    const rule = (name: string, applies: unknown, check: (election: Election) => Promise<unknown>): void =>
      test.skipIf(!applies)(name, () => Election.run(check, tickMs));
    const ruleOfGate: typeof rule = (name, applies, check) =>
      test.skipIf(!applies)(name, { tags: "gate" }, () => Election.run(check, tickMs));
    const openClient = async (election: Election, at = port): Promise<OpenStore> => {
      const opened = await kind.open(at, directory.path);
      election.defer(opened.close);
      return opened;
    };
    const open = async (election: Election, at = port): Promise<Store> => (await openClient(election, at)).store;
    // With this tick, a busy machine rarely costs a reign.
    const calm = { tickMs: 1_200 };
    const makeProxy = async (election: Election): Promise<TestProxy> => {
      const proxy = await startProxy(port);
      election.defer(proxy.close);
      return proxy;
    };
    const gather = async (election: Election, size: number, at = port): Promise<Member> => {
      for (let i = 0; i < size; i++) await election.join(await open(election, at));
      return election.findLeader();
    };

    describe("beside other elections,", { concurrent: true }, () => {
      ruleOfGate("passes checkStore", true, async (election) => {
        const remove = (name: string): unknown => kind.remove!(port, directory.path, name);
        const check = (): Promise<unknown> =>
          checkStore(() => open(election), { timeoutMs: 120_000, ...(kind.remove === undefined ? {} : { remove }) });
        // On a very busy machine, a request may run into the time limit of the adapter, here or in the server.
        const isLate = (error: unknown): boolean => /did not answer within|exceeded time limit/.test(String(error));
        await until("all is answered", () => check().catch((error) => (isLate(error) ? false : Promise.reject(error))));
      });

      ruleOfGate("has one leader, and a new one after it is closed", true, async (election) => {
        const first = await gather(election, 5);
        await first.elector.close();
        expect(await election.findLeader()).not.toBe(first);
      });

      rule("has a leader that resigns when it is asked to", true, async (election) => {
        const [store, reasons] = [await open(election), [] as string[]];
        await election.join(await open(election), calm);
        for (const { elector } of election.members) elector.on("lost", ({ reason }) => reasons.push(reason));
        await until("a leader resigns", async () => {
          await askToResign({ store, name: election.name }).catch(() => {});
          return later(calm.tickMs).then(() => reasons.includes("resigned"));
        });
      });

      ruleOfGate("runs each slot of a job once, and repeats a run that has thrown", true, async (election) => {
        const stores = [await open(election), await open(election)];
        const runs: { readonly at: number; readonly epoch: number }[] = [];
        const options = { name: election.name, tickMs: 2_500, onError() {}, onWarning() {} };
        const call = (store: Store, at: number, takeOver: boolean): Promise<unknown> =>
          runOnce({ ...options, store, at, toleranceMs: 0, takeOver }, ({ epoch }) => {
            if (runs.push({ at, epoch }) === 2) throw new Error("down");
          }).catch(String);
        await Promise.all(stores.map((store) => call(store, 0, false)));
        expect(await call(stores[0]!, 60_000, true)).toBe("Error: down");
        for (const at of [60_000, 60_000, 0]) await call(stores[1]!, at, true);
        expect(runs.map(({ at }) => at)).toEqual([0, 60_000, 60_000]);
        const epochs = runs.map(({ epoch }) => epoch);
        expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b));
      });

      rule("keeps the next slot of a schedule, for a later process to catch up", true, async (election) => {
        const store = await open(election);
        const job = { store, name: election.name, cron: "*/2 * * * * *", tickMs: 2_500, onError() {}, onWarning() {} };
        const stopping = new AbortController();
        await runOnSchedule({ ...job, signal: stopping.signal }, () => stopping.abort());
        const { at, next } = (await readLastRun(job))!;
        await later(4_000);
        const slots: Date[] = [];
        await runDue({ ...job, store: await open(election), catchUp: "all" }, (run) => slots.push(run.at));
        expect([next, ...slots.slice(0, 2)]).toEqual([2_000, 2_000, 4_000].map((ms) => new Date(at.getTime() + ms)));
      });

      ruleOfGate("spreads keys that need several records", true, async (election) => {
        const keys = Array.from({ length: 120 }, () => `Ü/${randomUUID()}`);
        const reigns = new Map<string, { readonly epoch: number; readonly signal: AbortSignal }>();
        const errors: unknown[] = [];
        const doubled: string[] = [];
        const join = async (): Promise<Spread> => {
          const options = { name: election.name, keys, ...calm, onError: errors.push.bind(errors), onWarning() {} };
          const shards = await spread({ ...options, store: await open(election) }, (key, reign) => {
            const last = reigns.get(key);
            if (last !== undefined && !(last.signal.aborted && last.epoch < reign.epoch)) doubled.push(key);
            reigns.set(key, reign);
          });
          election.defer(() => shards.close());
          return shards;
        };
        const both = [await join(), await join()];
        const reach = (shares: string): Promise<void> =>
          until(
            () => `the shares are ${shares}: ${errors.join("; ")}`,
            () => both.map(({ owned }) => owned.length).join() === shares,
          );
        await reach("60,60");
        await both[0]!.close();
        await reach("0,120");
        expect(doubled).toEqual([]);
      });

      rule("opens no connections at rest", hasServer, async (election) => {
        const proxy = await makeProxy(election);
        const store = await open(election, proxy.port);
        await expectRest(election, store, proxy, calm.tickMs);
      });

      rule("keeps its reign if one connection falls silent", hasServer, async (election) => {
        const proxy = await makeProxy(election);
        const store = await open(election, proxy.port);
        const fault = async (): Promise<void> => {
          // For 4 seconds after the start, `fetch` keeps several connections, and all would fall silent.
          await later(5 * calm.tickMs);
          proxy.silence();
          await later(4.5 * calm.tickMs);
        };
        // Without batches, the request on that connection runs into its time limit.
        await election.outlast([await election.join(store, calm)], fault, store.gathersRequests !== true);
      });

      rule("leads while the program keeps its client busy, and stops when that ends", true, async (election) => {
        const { store, occupy, end } = await openClient(election);
        const member = await election.join(store, calm);
        const repair = await occupy?.();
        await election.outlast([member], () => later(4.5 * calm.tickMs)).finally(repair);
        if (end === undefined) return;
        await end();
        await election.findError(member, /\nClose the elector before the client/);
        await until("it no longer leads", () => member.elector.reign === null);
      });

      rule("is not held up by locked records of other elections, old or new", kind.lock, async (election) => {
        const store = await open(election);
        const join = (name: string): Promise<Member> =>
          election.join(store, { name: `${election.name}-${name}`, ...calm });
        const [locked, free] = [await join("a"), await join("b")];
        await election.findLeader([locked]);
        const repairs = await Promise.all(["a", "c"].map((name) => kind.lock!(port, `${election.name}-${name}`)));
        try {
          const blocked = await join("c");
          await election.outlast([free, await join("d")], () => later(5 * calm.tickMs));
          expect([locked.elector.reign, blocked.elector.reign]).toEqual([null, null]);
        } finally {
          for (const repair of repairs) await repair();
        }
      });

      rule("replaces a leader without answers, and keeps the new one when it returns", true, async (election) => {
        const store = await open(election);
        let isDeaf = false;
        const hear = async <T>(answer: Promise<T>): Promise<T> => {
          const value = await answer;
          while (isDeaf) await later(tickMs);
          return value;
        };
        const first = await election.join({
          ...store,
          read: (...question) => hear(store.read(...question)),
          write: (...question) => hear(store.write(...question)),
        });
        await election.findLeader();
        const second = await election.join(await open(election));
        isDeaf = true;
        await election.findLeader([second]).finally(() => {
          isDeaf = false;
        });
        await until("the first one follows", () => first.elector.leaderName !== null);
      });

      rule("has no second leader and no lower epoch if the record is deleted", kind.remove, async (election) => {
        const first = await gather(election, 3);
        await until("all know the leader", () => election.members.every(({ elector }) => elector.leaderName !== null));
        const reigns = election.epochs.length;
        await kind.remove!(port, directory.path, election.name);
        await until("a new epoch begins", () => election.epochs.length > reigns);
        const errors = [first, ...election.members].flatMap((member) => member.errors);
        expect(errors.map(String)).toContainEqual(expect.stringMatching(/is gone after the epoch/));
      });

      rule("continues after connections were closed, and after they became silent", hasServer, async (election) => {
        const proxy = await makeProxy(election);
        await gather(election, 3, proxy.port);
        for (const fault of [proxy.cut, proxy.silence]) {
          fault();
          await later(5 * tickMs);
          await election.findLeader();
        }
      });

      rule("elects a leader if a login takes longer than a second", hasServer, async (election) => {
        const proxy = await makeProxy(election);
        proxy.connectMs = 1_300;
        await election.join(await open(election, proxy.port), { tickMs: Math.max(tickMs, 600) });
        await election.findLeader();
      });

      rule("says so if answers are too slow for the tick, and recovers", hasServer, async (election) => {
        const proxy = await makeProxy(election);
        const member = await gather(election, 1, proxy.port);
        proxy.roundTripMs = 4.2 * tickMs;
        await election.findError(member, /\n.*(raise|Raise) (tickMs|timeoutMs)/);
        proxy.roundTripMs = 0;
        await election.findLeader();
      });

      rule(
        "keeps few connections while nothing is answered, says so once, and recovers",
        hasServer,
        async (election) => {
          const proxy = await makeProxy(election);
          const member = await gather(election, 1, proxy.port);
          const before = proxy.connections;
          proxy.isHanging = true;
          await later(5 * tickMs);
          member.errors.length = 0;
          await later(35 * tickMs);
          await until("connections are closed", () => proxy.connections <= before + 4);
          await election.findError(member, /no leader/);
          expectClearErrors(member);
          proxy.isHanging = false;
          proxy.cut();
          await election.findLeader();
        },
      );

      rule("gives a hundred elections a leader, over few connections", hasServer, async (election) => {
        const proxy = await makeProxy(election);
        proxy.roundTripMs = 30;
        const store = await open(election, proxy.port);
        const names = Array.from({ length: store.gathersRequests ? 100 : 3 }, (_, i) => `${election.name}-${i}`);
        const members = await Promise.all(names.map((name) => election.join(store, { name, tickMs: 5 * tickMs })));
        await until("all lead", () => members.every(({ elector }) => elector.reign !== null));
        await until("few connections are open", () => proxy.connections <= 8);
      });
    });

    describe("alone on its server,", { concurrent: false }, () => {
      rule("leaves other people's data alone", kind.addOtherData, async (election) => {
        const store = await open(election);
        const first = await election.join(store);
        await election.join(store, { name: `${election.name}-b` });
        await election.findLeader([first]);
        const areKept = await kind.addOtherData!(port, directory.path, election.name);
        await later(3 * tickMs);
        await first.elector.close();
        await election.findLeader([await election.join(store)]);
        expect(await areKept()).toBe(true);
      });

      rule(
        "reports a refused login once and without its password, and recovers",
        kind.openRefused,
        async (election) => {
          const password = "s3cret-Of-the-test";
          const { store, close, repair } = await kind.openRefused!(port, directory.path, password);
          election.defer(close);
          const member = await election.join(store);
          await later(8 * tickMs);
          expectClearErrors(member);
          expect(inspect(member.errors, { depth: 10, showHidden: true })).not.toContain(password);
          await repair();
          await election.findLeader();
        },
      );

      rule("ends blocked writes in the server, and recovers", kind.block, async (election) => {
        const member = await gather(election, 1);
        const count = async (): Promise<number> => (await kind.countConnections?.(port)) ?? 0;
        const before = await count();
        const repair = await kind.block!(port, directory.path, election.name);
        try {
          await later(35 * tickMs);
          expect(member.elector.reign).toBeNull();
          await until("the server has ended them", async () => (await count()) <= before + 2);
        } finally {
          await repair();
        }
        await election.findLeader();
      });

      rule("limits its connections for a hundred elections while the store pauses", hasServer, async (election) => {
        const proxy = await makeProxy(election);
        const [store, slowTickMs] = [await open(election, proxy.port), 600];
        const join = (index: number): Promise<Member> =>
          election.join(store, { name: `${election.name}-${index}`, tickMs: slowTickMs });
        // Without batches, the others join during the pause, since a busy machine could not serve them all.
        const early = store.gathersRequests ? 100 : 3;
        await election.findLeader(await Promise.all(Array.from({ length: early }, (_, index) => join(index))));
        const repair = await kind.block?.(port, directory.path, election.name);
        proxy.isHanging = repair === undefined;
        const before = proxy.opened;
        const joining = Promise.all(Array.from({ length: 100 - early }, (_, index) => join(early + index)));
        await later(5_000);
        const opened = proxy.opened - before;
        await repair?.();
        await proxy.close();
        await joining;
        // Without batches, an election has a request and its repetition, and replaces both after 6 ticks.
        expect(opened).toBeLessThanOrEqual(store.gathersRequests ? 16 : 4 * 100);
      });

      ruleOfGate(
        "continues in no lower epoch after the server was killed and restarted",
        hasServer,
        async (election) => {
          await gather(election, 3);
          await server!.kill();
          await later(8 * tickMs);
          await server!.start();
          await election.findLeader();
        },
      );
    });
  });
}

// Most tests only wait, so two stores are tested at a time. More servers would take the processors from each other.
describe.concurrent.each([1, 2])("Lane %d:", (lane) => {
  for (const kind of storeKinds.filter((_, index) => index % 2 === lane - 1)) {
    describe(kind.name, { concurrent: false }, () => describeStore(kind));
  }
});
