import { randomUUID } from "node:crypto";
import { checkClient, describeFailure, endWithClient, readAdapterOptions, shareStore } from "../../adapter.ts";
import type { BatchStore } from "../../batch-store.ts";
import { gatherParts } from "../../batches.ts";
import { respectEarlierPlace } from "../../earlier-place.ts";
import { topicOf } from "../../releases.ts";
import { describeForeignRecord, type Store } from "../../store.ts";
import {
  findDatabase,
  findFirstDatabase,
  isCluster,
  isReply,
  linkBeside,
  listSecrets,
  type RedisLink,
  watchEnd,
} from "./redis-connection.ts";
import { findReleases, releaseChannel } from "./redis-releases.ts";

/** The methods of a client of the package `ioredis` that are used. */
export interface IoRedisClient {
  defineCommand: unknown;
  /** Runs a script in Lua. */
  eval(script: string, keys: number, ...keysAndArguments: string[]): Promise<unknown>;
}

/** The methods of a client of the package `redis` that are used. */
export interface NodeRedisClient {
  /** Runs a script in Lua. */
  eval(script: string, options: { keys: string[]; arguments: string[] }): Promise<unknown>;
}

/** The options for Redis. */
export interface RedisOptions {
  /** The prefix of the key, before the name of the election. `interregnum:` by default. */
  readonly prefix?: string;
  /**
   * Whether elections have a connection of their own, with the settings of the client: `true` by
   * default.
   *
   * @remarks
   * All elections with the same client share it. Without it, a command that takes long would cost
   * the leader its lead.
   */
  readonly ownConnection?: boolean;
  /**
   * After how many milliseconds without an answer that connection is replaced. By default this follows
   * from the tick.
   */
  readonly timeoutMs?: number;
}

/** Gives four texts for each key: the fields of its record, all empty if there is none, or `?` for other data. */
const readScript = `
local records = {}
for i, key in ipairs(KEYS) do
  local record = redis.pcall('HMGET', key, 'version', 'epoch', 'holder', 'leaseMs')
  if record.err and not string.find(record.err, 'WRONGTYPE') then return record end
  if record.err or (not record[1] and redis.call('HLEN', key) > 0) then record = { '?' } end
  records[i] = { record[1] or '', record[2] or '', record[3] or '', record[4] or '' }
end
return records`;

/**
 * Takes six arguments for each key, and writes it if it has the expected version. Clients repeat a
 * command after a lost connection, so a record that has the new version already counts as written. A release is published, if the user may.
 */
const writeScript = `
local written = {}
for i, key in ipairs(KEYS) do
  local over, version, epoch, holder, lease, topic = unpack(ARGV, 6 * i - 5, 6 * i)
  local found = redis.pcall('HGET', key, 'version')
  if type(found) == 'table' and not string.find(found.err, 'WRONGTYPE') then return found end
  if found == over or (over == '' and not found and redis.call('HLEN', key) == 0) then
    redis.call('HSET', key, 'version', version, 'epoch', epoch, 'holder', holder, 'leaseMs', lease)
    if topic ~= '' then redis.pcall('PUBLISH', '${releaseChannel}', topic) end
    found = version
  end
  written[i] = found == version and 1 or 0
end
return written`;

