// @module-tag long
/** The fake Redis of `interregnum/testing` answers the same random commands as a real server, through both clients. */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { commands } from "../../../../model/scheduler/fakes/redis-commands.ts";
import { checkElection, loadFakeRedis } from "../../../../model/testing/index.ts";
import { client } from "./servers/kind.ts";
import { redisKinds } from "./servers/kinds/redis.ts";
import { type Server, startRedis } from "./servers/servers.ts";
import { isPassedOver } from "./servers/tools.ts";

type Client = Record<string, (...args: unknown[]) => Promise<unknown>>;
type Call = readonly [method: string, ...args: unknown[]];

const pick = fc.constantFrom;
const [key, text] = [pick("a", "b", "c"), pick("x", "y", "7", "-2", "", 'é"\\\n')];
/** No key expires during a run, unless it does so at once. */
const [seconds, ms] = [pick(1000, 5000, 0, -1), pick(1_000_000, 5_000_000, 0, -1)];
const [index, score] = [pick(0, 1, -1, -2, 9), pick(1, 2, 2.5, -3)];
const bound = pick("-inf", "+inf", "1", "(1", "2.5", "x");
const call = (name: string, ...args: readonly fc.Arbitrary<unknown>[]): fc.Arbitrary<Call> =>
  fc.tuple(fc.constant(name), ...args);

/** By the names of the package `redis`. Those of `ioredis` are in lower case. */
const common: readonly fc.Arbitrary<Call>[] = [
  call("ping"),
  call("select", pick(0)),
  ...["get", "del", "unlink", "exists", "ttl", "pTTL", "persist", "incr", "decr", "hGetAll", "hLen", "zCard"].map(
    (name) => call(name, key),
  ),
  ...["set", "setNX", "getSet", "hGet", "hExists", "hDel", "zRem", "zScore", "zRank"].map((name) =>
    call(name, key, text),
  ),
  ...["incrBy", "decrBy"].map((name) => call(name, key, index)),
  call("mGet", fc.tuple(key, key)),
  call("setEx", key, seconds, text),
  call("pSetEx", key, ms, text),
  call("expire", key, seconds),
  call("pExpire", key, ms),
  call("expireAt", key, pick(1, 4e9)),
  call("pExpireAt", key, pick(1, 4e12)),
  call("hSet", key, text, text),
  call("hmGet", key, fc.tuple(text, text)),
  call("hIncrBy", key, text, index),
  call("zRange", key, index, index),
  call("zRemRangeByScore", key, bound, bound),
];

const script = pick(
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end",
  "return redis.call('set', KEYS[1], ARGV[1], 'PX', 1000 * 1000, 'NX')",
  "return redis.pcall('incr', KEYS[1])",
  "return { 1, 2.7, -2.7, true, false, ARGV[1], { KEYS[1] }, nil, 9 }",
  "redis.call('zadd', KEYS[1], 5 / 2, ARGV[1]) return redis.call('zrange', KEYS[1], 0, -1)",
  "return tostring((tonumber(ARGV[1]) or 4) / 2) .. #ARGV[1] .. type(redis.call('get', KEYS[1]))",
  "return redis.call('set', KEYS[1], 'n' .. tostring((tonumber(ARGV[1]) or 4) / 2))",
  "return redis.call('hset', KEYS[1], unpack({ ARGV[1], 1 }))",
  "return redis.error_reply('MINE no')",
  "return (",
  "owner = 1 return owner",
);

const byClient: Readonly<Record<"ioredis" | "redis", fc.Arbitrary<Call>>> = {
  ioredis: fc.oneof(
    ...common.map((each) => each.map(([name, ...args]): Call => [name.toLowerCase(), ...args])),
    { weight: 6, arbitrary: call("set", key, text, pick("PX", "px", "EX"), ms, pick("NX", "XX", "GET", "KEEPTTL")) },
    { weight: 3, arbitrary: call("zadd", key, score, text) },
    { weight: 10, arbitrary: call("eval", script, pick(1), key, text) },
    call("set", key, text, pick({ PX: 1_000_000 })),
    call("hset", key, pick({ x: "1" })),
    call("evalsha", pick("f".repeat(40)), pick(0)),
  ),
  redis: fc.oneof(
    ...common,
    { weight: 3, arbitrary: call("set", key, text, fc.record({ PX: pick(1_000_000), NX: fc.boolean() })) },
    {
      weight: 3,
      arbitrary: call(
        "set",
        key,
        text,
        fc.record({ expiration: pick({ type: "EX", value: 1000 }), condition: pick("NX", "XX") }),
      ),
    },
    call("set", key, text, pick({ EX: 1000, PX: 5_000_000 }, { NX: true, XX: true }, { PX: 0 })),
    call("set", key, pick(undefined, {}, 5)),
    call("eval", script, pick({ keys: ["a"], arguments: [7] })),
    call("expireAt", key, pick(new Date(4e12))),
    { weight: 3, arbitrary: call("zAdd", key, fc.record({ score, value: text }, { noNullPrototype: true })) },
    { weight: 10, arbitrary: call("eval", script, fc.record({ keys: fc.tuple(key), arguments: fc.tuple(text) })) },
  ),
};

/** The reply, or the first word of the error. Time passes between the two servers. */
async function attempt(redis: Client, [method, ...args]: Call): Promise<unknown> {
  try {
    const reply = await redis[method]!(...args);
    const unit = { ttl: 500, pttl: 500_000 }[method.toLowerCase()];
    return unit !== undefined && Number(reply) > 0
      ? Math.min(1000, Math.round(Number(reply) / unit))
      : JSON.stringify(reply);
  } catch (error) {
    return (error as Error).message.split(" ")[0];
  }
}

