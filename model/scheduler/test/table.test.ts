// @module-tag long
/** The verdict for each fault, the faults that locks have, and the claims about a stopped process. */
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { createLease } from "../../bench/scheduler/leases.ts";
import {
  type Contender,
  checkElection,
  type Election,
  exploreElection,
  type FakePg,
  type FakeRedis,
  type Fault,
  fakeBrowser,
  fakePostgres,
  loadFakeRedis,
  type Row,
} from "../../testing/index.ts";

const listBad = (rows: readonly Row[] = []): readonly string[] =>
  rows.filter(({ failures }) => failures.length > 0).map(({ fault }) => fault);

describe("With a table", () => {
  const faults: readonly Fault[] = ["late reply", "refusal", "crash"];
  const buggy = { ...createLease("counts from the reply"), processes: 2, faults, walks: 5, mostDelays: 6 };

  test("the search goes on, and each failure has a row and a replay", async () => {
    const { rows, text } = await exploreElection({ ...buggy, table: {} });
    expect(rows!.filter(({ fault }) => faults.includes(fault as Fault))).toMatchObject([
      { fault: "late reply", safety: "two", leaderReturns: true },
      { fault: "refusal", safety: "one", failures: [] },
      { fault: "crash", safety: "one", failures: [] },
    ]);
    expect(text).toContain('table: {"late reply":"two"}');
    const [{ claim, schedule }] = rows!.flatMap(({ failures }) => failures) as [Row["failures"][0]];
    expect((await exploreElection({ ...buggy, replay: schedule })).counterexample?.claim).toBe(claim);
  });

  test("a test passes if no row is worse, and fails otherwise", async () => {
    await checkElection({ ...buggy, table: { "late reply": "two", crash: "two" } });
    await expect(checkElection({ ...buggy, table: { refusal: "two" } })).rejects.toThrow(/Violated.*late reply/s);
    await expect(checkElection({ ...buggy, table: { "late reply": "fenced" } })).rejects.toThrow(/epochs tell/);
  });

  test("a budget that ends before a row gives no verdict", async () => {
    const election = { ...buggy, budgetMs: 1, table: { together: "one" } };
    await expect(checkElection({ ...election, faults: ["crash", "refusal"] })).rejects.toThrow(/no verdict.*budgetMs/s);
  });

  test("a row that the search has not is refused", async () => {
    await expect(checkElection({ ...buggy, table: { "late replies": "two" } })).rejects.toThrow(/"late replies"/);
  });
});

test("A pass lists the faults that were not tried", async () => {
  const { text, notTried } = await checkElection({ ...createLease(), faults: ["crash", "lost message"], walks: 0 });
  expect(text).toMatch(/since faults does not name them: late request, .*clock ahead/);
  expect(text).toMatch(/since they were possible in no run: lost message/);
  expect(notTried).not.toContain("crash");
});

test("A search that its budget ends has reported its progress, and says that it is incomplete", async () => {
  const counts: number[] = [];
  const onProgress = ({ schedules }: { readonly schedules: number }): unknown => counts.push(schedules);
  const report = await checkElection({ ...createLease(), deviations: 4, budgetMs: 1_500, onProgress });
  expect([report.isCutShort, counts.length > 0]).toEqual([true, true]);
  expect(report.text).toContain("The search is incomplete");
});

test("A lease that compares the clocks of two processes fails only if one is ahead", async () => {
  const { rows } = await exploreElection({
    ...{ leaseMs: 300, processes: 2, faults: ["clock ahead", "crash"], walks: 0, table: {} },
    shared() {
      let [owner, untilMs] = [0, 0];
      return {
        async take(id: number, nowMs: number) {
          if (owner === id || untilMs <= nowMs) [owner, untilMs] = [id, nowMs + 300];
          return owner === id;
        },
      };
    },
    process(store, { id }) {
      let untilMs = 0;
      setInterval(async () => {
        const nowMs = Date.now();
        if (await store.take(id, nowMs)) untilMs = nowMs + 250;
      }, 100);
      return { leads: () => Date.now() < untilMs };
    },
  });
  expect(listBad(rows)).toEqual(["clock ahead"]);
});

test("A key of Redis survives a restart of the store, but not a failover", async () => {
  const { rows } = await exploreElection<FakeRedis>({
    ...{ leaseMs: 300, processes: 2, faults: ["store restart", "store failover"], walks: 0, table: {} },
    shared: await loadFakeRedis(),
    recover: (redis, ms) => redis.loseWrites(ms),
    process(redis, { id }) {
      let untilMs = 0;
      setInterval(
        async () => {
          const nowMs = Date.now();
          if (await redis.set("leader", id, "PX", 300, "NX").catch(() => null)) untilMs = nowMs + 290;
        },
        60 + 10 * id,
      );
      return { leads: () => Date.now() < untilMs };
    },
  });
  expect(listBad(rows)).toEqual(["store failover"]);
});

