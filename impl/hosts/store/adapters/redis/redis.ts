import { randomUUID } from "node:crypto";
import { HostError } from "../../../portable/error.ts";
import { checkClient, describeFailure, endWithClient, readAdapterOptions, shareStore } from "../../adapter.ts";
import type { BatchOptions, BatchStore } from "../../batch-store.ts";
import { gatherParts } from "../../batches.ts";
import { untilAborted } from "../../own-connection.ts";
import { topicOf } from "../../releases.ts";
import { describeForeignRecord, type Store } from "../../store.ts";
import { findDatabase, isCluster, listSecrets, watchEnd } from "./redis-client.ts";
import { canCopy, findsServers, isReply, linkToPrimary, linkToServers, type RedisLink } from "./redis-connection.ts";
import { Durability, infoScript } from "./redis-durability.ts";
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

// Each script has one key. A proxy such as twemproxy sends a script to the shard of its first key without a check, and
// no client can tell for sure that there is none. So a batch is a pipeline of scripts.

/** Gives the four fields of a record, all empty if there is none, or `?` for other data. */
const readScript = `local r = redis.pcall('HMGET', KEYS[1], 'version', 'epoch', 'holder', 'leaseMs')
if r.err and not string.find(r.err, 'WRONGTYPE') then return r end
if r.err or (not r[1] and redis.call('HLEN', KEYS[1]) > 0) then r = { '?' } end
return { r[1] or '', r[2] or '', r[3] or '', r[4] or '' }`;

/**
 * Writes a record if it has the expected version. Clients repeat a command after a lost connection, so a record that
 * has the new version already counts as written. A release is published, if the user may.
 */
const writeScript = `local key, over, new, epoch, holder, lease, topic = KEYS[1], unpack(ARGV)
local v = redis.pcall('HGET', key, 'version')
if type(v) == 'table' and not string.find(v.err, 'WRONGTYPE') then return v end
if v ~= over and (over ~= '' or v or redis.call('HLEN', key) > 0) then return v == new and 1 or 0 end
redis.call('HSET', key, 'version', new, 'epoch', epoch, 'holder', holder, 'leaseMs', lease)
if topic ~= '' then redis.pcall('PUBLISH', '${releaseChannel}', topic) end
return 1`;

/** Shows that the server of a key answers. */
const probeScript = "return 1";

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
 * In a cluster, elections use a copy of the client, and a node that hangs holds up only
 * its own. Behind a proxy for several shards, all share one connection and its delays.
 *
 * A job refuses a server that can lose a confirmed write, unless it has `allowTwoRunsOnDataLoss`.
 *
 * With `sentinels` of `ioredis`, a further connection asks a sentinel for the primary in each tick. While none
 * answers, elections stay with their primary. A client from `createSentinel` of `redis` is copied, and the copy follows
 * the events of a sentinel. Version 5 cannot copy that client, so it is used directly, without wake-ups.
 *
 * A copy begins with the nodes or sentinels that the client and the present copy know. In a cluster and with
 * `createSentinel`, an election uses the client itself while no copy reaches its server. If the client answers, that
 * gives a warning.
 *
 * @throws HostError `option` if the client or an option is wrong
 */
export function redis(client: IoRedisClient | NodeRedisClient, options: RedisOptions = {}): Store {
  const remedy = "Give a client of the package ioredis, or of redis from version 4.";
  checkClient("redis", client, ["eval"], remedy);
  if (isForeign(client))
    throw new HostError(
      "option",
      `redis: the client belongs to another package, or is a pipeline or a legacy client\n${remedy}`,
    );
  const { prefix = "interregnum:", ownConnection = true, timeoutMs } = readAdapterOptions("redis", options, kinds);
  const database = findDatabase(client);
  const make = (): Store => {
    const own = ownConnection && canCopy(client) ? linkBeside(client, prefix, database, timeoutMs) : null;
    const link: Link = own ?? { ask: (use) => use(client) };
    const durability = new Durability(client);
    const close = (): void => {
      link.close?.();
      durability.close();
    };
    const openPart = (part: string): [BatchStore, BatchOptions] => [
      { ...makeBatches(client, link, part), close },
      { timeoutMs, size: 1_000 },
    ];
    const parts = gatherParts((key) => findPart(client, key), openPart);
    const store = { ...parts, warnings: link.warnings ?? [], findDataLoss: makeLossFinder(client, link, durability) };
    if (own === null) return store;
    const releases = findReleases(client);
    const watchReleases: Store["watchReleases"] = (key, wake) => releases.watch(topicOf(key), wake);
    return endWithClient({ ...store, watchReleases }, "Redis", watchEnd(client), () => {
      close();
      releases.restart();
    });
  };
  return shareStore(client, ["redis", ownConnection, database, timeoutMs], make, (election) => prefix + election);
}

