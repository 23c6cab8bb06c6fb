/** A store refuses the program's set-up in its answer to a request. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import {
  askToResign,
  createStoreElector,
  createStoreObserver,
  HostError,
  memoryStore,
  readLastRun,
  runDue,
  runOnce,
  runOnSchedule,
  type Store,
  spread,
} from "./index.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const refusal = { code: "option", message: "the place is wrong\nGive another." };
const work = (): never => expect.unreachable("the work has run");

/** A store that refuses these requests, unless it is down. */
function refuse(...verbs: readonly ("read" | "write")[]): Store & { isDown: boolean; users: number } {
  const answer = async (): Promise<never> => {
    throw store.isDown ? new Error("no route") : new HostError(refusal.code, refusal.message);
  };
  const store = {
    ...memoryStore(),
    ...Object.fromEntries(verbs.map((verb) => [verb, answer])),
    users: 0,
    retain: () => void store.users++,
    close: () => void store.users--,
  };
  return store;
}

interface Options {
  readonly store: Store;
  readonly name: string;
  onError(error: unknown): void;
}

const jobs = {
  runOnce: (options: Options) => runOnce({ ...options, at: Date.now(), everyMs: 60_000 }, work),
  runDue: (options: Options) => runDue({ ...options, cron: "0 3 * * *" }, work),
  runOnSchedule: (options: Options) => runOnSchedule({ ...options, cron: "0 3 * * *" }, work),
};
const hosts = {
  createStoreElector,
  createStoreObserver,
  spread: (options: Options) => spread({ ...options, keys: [1, 2] }, work),
};
const requests = {
  readLastRun: ({ store, name }: Options) => readLastRun({ store, name }),
  askToResign: ({ store, name }: Options) => askToResign({ store, name }),
};

describe("A refusal of the store", () => {
  test.each(Object.entries({ ...jobs, ...hosts, ...requests }))(
    "is thrown by %s, which leaves nothing behind",
    async (_, start) => {
      const [store, onError] = [refuse("read", "write"), vi.fn()];
      const refused = expect(start({ store, name: "mail", onError })).rejects.toMatchObject(refusal);
      await vi.advanceTimersByTimeAsync(100);
      await refused;
      expect([store.users, vi.getTimerCount(), onError.mock.calls]).toEqual([0, 0, []]);
    },
  );

  test.each(Object.entries(jobs))("is thrown by %s if only writes are refused", async (_, start) => {
    const starting = start({ store: refuse("write"), name: "mail", onError: work });
    await expect(starting).rejects.toMatchObject(refusal);
  });

  test.each(Object.entries(jobs))("is thrown by %s after an outage", async (_, start) => {
    const store = Object.assign(refuse("read"), { isDown: true });
    const refused = expect(start({ store, name: "mail", onError() {} })).rejects.toMatchObject(refusal);
    await vi.advanceTimersByTimeAsync(3_000);
    store.isDown = false;
    await vi.advanceTimersByTimeAsync(2_000);
    await refused;
  });

  test.each(Object.entries(hosts))("ends %s with a fatal error after an outage", async (_, start) => {
    const store = Object.assign(refuse("read"), { isDown: true });
    const errors: unknown[] = [];
    const host = await start({ store, name: "mail", onError: (error) => errors.push(error) });
    store.isDown = false;
    await vi.advanceTimersByTimeAsync(60_000);
    expect(errors).toMatchObject([{ message: "no route" }, { ...refusal, isFatal: true }]);
    expect([store.users, vi.getTimerCount()]).toEqual([0, 0]);
    expect(Reflect.get(host, "isLive")).not.toBe(true);
  });
});
