/** An observer of an election over a store in memory, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import {
  askToResign,
  createStoreElector,
  createStoreObserver,
  type Store,
  type StoreElector,
  type StoreObserverOptions,
} from "./index.ts";

const tickMs = 100;
const never = <T>(): Promise<T> => new Promise(() => {});
const pass = (ticks: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ticks * tickMs);
const common = (store: Store): StoreObserverOptions => ({ store, name: "cron", tickMs, onError: () => {} });

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Work that is started with fake timers must end while they are in use. */
async function begun<T>(beginning: Promise<T>): Promise<T> {
  await pass(0);
  return beginning;
}
const join = (store: Store, label: string): Promise<StoreElector> =>
  begun(createStoreElector({ ...common(store), label }));

/** An observer that must be ready within this number of ticks. */
async function observe(store: Store, ticks: number, options: object = {}): ReturnType<typeof createStoreObserver> {
  const beginning = createStoreObserver({ ...common(store), ...options });
  await pass(ticks);
  return (await Promise.race([beginning, null])) ?? expect.unreachable("the observer is not ready");
}

function createAbandonedStore(): Memory {
  const store = new Memory();
  store.record = { epoch: 5, holder: "dead", leaseMs: 6 * tickMs, version: "old" };
  return store;
}

test.each([false, true])(
  "An observer never names a leader that died before it began (asked to resign: %s)",
  async (isAsked) => {
    const store = createAbandonedStore();
    const beginning = createStoreObserver(common(store));
    const first = beginning.then((observer) => observer.withLeader(({ name, isSelf }) => ({ name, isSelf })));
    await pass(1);
    if (isAsked) await askToResign({ store, name: "cron" });
    await pass(6);
    expect((await beginning).leaderName).toBeNull();
    await join(store, "next");
    await pass(9);
    expect(await first).toEqual({ name: "next", isSelf: false });
  },
);

test("An observer does not name a leader that has died while the store was out of reach", async () => {
  const store = new Memory();
  const observer = await observe(store, 0);
  const heard = vi.fn();
  observer.on("follower", heard);
  store.deliver = () => Promise.reject(new Error("down"));
  store.record = createAbandonedStore().record;
  await pass(30);
  store.deliver = async (act) => act();
  await pass(30);
  expect(observer.leadership).toEqual({ leader: null, epoch: 5 });
  expect(heard).not.toHaveBeenCalled();
});

test("An observer with a long tick names a live leader soon, and goes on naming it", async () => {
  const store = new Memory();
  await join(store, "web-0");
  const observer = await observe(store, 2, { tickMs: 50 * tickMs });
  for (let tick = 0; tick < 120; tick++) {
    expect(observer.leaderName).toBe("web-0");
    await pass(1);
  }
});

test.each(["a pause", "close"])("After %s, an observer names nobody, and aborts its calls", async (cause) => {
  const store = new Memory();
  await join(store, "web-0");
  const observer = await observe(store, 2);
  const call = observer.withLeader(({ signal }) => new Promise((resolve) => signal.addEventListener("abort", resolve)));
  const clock = vi.spyOn(performance, "now");
  if (cause === "close") await observer.close();
  else clock.mockReturnValue(performance.now() + 100 * tickMs);
  expect(observer.leaderName).toBeNull();
  clock.mockRestore();
  await call;
  await observer.close();
  await expect(observer.withLeader(() => {})).rejects.toMatchObject({ code: "closed" });
});

test("An observer knows the leader and never writes; after a crash it knows none until there is a new one", async () => {
  const store = new Memory();
  const observer = await begun(createStoreObserver(common(store)));
  await pass(3);
  expect([observer.leaderName, store.writes]).toEqual([null, 0]);
  const first = await join(store, "10.0.0.1:80");
  await pass(1);
  const second = await join(store, "10.0.0.2:80");
  expect([observer, first, second].map(({ leaderName }) => leaderName)).toEqual(Array(3).fill("10.0.0.1:80"));
  expect(observer.leadership).toEqual(second.leadership);
  const heard: unknown[] = [];
  observer.on("follower", () => heard.push(observer.leaderName));
  void first.close();
  await pass(2);
  expect(heard).toEqual(["10.0.0.1:80", "10.0.0.2:80"]);
  // The last one that could lead is gone.
  store.write = never;
  await pass(5);
  expect(observer.leaderName).toBe("10.0.0.2:80");
  await pass(3);
  expect(observer.leaderName).toBeNull();
  await observer.close();
});

test("An observer knows no leader if the store does not answer, and closes at once", async () => {
  const store = new Memory();
  await join(store, "web-0");
  const observer = await observe(store, 2);
  expect(observer.leaderName).not.toBeNull();
  store.deliver = never;
  await pass(13);
  expect(observer.leaderName).toBeNull();
  store.deliver = async (act) => act();
  await pass(10);
  expect(observer.leaderName).not.toBeNull();
  store.deliver = never;
  await pass(1);
  await observer.close();
});
