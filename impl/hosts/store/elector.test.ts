/** Electors over a store in memory, on a clock that the test advances. */
import fc from "fast-check";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import { createStoreElector, type Store, type StoredRecord, type StoreElector } from "./index.ts";

const tickMs = 100;

const never = <T>(): Promise<T> => new Promise(() => {});
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const pass = (ticks: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ticks * tickMs);

let electors: StoreElector[] = [];
let errors: unknown[] = [];
/** The leaders of each epoch. */
let led: Map<number, StoreElector>;

async function join(store: Store, options: { readonly firstEpoch?: number } = {}): Promise<StoreElector> {
  const joining = createStoreElector({
    store,
    name: "cron",
    tickMs,
    onError: (error) => errors.push(error),
    ...options,
  });
  await vi.advanceTimersByTimeAsync(0);
  const elector = await joining;
  electors.push(elector);
  elector.on("leader", ({ epoch }) => {
    // All processes share one clock here, so there must never be two leaders.
    expect(electors.filter(({ reign }) => reign !== null)).toEqual([elector]);
    expect(led.get(epoch!) ?? elector).toBe(elector);
    led.set(epoch!, elector);
  });
  return elector;
}
const leader = (): StoreElector | undefined => electors.find(({ reign }) => reign !== null);

beforeEach(() => {
  vi.useFakeTimers();
  [electors, errors, led] = [[], [], new Map()];
});
afterEach(async () => {
  const closed = Promise.all(electors.map((elector) => elector.close()));
  await pass(20);
  await closed;
  expect(vi.getTimerCount()).toBe(0);
  vi.useRealTimers();
});

