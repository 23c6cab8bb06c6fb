// @module-tag long
// @module-tag gate
/** What the boundary refuses, and what crosses it besides calls. */
import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { checkElection, type Election, exploreElection } from "../../testing/index.ts";
import { type Client, createClient, createSwap, type Swap } from "./swap.ts";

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

  test("if a transaction is awaited without exec, until an option says so", async () => {
    const election: Election<{ multi(): { commit(): Promise<number> } }> = {
      ...{ leaseMs: 100, processes: 1, shared: () => ({ multi: () => ({ commit: async () => 7 }) }) },
      async process(db) {
        const result = await db.multi().commit();
        return { leads: () => result === 7 };
      },
    };
    await expectRefusal(election, /immediate: \["multi"\]/);
    await checkElection({ ...election, immediate: ["multi"], faults: [], walks: 0 });
  });

  test("if a process extends a class of the shared object", async () => {
    await expectRefusal(
      {
        shared: () => ({ Base: class {} }),
        process: ({ Base }) => ({ leads: () => false, made: new (class extends Base {})() }),
      },
      /extends the class Base/,
    );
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

/** What one process sees in the calm run, and what it would see in plain Node. */
async function compare<Shared>(shared: () => Shared, look: (shared: Shared) => Promise<unknown>): Promise<void> {
  let seen: unknown;
  await checkElection({
    ...{ leaseMs: 100, processes: 1, deviations: 0, walks: 0, shared },
    async process(view) {
      seen = await look(view);
      return { leads: () => true };
    },
  });
  expect(seen).toEqual(await look(shared()));
}

describe("As in plain Node,", () => {
  class Source extends EventEmitter {
    async send(): Promise<void> {
      for (const value of [1, 2]) this.emit("data", value);
    }
    subscribe(listener: (value: number) => void): () => void {
      this.on("data", listener);
      return () => void this.off("data", listener);
    }
  }

  test.each(["off", "removeAllListeners", "subscribe"] as const)(
    "a listener that was removed by %s gets nothing more",
    (way) =>
      compare(
        () => new Source(),
        async (source) => {
          const values: number[] = [];
          const listener = (value: number): void => {
            values.push(value);
            if (way === "off") source.off("data", listener);
            else if (end === null) source.removeAllListeners();
            else end();
          };
          const end = way === "subscribe" ? source.subscribe(listener) : null;
          if (end === null) source.on("data", listener);
          await source.send();
          return values;
        },
      ),
  );

  test("a lazy query that nobody awaits does not run", () =>
    compare(
      () => {
        const swap = createSwap();
        // biome-ignore lint/suspicious/noThenProperty: query builders have one
        return { ...createClient(swap), set: () => ({ then: (go: (value: number) => void) => go(swap(7)) }) };
      },
      async (db) => {
        db.set();
        await sleep(5);
        return db.query(null);
      },
    ));

  test("the body of a transaction has the context of its caller", () =>
    compare(
      () => ({ run: async (body: () => Promise<unknown>) => await body() }),
      (db) => {
        const storage = new AsyncLocalStorage<number>();
        return storage.run(7, () => db.run(async () => storage.getStore()));
      },
    ));

  test("a listener that was added twice and removed once is called", () =>
    compare(
      () => new Source(),
      async (source) => {
        const values: unknown[] = [];
        const listener = (value: unknown): unknown => values.push(value);
        await source.on("data", listener).on("data", listener).off("data", listener).send();
        return values;
      },
    ));

  test("a result can be frozen, and its data cloned and deleted", () =>
    compare(
      () => ({
        open: async () => ({
          meta: { list: [1] } as object | undefined,
          async show() {
            return Object.keys(this);
          },
        }),
      }),
      async (db) => {
        const [frozen, changed] = [Object.freeze(await db.open()), await db.open()];
        Reflect.deleteProperty(changed, "meta");
        return [structuredClone(frozen.meta), await frozen.show(), await changed.show()];
      },
    ));

  test("an error with a function keeps its private fields", () => {
    class Busy extends Error {
      readonly #ms = 7;
      readonly retry = async (): Promise<void> => {};
      get ms(): number {
        return this.#ms;
      }
    }
    return compare(
      () => ({ take: () => Promise.reject(new Busy("busy")) }),
      (db) => db.take().catch((error: Busy) => [error instanceof Busy, error.ms, String(error)]),
    );
  });

  test("data keeps its symbols", () =>
    compare(
      () => ({ read: async () => ({ [Symbol.for("id")]: 7 }) }),
      (db) => db.read(),
    ));

  test("the origin of the steady clock fits the time of day", () =>
    compare(
      () => null,
      async () => Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 60_000,
    ));
});