function listMethods(owner: object): readonly string[] {
  const parent = Object.getPrototypeOf(owner);
  if (parent === null) return [];
  const members = Object.entries(Object.getOwnPropertyDescriptors(owner));
  return [...members.flatMap(([name, { value }]) => (typeof value === "function" ? name : [])), ...listMethods(parent)];
}

/** The events of a client from now on. */
function recordEvents(redis: Client): readonly string[] {
  const events: string[] = [];
  for (const event of ["connecting", "connect", "ready", "error", "close", "reconnecting", "end"])
    void redis["on"]!(event, () => events.push(event));
  return events;
}

describe.skipIf(redisKinds.some(isPassedOver))("The fake Redis", () => {
  let server: Server;
  beforeAll(async () => {
    server = await startRedis();
  });
  afterAll(() => server?.close());

  describe.each(["ioredis", "redis"] as const)("with the methods of %s", (name) => {
    let real: Client;
    let create: () => unknown;
    const empty = async (): Promise<readonly [Client, Client]> => {
      await real[name === "redis" ? "flushAll" : "flushall"]!();
      return [create() as Client, real];
    };

    async function connect(port: number): Promise<Client> {
      const { Redis, createClient } = await client<{
        Redis: new (url: string) => Client;
        createClient(options: object): Client;
      }>(name);
      const url = `redis://127.0.0.1:${port}`;
      return name === "redis" ? ((await createClient({ url })["connect"]!()) as Client) : new Redis(url);
    }

    beforeAll(async () => {
      real = await connect(server.port);
      create = await loadFakeRedis(name);
    });
    afterAll(() => real[name === "redis" ? "close" : "quit"]!());

    test("gives the replies of the real one to random commands", async () => {
      const used = new Set<string>();
      const property = fc.asyncProperty(fc.array(byClient[name], { maxLength: 60, size: "max" }), async (calls) => {
        const [fake] = await empty();
        for (const each of calls) expect(await attempt(fake, each)).toEqual(await attempt(real, each));
        for (const [method] of calls) used.add(method.toLowerCase());
      });
      await fc.assert(property, { numRuns: 200 });
      expect(Object.keys(commands).filter((command) => !used.has(command))).toEqual(["time"]);
    });

    test("has a method for each command of the real client, and none in another spelling", async () => {
      const fake = create() as Client;
      const { list } = await client<{ list: readonly string[] }>("@ioredis/commands");
      const isCommand = (method: string): boolean =>
        name === "redis"
          ? !/^(_|\w+PubSub|reAuthenticate|setDirtyWatch)/.test(method)
          : list.includes(method.replace(/Buffer$/, ""));
      const methods = listMethods(real).filter(isCommand);
      expect(methods.length).toBeGreaterThan(500);
      expect(methods.filter((method) => fake[method] === undefined)).toEqual([]);
      const spellings = [
        "pexpire",
        "pExpire",
        "evalsha",
        "evalSha",
        "setnx",
        "setNx",
        "setNX",
        "defineCommand",
        "getAsync",
        "setLock",
      ];
      expect(spellings.filter((method) => typeof fake[method] !== typeof real[method])).toEqual([]);
    });

    test("emits the events of the real client, and of the manual, if the server restarts", async () => {
      const own = await startRedis();
      onTestFinished(() => own.close());
      const redis = await connect(own.port);
      onTestFinished(() => void redis[name === "redis" ? "destroy" : "disconnect"]!());
      await redis["ping"]!();
      const events = recordEvents(redis);
      const listAttempts = (): string[] => events.join().split(/(?<=reconnecting),?/);
      const countFailures = (): number => events.filter((event) => event === "reconnecting").length;
      await own.kill();
      // A dying server can still accept a connection. The second attempt that ends from now on began after its death.
      const afterDeath = countFailures() + 1;
      await vi.waitUntil(() => countFailures() > afterDeath, 60_000);
      await own.start();
      await vi.waitUntil(() => events.includes("ready"), 60_000);

      const page = readFileSync(new URL("../../../../docs/reference/testing/fakes.md", import.meta.url), "utf8");
      const [lost, refused, connected] = [...page.matchAll(/^\| the .* \| (.*) \| (.*) \|$/gm)].map((cells) =>
        cells[name === "ioredis" ? 1 : 2]!.replaceAll(/[` ]/g, ""),
      );
      const attempts = listAttempts();
      expect([attempts[0], attempts[afterDeath], attempts.at(-1)]).toEqual([lost, refused, connected]);
      const simulated: (readonly string[])[] = [];
      await checkElection({
        ...{ leaseMs: 100, processes: 2, shared: create },
        replay: { seed: 1, deviations: [{ process: 1, at: "call of ping", count: 1, kind: "outage", ms: 50 }] },
        async process(given, { id }) {
          const fake = given as Client;
          if (fake["status"] ?? fake["isReady"]) simulated[id - 1] = recordEvents(fake);
          await fake["ping"]!().catch(() => {});
          return { leads: () => id === 1 };
        },
      });
      expect(simulated.map(String)).toEqual([`${lost},${refused},${connected}`, ""]);
    });

    test("runs a transaction, and lets a key expire, as the real one does", async () => {
      const [fake, wanted] = await Promise.all(
        (await empty()).map(async (redis) => {
          const multi = redis["multi"]!() as unknown as Record<string, (...args: unknown[]) => typeof multi>;
          const replies = await multi["set"]!("a", "1")["incr"]!("a")["get"]!("a")["exec"]!();
          await redis[name === "redis" ? "pExpire" : "pexpire"]!("a", 20);
          await sleep(50);
          return [replies, await redis["get"]!("a")];
        }),
      );
      expect(fake).toEqual(wanted);
    });
  });
});
