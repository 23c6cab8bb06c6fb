// @module-tag long
/** Every way to reach a store: it behaves as in plain Node, and a race behind it is found. */
import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { checkElection, type Election, exploreElection } from "../../testing/index.ts";

/** The only state of a store: it sets a number if one is given, and returns the earlier one. */
type Swap = (next: number | null) => number;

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

const createClient = (swap: Swap) => ({ query: async (next: number | null) => swap(next) });
type Client = ReturnType<typeof createClient>;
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

function createSwap(): Swap {
  let value = 0;
  return (next) => {
    const before = value;
    value = next ?? value;
    return before;
  };
}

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

describe("There is no verdict, and the message has the line,", () => {
  const expectRefusal = async <Shared>(election: Omit<Election<Shared>, "leaseMs">, what: RegExp): Promise<void> => {
    const error = await exploreElection({ leaseMs: 100, processes: 1, walks: 0, ...election }).catch((each) => each);
    expect(error).toMatchObject({ code: "scheduler-boundary", message: expect.stringMatching(what) });
    expect(error.message).toMatch(/boundary\.test\.ts:\d+/);
  };

  test("if a process reaches the shared object by a variable", async () => {
    let direct: Client;
    await expectRefusal(
      {
        shared: () => (direct = createClient(createSwap())),
        process: async () => ({
          leads: (
            (before) => () =>
              before === 0
          )(await direct.query(1)),
        }),
      },
      /query/,
    );
  });

  test("if a process uses the connection of another", async () => {
    let first: Client | undefined;
    await expectRefusal(
      {
        processes: 2,
        shared() {
          first = undefined;
          return createClient(createSwap());
        },
        async process(db) {
          const before = await (first ??= db).query(1);
          return { leads: () => before === 0 };
        },
      },
      /query/,
    );
  });

  test("if a method returns a value at once, until an option says what it is", async () => {
    const election: Election<{ swap: Swap }> = {
      leaseMs: 100,
      shared: () => ({ swap: createSwap() }),
      process: (db) => ({
        leads: (
          (before) => () =>
            before === 0
        )(db.swap(1)),
      }),
    };
    await expectRefusal(election, /swap .* is ambiguous.*immediate: \["swap"\]/s);
    await checkElection({ ...election, immediate: ["swap"], faults: [], walks: 0 });
  });

  test("if a function without arguments may be a callback, until an option says so", async () => {
    const election: Election<{ flush(done: () => void): void }> = {
      leaseMs: 100,
      processes: 1,
      shared: () => ({ flush: (done) => done() }),
      process: (db) => new Promise((resolve) => db.flush(() => resolve({ leads: () => true }))),
    };
    await expectRefusal(election, /calls: \{ "flush": "callback" \}/);
    const { notTried } = await checkElection({ ...election, calls: { flush: "callback" }, faults: ["refusal"] });
    expect(notTried).not.toContain("refusal");
  });
});

test("Timers keep the context of AsyncLocalStorage", async () => {
  const [storage, seen] = [new AsyncLocalStorage<number>(), new Set<string>()];
  await checkElection({
    ...{ leaseMs: 100, processes: 2, faults: [], walks: 0 },
    process(_, { id }) {
      const look = (): unknown => seen.add(`${id} sees ${storage.getStore()}`);
      storage.run(id, () => [setTimeout(look, 5), setInterval(look, 50), setImmediate(look), sleep(7).then(look)]);
      return { leads: () => id === 1 };
    },
  });
  expect([...seen].sort()).toEqual(["1 sees 1", "2 sees 2"]);
});

test("A stub of fetch can be the shared object", async () => {
  const { counterexample } = await exploreElection({
    ...{ leaseMs: 200, processes: 2, faults: ["late request"], walks: 0 },
    shared() {
      const swap = createSwap();
      return (globalThis.fetch = async (_, init) => Response.json(swap(init?.method === "PUT" ? 1 : null)));
    },
    async process(_, { id }) {
      await sleep(60 * id);
      const isFree = (await (await fetch("http://lock.invalid/")).json()) === 0;
      if (isFree) await fetch("http://lock.invalid/", { method: "PUT" });
      return { leads: () => isFree };
    },
  });
  expect(counterexample?.schedule.deviations).toMatchObject([{ kind: "late request" }]);
  expect(String(fetch)).not.toContain("swap");
});
