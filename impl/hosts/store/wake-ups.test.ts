import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import { createStoreElector, type Store, type StoreElector } from "./index.ts";

beforeEach(
  () =>
    void vi.useFakeTimers({
      toFake: ["setTimeout", "clearTimeout", "setImmediate", "clearImmediate", "performance", "Date"],
    }),
);
afterEach(() => void vi.useRealTimers());

const tickMs = 350;

/** A store whose answers take a millisecond. It counts its requests. */
function makeStore(): Store & { requests: number; readonly wakes: Set<() => void> } {
  const [memory, wakes] = [new Memory() as Store, new Set<() => void>()];
  const travel = (): Promise<unknown> => {
    store.requests += 1;
    return new Promise((resolve) => setTimeout(resolve, 1));
  };
  const store: ReturnType<typeof makeStore> = {
    requests: 0,
    wakes,
    read: (name, signal) => travel().then(() => memory.read(name, signal)),
    async write(name, record, over, signal) {
      await travel();
      const version = await memory.write(name, record, over, signal);
      if (record.holder === null) for (const wake of wakes) wake();
      return version;
    },
    watchReleases(_name, wake) {
      wakes.add(wake);
      return () => wakes.delete(wake);
    },
  };
  return store;
}

async function join(store: Store, count: number): Promise<readonly StoreElector[]> {
  const onError = (error: unknown): never => expect.unreachable(String(error));
  const all = Promise.all(Array.from({ length: count }, () => createStoreElector({ store, name: "cron", onError })));
  await vi.advanceTimersByTimeAsync(100);
  return all;
}

const findLeader = (electors: readonly StoreElector[]): StoreElector | undefined => electors.find(({ reign }) => reign);

async function closeAll(electors: readonly StoreElector[]): Promise<void> {
  await Promise.all([...electors.map((elector) => elector.close()), vi.advanceTimersByTimeAsync(100)]);
  expect(vi.getTimerCount()).toBe(0);
}

test("a handover costs each of 100 candidates 3 requests at most, and a series of them far fewer", {
  tags: "long",
}, async () => {
  const store = makeStore();
  const electors = await join(store, 100);
  const costs: number[] = [];
  for (let round = 0; round < 30; round++) {
    store.requests = 0;
    void findLeader(electors)!.close();
    await vi.advanceTimersByTimeAsync(round === 0 ? 5 : 40);
    expect(findLeader(electors), `round ${round}`).toBeDefined();
    costs.push(store.requests);
  }
  expect(Math.max(...costs)).toBeLessThanOrEqual(300);
  expect(Math.max(...costs.slice(20))).toBeLessThan(50);
  await closeAll(electors);
  expect(store.wakes.size).toBe(0);
});

test("endless false wake-ups do not depose the leader, and at most triple the requests of a follower", async () => {
  const store = makeStore();
  const electors = await join(store, 2);
  const { reign } = findLeader(electors)!;
  store.requests = 0;
  for (let ms = 0; ms < 30 * tickMs; ms += 3) {
    for (const wake of store.wakes) wake();
    await vi.advanceTimersByTimeAsync(3);
  }
  expect(findLeader(electors)!.reign).toBe(reign);
  expect(store.requests).toBeLessThan(30 + 3 * 30);
  await closeAll(electors);
});

test.each([
  ["is absent", undefined],
  ["throws", () => JSON.parse("")],
  ["rejects", async () => JSON.parse("")],
  ["returns nothing", () => {}],
  [
    "wakes at once, and throws at the end",
    (_: string, wake: () => void) => (wake() as unknown) ?? (() => JSON.parse("")),
  ],
])("if watchReleases %s, polling passes on the lead", async (_, watchReleases) => {
  const electors = await join({ ...makeStore(), watchReleases } as Store, 2);
  void findLeader(electors)!.close();
  await vi.advanceTimersByTimeAsync(tickMs);
  expect(findLeader(electors)).toBeDefined();
  await closeAll(electors);
});

test("only a process that waits for the lead listens, and none with wakeUps: false", async () => {
  const store = makeStore();
  const [electors, deaf] = [await join(store, 3), createStoreElector({ store, name: "cron", wakeUps: false })];
  await vi.advanceTimersByTimeAsync(100);
  expect(store.wakes.size).toBe(2);
  findLeader(electors)!.resign();
  await vi.advanceTimersByTimeAsync(100);
  expect([store.wakes.size, electors.filter(({ reign }) => reign).length]).toEqual([2, 1]);
  await closeAll([...electors, await deaf]);
});
