import { once } from "node:events";
import { afterEach, expect, test, vi } from "vitest";
import { checkStore, createStoreElector, memoryStore, readLastRun, runDue, spread } from "./index.ts";

afterEach(() => void vi.useRealTimers());

const options = { name: "orders", leaseMs: 10_000, onError() {} };
const awaitAbort = (_key: number, { signal }: { signal: AbortSignal }): unknown => once(signal, "abort");

test("It keeps the rules of a store", async () => {
  const store = memoryStore();
  await checkStore(() => ({ ...store }));
});

test("An outage keeps the records, and another store has none", async () => {
  const job = { store: memoryStore(), name: "fees", cron: "0 0 1 1 *" };
  vi.useFakeTimers({ now: new Date("2027-06-01") });
  await runDue(job, () => {});
  job.store.isDown = true;
  await expect(readLastRun(job)).rejects.toMatchObject({ code: "store" });
  job.store.isDown = false;
  expect(await readLastRun(job)).toMatchObject({ status: "done" });
  expect(await readLastRun({ ...job, store: memoryStore() })).toBeNull();
});

test("A copy has the same records, and an outage of its own", async () => {
  vi.useFakeTimers();
  const store = memoryStore();
  const copy = { ...store };
  const first = await createStoreElector({ ...options, store: copy });
  await vi.advanceTimersByTimeAsync(1_000);
  const second = await createStoreElector({ ...options, store });
  const listLeading = (): boolean[] => [first, second].map(({ reign }) => reign !== null);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(listLeading()).toEqual([true, false]);
  copy.isDown = true;
  await vi.advanceTimersByTimeAsync(15_000);
  expect(listLeading()).toEqual([false, true]);
  copy.isDown = false;
  store.isDown = true;
  await expect(copy.read("orders")).rejects.toMatchObject({
    code: "store",
    message: expect.stringContaining("original"),
  });
});

test("Under fake timers, a spread closes by itself, and its keys move", async () => {
  vi.useFakeTimers();
  const shared = { ...options, store: memoryStore(), keys: [0, 1, 2, 3] };
  const first = await spread(shared, awaitAbort);
  const second = await spread(shared, awaitAbort);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(second.owned).toHaveLength(2);
  await first.close();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(second.owned).toEqual([0, 1, 2, 3]);
  await second.close();
  expect(vi.getTimerCount()).toBe(0);
});

test.each([awaitAbort, () => {}, () => Promise.reject(new Error("full"))])(
  "A spread closes by itself after any number of timers: work %#",
  async (work) => {
    vi.useFakeTimers();
    const keys = Array.from({ length: 20 }, (_, key) => key);
    for (let timers = 0; timers < 12; timers++) {
      const shards = await spread({ ...options, store: memoryStore(), keys }, work);
      for (let step = 0; step < timers; step++) await vi.advanceTimersToNextTimerAsync();
      await shards.close();
      expect(vi.getTimerCount()).toBe(0);
    }
  },
);

test("In an outage, an elector and a spread with stuck work close within a minute and a lease", async () => {
  vi.useFakeTimers();
  const store = memoryStore();
  const hang = (): Promise<never> => new Promise(() => {});
  const shards = await spread({ ...options, store, keys: [0] }, hang);
  const elector = await createStoreElector({ ...options, store, name: "export" });
  void elector.lead(hang);
  await vi.advanceTimersByTimeAsync(15_000);
  store.isDown = true;
  const closed = vi.fn();
  void Promise.all([shards.close(), elector.close()]).then(closed);
  await vi.advanceTimersByTimeAsync(70_000);
  expect(closed).toHaveBeenCalled();
});