const remedies: readonly (readonly [RegExp, string])[] = [
  [/^(NOAUTH|WRONGPASS)|AUTH|password/, "Check the user and the password of the client."],
  [/NOPERM|ACL|can't (run|access)/, "Allow this user EVAL, HMGET, HGET, HLEN and HSET on the keys of elections."],
  [/READONLY|MASTERDOWN/, "Connect to the primary."],
  [/OOM/, "Free memory, or raise maxmemory."],
  [/MISCONF/, "Give the server a disk that it can write to."],
  [/NOREPLICAS/, "Start a replica: min-replicas-to-write asks for more."],
  [/BUSY|LOADING/, "Wait until the server has loaded its data, or ended its script."],
  [/^MOVED|CLUSTERDOWN/, "Give the client of a cluster, and check that all slots are served."],
  [/unknown command/, "Use a server that runs scripts with EVAL."],
  [/sentinel/i, "Check the addresses of the sentinels, and the name of the primary."],
];

const kinds = { prefix: "string", ownConnection: "boolean", timeoutMs: "number" } as const;

/**
 * A key of Redis or Valkey as the store of an election. It never expires.
 *
 * @remarks
 * All elections of a client share one connection for requests and one for wake-ups, with its settings and without its
 * listeners. With `ioredis`, requests use the database that is selected when you call this function. A key with other
 * data is left alone, and reported.
 *
 * In a cluster, elections use a copy of the client, and each has its own script, so a node that hangs holds up only
 * its own. Behind a proxy for a cluster, all share one connection and its delays.
 *
 * With `sentinels` of `ioredis`, a further connection asks a sentinel for the primary in each tick. While none
 * answers, elections stay with their primary. A client from `createSentinel` of `redis` is used directly, without
 * wake-ups, and follows the events of a sentinel.
 *
 * @throws HostError `option` if the client or an option is wrong
 */
export function redis(client: IoRedisClient | NodeRedisClient, options: RedisOptions = {}): Store {
  checkClient("redis", client, ["eval"], "Give a client of the package ioredis or redis.");
  const { prefix = "interregnum:", ownConnection = true, timeoutMs } = readAdapterOptions("redis", options, kinds);
  const open = (database: number | undefined): Store => {
    const make = (): Store => {
      const own = ownConnection ? linkBeside(client, database, timeoutMs) : null;
      const batches = makeBatches(client, own ?? { ask: (use) => use(client) });
      // In a cluster, no key waits for the node of another. A script holds up the server, by some milliseconds at this size.
      const store = gatherParts(isCluster(client) ? (key) => key : () => "", () => [
        batches,
        { timeoutMs, size: 1_000 },
      ]);
      if (own === null) return store;
      const releases = findReleases(client);
      const watchReleases: Store["watchReleases"] = (key, wake) => releases.watch(topicOf(key), wake);
      return endWithClient({ ...store, watchReleases }, "Redis", watchEnd(client), () => {
        own.close!();
        releases.restart();
      });
    };
    return shareStore(client, ["redis", ownConnection, database, timeoutMs], make, (election) => prefix + election);
  };
  const [database, first] = [findDatabase(client), findFirstDatabase(client)];
  if (!ownConnection || Number(database ?? first) === first) return open(database);
  return respectEarlierPlace(open(database), {
    open: () => open(first),
    isUnused: ({ message }) => /NOPERM|select|DB index/i.test(message.split("\n")[0]!),
    words: `the database ${first} of Redis`,
    remedy: `give the client the option db: ${database} instead of calling select`,
  });
}

function makeBatches(client: object, link: RedisLink<IoRedisClient | NodeRedisClient>): BatchStore {
  const describe = (error: unknown): Error => {
    const remedy = remedies.find(([pattern]) => pattern.test(String((error as Error | null)?.message)))?.[1];
    return describeFailure("Redis", error, remedy, listSecrets(client));
  };
  /** Whether a script may have only one key, as behind the proxy of a cluster. The scripts of a batch are then pipelined. */
  let isSharded = false;
  /** Runs a script. Each item is a key and its arguments. */
  const run = (script: string, items: readonly (readonly string[])[], signal: AbortSignal): Promise<unknown[]> =>
    link
      .ask(async (connection) => {
        if (!isSharded) {
          try {
            return await evaluate(connection, script, items);
          } catch (error) {
            isSharded = /CROSSSLOT|same (slot|node|shard)/i.test(String(error));
            // A user may lack the permission for only some keys.
            if (!isSharded && !/NOPERM.* key/.test(String(error))) throw error;
          }
        }
        const blame = (error: unknown): Error[] => {
          if (link.close === undefined || isReply(error)) return [describe(error)];
          throw error;
        };
        return (await Promise.all(items.map((item) => evaluate(connection, script, [item]).catch(blame)))).flat();
      }, signal)
      .catch((error: unknown) => Promise.reject(describe(error)));
  return {
    connect: async () => link.connect?.().catch((error: unknown) => Promise.reject(describe(error))),
    reconnect: async (signal) => link.reconnect?.(signal),
    close: () => link.close?.(),
    async readMany(keys, signal) {
      const items = keys.map((key) => [key]);
      return (await run(readScript, items, signal)).map((answer, index) => {
        if (answer instanceof Error) return answer;
        // A client may be set to return buffers.
        const [version = "", epoch = "", holder, leaseMs] = (answer as readonly unknown[]).map(String);
        if (version === "") return null;
        if (epoch === "") return describeForeignRecord(keys[index]!);
        return { version, epoch: Number(epoch), holder: holder || null, leaseMs: Number(leaseMs) };
      });
    },
    async writeMany(writes, signal) {
      const items = writes.map(({ election, record: { epoch, holder, leaseMs }, over }) => {
        const topic = holder === null ? topicOf(election) : "";
        return [election, over ?? "", randomUUID(), String(epoch), holder ?? "", String(leaseMs), topic];
      });
      return (await run(writeScript, items, signal)).map((answer, index) =>
        answer instanceof Error ? answer : Number(answer) === 1 ? items[index]![2]! : null,
      );
    },
  };
}

async function evaluate(
  connection: IoRedisClient | NodeRedisClient,
  script: string,
  items: readonly (readonly string[])[],
): Promise<unknown[]> {
  const [keys, values] = [items.map(([key]) => key!), items.flatMap((item) => item.slice(1))];
  return (await ("defineCommand" in connection
    ? connection.eval(script, keys.length, ...keys, ...values)
    : connection.eval(script, { keys, arguments: values }))) as unknown[];
}
