// @module-tag long
/** Every way to reach a store: it behaves as in plain Node, and a race behind it is found. */
import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { checkElection, type Election, exploreElection } from "../../testing/index.ts";
import { type Client, createClient, createSwap, type Swap } from "./swap.ts";

interface Shape {
  readonly name: string;
  share(swap: Swap): unknown;
  /** Calls `swap` through the shared object. */
  use(shared: never, next: number | null): Promise<number>;
}

function shape<Shared>(
  name: string,
  share: (swap: Swap) => Shared,
  use: (shared: Shared, next: number | null) => Promise<number>,
): Shape {
  return { name, share, use };
}

type Done<T> = (error: Error | null, value: T) => void;

class Private {
  readonly #swap: Swap;
  constructor(swap: Swap) {
    this.#swap = swap;
  }
  query(next: number | null): Promise<number> {
    return Promise.resolve(this.#swap(next));
  }
}

class Amount {
  readonly #value: number;
  constructor(value: number) {
    this.#value = value;
  }
  add(other: Amount): number {
    return this.#value + other.#value;
  }
}

const shapes: readonly Shape[] = [
  shape("an async method", createClient, (db, next) => db.query(next)),
  shape(
    "a class with private fields",
    (swap) => new Private(swap),
    (db, next) => db.query(next),
  ),
  shape(
    "a function",
    (swap) => createClient(swap).query,
    (query, next) => query(next),
  ),
  shape("a detached method", createClient, ({ query }, next) => query(next)),
  shape(
    "a member of a member",
    (swap) => ({ a: { b: createClient(swap) } }),
    (db, next) => db.a.b.query(next),
  ),
  shape(
    "a getter",
    (swap) => ({
      get client() {
        return new Private(swap);
      },
    }),
    (db, next) => db.client.query(next),
  ),
  shape(
    "a client from a pool",
    (swap) => ({ connect: async () => createClient(swap) }),
    async (pool, next) => (await pool.connect()).query(next),
  ),
  shape(
    "a client deep in a result",
    (swap) => ({ list: async () => ({ all: [new Map([["a", createClient(swap)]])] }) }),
    async (db, next) => (await db.list()).all[0]!.get("a")!.query(next),
  ),
  shape(
    "a function as a result",
    (swap) => ({ prepare: async () => createClient(swap).query }),
    async (db, next) => (await db.prepare())(next),
  ),
  shape(
    "a chained call",
    (swap) => ({ db: () => ({ collection: () => createClient(swap) }) }),
    (mongo, next) => mongo.db().collection().query(next),
  ),
  shape(
    "a builder that runs when it is awaited",
    (swap) => ({
      // biome-ignore lint/suspicious/noThenProperty: query builders have one
      from: () => ({ set: (next: number | null) => ({ then: (go: (value: number) => void) => go(swap(next)) }) }),
    }),
    async (db, next) => await db.from().set(next),
  ),
  shape(
    "a constructor",
    (swap) => ({
      Client: class extends Private {
        constructor() {
          super(swap);
        }
      },
    }),
    (pg, next) => new pg.Client().query(next),
  ),
  shape(
    "a tagged template with members",
    (swap) => Object.assign(async (_: TemplateStringsArray, next: number | null) => swap(next), { end() {} }),
    (sql, next) => sql`update ${next}`,
  ),
  shape(
    "the body of a transaction",
    (swap) => ({ transaction: async <T>(body: (tx: Client) => Promise<T>) => await body(createClient(swap)) }),
    (db, next) => db.transaction(async (tx) => tx.query(next)),
  ),
  shape(
    "a body that is not async, in a method that is not",
    (swap) => ({ run: <T>(cb: (err: Client) => Promise<T>) => Promise.resolve(createClient(swap)).then(cb) }),
    (db, next) => db.run((err) => err.query(next)),
  ),
  shape(
    "a body among options",
    (swap) => ({ run: async (options: { body(tx: Client): Promise<number> }) => options.body(createClient(swap)) }),
    (db, next) => db.run({ body: (tx) => tx.query(next) }),
  ),
  shape(
    "a callback, whatever its parameters are called",
    (swap) => ({ query: (next: number | null, x: Done<number>) => x(null, swap(next)) }),
    (db, next) => new Promise((resolve) => db.query(next, (...both) => resolve(both[1]))),
  ),
  shape(
    "a callback with promisify",
    (swap) => ({ query: (next: number | null, done: Done<number>) => void setImmediate(done, null, swap(next)) }),
    (db, next) => promisify(db.query)(next),
  ),
  shape(
    "a client in a callback",
    (swap) => ({ connect: (done: Done<Client>) => done(null, createClient(swap)) }),
    (pool, next) => new Promise((resolve) => pool.connect((_, client) => resolve(client.query(next)))),
  ),
  shape(
    "an async iterator",
    (swap) => ({
      async *scan(next: number | null) {
        yield swap(next);
      },
    }),
    async (db, next) => {
      let last = Number.NaN;
      for await (const row of db.scan(next)) last = row;
      return last;
    },
  ),
  shape(
    "a function on an error",
    (swap) => ({ fail: () => Promise.reject(Object.assign(new Error("again"), { retry: createClient(swap).query })) }),
    (db, next) => db.fail().catch((error) => error.retry(next)),
  ),
  shape(
    "a promise in a reply",
    (swap) => ({ begin: async (next: number | null) => ({ result: sleep(2).then(() => swap(next)) }) }),
    async (db, next) => (await db.begin(next)).result,
  ),
  shape(
    "a promise in a handle",
    (swap) => ({ begin: (next: number | null) => ({ result: Promise.resolve(swap(next)), cancel() {} }) }),
    (db, next) => db.begin(next).result,
  ),
  shape(
    "a method of a promise",
    (swap) => ({ post: (next: number | null) => Object.assign(Promise.resolve(), { json: async () => swap(next) }) }),
    (http, next) => http.post(next).json(),
  ),
  shape(
    "a proxy that makes its methods",
    (swap) => ({
      stub: () =>
        new Proxy({} as Client, { get: (_, key) => (key === "query" ? createClient(swap).query : undefined) }),
    }),
    (rpc, next) => rpc.stub().query(next),
  ),
  shape(
    "a document that is changed and saved",
    (swap) => ({
      find: async () => ({
        data: { list: [] as (number | null)[] },
        at: -1,
        async save() {
          return swap(this.data.list[this.at] ?? null);
        },
      }),
    }),
    async (db, next) => {
      const document = await db.find();
      document.at = document.data.list.push(null, next) - 1;
      return document.save();
    },
  ),
  shape(
    "a value with a private field",
    (swap) => ({ query: async (next: number | null) => new Amount(swap(next)) }),
    async (db, next) => new Amount(0).add(await db.query(next)),
  ),
  shape(
    "a client in an event",
    (swap) => ({
      async open() {
        const emitter = new EventEmitter();
        setTimeout(() => emitter.emit("ready", createClient(swap)), 5);
        return emitter;
      },
    }),
    async (db, next) => ((await once(await db.open(), "ready"))[0] as Client).query(next),
  ),
];

describe.each(shapes)("Behind $name", ({ share, use }) => {
  const play = async (shared: unknown): Promise<readonly number[]> => {
    const results: number[] = [];
    for (const next of [null, 7, null, 8, null]) results.push(await use(shared as never, next));
    return results;
  };
  /** Processes start apart, so the calm run has no race. */
  const compete = (acquire: (shared: never) => Promise<boolean>): Election<unknown> => ({
    ...{ leaseMs: 200, processes: 2, faults: ["late request", "late reply"], shared: () => share(createSwap()) },
    async process(shared, { id }) {
      await sleep(60 * id);
      const leads = await acquire(shared as never);
      return { leads: () => leads };
    },
  });

  test("the calm run has the results of plain Node", async () => {
    let results: readonly number[] = [];
    await checkElection({
      ...{ leaseMs: 200, processes: 1, deviations: 0, walks: 0, shared: () => share(createSwap()) },
      async process(shared) {
        results = await play(shared);
        return { leads: () => true };
      },
    });
    expect(results).toEqual(await play(share(createSwap())));
    expect(results).toEqual([0, 0, 7, 7, 8]);
  });

  test("a write after a read has a race, and one atomic write has none", async () => {
    const racy = compete(async (shared) => (await use(shared, null)) === 0 && (await use(shared, 1)) >= 0);
    const { counterexample } = await exploreElection({ ...racy, walks: 0 });
    expect([counterexample?.claim, counterexample?.schedule.deviations.length]).toEqual(["at most one leads", 1]);
    await checkElection({ ...compete(async (shared) => (await use(shared, 1)) === 0), walks: 5 });
  });
});