type Client = IoRedisClient | NodeRedisClient;
type Link = RedisLink<Client>;

/** A client from `createCluster` of the package `redis`. */
interface NodeRedisCluster extends NodeRedisClient {
  sendCommand(key: string, isReadOnly: boolean, command: readonly string[]): Promise<unknown>;
}

function linkBeside(client: Client, prefix: string, database: number | undefined, timeoutMs: number | undefined): Link {
  if (!findsServers(client)) return linkToPrimary(client, database, timeoutMs);
  return linkToServers(client, {
    probe: (connection, part) => probe(connection, part || prefix),
    describe: (error) => describeError(client, error),
  });
}

/** In a cluster, no key waits for the node of another. */
function findPart(client: object, key: string): string {
  return isCluster(client) ? key : "";
}

function describeError(client: object, failure: unknown): Error {
  // A cluster of `ioredis` only says that it has failed to refresh its slots. The reason is the error of a node.
  const error: unknown = Object(failure).lastNodeError ?? failure;
  const remedy = remedies.find(([pattern]) => pattern.test(String((error as Error | null)?.message)))?.[1];
  return describeFailure("Redis", error, remedy, listSecrets(client));
}

function makeLossFinder(client: object, link: Link, durability: Durability): NonNullable<Store["findDataLoss"]> {
  return async (key, signal) => {
    // A job that gives up must not end the connection, which elections share. So the link does not get its signal.
    const askInfo = async (): Promise<unknown> => {
      const part = findPart(client, key);
      await link.connect?.(part);
      signal.throwIfAborted();
      return link.ask((connection) => evaluate(connection, infoScript, [key]), new AbortController().signal, part);
    };
    const info = await untilAborted(askInfo(), signal).catch((error) => Promise.reject(describeError(client, error)));
    return durability.findLoss(key, info);
  };
}

function makeBatches(client: object, link: Link, part: string): BatchStore {
  const describe = (error: unknown): Error => describeError(client, error);
  /** Runs a script once for each item: a key and its arguments. */
  const run = (script: string, items: readonly (readonly string[])[], signal: AbortSignal): Promise<unknown[]> => {
    const send = async (connection: Client): Promise<unknown[]> => {
      const answers = await Promise.allSettled(items.map((item) => evaluate(connection, script, item)));
      const errors = answers.flatMap((answer) => (answer.status === "rejected" ? [answer.reason as unknown] : []));
      // Behind a proxy, one shard may fail while the connection serves the others.
      const isLost = (error: unknown): boolean =>
        errors.length === answers.length ? !isReply(error) : /READONLY/.test(String(error));
      if (link.close !== undefined && errors.some(isLost)) throw errors.find(isLost);
      return answers.map((answer) => (answer.status === "fulfilled" ? answer.value : describe(answer.reason)));
    };
    return link.ask(send, signal, part).catch((error: unknown) => Promise.reject(describe(error)));
  };
  return {
    connect: async () => link.connect?.(part).catch((error: unknown) => Promise.reject(describe(error))),
    reconnect: async (signal) => link.reconnect?.(signal, part),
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

/** Asks the server of a key for any answer. The user may lack the permission for this key. */
async function probe(connection: Client, key: string): Promise<void> {
  await evaluate(connection, probeScript, [key]).catch((error: unknown) => isReply(error) || Promise.reject(error));
}

async function evaluate(connection: Client, script: string, [key, ...values]: readonly string[]): Promise<unknown> {
  if ("defineCommand" in connection) return connection.eval(script, 1, key!, ...values);
  // In version 4, which has no `destroy`, `eval` does not find the node of its key. Later, only it adds `keyPrefix`.
  if (isCluster(connection) && !("destroy" in connection)) {
    return (connection as NodeRedisCluster).sendCommand(key!, false, ["EVAL", script, "1", key!, ...values]);
  }
  return connection.eval(script, { keys: [key!], arguments: values });
}

/**
 * Whether `eval` takes other arguments, or gives no promise of the answer: that of another package, of a legacy client,
 * of a pipeline or of a transaction. Of our packages, only `ioredis` has its commands in lower case. An object that has
 * only `eval` may be a wrapper of ours.
 */
function isForeign(client: IoRedisClient | NodeRedisClient): boolean {
  const { hgetall, execAsPipeline, _queue: queue } = Object(client);
  if ("defineCommand" in client) return Array.isArray(queue);
  const isLegacy = /Legacy/.test(String(client.constructor?.name));
  return isLegacy || typeof (hgetall ?? execAsPipeline) === "function" || client.eval.length > 2;
}
