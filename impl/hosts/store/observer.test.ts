/** An observer of an election over a store in memory, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import {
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
  const observer = await begun(createStoreObserver(common(store)));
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