describe("an elector over a store", () => {
  test("knows its successor a tick after it has resigned, but leads again only after three", async () => {
    const store = new Memory();
    const [first, second] = [await join(store), await join(store)];
    await pass(3.5);
    first.resign();
    const call = vi.fn();
    void first.withLeader(call);
    await pass(1.1);
    expect(call).toHaveBeenCalledWith(expect.objectContaining({ epoch: second.reign!.epoch, isSelf: false }));
    await second.close();
    await pass(1.8);
    expect(leader()).toBeUndefined();
    await pass(0.2);
    expect(leader()).toBe(first);
  });

  test("leads at once if no other process does, and keeps the lead", async () => {
    const store = new Memory();
    const elector = await join(store, { firstEpoch: 7 });
    await pass(0);
    const reign = elector.reign!;
    expect(reign.epoch).toBe(7);
    await pass(50);
    expect(elector.reign).toBe(reign);
    expect(store.record).toMatchObject({ epoch: 7, holder: elector.identity, leaseMs: 6 * tickMs });
  });

  test("begins with an epoch from the clock, and continues from the record", async () => {
    vi.setSystemTime(Date.UTC(2026, 0, 1));
    const store = new Memory();
    const first = await join(store);
    await pass(0);
    const { epoch } = first.reign!;
    expect(epoch).toBeGreaterThan(700_000_000);
    const second = await join(store);
    void first.close();
    await pass(2);
    expect(second.reign?.epoch).toBe(epoch! + 1);
    store.record = null;
    await pass(3);
    expect(leader()?.reign?.epoch).toBeGreaterThan(epoch! + 1);
  });

  test("hands over when it is closed, after its work has ended", async () => {
    const store = new Memory();
    const [first, second] = [await join(store), await join(store)];
    const log: string[] = [];
    const over = first.lead(async ({ signal }) => {
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      await later(tickMs / 2);
      log.push("first has ended");
    });
    void second.lead(() => void log.push("second leads"));
    await pass(1);
    const closed = first.close();
    expect(first.reign).toBeNull();
    await pass(2);
    await Promise.all([closed, over]);
    expect(log).toEqual(["first has ended", "second leads"]);
  });

  test("leaves no lease behind when it is closed while it hands over, or takes the record", async () => {
    const store = new Memory();
    const [first, second] = [await join(store), await join(store)];
    void first.lead(() => later(tickMs));
    await pass(0.5);
    first.resign();
    void first.close();
    await pass(2.5);
    expect(second.reign).not.toBeNull();

    store.deliver = async (act) => {
      await later(tickMs / 4);
      return act();
    };
    void second.close();
    await pass(1);
    const third = join(store);
    await vi.advanceTimersByTimeAsync(tickMs / 4 + 1);
    const heard: unknown[] = [];
    (await third).on("leader", (event) => heard.push(event));
    const closed = (await third).close();
    await pass(1);
    await closed;
    expect(heard).toEqual([]);
    expect(store.record?.holder).toBeNull();
  });

  test("gives up the lead when its work fails, and another one follows", async () => {
    const store = new Memory();
    const [first, second] = [await join(store), await join(store)];
    void first.lead(() => {
      throw new Error("no work today");
    });
    await pass(2);
    expect(errors).toEqual([new Error("no work today")]);
    expect(second.reign).not.toBeNull();
  });

  test("of a hundred, one leads, and after a crash another one within eight ticks", { tags: "long" }, async () => {
    const store = new Memory();
    for (let i = 0; i < 100; i++) await join(store);
    await pass(5);
    const first = leader()!;
    expect(led.size).toBe(1);
    const { write } = store;
    store.write = (election, record, over) =>
      record.holder === first.identity ? never() : write.call(store, election, record, over);
    await pass(4);
    expect(first.reign).toBeNull();
    await pass(4);
    expect(leader()).toBeDefined();
    expect(led.size).toBe(2);
  });

  test("does not find its old reign after a pause", async () => {
    const elector = await join(new Memory());
    await pass(1);
    const { signal } = elector.reign!;
    // The machine slept: the time of day continued, but no timer has run.
    vi.setSystemTime(Date.now() + 10 * tickMs);
    expect(elector.reign).toBeNull();
    expect(signal.aborted).toBe(true);
  });

  test("does not take the record early if the clock is set forward", async () => {
    const store = new Memory();
    store.record = { epoch: 3, holder: "another program", leaseMs: 6 * tickMs, version: "v0" };
    const elector = await join(store);
    await pass(1);
    vi.setSystemTime(Date.now() + 10 * tickMs);
    await pass(4);
    expect(elector.reign).toBeNull();
    await pass(3);
    expect(elector.reign).not.toBeNull();
  });

  test("leads after a late answer for the rest of its tenure, which counts from its request", async () => {
    const store = new Memory();
    // The record is free, and only the first write is answered: after 3 ticks.
    const write = store.write.bind(store);
    store.write = async (...question) => {
      store.write = never;
      const answer = await write(...question);
      store.deliver = never;
      await later(3 * tickMs);
      return answer;
    };
    const elector = await join(store);
    const reigns: boolean[] = [];
    for (let half = 0; half < 10; half++) {
      await pass(0.5);
      reigns.push(elector.reign !== null);
    }
    // At 0.5, 1, 1.5 ... 5 ticks after the write was sent.
    expect(reigns).toEqual([false, false, false, false, false, true, true, false, false, false]);
  });

  test("respects the longer lease of another program", async () => {
    const store = new Memory();
    store.record = { epoch: 3, holder: "a program with patience", leaseMs: 20 * tickMs, version: "v0" };
    const elector = await join(store, { firstEpoch: 1 });
    await pass(19);
    expect(elector.reign).toBeNull();
    await pass(3);
    expect(elector.reign?.epoch).toBe(4);
  });

  test("continues to lead after a write whose answer was lost", async () => {
    const store = new Memory();
    const elector = await join(store);
    await pass(1);
    const { signal } = elector.reign!;
    store.deliver = async (act) => {
      act();
      store.deliver = async (next) => next();
      throw new Error("the connection was cut");
    };
    await pass(10);
    expect(signal.aborted).toBe(false);
    expect(errors).toEqual([new Error("the connection was cut")]);
  });
});

