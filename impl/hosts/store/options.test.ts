import { expect, onTestFinished, test, vi } from "vitest";
import { createStoreElector, createStoreObserver, runOnce, type StoreObserverOptions, spread } from "./index.ts";
import { Shelf } from "./spread/test/shelf.ts";

type Start = (options: StoreObserverOptions) => Promise<object>;

const writers: readonly (readonly [string, Start])[] = [
  ["createStoreElector", createStoreElector],
  ["spread", (options) => spread({ ...options, keys: [1] }, () => {})],
  ["runOnce", (options) => runOnce({ ...options, at: new Date(), toleranceMs: 0, takeOver: true }, () => {})],
];

test.each(writers)("%s writes the lease of leaseMs, rounded up to whole ticks", async (_name, start) => {
  const store = new Shelf();
  const write = vi.spyOn(store, "write");
  const started = await start({ store, name: "cron", leaseMs: 10_000 });
  onTestFinished(() => Object(started).close?.());
  await vi.waitFor(() => expect(write.mock.calls[0]?.[1].leaseMs).toBe(10_002));
});

test.each([...writers, ["createStoreObserver", createStoreObserver] as const])(
  "%s refuses a lease in seconds, one that is too long, and one beside a tick",
  async (_name, start) => {
    for (const wrong of [{ leaseMs: 10 }, { leaseMs: 3_600_001 }, { leaseMs: 6_000, tickMs: 1_000 }]) {
      const starting = start({ store: new Shelf(), name: "cron", ...wrong });
      await expect(starting).rejects.toMatchObject({ code: "option", message: expect.stringContaining("leaseMs") });
    }
  },
);