describe("An advisory lock", () => {
  const hold = (isHeedful: boolean): Election<FakePg> => ({
    ...{ leaseMs: 200, processes: 2, shared: fakePostgres },
    process({ Client }) {
      let leads = false;
      void (async () => {
        for (; ; await sleep(100)) {
          const client = new Client();
          const ended = new Promise((resolve) => client.on("error", resolve));
          await client.connect();
          const { rows } = await client.query("select pg_try_advisory_lock($1) as ok", [1]);
          leads = rows[0]!["ok"] === true;
          if (leads) await (isHeedful ? ended : new Promise(() => {}));
          leads = false;
          await client.end();
        }
      })();
      return { leads: () => leads };
    },
  });

  test.each([
    [300, "two"],
    [0, "one"],
  ])(
    "that a pool has taken with an idleTimeoutMillis of %i has this many leaders: %s",
    async (idleTimeoutMillis, safety) => {
      const report = await exploreElection({
        ...{ leaseMs: 500, faults: [], walks: 0, shared: fakePostgres },
        process({ Pool }) {
          const pool = new Pool({ idleTimeoutMillis });
          let leads = false;
          setInterval(async () => {
            leads ||= (await pool.query("select pg_try_advisory_lock(1) as ok")).rows[0]!["ok"] === true;
          }, 200);
          return { leads: () => leads };
        },
      });
      expect(report.safety).toBe(safety);
    },
  );

  test("is not waited for beyond statement_timeout", async () => {
    const { Client } = fakePostgres();
    const clients = [new Client(), new Client({ statement_timeout: 5 })];
    for (const client of clients) await client.connect();
    await clients[0]!.query("select pg_advisory_lock(1)");
    await expect(clients[1]!.query("select pg_advisory_lock(1)")).rejects.toMatchObject({ code: "57014" });
  });

  test("has a pool whose events, release and end have no faults", async () => {
    const { checked } = await checkElection({
      ...{ leaseMs: 100, processes: 1, walks: 0, faults: ["refusal", "lost message"], shared: fakePostgres },
      async process({ Pool }, { claim }) {
        const pool = new Pool({ max: 1, connectionTimeoutMillis: 10 });
        let connections = 0;
        pool.on("connect", () => connections++);
        const client = await pool.connect().catch(() => null);
        if (client === null) return { leads: () => true };
        claim("connect is emitted", connections === 1);
        claim(
          "a full pool gives up",
          await pool.connect().then(
            () => false,
            () => true,
          ),
        );
        client.release();
        expect(() => client.release()).toThrow(/already been released/);
        void pool.end();
        return { leads: () => true };
      },
    });
    expect(checked).toContain("a full pool gives up");
  });

  test("is released by a crash", async () => {
    const { notTried } = await checkElection({ ...hold(false), faults: ["crash", "restart"], walks: 20 });
    expect(notTried).not.toContain("crash");
  });

  test("has two leaders for good only if the holder ignores the end of its connection", async () => {
    const find = async (isHeedful: boolean): Promise<readonly string[]> => {
      const { rows, notTried } = await exploreElection({
        ...hold(isHeedful),
        faults: ["lost connection"],
        walks: 0,
        table: {},
      });
      expect(notTried).not.toContain("lost connection");
      return rows!.flatMap(({ failures }) => failures.map(({ claim }) => claim));
    };
    expect(await find(false)).toContain("only one leader remains");
    expect(await find(true)).not.toContain("only one leader remains");
  });
});

test.each([
  [{}, "one"],
  [{ steal: true }, "two"],
  [{ mode: "shared" }, "two"],
] as const)("A Web Lock with the options %j has this many leaders: %s", async (options, safety) => {
  const report = await exploreElection({
    ...{ leaseMs: 200, walks: 20, shared: fakeBrowser },
    process({ locks }) {
      let leads = false;
      locks.request("jobs", options, () => new Promise(() => (leads = true))).catch(() => {});
      return { leads: () => leads };
    },
  });
  expect([report.safety, report.leaderReturns]).toEqual([safety, true]);
});

test.each([
  ["return redis.call('lpush', 'a', 'b')", "lpush"],
  ["return cjson.encode({})", "cjson"],
  ["return 'n' .. 4 // 2", "Lua 5.1"],
])("The script %s gives no verdict, even if the code catches the error", async (script, word) => {
  const report = exploreElection({
    ...{ leaseMs: 100, shared: await loadFakeRedis() },
    async process(redis, { id }) {
      await redis.eval(script, 0).catch(() => {});
      return { leads: () => id === 1 };
    },
  });
  await expect(report).rejects.toMatchObject({ code: "scheduler-fake", message: expect.stringContaining(word) });
});

test.each<[string, string | undefined, (db: { ping(): Promise<void> }) => Contender]>([
  ["leads", "it leads after stop", () => ({ leads: () => true, stop() {} })],
  ["calls", "a timer calls ping", (db) => ({ leads: () => false, stop: () => void setTimeout(db.ping, 50) })],
  ["keeps a timer", "it still has a timer", () => ({ leads: () => false, stop: () => void setInterval(() => {}, 50) })],
  ["lets a last timer end", undefined, () => ({ leads: () => false, stop: () => void setTimeout(() => {}, 50) })],
])("A process that %s after stop has this failure: %s", async (_, why, create) => {
  const { rows } = await exploreElection({
    ...{ leaseMs: 100, processes: 1, faults: [], walks: 0, table: {} },
    shared: () => ({ async ping() {} }),
    process(db) {
      setTimeout(() => {}, 5);
      return create(db);
    },
  });
  const { failures } = rows!.find(({ fault }) => fault === "stop")!;
  expect(failures).toMatchObject(
    why ? [{ claim: "a stopped process is quiet", why: expect.stringContaining(why) }] : [],
  );
});

test.each(["ioredis", "redis"] as const)(
  "The client of %s gets ready, and is closed only for the process that quits",
  async (name) => {
    const answers: unknown[] = [];
    await checkElection({
      ...{ leaseMs: 100, processes: 2, replay: { seed: 1, deviations: [] }, shared: await loadFakeRedis(name) },
      async process(given, { id }) {
        const redis = given as FakeRedis & NodeJS.EventEmitter & { quit(): Promise<unknown> };
        await new Promise((resolve) => redis.once("ready", resolve));
        await (id === 1 ? redis.quit() : sleep(20));
        answers[id - 1] = await redis.get("a").catch(String);
        return { leads: () => id === 1 };
      },
    });
    expect(answers).toEqual([expect.stringContaining("is closed"), null]);
  },
);
