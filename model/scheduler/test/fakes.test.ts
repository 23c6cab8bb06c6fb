// @module-tag long
/** What the fakes refuse, and when they tell of a lost connection. `impl/hosts/test/stores` has the real clients. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { exploreElection, type FakePg, fakePostgres, loadFakeRedis } from "../../testing/index.ts";

type Client = Record<string, (...args: unknown[]) => unknown>;

const fakes = {
  ioredis: await loadFakeRedis(),
  redis: await loadFakeRedis("redis"),
  pg: () => new (fakePostgres().Client)(),
};

test.each<[keyof typeof fakes, string, unknown[], string]>([
  ["ioredis", "hkeys", ["a"], "method hkeys"],
  ["ioredis", "subscribe", ["a"], "method subscribe"],
  ["ioredis", "set", ["a", "b", "IFEQ", "c"], "option IFEQ"],
  ["redis", "zRangeWithScores", ["a"], "method zRangeWithScores"],
  ["redis", "set", ["a", "b", { nx: true }], "option nx"],
  ["redis", "set", ["a", "b", "PX", 5], "arguments of set"],
  ["redis", "eval", ["return 1", { args: [] }], "option args"],
  ["pg", "escapeLiteral", ["a"], "method escapeLiteral"],
])(
  "With the fake of %s, %s%j gives no verdict, even if the code catches the error",
  async (name, method, args, word) => {
    const report = exploreElection<unknown>({
      ...{ leaseMs: 100, shared: fakes[name] },
      async process(client, { id }) {
        await (async () => (client as Client)[method]!(...args))().catch(() => {});
        return { leads: () => id === 1 };
      },
    });
    await expect(report).rejects.toMatchObject({ code: "scheduler-fake", message: expect.stringContaining(word) });
  },
);

test.each<[keyof typeof fakes, string, unknown[], string]>([
  ["ioredis", "on", ["monitor", () => {}], "event monitor"],
  ["ioredis", "duplicate", [{ commandTimeout: 5 }], "option commandTimeout"],
  ["pg", "query", [{ text: "select 1", query_timeout: 5 }], "option query_timeout"],
  ["redis", "duplicate", [{ socket: { reconnectStrategy: false } }], "option socket"],
  ["redis", "sendCommand", [["PING"], { asap: true }], "option asap"],
])("With the fake of %s, %s%j gives a verdict that says what is ignored", async (name, method, args, word) => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const { text, ignored } = await exploreElection<unknown>({
    ...{ leaseMs: 100, processes: 1, faults: [], walks: 0, shared: fakes[name] },
    async process(client, { id }) {
      await (client as Client)["connect"]!();
      await (client as Client)[method]!(...args);
      return { leads: () => id === 1 };
    },
  });
  expect(text).toMatch(new RegExp(`^No claim is violated.*\nThe fake ignores the ${word}`));
  expect([ignored, warn.mock.calls.flat()]).toEqual(Array(2).fill([expect.stringContaining(word)]));
});

test.each([
  [20, null],
  [16, "scheduler-fake"],
])("A parser of pg for the type %i is refused only if a result has that type", async (type, expected) => {
  const result = await exploreElection({
    ...{ leaseMs: 100, processes: 1, walks: 0, faults: [], shared: fakePostgres },
    process(pg) {
      (Reflect.get(pg, "types") as Client)["setTypeParser"]!(type, Number);
      return { leads: () => true };
    },
  }).then(
    ({ counterexample }) => counterexample,
    ({ code }) => code,
  );
  expect(result).toBe(expected);
});

test("An option of pg is also refused within an address", () => {
  expect(() => new (fakePostgres().Client)("postgres://db/jobs?options=-c%20idle_session_timeout=5")).toThrow(
    /option options/,
  );
});

test.each(["$1, 1", "$1::int"])("A key of pg that does not fit into (%s) is refused", async (key) => {
  const client = new (fakePostgres().Client)();
  await client.connect();
  await client.query(`select pg_try_advisory_lock(${key})`, [2 ** 31 - 1]);
  await expect(client.query(`select pg_try_advisory_lock(${key})`, [2 ** 31])).rejects.toThrow(/32 bits/);
});

describe("If a connection of pg is lost,", () => {
  const ignore = (): void => {};

  test.each<[string, boolean, (pg: FakePg) => Promise<unknown>]>([
    ["a client without a listener", true, ({ Client }) => new Client().connect()],
    ["a pool without one", true, ({ Pool }) => new Pool().query("select 1")],
    ["a client that is taken from a pool with one", true, ({ Pool }) => new Pool().on("error", ignore).connect()],
    ["a pool with one", false, ({ Pool }) => new Pool().on("error", ignore).query("select 1")],
    [
      "a client that gets one when it is taken",
      false,
      async ({ Pool }) => (await new Pool().connect()).on("error", ignore),
    ],
  ])("%s has an uncaught error: %s", async (_, isUncaught, connect) => {
    const { counterexample } = await exploreElection({
      ...{ leaseMs: 1000, processes: 1, walks: 30, shared: fakePostgres },
      async process(pg) {
        await connect(pg).catch(ignore);
        setTimeout(ignore, 10);
        return { leads: () => true };
      },
    });
    expect(counterexample?.claim).toBe(isUncaught ? "no error is left uncaught" : undefined);
  });

  test.each([
    [false, false, false],
    [true, false, true],
    [false, true, true],
  ])("a client with keepAlive: %s and queries: %s always notices: %s", async (keepAlive, hasQueries, notices) => {
    const { counterexample, rows } = await exploreElection({
      ...{ leaseMs: 100, processes: 2, table: {}, walks: 0, safety: "two", shared: fakePostgres },
      faults: ["lost connection", "lost message", "late message"],
      process({ Client }) {
        let leads = false;
        async function lead(): Promise<void> {
          leads = false;
          const client = new Client({ keepAlive }).on("error", () => lead().catch(ignore));
          await client.connect();
          await client.query("select pg_advisory_lock(1)");
          leads = true;
          setInterval(() => hasQueries && client.query("select 1").catch(ignore), 100);
        }
        lead().catch(ignore);
        return { leads: () => leads };
      },
    });
    expect(counterexample?.claim).toBe(notices ? undefined : "only one leader remains");
    const { overlapMs } = rows!.find(({ fault }) => fault === "lost connection with a fault")!;
    expect(overlapMs > 150).toBe(!hasQueries);
  });
});

test.each([true, false])(
  "A client of redis without a listener has an uncaught error only if it is a duplicate: %s",
  async (isOwn) => {
    const { counterexample } = await exploreElection<unknown>({
      ...{ leaseMs: 100, processes: 1, walks: 0, faults: ["lost connection"], shared: fakes.redis },
      async process(given) {
        const client = (isOwn ? (given as Client)["duplicate"]!() : given) as Client;
        client["on"]!("ready", () => {});
        await client["connect"]!();
        return { leads: () => true };
      },
    });
    expect(counterexample?.claim).toBe(isOwn ? "no error is left uncaught" : undefined);
  },
);
