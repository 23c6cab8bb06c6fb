/** Published packages as elections. Each is used as its own manual says, and is not changed. */
import { EventEmitter } from "node:events";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { type Election, type FakeBrowser, type FakeRedis, fakeBrowser, loadFakeRedis } from "../../index.ts";

const require = createRequire(import.meta.url);

/** Without INTERREGNUM_RUNTIMES=all the packages may be missing. */
export const isMissing: boolean =
  !existsSync(new URL("node_modules/redlock-5", import.meta.url)) && process.env["INTERREGNUM_RUNTIMES"] !== "all";

const leaseMs = 3000;

interface RedLock {
  readonly expiration: number;
  extend(ms: number): Promise<RedLock>;
}

/** A loop of `acquire` and `extend`. It leads until the lock's own `expiration`. */
export async function overRedlock(name: string): Promise<Election<FakeRedis>> {
  const found = require(name);
  const Redlock = found.Redlock ?? found.default ?? found;
  return {
    leaseMs,
    shared: await loadFakeRedis(),
    recover: (redis, ms) => redis.loseWrites(ms),
    process(redis) {
      const redlock = new Redlock([redis], { retryCount: 0 });
      let lock = null as RedLock | null;
      void (async () => {
        for (; ; await sleep(1000)) {
          const next: Promise<RedLock> = lock?.extend(leaseMs) ?? redlock.acquire(["jobs"], leaseMs);
          lock = await next.catch(() => null);
        }
      })();
      return { leads: () => lock !== null && Date.now() < lock.expiration };
    },
  };
}

/** A process leads in the routine of `using`, until its signal aborts. */
export async function overUsing(name: string): Promise<Election<FakeRedis>> {
  const found = require(name);
  return {
    leaseMs,
    shared: await loadFakeRedis(),
    process(redis) {
      const redlock = new (found.Redlock ?? found.default)([redis], { retryCount: 0 });
      let signal: AbortSignal | null = null;
      const work = (given: AbortSignal): Promise<unknown> =>
        new Promise((resolve) => (signal = given).addEventListener("abort", resolve));
      void (async () => {
        for (; ; await sleep(1000)) await redlock.using(["jobs"], leaseMs, work).catch(() => {});
      })();
      return { leads: () => signal?.aborted === false };
    },
  };
}

export async function overRedisLeader(): Promise<Election<FakeRedis>> {
  const Leader = require("redis-leader");
  return {
    leaseMs,
    shared: await loadFakeRedis(),
    process(redis) {
      const leader: EventEmitter & { elect(): void } = new Leader(redis, { ttl: leaseMs, wait: 1000 });
      let isLeader = false;
      leader.on("elected", () => (isLeader = true));
      leader.on("revoked", () => (isLeader = false));
      leader.on("error", () => {});
      leader.elect();
      return { leads: () => isLeader };
    },
  };
}

/** Without `onLockLost`, the package throws if it loses the lock. */
export async function overMutex(name: string): Promise<Election<FakeRedis>> {
  const { Mutex } = require(name);
  return {
    leaseMs,
    shared: await loadFakeRedis(),
    process(redis) {
      // The package asks for the class of its client.
      Object.setPrototypeOf(redis, require("ioredis").prototype);
      const mutex = new Mutex(redis, "jobs", { lockTimeout: leaseMs, acquireAttemptsLimit: 1 });
      let isStopped = false;
      const competing = (async () => {
        while (!isStopped && !(await mutex.tryAcquire().catch(() => false))) await sleep(1000);
      })();
      return {
        leads: () => !isStopped && mutex.isAcquired,
        async stop() {
          isStopped = true;
          await competing;
          await mutex.release();
        },
      };
    },
  };
}

type Document = Record<string, unknown>;

/** A collection with at most one document, and an index that removes it some time after `createdAt`. */
class FakeCollection {
  #document: Document | null = null;
  #ttlMs = Number.POSITIVE_INFINITY;

  async createIndex(_: unknown, { expireAfterSeconds }: { readonly expireAfterSeconds: number }): Promise<void> {
    this.#ttlMs = 1000 * expireAfterSeconds;
  }

  async findOneAndUpdate(filter: Document, update: Record<string, Document>, { upsert }: Document): Promise<Document> {
    const found = this.#find(filter);
    if (found !== null) Object.assign(found, update["$set"]);
    else if (upsert === true) this.#document = { ...update["$setOnInsert"] };
    return { lastErrorObject: { updatedExisting: found !== null } };
  }

  async deleteOne(filter: Document): Promise<void> {
    if (this.#find(filter) !== null) this.#document = null;
  }

  #find(filter: Document): Document | null {
    if (Date.now() >= Number(this.#document?.["createdAt"]) + this.#ttlMs) this.#document = null;
    return Object.entries(filter).every(([key, value]) => this.#document?.[key] === value) ? this.#document : null;
  }
}

export function overMongoLeader(): Election<object> {
  const { Leader } = require("mongo-leader");
  return {
    leaseMs: 2000,
    shared() {
      const collection = new FakeCollection();
      const command = async (): Promise<object> => ({ ok: 1 });
      const listCollections = (): object => ({ hasNext: async () => true });
      return { command, admin: () => ({ command }), listCollections, collection: () => collection };
    },
    process(db) {
      const leader = new Leader(db, { ttl: 2000, wait: 500 });
      let isLeader = false;
      leader.on("elected", () => (isLeader = true));
      leader.on("revoked", () => (isLeader = false));
      leader.on("error", () => {});
      const start = (): unknown => leader.start().catch(() => setTimeout(start, 500));
      start();
      return { leads: () => isLeader };
    },
  };
}

export async function overTabElection(): Promise<Election<FakeBrowser>> {
  const { Tab } = await import(pathToFileURL(require.resolve("tab-election")).href);
  return {
    leaseMs: 1000,
    shared: fakeBrowser,
    process() {
      const tab = new Tab("jobs");
      void tab.waitForLeadership(() => ({}));
      return { leads: () => tab.isLeader, stop: () => tab.close() };
    },
  };
}

/** Without Web Locks, the package elects by messages. A custom method sends them over the shared object. */
export function overBroadcastChannel(name: string): Election<EventEmitter> {
  const { BroadcastChannel, createLeaderElection } = require(name);
  return {
    leaseMs: 1000,
    shared: () => new EventEmitter(),
    process(bus, { id }) {
      const method = {
        ...{ type: "bus", canBeUsed: () => true, averageResponseTime: () => 100, create: () => ({}) },
        microSeconds: () => Date.now() * 1000,
        postMessage: async (_: unknown, message: unknown) => void bus.emit("message", id, message),
        onMessage: (_: unknown, hear: ((message: unknown) => void) | null) =>
          hear && bus.on("message", (from, message) => from !== id && hear(message)),
        close() {},
      };
      const elector = createLeaderElection(new BroadcastChannel("jobs", { methods: [method] }), {
        fallbackInterval: 500,
      });
      void elector.awaitLeadership();
      return { leads: () => elector.isLeader, stop: () => elector.die() };
    },
  };
}