describe("a store that", () => {
  test("does not answer has no leader, and is reported once; afterwards there is a leader again", async () => {
    const store = new Memory();
    await join(store);
    await pass(1);
    store.deliver = never;
    await pass(4);
    expect(leader()).toBeUndefined();
    await pass(50);
    expect(errors.map(String)).toEqual([
      expect.stringMatching(/^HostError: the store did not answer within 600 ms\nCheck that it runs/),
      expect.stringMatching(/no leader for 1800 ms: the store fails with .* did not answer/),
    ]);
    store.deliver = async (act) => act();
    await pass(8);
    expect(leader()).toBeDefined();
  });

  test("refuses writes has no leader after a crash, and this is reported although the record names one", async () => {
    const store = new Memory();
    store.record = { epoch: 3, holder: "a crashed program", leaseMs: 6 * tickMs, version: "v0" };
    store.write = () => Promise.reject(new Error("read-only"));
    await join(store);
    await pass(80);
    expect(errors.filter((error) => /no leader.*\n.*may write/.test(String(error)))).toHaveLength(1);
  });

  test("never answers does not block the start or the end", async () => {
    const store = new Memory();
    store.deliver = never;
    const joining = createStoreElector({ store, name: "cron", tickMs, onError: () => {} });
    await pass(6);
    const elector = await joining;
    await elector.close();
    expect(await elector.whenLeader()).toBeNull();
  });

  test.each([
    ["answers nonsense", { epoch: -1, holder: null, leaseMs: 1, version: "v" }, "no valid record"],
    ["has no version", { epoch: 1, holder: null, leaseMs: 1 }, "no valid record"],
  ])("%s has nobody lead, and the error says so", async (_name, record, message) => {
    const store = new Memory();
    store.record = record as StoredRecord;
    await join(store);
    await pass(20);
    expect(leader()).toBeUndefined();
    expect(errors.map(String)).toEqual([expect.stringContaining(message), expect.stringContaining("no leader")]);
  });

  test("loses its last write has two leaders for 4 ticks at most, and later epochs are above the lost one", async () => {
    const store = new Memory();
    const create = async (): Promise<StoreElector> => {
      const joining = createStoreElector({ store, name: "cron", tickMs, firstEpoch: 1, onError: () => {} });
      await vi.advanceTimersByTimeAsync(0);
      return joining;
    };
    const first = await create();
    await pass(1);
    const witness = await create();
    expect([first.reign?.epoch, witness.leadership.epoch]).toEqual([1, 1]);
    // A replica without the record takes over.
    store.record = null;
    let together = 0;
    for (let tick = 0; tick < 20; tick += 0.5) {
      await pass(0.5);
      if (first.reign !== null && witness.reign !== null) together += 0.5;
    }
    expect(together).toBeLessThanOrEqual(4);
    const leaders = [first, witness].filter(({ reign }) => reign !== null);
    expect(leaders.map(({ reign }) => reign!.epoch)).toEqual([2]);
    await Promise.all([first.close(), witness.close(), pass(10)]);
  });

  test("fails, hangs, is late and repeats answers at random never has two leaders, and has one in the end", {
    tags: "long",
  }, async () => {
    const fate = fc.record({
      kind: fc.constantFrom("answer", "answer", "answer", "late", "lose", "lose the answer", "hang"),
      before: fc.nat({ max: 5 * tickMs }),
      after: fc.nat({ max: 5 * tickMs }),
    });
    await fc.assert(
      fc
        .asyncProperty(
          fc.array(fate, { minLength: 1, maxLength: 60 }),
          fc.integer({ min: 2, max: 5 }),
          async (fates, size) => {
            const store = new Memory();
            let asked = 0;
            store.deliver = async (act) => {
              const { kind, before, after } = fates[asked++ % fates.length]!;
              if (kind === "hang") return never();
              if (kind === "lose") throw new Error("lost");
              if (kind === "late") await later(before);
              const answer = act();
              if (kind === "late") await later(after);
              if (kind === "lose the answer") throw new Error("lost");
              return answer;
            };
            for (let i = 0; i < size; i++) void join(store);
            for (let tick = 0; tick < 60; tick++) {
              await pass(1);
              expect(electors.filter(({ reign }) => reign !== null).length).toBeLessThanOrEqual(1);
            }
            store.deliver = async (act) => act();
            await pass(20);
            expect(electors).toHaveLength(size);
            expect(leader()).toBeDefined();
          },
        )
        .afterEach(async () => {
          const closed = Promise.all(electors.map((elector) => elector.close()));
          await pass(20);
          await closed;
          [electors, led] = [[], new Map()];
        }),
      { numRuns: 60 },
    );
  });
});

describe("wrong options are reported", () => {
  const store = new Memory();
  test.each([
    [{ name: "cron" }, "store has no functions"],
    [{ store, name: "" }, 'name is ""'],
    [{ store, name: "cron", tickMs: "fast" }, 'tickMs is "fast"'],
    [{ store, name: "cron", tickMs: 1e9 }, "tickMs is 1000000000"],
    [{ store, name: "cron", firstEpoch: 0 }, "firstEpoch is 0"],
    [{ store, name: "cron", label: "" }, 'label is ""'],
  ])("%o", async (options, message) => {
    const wrong = createStoreElector(options as unknown as Parameters<typeof createStoreElector>[0]);
    await expect(wrong).rejects.toThrow(message);
  });
});
